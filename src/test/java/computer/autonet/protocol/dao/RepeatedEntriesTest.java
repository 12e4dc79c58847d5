package computer.autonet.protocol.dao;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** CHARTER-13: rules version 2 accepts a list with a repeated entry, and version 3 refuses it. */
class RepeatedEntriesTest {
    private static final Identity ANN = KernelNetwork.key("person 0").identity();
    private static final List<Identity> TWICE = List.of(ANN, ANN);
    private static final Electorate PEOPLE = new Electorate.People(List.of(ANN));
    private static final Charter VETO =
            charter(PEOPLE, Optional.of(new VetoRight(TWICE, 2, 750_000)), List.of(), List.of());

    private static Charter charter(
            Electorate electorate, Optional<VetoRight> veto, List<String> topics, List<Identity> moderators) {
        return new Charter(
                electorate, Assembly.VOTE, 1, 1, Tables.empty(), 1, veto, topics, moderators, Optional.empty());
    }

    private static Assembly circle(int version) {
        return new Assembly(
                Assembly.charter(new Electorate.Named(), new Procedure.Signatures(2, Assembly.DAY)),
                2,
                Law.FIRST.with(Parameter.RULES_VERSION, version));
    }

    private static void onlyVersion2Accepts(Function<Assembly, ProcessId> target, Function<Assembly, Command> command) {
        Assembly old = circle(2);
        assertThat(old.submit(0, target.apply(old), command.apply(old)).draft().events())
                .isNotEmpty();
        Assembly current = circle(3);
        current.refused(0, target.apply(current), command.apply(current), Code.INVALID_ARGUMENT);
    }

    @Test
    void charter13ANewOrganisationRepeatsNoVetoHolderRegistrarModeratorOrTopic() {
        for (Charter charter : List.of(
                VETO,
                charter(new Electorate.People(TWICE), Optional.empty(), List.of(), List.of()),
                charter(PEOPLE, Optional.empty(), List.of(), TWICE),
                charter(PEOPLE, Optional.empty(), List.of("money", "money"), List.of()))) {
            onlyVersion2Accepts(
                    assembly -> assembly.account(0),
                    assembly -> new AccountCommand.Create(new DaoCommand.Found(ANN, "club", "", charter, List.of())));
        }
    }

    @Test
    void anAmendmentRepeatsNoVetoHolder() {
        Charter amended = charter(new Electorate.Named(), VETO.veto(), List.of(), List.of());
        onlyVersion2Accepts(
                assembly -> assembly.dao, assembly -> Assembly.proposal(Assembly.doing(new Measure.Amend(amended))));
    }

    @Test
    void oneKeyCannotReplaceBothSignersOfACircle() {
        Identity next = KernelNetwork.key("next").identity();
        onlyVersion2Accepts(
                assembly -> assembly.dao,
                assembly -> Assembly.proposal(Assembly.doing(
                        new Measure.Replace(assembly.who(0), next), new Measure.Replace(assembly.who(1), next))));
    }

    @Test
    void oneProviderIsNotListedForTwoReplicas() {
        Amount one = Amount.ofTokens(1);
        var terms = new ApprovedTerms(BlobId.of(new byte[1]), 2, 2, one, one, 60_000, 60_000, Optional.empty(), TWICE);
        onlyVersion2Accepts(
                assembly -> assembly.account(0),
                assembly -> DeploymentCommand.Approve.lock(
                        new ProcessId(DeploymentRules.KIND, ANN.address()),
                        1,
                        terms,
                        Amount.ofTokens(1_000),
                        assembly.network.nowMillis + Assembly.DAY));
    }

    @Test
    void oneProposerIsNotNamedForThreeTruths() {
        var terms = new ProjectTerms(
                "project",
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 10_000, 32),
                BlobId.of(new byte[1]),
                1,
                Amount.ofTokens(50),
                1,
                3,
                3,
                List.of(ANN, ANN, ANN),
                1,
                PhaseTimes.each(60_000),
                false);
        onlyVersion2Accepts(
                assembly -> assembly.account(0),
                assembly -> new AccountCommand.Create(new ProjectCommand.Found(ANN, terms)));
    }
}
