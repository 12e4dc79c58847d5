package computer.autonet.service.cloud;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.Roll;
import computer.autonet.protocol.charter.RollRows;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.dao.DaoEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The members of a circle, and how many of them must sign (CLOUD-15).
 *
 * @param members in ascending order
 * @param threshold 0 if the charter does not decide by signatures
 * @param lastChange the highest number of a proposal that changed members or charter; it keeps earlier ones from being replayed
 */
public record CircleSigners(List<Identity> members, int threshold, long lastChange) {
    static final CircleSigners NONE = new CircleSigners(List.of(), 0, 0);

    public CircleSigners {
        members = members.stream().distinct().sorted().toList();
    }

    static int thresholdOf(Charter charter) {
        return SignedVersions.isCircle(charter) ? ((Procedure.Signatures) charter.procedure()).needed() : 0;
    }

    public Hash pin(ProcessId circle) {
        return Commitment.tagged("autonet/circle/1")
                .with(circle.hash())
                .withAll(members.stream().map(Identity::address).toList())
                .with(threshold)
                .with(lastChange)
                .hash();
    }

    /** A hash of the members and the threshold that can also be computed from a proposal. */
    Hash basis() {
        var rows = new TreeMap<Identity, Voter>();
        members.forEach(member -> rows.put(member, new Voter(Electorate.VOICE, Optional.empty(), Tables.empty())));
        return basis(RollRows.roll(Tables.copyOf(rows), Amount.ZERO), threshold);
    }

    static Hash basis(Roll roll, int threshold) {
        return Commitment.tagged("autonet/circle/basis/1")
                .with(roll.root())
                .with(threshold)
                .hash();
    }

    CircleSigners after(CircleProposal change) {
        List<Identity> next = new ArrayList<>(members);
        int needed = threshold;
        for (Measure measure : change.changes()) {
            if (measure instanceof Measure.Admit admit) {
                next.add(admit.member());
            } else if (measure instanceof Measure.Expel expel) {
                next.removeIf(expel.member()::equals);
            } else if (measure instanceof Measure.Replace replace) {
                next.removeIf(replace.member()::equals);
                next.add(replace.by());
            } else if (measure instanceof Measure.Amend amend) {
                needed = thresholdOf(amend.charter());
            }
        }
        return new CircleSigners(next, needed, Math.max(lastChange, change.number()));
    }

    CircleSigners after(DaoEvent event) {
        if (event instanceof DaoEvent.Begun begun) {
            return new CircleSigners(begun.members(), thresholdOf(begun.charter()), 0);
        } else if (event instanceof DaoEvent.Joined joined) {
            return new CircleSigners(
                    Stream.concat(members.stream(), Stream.of(joined.member())).toList(), threshold, lastChange);
        } else if (event instanceof DaoEvent.Amended amended) {
            return new CircleSigners(members, thresholdOf(amended.charter()), lastChange);
        }
        return event instanceof DaoEvent.Left left ? without(left.member()) : this;
    }

    CircleSigners without(Identity member) {
        return new CircleSigners(
                members.stream().filter(other -> !other.equals(member)).toList(), threshold, lastChange);
    }
}
