package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.check.RoundChecks;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * A published round whose pay is held until its window has closed and its trials are over (CHAL-02).
 *
 * @param lock the escrow's lock with its reward
 * @param openChallenges only a count, so that no limit is needed that a forger could fill with challenges of its own
 * @param checks present if checkers settle the round; {@code closesMillis} is then their time limit, and {@code earnings} leaves out
 *     solvers and checkers
 */
public record PendingRound(
        int round,
        ProcessId task,
        long lock,
        long publishedMillis,
        long closesMillis,
        int openChallenges,
        List<Earning> earnings,
        RoundLiability liability,
        Optional<RoundChecks> checks) {
    public PendingRound {
        earnings = List.copyOf(earnings);
    }

    PendingRound withWindow(long closes, int challenges) {
        return new PendingRound(round, task, lock, publishedMillis, closes, challenges, earnings, liability, checks);
    }

    public PendingRound withoutPayOf(List<MemberKey> members) {
        return new PendingRound(
                round,
                task,
                lock,
                publishedMillis,
                closesMillis,
                openChallenges,
                earnings.stream()
                        .filter(earning -> !members.contains(earning.member()))
                        .toList(),
                liability,
                checks);
    }

    PendingRound without(ContestedWork work) {
        return new PendingRound(
                round,
                task,
                lock,
                publishedMillis,
                closesMillis,
                openChallenges,
                earnings,
                liability.without(work),
                checks);
    }

    /** The checks of a round that is known to have them. */
    public RoundChecks checked() {
        return checks.orElseThrow();
    }

    PendingRound withChecks(UnaryOperator<RoundChecks> change) {
        return new PendingRound(
                round,
                task,
                lock,
                publishedMillis,
                closesMillis,
                openChallenges,
                earnings,
                liability,
                checks.map(change));
    }

    PendingRound extended(long byMillis) {
        return withWindow(closesMillis + byMillis, openChallenges).withChecks(all -> all.extended(byMillis));
    }

    boolean holds(MemberKey member) {
        return liability.members().contains(member)
                || checks.filter(all -> all.holds(member)).isPresent();
    }

    /** The deadlines of unfinished checks, with 0 for those that have none. */
    LongStream checkDeadlines() {
        return checks.stream()
                .filter(all -> !all.isFinished())
                .flatMapToLong(all -> LongStream.concat(
                        LongStream.of(closesMillis), all.updates().stream().mapToLong(all::deadlineMillis)));
    }
}
