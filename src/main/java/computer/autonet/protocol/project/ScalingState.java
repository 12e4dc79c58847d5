package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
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
 * @param closing whether the owner has asked to end the project
 * @param checkers the records of members that have declined or missed a check
 * @param losses one per published round if the result is the best round; summaries cover only the newest attempts
 */
public record ScalingState(
        List<MemberKey> late,
        Optional<Rollback> rollback,
        Optional<Hash> beacon,
        long beaconSlot,
        long askMillis,
        boolean closing,
        List<CheckerRecord> checkers,
        List<RoundLoss> losses) {
    static final ScalingState INITIAL =
            new ScalingState(List.of(), Optional.empty(), Optional.empty(), 0, 0, false, List.of(), List.of());

    public ScalingState {
        late = List.copyOf(late);
        checkers = List.copyOf(checkers);
        losses = List.copyOf(losses);
    }

    ScalingState withLate(List<MemberKey> members) {
        return new ScalingState(
                MemberKey.together(late, members), rollback, beacon, beaconSlot, askMillis, closing, checkers, losses);
    }

    ScalingState withRollback(Rollback cause) {
        return new ScalingState(late, Optional.of(cause), beacon, beaconSlot, askMillis, closing, checkers, losses);
    }

    ScalingState withBeacon(Hash reference, long slot) {
        return new ScalingState(late, rollback, Optional.of(reference), slot, 0, closing, checkers, losses);
    }

    ScalingState withoutBeacon(long nextAskMillis) {
        return new ScalingState(late, rollback, Optional.empty(), 0, nextAskMillis, closing, checkers, losses);
    }

    ScalingState closed() {
        return new ScalingState(late, rollback, beacon, beaconSlot, askMillis, true, checkers, losses);
    }

    ScalingState afterAttempt() {
        return new ScalingState(List.of(), Optional.empty(), beacon, beaconSlot, askMillis, closing, checkers, losses);
    }

    ScalingState withLoss(RoundReport report) {
        var all = new ArrayList<>(losses);
        all.add(new RoundLoss(report.lossMicros(), report.baseLossMicros()));
        return new ScalingState(late, rollback, beacon, beaconSlot, askMillis, closing, checkers, all);
    }

    ScalingState extended(long byMillis) {
        return askMillis == 0 ? this : withoutBeacon(askMillis + byMillis);
    }

    CheckerRecord recordOf(MemberKey member) {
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
        return new ScalingState(late, rollback, beacon, beaconSlot, askMillis, closing, records.toList(), losses);
    }
}
