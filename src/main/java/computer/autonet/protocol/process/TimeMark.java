package computer.autonet.protocol.process;

import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;

/**
 * A time that the network had reached (CERT-14). Other hosts than the committee's cannot know its id beforehand, so an entry that names it was written after it.
 *
 * @param id of a certificate; where certificates are missing, the hash of an entry of the committee
 * @param atMillis the time of that certificate or entry
 */
public record TimeMark(Hash id, long atMillis) {
    /** PROC-30: whether an entry that names this mark may have this timestamp. */
    public boolean covers(long timestampMillis, Law law) {
        return isWithinLead(atMillis, timestampMillis, law);
    }

    static boolean isWithinLead(long sinceMillis, long timestampMillis, Law law) {
        return timestampMillis <= later(sinceMillis, law.get(Parameter.STAMP_LEAD));
    }

    /** CERT-14: when the next mark is due. The other half of the lead is the time to make it, and to tell all hosts. */
    public static long nextDueMillis(long lastMillis, Law law) {
        return later(lastMillis, law.get(Parameter.STAMP_LEAD) / 2);
    }

    /** The committee's host can stamp the end of time. If that mark covered nothing, no process would ever record again. */
    private static long later(long millis, long byMillis) {
        return Math.min(millis, Long.MAX_VALUE - byMillis) + byMillis;
    }
}
