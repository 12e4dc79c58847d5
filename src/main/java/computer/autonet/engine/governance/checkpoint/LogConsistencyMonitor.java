package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Witness;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.LogHead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node shows of the logs that somebody follows through it, compared with how far the committee has certified them
 * (CERT-12). An entry's hash covers all before it, so that the last certified one is enough. It also knows how long
 * entries have waited for that (CERT-16).
 */
final class LogConsistencyMonitor implements Witness {
    /** Of each log. An entry that was shown longer ago is covered by the next certificate that names the log. */
    private static final int REMEMBERED = 10_000;

    /** A log that at so many further certificates still lacks what is certified is kept back. */
    static final int PATIENCE = 3;

    /** After an outage certificates come all at once, and the watch of a log may be back some seconds later. */
    static final long PATIENCE_MILLIS = 20_000;

    /** So long after a log's first entry was shown, old ones may follow. Later an entry is new, whatever its stamp says. */
    static final long CATCH_UP_MILLIS = 600_000;

    private static final class Log {
        /** Where each of those begins who follow it now. */
        final List<Long> begins = new ArrayList<>();

        final TreeMap<Long, Hash> entries = new TreeMap<>();

        /** Certified and not yet shown. */
        @Nullable
        LogHead owed;

        int certificatesSince;
        long owedSinceMillis;

        /** When each entry was shown that no trusted certificate has confirmed, by its slot. */
        final TreeMap<Long, Long> waiting = new TreeMap<>();

        long nextSlot;
        long caughtUpMillis = Long.MAX_VALUE;

        /** How many shown entries agree with a batch, trusted or not. */
        long agreeing;

        // The heads in the last batch and the last trusted batch, and how many shown entries a trusted one confirms.
        @Nullable
        LogHead namedHead;

        @Nullable
        LogHead trustedHead;

        long confirmed;

        Log(long fromSlot) {
            nextSlot = fromSlot;
        }
    }

    private final Map<ProcessId, Log> logs = new HashMap<>();
    private Optional<String> problem = Optional.empty();
    private final LongSupplier clock;

    /** Entries stamped until then may be in batches that were not compared with their log, and in no later one. */
    private long pastMillis;

    /** @param clock this machine's, in milliseconds */
    LogConsistencyMonitor(LongSupplier clock) {
        this.clock = clock;
    }

    /** @param networkMillis the batches of all certificates from then on will be compared */
    synchronized void began(long networkMillis) {
        pastMillis = networkMillis;
    }

    @Override
    public synchronized void opened(ProcessId process, long fromSlot) {
        logs.computeIfAbsent(process, any -> new Log(fromSlot)).begins.add(fromSlot);
    }

    @Override
    public synchronized void closed(ProcessId process, long fromSlot) {
        Log log = logs.get(process);
        if (log != null) {
            log.begins.remove(fromSlot);
            if (log.begins.isEmpty()) {
                logs.remove(process);
            }
        }
    }

    @Override
    public synchronized void shown(SealedEntry entry) {
        Log log = logs.get(entry.process());
        if (log == null) {
            return;
        }
        long slot = entry.draft().slot();
        Hash before = log.entries.put(slot, entry.hash());
        if (before != null && !before.equals(entry.hash())) {
            differs(entry.process(), slot, "shows two of them");
        }
        if (log.entries.size() > REMEMBERED) {
            log.entries.pollFirstEntry();
        }
        if (slot >= log.nextSlot) {
            log.nextSlot = slot + 1;
            await(log, entry);
        }
        LogHead owed = log.owed;
        if (owed != null && slot == owed.entries() - 1) {
            log.owed = null;
            compare(entry.process(), log, owed);
        }
    }

    private void await(Log log, SealedEntry entry) {
        long now = clock.getAsLong();
        log.caughtUpMillis = Math.min(log.caughtUpMillis, now + CATCH_UP_MILLIS);
        boolean old = entry.draft().timestampMillis() <= pastMillis && now < log.caughtUpMillis;
        // No certificate is made for the committee's own log alone.
        if (old || entry.process().kind() == Kind.COMMITTEE) {
            return;
        }
        if (log.waiting.size() == REMEMBERED) {
            log.waiting.pollLastEntry();
        }
        log.waiting.put(entry.draft().slot(), now);
    }

    /** Compares what was shown with the next certificate. */
    synchronized void certified(Batch batch) {
        long nowMillis = clock.getAsLong();
        pastMillis = Math.max(pastMillis, batch.atMillis());
        logs.forEach((process, log) -> {
            if (log.owed != null
                    && ++log.certificatesSince >= PATIENCE
                    && nowMillis - log.owedSinceMillis >= PATIENCE_MILLIS) {
                differs(process, log.owed.entries() - 1, "keeps it back, though it is certified");
            }
            LogHead head = batch.logs().get(process);
            if (head != null) {
                log.namedHead = head;
                if (log.owed == null) {
                    log.owedSinceMillis = nowMillis;
                }
                compare(process, log, head);
            }
        });
    }

    /** The last certificate is trusted, and with it all before. */
    synchronized void trusted() {
        logs.values().forEach(log -> {
            log.trustedHead = log.namedHead;
            log.confirmed = log.agreeing;
        });
    }

    synchronized long certifiedEntries(ProcessId process) {
        Log log = logs.get(process);
        return log == null || problem.isPresent() ? 0 : log.confirmed;
    }

    /** When the oldest entry was shown that no trusted certificate has confirmed yet. */
    synchronized OptionalLong waitingSinceMillis() {
        logs.values().forEach(log -> log.waiting.headMap(log.confirmed).clear());
        return logs.values().stream()
                .filter(log -> !log.waiting.isEmpty())
                .mapToLong(log -> log.waiting.firstEntry().getValue())
                .min();
    }

    private void compare(ProcessId process, Log log, LogHead certified) {
        long last = certified.entries() - 1;
        Hash shown = log.entries.get(last);
        if (shown != null) {
            if (shown.equals(certified.head())) {
                log.agreeing = certified.entries();
                if (certified.equals(log.trustedHead)) {
                    log.confirmed = certified.entries();
                }
            } else {
                differs(process, last, "shows a version that differs from the checkpoint");
            }
            log.entries.headMap(last).clear();
            return;
        }
        boolean due = log.entries.isEmpty() || log.entries.lastKey() < last;
        if (due && log.begins.stream().anyMatch(begin -> begin <= last)) {
            if (log.owed == null) {
                log.certificatesSince = 0;
            }
            log.owed = certified;
        }
    }

    private void differs(ProcessId process, long slot, String how) {
        if (problem.isEmpty()) {
            problem = Optional.of("of entry " + slot + " of " + process + " it " + how);
        }
    }

    /** The first thing that was not as it should be. */
    synchronized Optional<String> problem() {
        return problem;
    }
}
