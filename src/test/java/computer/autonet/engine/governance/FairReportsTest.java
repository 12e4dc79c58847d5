package computer.autonet.engine.governance;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who pays for a report, and that no party gains by abusing one. */
class FairReportsTest extends ReportCourtroom {
    private static final long SEED = 107;
    private static final int CASES = 60;
    private static final List<Integer> JUDGES = List.of(2, 3, 4);
    private static final int SPAMMER = 8;
    private static final int GREEDY_JUROR = 12;
    private static final int SILENT = -1;

    private void close() {
        act(OWNER, project, new ProjectCommand.Close());
    }

    /** With three named jurors and three judges who all vote for the ban. */
    @ParameterizedTest
    @CsvSource({"100, false, 1", "6, false, 1", "5, false, 0", "100, true, 0"})
    void report08TheEscrowPaysAllJurorsOrNone(int funds, boolean closedFirst, int fee) {
        enlistJudges(2, 3, 4);
        modelsSay = UPHELD;
        project = project(funds);
        ProcessId trial = report(REPORTER);
        if (closedFirst) {
            close();
        }
        decide(trial, Stage.OVER, UPHELD, UPHELD, DISMISSED);
        close();

        assertThat(project().bannedBy()).contains(trial);
        assertHas(REPORTER, 1_000);
        assertHas(OWNER, 1_000 - 6 * fee);
        JURORS.forEach(juror -> assertHas(juror, 1_000 + fee));
        assertThat(JUDGES).map(this::total).containsOnly(Amount.ofTokens(1_000 + fee));
    }

    @Test
    void report08CorruptJurorsTakeAtMostTheBondHoweverHighTheFeeAndHoweverManyReports() {
        appoint(Amount.ofTokens(100));
        project = project(900);
        List<ProcessId> trials = IntStream.of(20, 21, 22)
                .mapToObj(accomplice -> {
                    lock(
                            accomplice,
                            CourtCommand.Claim.PURPOSE,
                            Amount.ofTokens(620),
                            new CourtCommand.Report(project, "Pay us."));
                    return docket().trial();
                })
                .toList();
        trials.forEach(trial -> decide(trial, Stage.OVER, UPHELD, UPHELD, UPHELD));

        Amount start = Amount.ofTokens(1_000);
        Amount each = Amount.ofTokens(20).share(1, 3);
        assertThat(trials).allMatch(trial -> trial(trial).ruling() == UPHELD);
        assertThat(total(OWNER)).isEqualTo(start.minus(each.share(3, 1)));
        assertThat(JURORS).map(this::total).containsOnly(start.plus(each));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void report09JudgesWhomPeopleOverruleKeepTheirBonds(int models, int people) {
        enlistJudges(2, 3, 4);
        modelsSay = models;
        hear(REPORTER, people, people, people);
        assertThat(JUDGES).map(this::total).containsOnly(Amount.ofTokens(1_000));
        assertThat(state().jurors().values()).allMatch(judge -> judge.risked().isZero());
    }

    /** The reporter appeals a dismissal. Returns the final ruling. */
    private int hear(int reporter, int... votes) {
        ProcessId trial = report(reporter);
        if (modelsSay == DISMISSED) {
            decide(trial, Stage.RULED);
            send(reporter, new CourtCommand.Contest(state().trialCount()));
        }
        decide(trial, Stage.OVER, votes);
        return trial(trial).ruling();
    }

    /** Of everybody, and last of the treasury, in ATN. */
    private double[] totals() {
        return IntStream.rangeClosed(0, PEOPLE)
                .mapToDouble(person -> total(person).units().doubleValue() / 1e18)
                .toArray();
    }

    /** Judges err in a fifth of the cases, jurors sleep through a third, and one juror always upholds, hoping for pay. */
    @Test
    void report08NoHonestPartyEndsPoorerAndNoAbuseGains() {
        enlistJudges(2, 3, 4);
        var random = new Random(SEED);
        Set<List<Integer>> seen = new HashSet<>();
        for (int number = 0; number < CASES; number++) {
            int reporter = List.of(REPORTER, REPORTER, SPAMMER, OWNER).get(random.nextInt(4));
            int truth = reporter == SPAMMER || (reporter == OWNER && random.nextBoolean()) ? DISMISSED : UPHELD;
            modelsSay = random.nextInt(5) == 0 ? DISMISSED + UPHELD - truth : truth;
            int[] votes = JURORS.stream()
                    .mapToInt(juror -> random.nextInt(3) == 0 ? SILENT : juror == GREEDY_JUROR ? UPHELD : truth)
                    .toArray();
            double[] before = totals();
            project = project(List.of(0, 3, 50).get(random.nextInt(3)));
            int ruling = hear(reporter, votes);
            close();
            double[] after = totals();
            double[] gain = IntStream.rangeClosed(0, PEOPLE)
                    .mapToDouble(person -> after[person] - before[person])
                    .toArray();
            check("seed " + SEED + ", case " + number, reporter, ruling, votes, gain);
            seen.add(List.of(reporter, ruling));
        }
        assertThat(seen)
                .contains(
                        List.of(REPORTER, UPHELD),
                        List.of(REPORTER, 0),
                        List.of(SPAMMER, DISMISSED),
                        List.of(SPAMMER, 0),
                        List.of(OWNER, UPHELD),
                        List.of(OWNER, DISMISSED));
    }

    private void check(String where, int reporter, int ruling, int[] votes, double[] gain) {
        assertThat(Arrays.stream(gain).sum()).as("%s: the supply", where).isCloseTo(0, within(1e-9));
        assertThat(JUDGES).as(where).allMatch(judge -> gain[judge] >= 0);
        assertThat(JURORS).as(where).allMatch(juror -> gain[juror] >= 0);
        assertThat(IntStream.range(0, votes.length)
                        .filter(seat -> votes[seat] != SILENT)
                        .mapToDouble(seat -> gain[JURORS.get(seat)])
                        .distinct())
                .as("%s: a juror's pay does not depend on its vote", where)
                .hasSizeLessThan(2);
        if (ruling == DISMISSED) {
            assertThat(gain[reporter]).as(where).isLessThan(-20);
        } else if (ruling == 0 && modelsSay == DISMISSED) {
            assertThat(gain[reporter])
                    .as("%s: a dismissal that stands costs the fees", where)
                    .isBetween(-6.0, -3.0);
        } else if (reporter != OWNER) {
            assertThat(gain[reporter]).as(where).isZero();
        }
        if (ruling == UPHELD) {
            assertThat(gain[OWNER]).as(where).isBetween(-6.0, 0.0);
        } else if (reporter != OWNER || (ruling == 0 && modelsSay == UPHELD)) {
            assertThat(gain[OWNER]).as(where).isZero();
        }
    }
}
