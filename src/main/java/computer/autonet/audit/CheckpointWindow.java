package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CheckpointEntries;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Finds the checkpoints around the lifetime of some projects (AUDIT-24). It reads the committee's log outwards from their first
 * beacon, so its cost does not depend on the network's age.
 */
final class CheckpointWindow {
    /** Checkpoints before and after the projects: a user may have noted one while {@code train} was starting. */
    static final int MARGIN = 16;

    /** Ends a margin where the network made no checkpoints. {@link #MARGIN} checkpoints of 100 validators take fewer entries. */
    private static final int MAX_MARGIN_ENTRIES = 4_096;

    /** Entries per request. What the last request brings beyond the margin is wasted. */
    private static final int BACKWARD_PAGE = 16;

    private static final int FORWARD_PAGE = 256;

    private final LogSource source;
    private final ProcessId committee;
    private final Deque<Event> events = new ArrayDeque<>();
    private final long beaconSlot;
    private final long beginMillis;
    private final long endMillis;

    /** @param beaconSlot of a committee entry between the two times */
    CheckpointWindow(LogSource source, ProcessId committee, long beaconSlot, long beginMillis, long endMillis) {
        this.source = source;
        this.committee = committee;
        this.beaconSlot = beaconSlot;
        this.beginMillis = beginMillis;
        this.endMillis = endMillis;
    }

    /** The checkpoints for projects whose logs the folder has; none until they have received a beacon. */
    static List<Certificate> find(LogSource source, Hash network, ExportFolder folder, List<ProcessId> projects) {
        ProcessId committee = ProcessId.committee(network);
        var times = new LongSummaryStatistics();
        var slots = new LongSummaryStatistics();
        for (ProcessId project : projects) {
            folder.forEachEntry(project, entry -> {
                times.accept(entry.draft().timestampMillis());
                if (entry.draft().input() instanceof Input.FromProcess from
                        && from.source().equals(committee)) {
                    slots.accept(from.slot());
                }
            });
        }
        return slots.getCount() == 0
                ? List.of()
                : new CheckpointWindow(source, committee, slots.getMin(), times.getMin(), times.getMax()).read();
    }

    /** The checkpoints, oldest first. Call it once. */
    List<Certificate> read() {
        readBackwards();
        readForwards();
        return certified();
    }

    /** Counts what was read since the last entry that is known to lie within the projects' lifetime. */
    private final class Margin {
        private final LongPredicate within;
        private int entries;
        private int checkpoints;

        Margin(LongPredicate within) {
            this.within = within;
        }

        /** Returns whether the entry lies beyond the margin. */
        boolean endsAt(long slot, Optional<Draft> filtered) {
            // Checkpoints may have stalled while the projects ran, so the limit applies only to an entry of known time.
            Optional<Draft> entry = entries < MAX_MARGIN_ENTRIES ? filtered : filtered.or(() -> unfiltered(slot));
            if (entry.isPresent() && within.test(entry.get().timestampMillis())) {
                entries = 0;
                return false;
            }
            entries++;
            checkpoints += relevant(entry).stream().anyMatch(CommitteeEvent.Certified.class::isInstance) ? 1 : 0;
            return checkpoints > MARGIN || entries > MAX_MARGIN_ENTRIES;
        }
    }

    private void readBackwards() {
        var margin = new Margin(millis -> millis >= beginMillis);
        for (long end = beaconSlot; end > 0; end -= BACKWARD_PAGE) {
            List<Optional<Draft>> page = page(Math.max(0, end - BACKWARD_PAGE), (int) Math.min(end, BACKWARD_PAGE));
            for (int i = page.size() - 1; i >= 0; i--) {
                Optional<Draft> entry = page.get(i);
                if (margin.endsAt(Math.max(0, end - BACKWARD_PAGE) + i, entry)) {
                    return;
                }
                new ArrayDeque<>(relevant(entry)).descendingIterator().forEachRemaining(events::addFirst);
            }
        }
    }

    private void readForwards() {
        var margin = new Margin(millis -> millis <= endMillis);
        for (long slot = beaconSlot; ; slot += FORWARD_PAGE) {
            List<Optional<Draft>> page = page(slot, FORWARD_PAGE);
            for (int i = 0; i < page.size(); i++) {
                Optional<Draft> entry = page.get(i);
                if (margin.endsAt(slot + i, entry)) {
                    return;
                }
                events.addAll(relevant(entry));
            }
            if (page.size() < FORWARD_PAGE) {
                return;
            }
        }
    }

    /** Shorter only at the end of the log. An element is empty where the source has left out an irrelevant entry. */
    private List<Optional<Draft>> page(long slot, int size) {
        List<Optional<Draft>> page = new ArrayList<>();
        List<Bytes> part;
        do {
            part = source.checkpointEntries(committee, slot + page.size(), size - page.size());
            part.forEach(stored -> page.add(
                    stored.isEmpty()
                            ? Optional.empty()
                            : Optional.of(EntryCodec.read(committee, stored).draft())));
        } while (page.size() < size && LogSource.isFull(part));
        return page;
    }

    private Optional<Draft> unfiltered(long slot) {
        return source.entries(committee, slot, 1).stream()
                .findFirst()
                .map(stored -> EntryCodec.read(committee, stored).draft());
    }

    private static List<Event> relevant(Optional<Draft> entry) {
        return entry.map(CheckpointEntries::events).orElse(List.of());
    }

    private List<Certificate> certified() {
        List<Certificate> certified = new ArrayList<>();
        Optional<Certificate> open = Optional.empty();
        for (Event event : events) {
            if (event instanceof CommitteeEvent.Proposed proposed) {
                open = Optional.of(proposed.certificate());
            } else {
                open.ifPresent(certified::add);
            }
        }
        return certified;
    }
}
