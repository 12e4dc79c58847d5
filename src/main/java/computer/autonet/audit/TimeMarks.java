package computer.autonet.audit;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.TimeMark;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The marks of time that the committee's log has had so far (CERT-14), with which the stamps of other logs are compared. */
public final class TimeMarks {
    /** In the order of the log. */
    private final Set<TimeMark> marks = new LinkedHashSet<>();

    private Horizon horizon = Horizon.OPEN;
    private Predicate<TimeMark> earlier = mark -> false;
    private long forgottenMillis = Long.MIN_VALUE;

    /**
     * Starts in the middle of the committee's log.
     *
     * @param originMillis the timestamp of its first entry
     * @param skipped whether the skipped part has a mark; may block
     */
    public synchronized void resume(long originMillis, Predicate<TimeMark> skipped) {
        horizon = new Horizon(originMillis, Optional.empty());
        earlier = skipped;
    }

    /** @param committee its state after each of its entries, in their order */
    public synchronized void take(ProcessState<?> committee) {
        TimeMark newest = ((CommitteeState) committee.domain())
                .certification()
                .markAfter(committee.head(), committee.timestampMillis(), committee.law());
        marks.add(newest);
        long origin = committee.nextSlot() == 1 ? committee.timestampMillis() : horizon.originMillis();
        horizon = new Horizon(origin, Optional.of(newest));
    }

    /** Entries that name one of these do not hold any more. */
    public synchronized void forgetBefore(long millis) {
        forgottenMillis = millis;
        Iterator<TimeMark> oldest = marks.iterator();
        while (oldest.hasNext() && oldest.next().atMillis() < millis) {
            oldest.remove();
        }
    }

    /** That of a host that has read as much. */
    public synchronized Horizon horizon() {
        return horizon;
    }

    synchronized boolean has(TimeMark mark) {
        return marks.contains(mark) || (mark.atMillis() >= forgottenMillis && earlier.test(mark));
    }

    /**
     * PROC-30.
     *
     * @param after the state after the entry
     * @throws Replay.Broken if it is stamped later than the network can have been
     */
    void check(Draft entry, ProcessState<?> after) throws Replay.Broken {
        ProcessId process = after.id();
        long stamp = entry.timestampMillis();
        if (entry.mark().isEmpty()) {
            if (horizon().needsMark(process.kind(), stamp, after.law())) {
                throw broken(process, entry, "and names no checkpoint");
            }
            return;
        }
        TimeMark mark = entry.mark().get();
        if (!mark.covers(stamp, after.law())) {
            throw broken(
                    process,
                    entry,
                    "more than stamp-lead after the checkpoint that it names, dated "
                            + Instant.ofEpochMilli(mark.atMillis()));
        }
        if (!has(mark)) {
            throw broken(process, entry, "and names checkpoint " + mark.id() + ", which the validators' log lacks");
        }
    }

    private static Replay.Broken broken(ProcessId process, Draft entry, String why) {
        return new Replay.Broken(new Finding(
                process.toString(),
                entry.slot(),
                "it is stamped " + Instant.ofEpochMilli(entry.timestampMillis()) + ", " + why));
    }
}
