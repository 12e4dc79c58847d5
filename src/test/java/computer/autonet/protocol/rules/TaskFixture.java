package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskRules;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.TruthSeal;
import computer.autonet.protocol.task.Vote;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A task on a bench, its parties, and the steps that bring it to each phase. */
abstract class TaskFixture {
    static final ProcessId PROJECT = process(Kind.PROJECT, "project");
    static final Identity PROPOSER = identity("proposer");
    static final List<Identity> SOLVERS =
            Stream.of("s1", "s2").map(Bench::identity).sorted().toList();
    static final List<Identity> COMMITTEE =
            Stream.of("c1", "c2", "c3").map(Bench::identity).sorted().toList();
    static final Hash SALT = Hash.digest("salt");
    static final Hash TRACE = Hash.digest("trace");

    static final List<Identity> PROPOSERS =
            Stream.of("p1", "p2", "p3").map(Bench::identity).sorted().toList();

    final Bench<TaskState, TaskCommand, TaskEvent> task = new Bench<>(new TaskRules(), process(Kind.TASK, "task"));

    TaskCommand.Open open() {
        return open(Tables.empty());
    }

    static TaskCommand.Open open(SortedMap<Identity, Hash> data) {
        return open(data, List.of(PROPOSER));
    }

    static TaskCommand.Open open(SortedMap<Identity, Hash> data, List<Identity> proposers) {
        return open(data, proposers, 0);
    }

    static TaskCommand.Open open(SortedMap<Identity, Hash> data, List<Identity> proposers, int samples) {
        var truths = new TreeMap<Identity, TruthSeal>();
        proposers.forEach(who -> truths.put(
                who, new TruthSeal(Commitments.truth(PROJECT, 1, who, blob("tc"), blob("truth"), SALT), blob("tc"))));
        return new TaskCommand.Open(new TaskTerms(
                PROJECT,
                1,
                1,
                Commitments.reference(PROJECT, 1, 1),
                truths,
                proposers.size() / 2 + 1,
                Bench.terms().recipe(),
                blob("base"),
                Optional.empty(),
                SOLVERS,
                data,
                samples,
                Law.WHOLE,
                3,
                Bench.terms().phases(),
                Law.FIRST,
                Optional.empty(),
                Optional.empty()));
    }

    void commit(Identity solver) {
        accepted(task.ask(
                solver,
                new TaskCommand.Commit(Commitments.update(task.id, solver, blob("uc"), blob("u"), SALT, TRACE))));
    }

    static TaskCommand.RevealSolution solution() {
        return new TaskCommand.RevealSolution(blob("uc"), blob("u"), TRACE, SALT);
    }

    static TaskCommand.RevealTruth truth() {
        return new TaskCommand.RevealTruth(blob("truth"), SALT);
    }

    void untilTruth() {
        accepted(task.ask(PROJECT, open()));
        SOLVERS.forEach(this::commit);
    }

    void untilSeating() {
        untilTruth();
        accepted(task.ask(PROPOSER, truth()));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
    }

    void seat() {
        seat(Optional.empty());
    }

    void seat(Optional<Hash> beacon) {
        var seats = COMMITTEE.stream().map(c -> new Seat(c, Tables.empty())).toList();
        accepted(task.ask(PROJECT, new TaskCommand.Committee(seats, Tables.empty(), beacon)));
    }

    static Vote vote(long first, long second) {
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), first);
        return new Vote(
                List.of(),
                List.of(),
                Tables.with(scores, SOLVERS.get(1), second),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty());
    }

    /** One vote for each seat. */
    void vote(List<Vote> votes) {
        for (int i = 0; i < votes.size(); i++) {
            seal(COMMITTEE.get(i), votes.get(i));
        }
        for (int i = 0; i < votes.size(); i++) {
            accepted(task.ask(COMMITTEE.get(i), new TaskCommand.OpenVote(votes.get(i), SALT)));
        }
    }

    /** The first seats vote one thing, the others another. */
    void vote(int first, Vote vote, Vote other) {
        vote(Stream.concat(
                        Collections.nCopies(first, vote).stream(),
                        Collections.nCopies(COMMITTEE.size() - first, other).stream())
                .toList());
    }

    void seal(Identity coordinator, Vote vote) {
        accepted(task.ask(coordinator, new TaskCommand.SealVote(Commitments.vote(task.id, coordinator, vote, SALT))));
    }

    void allVote(Vote vote) {
        COMMITTEE.forEach(c -> seal(c, vote));
        COMMITTEE.forEach(c -> accepted(task.ask(c, new TaskCommand.OpenVote(vote, SALT))));
    }

    ProjectCommand.Voided voided() {
        return task.sent(ProjectCommand.Voided.class).get(0);
    }

    /** With three proposers, until commits are closed. */
    void untilTruths() {
        accepted(task.ask(PROJECT, open(Tables.empty(), PROPOSERS)));
        SOLVERS.forEach(this::commit);
    }

    /** Until the committee is seated, with solvers who joined with data. */
    void untilSharing() {
        untilSharing(0, Optional.empty());
    }

    void untilSharing(int samples, Optional<Hash> beacon) {
        var data = new TreeMap<Identity, Hash>();
        SOLVERS.forEach(solver -> data.put(solver, solver.address()));
        accepted(task.ask(PROJECT, open(data, List.of(PROPOSER), samples)));
        SOLVERS.forEach(this::commit);
        accepted(task.ask(PROPOSER, truth()));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        seat(beacon);
    }

    static TaskCommand.ShareData share() {
        return new TaskCommand.ShareData(new DataShare(blob("data"), blob("keys")));
    }

    static Vote forged(Identity forger, SortedMap<Identity, Long> scores) {
        return new Vote(
                List.of(),
                List.of(),
                scores,
                List.of(),
                List.of(),
                List.of(),
                List.of(forger),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty());
    }
}
