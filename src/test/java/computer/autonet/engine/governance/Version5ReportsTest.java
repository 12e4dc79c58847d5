package computer.autonet.engine.governance;

import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reports on a network of rules version 5, before and after it enacts version 6. */
class Version5ReportsTest extends ReportCourtroom {
    @Override
    Law law() {
        return super.law().with(Parameter.RULES_VERSION, 5);
    }

    private void ban(ProcessId reported) {
        project = reported;
        decide(report(REPORTER), Stage.OVER, UPHELD, UPHELD, UPHELD);
        assertThat(project().bannedBy()).isPresent();
    }

    @Test
    void report08Proj37OnlyProjectsCreatedAfterTheUpgradePayJurors() {
        ProcessId earlier = project(100);
        ban(project(100));
        assertHas(REPORTER, 997);

        var upgrade = Tables.copyOf(Map.of(Parameter.RULES_VERSION.label(), 6L));
        act(
                0,
                constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "Upgrade", "Fair", "", upgrade, Optional.empty(), Optional.empty()));
        act(
                0,
                constitution(),
                new ConstitutionCommand.GiveOpinion(
                        constitutionState().amendments().lastKey(), true, ""));
        network.pass(law().get(Parameter.ENACTMENT_NOTICE) + 1_000);
        ban(earlier);
        assertHas(OWNER, 1_000);
        ban(project(100));
        assertHas(OWNER, 997);
        assertHas(REPORTER, 997);
        assertThat(JURORS).map(this::total).containsOnly(Amount.ofTokens(1_002));
    }
}
