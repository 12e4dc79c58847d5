package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.MemberKey;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a committee decided.
 *
 * @param truths proposers whose truth stands
 * @param accepted updates that are paid for, in the order of their solvers
 * @param unaveraged solvers of those of them that are left out of the average (SCORE-10)
 * @param silent participants of any role that did not do their part in time, in order
 * @param wrong solvers whose work does not repeat, and proposers whose truth is unlike the others', in order
 * @param incentives of accepted solvers, as Q32.32 shares of the solvers' part
 * @param copied per accepted solver, the millionths of its images that count for others; left out where none do (TASK-21)
 * @param dividends of agreeing coordinators, as Q32.32 shares of the coordinators' part
 * @param bonds after the epoch, per agreeing coordinator
 * @param certifiers the committee that certifies the average
 * @param appellant a solver that asked for a second committee, which found the same: it is slashed twice (TASK-19)
 * @param report the committee's measurement of the average (OWNED-07)
 * @param sampleBeacon chose the sampled segments; present only if the round can be challenged (CHAL-05)
 * @param commitments to the accepted updates, in their order; empty without checkers
 */
public record TaskResult(
        List<Identity> truths,
        List<Update> accepted,
        List<Identity> unaveraged,
        List<Identity> rejected,
        List<MemberKey> silent,
        List<MemberKey> wrong,
        List<Identity> poorCoordinators,
        SortedMap<Identity, Long> incentives,
        SortedMap<Identity, Long> copied,
        SortedMap<Identity, Long> dividends,
        List<Seat> bonds,
        List<Seat> certifiers,
        Optional<Identity> appellant,
        Optional<RoundReport> report,
        Optional<Hash> sampleBeacon,
        List<Hash> commitments) {
    public TaskResult {
        truths = List.copyOf(truths);
        accepted = List.copyOf(accepted);
        unaveraged = List.copyOf(unaveraged);
        rejected = List.copyOf(rejected);
        silent = List.copyOf(silent);
        wrong = List.copyOf(wrong);
        poorCoordinators = List.copyOf(poorCoordinators);
        incentives = Tables.copyOf(incentives);
        copied = Tables.copyOf(copied);
        dividends = Tables.copyOf(dividends);
        bonds = List.copyOf(bonds);
        certifiers = List.copyOf(certifiers);
        commitments = List.copyOf(commitments);
    }

    /** The updates of which the round's model is the average, in the order of their solvers. */
    public List<Update> averaged() {
        return accepted.stream()
                .filter(update -> !unaveraged.contains(update.solver()))
                .toList();
    }

    TaskResult with(List<MemberKey> others, List<MemberKey> convicted, Optional<Identity> inVain) {
        return new TaskResult(
                truths,
                accepted,
                unaveraged,
                rejected,
                others,
                convicted,
                poorCoordinators,
                incentives,
                copied,
                dividends,
                bonds,
                certifiers,
                inVain,
                report,
                sampleBeacon,
                commitments);
    }
}
