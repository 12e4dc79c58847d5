package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;
import java.util.List;

/**
 * A published round whose pay is held until its window has closed and its trials are over (CHAL-02).
 *
 * @param lock the escrow's lock with its reward
 * @param openChallenges only a count, so that no limit is needed that a forger could fill with challenges of its own
 */
public record PendingRound(
        int round,
        ProcessId task,
        long lock,
        long publishedMillis,
        long closesMillis,
        int openChallenges,
        List<Earning> earnings,
        RoundLiability liability) {
    public PendingRound {
        earnings = List.copyOf(earnings);
    }

    PendingRound withWindow(long closes, int challenges) {
        return new PendingRound(round, task, lock, publishedMillis, closes, challenges, earnings, liability);
    }

    PendingRound withoutPayOf(List<MemberKey> members) {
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
                liability);
    }

    PendingRound without(ContestedWork work) {
        return new PendingRound(
                round, task, lock, publishedMillis, closesMillis, openChallenges, earnings, liability.without(work));
    }
}
