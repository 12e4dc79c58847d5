package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.protocol.project.check.CheckerRecord;
import computer.autonet.protocol.project.check.Rollback;
import computer.autonet.protocol.task.RoundReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of the scaling terms that belongs to no single pending round.
 *
 * @param late members that a quorum left behind in the running attempt
 * @param rollback present if the running task trains from a withdrawn model
 * @param beacon the reference of the beacon that checks are waiting for
 * @param beaconSlot the log slot in which that beacon was requested
 * @param askMillis when a refused request is repeated; 0 if none was refused
 * @param closing whether the project is cancelled or banned; also used without scaling terms
 * @param checkers the records of members that have declined or missed a check, or trained late (AHEAD-08)
 * @param losses one per published round if the result is the best round; summaries cover only the newest attempts
 * @param lineup of the next round once it is drawn, and until then that of the current round
 */
public record ScalingState(
        List<MemberKey> late,
        Optional<Rollback> rollback,
        Optional<Hash> beacon,
        long beaconSlot,
        long askMillis,
        boolean closing,
        List<CheckerRecord> checkers,
        List<RoundLoss> losses,
        Optional<Lineup> lineup) {
    static final ScalingState INITIAL = new ScalingState(
            List.of(), Optional.empty(), Optional.empty(), 0, 0, false, List.of(), List.of(), Optional.empty());

    public ScalingState {
        late = List.copyOf(late);
        checkers = List.copyOf(checkers);
        losses = List.copyOf(losses);
    }

    ScalingState withLineup(Lineup drawn) {
        return new ScalingState(
                late, rollback, beacon, beaconSlot, askMillis, closing, checkers, losses, Optional.of(drawn));
    }

    ScalingState withLate(List<MemberKey> members) {
        return new ScalingState(
                MemberKey.together(late, members),
                rollback,
                beacon,
                beaconSlot,
                askMillis,
                closing,
                checkers,
                losses,
                lineup);
    }

    ScalingState withRollback(Rollback cause) {
        return new ScalingState(
                late, Optional.of(cause), beacon, beaconSlot, askMillis, closing, checkers, losses, lineup);
    }

    ScalingState withBeacon(Hash reference, long slot) {
        return new ScalingState(late, rollback, Optional.of(reference), slot, 0, closing, checkers, losses, lineup);
    }

    ScalingState withoutBeacon(long nextAskMillis) {
        return new ScalingState(late, rollback, Optional.empty(), 0, nextAskMillis, closing, checkers, losses, lineup);
    }

    ScalingState closed() {
        return new ScalingState(late, rollback, beacon, beaconSlot, askMillis, true, checkers, losses, lineup);
    }

    /** AHEAD-03: a lineup outlasts only the attempt that drew it, and only if that was published. */
    ScalingState afterAttempt(RoundSummary ended) {
        Optional<Lineup> next = lineup.filter(drawn -> ended.model().isPresent() && drawn.round() > ended.round());
        return new ScalingState(
                List.of(), Optional.empty(), beacon, beaconSlot, askMillis, closing, checkers, losses, next);
    }

    ScalingState withLoss(RoundReport report) {
        var all = new ArrayList<>(losses);
        all.add(new RoundLoss(report.lossMicros(), report.baseLossMicros()));
        return new ScalingState(late, rollback, beacon, beaconSlot, askMillis, closing, checkers, all, lineup);
    }

    ScalingState extended(long byMillis) {
        return askMillis == 0 ? this : withoutBeacon(askMillis + byMillis);
    }

    public CheckerRecord recordOf(MemberKey member) {
        return checkers.stream()
                .filter(record -> record.member().equals(member))
                .findFirst()
                .orElseGet(() -> new CheckerRecord(member, 0, false, 0));
    }

    ScalingState withRecord(CheckerRecord record) {
        return withRecords(Stream.concat(withoutRecord(record.member()).checkers.stream(), Stream.of(record)));
    }

    ScalingState withoutRecord(MemberKey member) {
        return withRecords(checkers.stream().filter(record -> !record.member().equals(member)));
    }

    private ScalingState withRecords(Stream<CheckerRecord> records) {
        return new ScalingState(
                late, rollback, beacon, beaconSlot, askMillis, closing, records.toList(), losses, lineup);
    }
}
