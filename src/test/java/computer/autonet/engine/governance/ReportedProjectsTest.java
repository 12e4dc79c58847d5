package computer.autonet.engine.governance;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports at a court with three language models and three named jurors. Person 0 is the guardian. */
class ReportedProjectsTest extends ReportCourtroom {
    @ParameterizedTest
    @CsvSource({"2, 2, 2, 1000", "2, 1, 1, 977", "2, -1, 0, 1000", "0, 2, 2, 1000"})
    void report04Report05OnlyNamedJurorsBan(int models, int jurors, int ruling, int reporterKeeps) {
        enlistJudges(2, 3, 4);
        modelsSay = models;
        ProcessId trial = report(REPORTER);
        decide(trial, Stage.OVER, jurors, jurors, jurors);

        assertThat(trial(trial).panels()).hasSize(2);
        assertThat(trial(trial).ruling()).isEqualTo(ruling);
        assertThat(project().bannedBy().isPresent()).isEqualTo(ruling == UPHELD);
        assertHas(REPORTER, reporterKeeps);
        assertHas(OWNER, 1_000);
        JURORS.forEach(juror -> assertHas(juror, ruling == DISMISSED ? 1_001 : 1_000));
        assertThat(state().jurors().values()).allMatch(judge -> judge.risked().isZero());
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 1000, 1000", "1, 1, 977, 997", "-1, 0, 997, 1000"})
    void report04AnybodyAppealsADismissalToTheNamedJurors(
            int jurors, int ruling, int reporterKeeps, int appellantKeeps) {
        enlistJudges(2, 3, 4);
        ProcessId trial = report(REPORTER);
        send(21, new CourtCommand.Contest(1));
        decide(trial, Stage.RULED);
        send(20, new CourtCommand.Contest(1));
        send(21, new CourtCommand.Contest(1));
        decide(trial, Stage.OVER, jurors, jurors, jurors);

        assertThat(trial(trial).ruling()).isEqualTo(ruling);
        assertThat(project().bannedBy().isPresent()).isEqualTo(ruling == UPHELD);
        assertHas(REPORTER, reporterKeeps);
        assertHas(20, appellantKeeps);
        assertHas(21, 1_000);
    }

    @Test
    void report01AnOwnersReportsOfItselfCostTheBondAndBlockNothing() {
        enlistJudges(2, 3, 4);
        decide(report(OWNER), Stage.OVER);
        assertHas(OWNER, 977);
        assertThat(total(PEOPLE)).as("the treasury").isEqualTo(Amount.ofTokens(20));

        modelsSay = UPHELD;
        ProcessId decoy = report(OWNER);
        ProcessId real = report(REPORTER);
        decide(real, Stage.OVER, UPHELD, UPHELD, DISMISSED);
        decide(decoy, Stage.OVER, UPHELD, UPHELD, UPHELD);
        assertThat(project().bannedBy()).contains(real);
        assertThat(constitutionState().banned()).containsExactly(project);
    }

    @Test
    void report02AJurorNeitherJudgesItsOwnReportNorVotesThroughAModel() {
        enlistJudges(2, 3, 11);
        ProcessId trial = report(10);
        run(trial, () -> {}, Stage.SEALING);
        assertThat(trial(trial).panel().seats())
                .map(seat -> person(seat.juror()))
                .containsExactly(11, 12);
        assertThat(JURORS)
                .map(juror ->
                        new JuryDuty(client).waitingFor(key(juror).identity()).size())
                .containsExactly(0, 1, 1);
        decide(trial, Stage.OVER, UPHELD, DISMISSED);
        assertThat(briefs).isEmpty();
        assertThat(project().bannedBy()).isEmpty();
    }

    @Test
    void report06OnlyTheConstitutionsPresentCourtBans() {
        ProcessId trial = report(REPORTER);
        support("Other jurors", Optional.of(create(0, 0)));
        decide(trial, Stage.OVER, UPHELD, UPHELD, UPHELD);
        report(REPORTER);
        assertThat(state().trials()).hasSize(1);
        assertThat(project().bannedBy()).isEmpty();
        assertHas(REPORTER, 1_000);
    }

    @Test
    void report01AnInvalidReportCostsNothing() {
        var valid = new CourtCommand.Report(project, "It breaks P3.");
        lock(REPORTER, CourtCommand.Claim.PURPOSE, Amount.ofTokens(25), valid);
        send(REPORTER, new CourtCommand.Report(new ProcessId(Kind.PROJECT, Hash.digest("none")), "It breaks P3."));
        for (var invalid : List.of(
                new CourtCommand.Report(project, " "),
                new CourtCommand.Report(project, "x".repeat(4_001)),
                new CourtCommand.Report(court, "It breaks P3."))) {
            assertThatThrownBy(() -> send(REPORTER, invalid)).hasMessageContaining("INVALID_ARGUMENT");
        }
        refused(
                Code.STAKE_TOO_LOW,
                REPORTER,
                account(REPORTER),
                new AccountCommand.Lock(
                        court,
                        CourtCommand.Claim.PURPOSE,
                        Asset.ATN,
                        Amount.ofTokens(26),
                        now() + 86_400_000,
                        Optional.of(valid)));
        assertThat(state().trials()).isEmpty();

        var most = new Amount(BigInteger.ONE.shiftLeft(Amount.MAX_BITS - 1));
        court = found(
                0, new CourtCommand.Found(key(0).identity(), "dear", new CourtTerms(3, most, most, 1, 1, 1, 1, 0)));
        send(REPORTER, valid);
        assertHas(REPORTER, 1_000);
    }

    @Test
    void report03JudgesReadTheFactsAndBothStatements() {
        enlistJudges(2, 3, 4);
        ProcessId trial = report(REPORTER);
        act(OWNER, trial, new TrialCommand.Submit("It is a game.", Optional.empty(), false));
        send(OWNER, new CourtCommand.Answer(1, "Nobody is real."));
        send(20, new CourtCommand.Answer(1, "I am a stranger."));
        decide(trial, Stage.RULED);

        String owner = key(OWNER).identity().address().brief();
        String reporter = key(REPORTER).identity().address().brief();
        assertThat(briefs.get(0).text()).contains("Find dissidents", "Owner: " + owner, "Reporter: " + reporter);
        assertThat(briefs.get(0).evidence())
                .containsExactly(reporter + ": It breaks P3.", owner + ": It is a game.", owner + ": Nobody is real.");
        assertHas(OWNER, 1_000);
        assertHas(20, 1_000);
    }

    private void judge(Backed filing) {
        send(OWNER, filing);
        decide(docket().trial(), Stage.OVER);
    }

    @Test
    void const12EveryKindOfReviewGetsTheAdoptedAmendmentsAndNoOthers() {
        enlistJudges(2, 3, 4);
        judge(new CourtCommand.Review(support(AMENDMENT, Optional.empty())));
        ConstitutionalText pending = support("Pending words.", Optional.empty());
        briefs.clear();

        var reviews = new ProjectReviews(client, court);
        judge(reviews.claim(project, project(), "A game."));
        judge(new CourtCommand.Report(project, "It breaks P3."));
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Signatures(1, 600_000),
                1_000,
                1_000,
                Tables.empty(),
                1_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(court));
        Identity member = key(OWNER).identity();
        ProcessId dao = found(OWNER, new DaoCommand.Found(member, "club", "", charter, List.of(member)));
        var admit = new Alternative("", List.of(new Measure.Admit(key(20).identity())));
        judge(new CourtCommand.Refer(act(OWNER, dao, new DaoCommand.Propose("Admit", "", "", List.of(admit)))
                .get(0)));
        judge(new CourtCommand.Review(pending));

        assertThat(briefs)
                .hasSize(12)
                .allSatisfy(brief -> assertThat(brief.question())
                        .contains("2. Title: " + AMENDMENT)
                        .doesNotContain("Pending words", "Jurors"));
        assertThat(reviews.objection(project, project())).isEmpty();
    }

    @Test
    void const12TheOldestAmendmentsGiveWayToTheLimit() {
        enlistJudges(2, 3, 4);
        for (char letter = 'a'; letter <= 'f'; letter++) {
            judge(new CourtCommand.Review(support(String.valueOf(letter).repeat(3_900), Optional.empty())));
        }
        assertThat(trial(report(REPORTER)).matter().question())
                .contains("1 older", "bbb", "fff")
                .doesNotContain("aaa");
    }
}
