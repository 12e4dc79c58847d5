package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rules of a task on owner-supplied data. */
class OwnerDataTaskRulesTest extends TaskFixture {
    private static final RoundReport REPORT = RoundReport.of("accuracy", 0.9, 0.3, List.of());
    private static final Vote FULL = vote(Law.WHOLE, Law.WHOLE).with(REPORT);
    private static final TaskCommand ABSTAIN = new TaskCommand.Commit(Commitments.NO_DATA);
    private static final List<Identity> SLOTS = List.of(SOLVERS.get(1), SOLVERS.get(0));

    private void begin(int samples) {
        var shards = new TreeMap<Identity, Hash>();
        SOLVERS.forEach(solver -> shards.put(solver, blob("shard").hash()));
        accepted(task.ask(
                PROJECT,
                new TaskCommand.Open(new TaskTerms(
                        PROJECT,
                        1,
                        1,
                        Commitments.reference(PROJECT, 1, 1),
                        Tables.empty(),
                        0,
                        Bench.terms().recipe(),
                        blob("base"),
                        Optional.empty(),
                        SLOTS,
                        shards,
                        samples,
                        Law.WHOLE,
                        3,
                        Bench.terms().phases(),
                        Law.FIRST.with(Parameter.RULES_VERSION, 2),
                        Optional.of(new DataAssignment(
                                SALT,
                                blob("validation"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                0)),
                        Optional.empty()))));
    }

    private void untilSeated(int samples) {
        begin(samples);
        SOLVERS.forEach(this::commit);
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        seat(Optional.of(SALT));
    }

    private TaskResult result() {
        return ((TaskState.Decided) task.state).result();
    }

    private void assertNoData(List<Identity> paid) {
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_DATA);
        assertThat(voided().compensated()).isEqualTo(paid);
        assertThat(voided().silent()).isEmpty();
        assertThat(voided().wrong()).isEmpty();
    }

    @Test
    void owned04Owned05UnderFullReplayNothingIsSharedAndUpdatesAreInSlotOrder() {
        untilSeated(0);
        allVote(FULL);
        assertThat(result().averaged()).extracting(Update::solver).isEqualTo(SLOTS);
    }

    @Test
    void owned05UnderSamplingSolversShareTheirRuns() {
        untilSeated(2);
        refused(task.ask(SOLVERS.get(0), share()), Code.INVALID_ARGUMENT);
        SOLVERS.forEach(solver -> accepted(task.ask(solver, new TaskCommand.ShareData(DataShare.ofRun(blob("run"))))));
        assertThat(task.state).isInstanceOf(TaskState.Sealing.class);
    }

    @Test
    void owned06AVoteCannotPayLessForAnUpdateOrCarryAMalformedReport() {
        untilSeated(0);
        COMMITTEE.forEach(seat -> seal(seat, FULL));
        for (Vote malformed : List.of(
                vote(Law.WHOLE, Law.WHOLE - 1).with(REPORT),
                vote(Law.WHOLE, Law.WHOLE),
                new Vote(
                                List.of(),
                                List.of(),
                                Tables.empty(),
                                List.of(),
                                SOLVERS,
                                List.of(),
                                List.of(),
                                Tables.empty(),
                                SALT,
                                Optional.empty(),
                                Tables.empty())
                        .with(REPORT),
                FULL.with(new RoundReport("<b>", 1, 1, List.of(), 0, Optional.empty(), Optional.empty())),
                FULL.with(new RoundReport("rmse", -1, 1, List.of(), 0, Optional.empty(), Optional.empty())),
                FULL.with(new RoundReport("rmse", 1, -1, List.of(), 0, Optional.empty(), Optional.empty())),
                FULL.with(new RoundReport("rmse", 1, 1, SOLVERS, 0, Optional.empty(), Optional.empty())))) {
            refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(malformed, SALT)), Code.INVALID_ARGUMENT);
        }
    }

    @Test
    void owned07TheReportIsSealedAndASeatThatReportsAnotherMetricEarnsNothing() {
        Vote flattering = FULL.with(RoundReport.of("accuracy", 1, 0.3, List.of()));
        assertThat(Commitments.vote(task.id, PROPOSER, flattering, SALT))
                .isNotEqualTo(Commitments.vote(task.id, PROPOSER, FULL, SALT));
        untilSeated(0);
        vote(1, flattering, FULL);
        assertThat(result().report()).contains(REPORT);
        assertThat(result().dividends()).containsOnlyKeys(COMMITTEE.subList(1, 3));
    }

    @Test
    void owned01ATaskOfVersionOneKnowsNeitherReportsNorAbstentions() {
        accepted(task.ask(PROJECT, open()));
        accepted(task.ask(SOLVERS.get(0), ABSTAIN));
        commit(SOLVERS.get(1));
        accepted(task.ask(PROPOSER, truth()));
        accepted(task.ask(SOLVERS.get(1), solution()));
        task.deadline();
        seat();
        Vote plain = vote(0, 0).with(Tables.with(Tables.empty(), SOLVERS.get(1), Law.WHOLE));
        COMMITTEE.forEach(seat -> seal(seat, plain));
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(plain.with(REPORT), SALT)), Code.INVALID_ARGUMENT);
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(Vote.noData(), SALT)), Code.INVALID_ARGUMENT);
        COMMITTEE.forEach(seat -> accepted(task.ask(seat, new TaskCommand.OpenVote(plain, SALT))));
        assertThat(result().silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
    }

    @Test
    void owned09IfEverySolverThatAnswersAbstainsNobodyIsChargedOrPaid() {
        begin(0);
        accepted(task.ask(SOLVERS.get(0), ABSTAIN));
        task.deadline();
        assertNoData(List.of());
    }

    @Test
    void owned09ASolverThatAbstainsIsNeitherAwaitedNorSilent() {
        begin(0);
        accepted(task.ask(SOLVERS.get(0), ABSTAIN));
        commit(SOLVERS.get(1));
        accepted(task.ask(SOLVERS.get(1), solution()));
        seat();
        allVote(FULL.with(Tables.without(FULL.scores(), SOLVERS.get(0))));
        assertThat(result().silent()).isEmpty();
        assertThat(result().accepted()).extracting(Update::solver).containsExactly(SOLVERS.get(1));
    }

    @Test
    void owned09IfMostSeatsLackTheDataRevealedUpdatesArePaid() {
        untilSeated(0);
        vote(2, Vote.noData(), FULL);
        assertNoData(SOLVERS);
    }

    @Test
    void owned09OneSeatWithoutTheDataDoesNotStopTheRound() {
        untilSeated(0);
        vote(1, Vote.noData(), FULL);
        assertThat(result().accepted()).hasSize(2);
        assertThat(result().silent()).isEmpty();
    }

    @Test
    void owned09AnOwnerThatSplitsBothCommitteesStillPays() {
        List<Vote> split = List.of(Vote.noData(), FULL, FULL.with(RoundReport.of("accuracy", 0, 0, List.of())));
        untilSeated(0);
        vote(split);
        seat();
        vote(split);
        assertNoData(SOLVERS);
    }
}
