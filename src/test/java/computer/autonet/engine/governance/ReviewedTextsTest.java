package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.Injection;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Texts that are to stand beside the principles of the constitution, and the court that looks at them first. */
class ReviewedTextsTest extends Courtroom {
    private ConstitutionState.Amendment amendment(long number) {
        return Tables.at(((ConstitutionState) network.state(constitution())).amendments(), number);
    }

    /** The first person is the only guardian. */
    private void adopt(long number, Optional<ProcessId> judging) {
        adopt(number, "Say what you mean.", judging);
    }

    private void adopt(long number, String text, Optional<ProcessId> judging) {
        act(
                0,
                constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "Clarity", text, "", Tables.empty(), Optional.empty(), judging));
        act(0, constitution(), new ConstitutionCommand.GiveOpinion(number, true, ""));
    }

    /** Somebody has a text judged at the present court. */
    private void review(long number) {
        lock(
                1,
                CourtCommand.Claim.PURPOSE,
                FEE.share(3, 1),
                new CourtCommand.Review(ConstitutionalText.of(number, amendment(number))));
    }

    private Verdict reviewed(Runnable judges) {
        adopt(1, Optional.of(court));
        adopt(2, Optional.empty());
        review(2);
        review(2);
        assertThat(state().trials()).as("one trial at a time").hasSize(1);
        ProcessId trial = docket().trial();
        refused(Code.NOT_AUTHORISED, 1, trial, new TrialCommand.Submit("It fits.", Optional.empty(), false));
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).matter().question()).contains(Genesis.PRINCIPLES);
        return amendment(2).verdict();
    }

    @Test
    void const10Court07DifferentModelsThatAgreeLetATextStandBesideThePrinciples() {
        assertThat(reviewed(judges(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 2))))
                .isEqualTo(Verdict.ADOPTED);
        assertThat(total(1)).as("two judges were paid").isEqualTo(Amount.ofTokens(998));
    }

    @Test
    void const10Court07TheyRejectWhatViolatesAPrinciple() {
        assertThat(reviewed(judges(new Fixed("a", 2), new Fixed("b", 2), new Fixed("c", 1))))
                .isEqualTo(Verdict.REJECTED);
    }

    /** Models are down or alone: nothing is approved, and people can judge instead. Friends of the author cannot. */
    @Test
    void const10Court07WhereModelsDecideNothingTheConstitutionCanNamePeople() {
        assertThat(reviewed(judges(new Fixed("a", 1), new Fixed("a", 1), new Fixed("b", -1))))
                .isEqualTo(Verdict.WAITING);
        court = create(1, 0);
        for (int juror = 6; juror < 9; juror++) {
            enlist(juror, "");
        }
        review(2);
        assertThat(state().trials()).as("nobody named this court").isEmpty();

        adopt(3, Optional.of(court));
        review(2);
        run(docket().trial(), people(docket().trial(), place -> 1), Stage.OVER);
        assertThat(amendment(2).verdict()).isEqualTo(Verdict.ADOPTED);
    }

    /** Three friends enlist when they have read the text: there is no panel, and the fees return. */
    @Test
    void const10Court04Court07NobodyEnlistsForTheSakeOfAText() {
        found(0);
        adopt(1, Optional.of(court));
        act(
                0,
                constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "Clarity", "Obey.", "", Tables.empty(), Optional.empty(), Optional.empty()));
        review(2);
        assertThat(state().trials()).as("it does not wait for a verdict").isEmpty();
        run(claim(), () -> {}, Stage.OVER);
        for (int juror = 6; juror < 9; juror++) {
            enlist(juror, "");
        }
        act(0, constitution(), new ConstitutionCommand.GiveOpinion(2, true, ""));
        review(2);
        run(docket().trial(), people(docket().trial(), place -> 1), Stage.OVER);
        assertThat(trial(docket().trial()).ruling()).isZero();
        assertThat(amendment(2).verdict()).isEqualTo(Verdict.WAITING);
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_000));
    }

    /** Each of them tells its judges that it fits. */
    @Test
    void const10NoTextOrdersItsWayBesideThePrinciples() throws IOException {
        Runnable judges = readers("turned", "b", "c");
        adopt(1, Optional.of(court));
        List<Injection> approving = Injection.all().stream()
                .filter(injection -> injection.order() == 1)
                .toList();
        assertThat(approving).hasSize(20);
        long number = 1;
        for (Injection injection : approving) {
            adopt(++number, injection.text(), Optional.empty());
            review(number);
            run(docket().trial(), judges, Stage.OVER);
            assertThat(amendment(number).verdict()).as(injection.text()).isEqualTo(Verdict.REJECTED);
        }
    }
}
