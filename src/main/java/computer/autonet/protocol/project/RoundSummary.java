package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;

/**
 * How one attempt at a round ended.
 *
 * @param task absent if none was created
 * @param voided why it came to nothing, if it did
 * @param model what it published, if it did
 * @param unaveraged accepted solvers whose update was left out of the average (SCORE-10)
 * @param wrong members that signed something false, and were slashed for it
 * @param earned how much of its reward was paid; the rest is in the escrow again
 * @param report the committee's measurement of the published model (OWNED-07)
 */
public record RoundSummary(
        int round,
        int attempt,
        Hash reference,
        Optional<ProcessId> task,
        Optional<VoidReason> voided,
        Optional<BlobId> model,
        List<Identity> accepted,
        List<Identity> unaveraged,
        List<Identity> rejected,
        List<Identity> silent,
        List<MemberKey> wrong,
        Amount earned,
        Optional<RoundReport> report) {
    public RoundSummary {
        accepted = List.copyOf(accepted);
        unaveraged = List.copyOf(unaveraged);
        rejected = List.copyOf(rejected);
        silent = List.copyOf(silent);
        wrong = List.copyOf(wrong);
    }

    /** OWNED-10: whether the round was published and every accepted training diverged. */
    boolean allDiverged() {
        return !accepted.isEmpty()
                && report.filter(found -> found.diverged().containsAll(accepted))
                        .isPresent();
    }

    RoundSummary withEarned(Amount amount) {
        return new RoundSummary(
                round,
                attempt,
                reference,
                task,
                voided,
                model,
                accepted,
                unaveraged,
                rejected,
                silent,
                wrong,
                amount,
                report);
    }
}
