package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a coordinator measured. All lists are in order.
 *
 * @param unreadableTruths proposers whose truth cannot be decrypted or is no labelled set for the model; if too few are left,
 *     everything else is empty
 * @param oddTruths proposers on whose truth the base or the average does far worse than on the others (SCORE-01, SCORE-11)
 * @param scores of the accepted updates: how much of the pay for one each has earned, in millionths (SCORE-09)
 * @param unaveraged accepted solvers whose update is left out, because the average with it does harm (SCORE-10)
 * @param rejected solvers whose update is not accepted (SCORE-10)
 * @param unreadable solvers whose update cannot be decrypted or is no parameter vector of the model
 * @param forged solvers whose training does not repeat with what they committed to (TASK-16)
 * @param copied per solver with a score, the millionths of its images that count for others; left out where none do (TASK-21)
 * @param evidence digest of the predicted classes
 * @param report the measurement of the average (OWNED-07)
 * @param witnesses with forced errors, this seat's proof of each replay, by solver (FORCE-02)
 */
public record Vote(
        List<Identity> unreadableTruths,
        List<Identity> oddTruths,
        SortedMap<Identity, Long> scores,
        List<Identity> unaveraged,
        List<Identity> rejected,
        List<Identity> unreadable,
        List<Identity> forged,
        SortedMap<Identity, Long> copied,
        Hash evidence,
        Optional<RoundReport> report,
        SortedMap<Identity, Hash> witnesses) {
    public Vote {
        unreadableTruths = List.copyOf(unreadableTruths);
        oddTruths = List.copyOf(oddTruths);
        scores = Tables.copyOf(scores);
        unaveraged = List.copyOf(unaveraged);
        rejected = List.copyOf(rejected);
        unreadable = List.copyOf(unreadable);
        forged = List.copyOf(forged);
        copied = Tables.copyOf(copied);
        witnesses = Tables.copyOf(witnesses);
    }

    /** By a coordinator that could read too few truths. */
    public static Vote blind(List<Identity> unreadableTruths, Hash evidence) {
        return new Vote(
                unreadableTruths,
                List.of(),
                Tables.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                evidence,
                Optional.empty(),
                Tables.empty());
    }

    /** The same with other scores. */
    public Vote with(SortedMap<Identity, Long> others) {
        return new Vote(
                unreadableTruths,
                oddTruths,
                others,
                unaveraged,
                rejected,
                unreadable,
                forged,
                copied,
                evidence,
                report,
                witnesses);
    }

    /** The same vote with a measurement. */
    public Vote with(RoundReport measured) {
        return new Vote(
                unreadableTruths,
                oddTruths,
                scores,
                unaveraged,
                rejected,
                unreadable,
                forged,
                copied,
                evidence,
                Optional.of(measured),
                witnesses);
    }

    /** OWNED-09: the vote of a seat that cannot read the owner's data. */
    public static Vote noData() {
        return blind(List.of(), Commitments.NO_DATA);
    }

    /** A commitment to the other fields, extended by the report if there is one. */
    Hash extend(Hash commitment) {
        return report.map(measured -> measured.extend(commitment)).orElse(commitment);
    }

    /** The solvers whose training replays according to this vote, ascending. */
    public List<Identity> replayed() {
        return Stream.concat(scores.keySet().stream(), rejected.stream())
                .sorted()
                .toList();
    }

    /** The same vote with the witness, if there is one, of each solver in {@link #replayed}. */
    public Vote withWitnesses(Function<Identity, Optional<Hash>> witness) {
        var all = new TreeMap<Identity, Hash>();
        replayed().forEach(solver -> witness.apply(solver).ifPresent(value -> all.put(solver, value)));
        return new Vote(
                unreadableTruths,
                oddTruths,
                scores,
                unaveraged,
                rejected,
                unreadable,
                forged,
                copied,
                evidence,
                report,
                all);
    }
}
