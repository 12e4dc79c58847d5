package computer.autonet.protocol.process;

import computer.autonet.base.Kind;
import computer.autonet.protocol.law.Law;
import java.util.Optional;

/**
 * How far a host may stamp entries, by what it has read of the committee (PROC-30).
 *
 * @param originMillis the committee's log does not begin before this; entries within one lead of it need no mark
 * @param newest the last mark that the host knows
 */
public record Horizon(long originMillis, Optional<TimeMark> newest) {
    /** Of a host that has read nothing yet. */
    public static final Horizon UNKNOWN = new Horizon(0, Optional.empty());

    /** Of a network that will never have a committee. */
    public static final Horizon OPEN = new Horizon(Long.MAX_VALUE, Optional.empty());

    /**
     * Of a host that found the committee's log empty. The first entry may be written a moment later, by a clock that is behind.
     *
     * @param readMillis the host's clock when it began to read
     */
    public static Horizon beforeCommittee(long readMillis, Law law) {
        long halfLead = TimeMark.nextDueMillis(readMillis, law) - readMillis;
        return new Horizon(readMillis - halfLead, Optional.empty());
    }

    /** The committee's own entries need none, or a network that was down for long could not go on. */
    public boolean needsMark(Kind kind, long timestampMillis, Law law) {
        return kind != Kind.COMMITTEE && !TimeMark.isWithinLead(originMillis, timestampMillis, law);
    }

    public boolean allows(Kind kind, long timestampMillis, Law law) {
        return !needsMark(kind, timestampMillis, law)
                || newest.filter(mark -> mark.covers(timestampMillis, law)).isPresent();
    }

    /**
     * The entry as it is to be recorded.
     *
     * @param law by which it was decided
     * @throws IllegalStateException if this horizon does not allow its timestamp
     */
    public Draft bound(Kind kind, Draft entry, Law law) {
        if (!allows(kind, entry.timestampMillis(), law)) {
            throw new IllegalStateException("timestamp " + entry.timestampMillis() + " is beyond " + this);
        }
        return needsMark(kind, entry.timestampMillis(), law) ? entry.naming(newest) : entry;
    }

    /** CERT-14: whether a host asks the committee for a mark now. */
    public boolean wantsMark(long nowMillis, Law law) {
        return nowMillis
                >= TimeMark.nextDueMillis(newest.map(TimeMark::atMillis).orElse(originMillis), law);
    }
}
