package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CheckpointEntries;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Writes all of a network's checkpoints into a project's export, because its user may have noted any of them (AUDIT-24).
 *
 * <p>Old checkpoints need their batches, too. Only the batch dates a checkpoint, so without it a forger could pass off one that
 * covers the project as older than the project.
 */
final class CheckpointHistory {
    static final int PARALLEL_REQUESTS = 8;

    /** A checkpoint, and where the committee's log completes it. */
    private record Found(Certificate checkpoint, CheckpointCache.End end) {}

    private final LogSource source;
    private final ProcessId committee;
    private final CheckpointFile file;
    private Optional<Certificate> last = Optional.empty();

    CheckpointHistory(LogSource source, Hash network, CheckpointFile file) {
        this.source = source;
        this.committee = ProcessId.committee(network);
        this.file = file;
    }

    void write(Optional<CheckpointCache> cache) {
        Optional<CheckpointCache.End> cached = cache.flatMap(this::copy);
        if (cached.isEmpty()) {
            file.clear();
        }
        readFrom(cached.map(end -> end.slot() + 1).orElse(0L), cache);
    }

    /** Returns nothing if the cache is damaged, or is from another history, as after a restore. */
    private Optional<CheckpointCache.End> copy(CheckpointCache cache) {
        Optional<CheckpointCache.End> end = cache.end().filter(this::isInLog);
        if (end.isEmpty()) {
            return end;
        }
        Hash newest = end.get().checkpoint();
        file.clear();
        try (var out = file.append()) {
            cache.file().read((checkpoint, batch) -> {
                if (last.isEmpty() && checkpoint.number() != 1) {
                    return false;
                }
                out.add(checkpoint, batch.or(() -> source.blob(checkpoint.batch())));
                last = Optional.of(checkpoint);
                return !checkpoint.id().equals(newest);
            });
        } catch (CodecException | IllegalArgumentException | ExportException unusable) {
            return Optional.empty();
        }
        return end.filter(found -> last.map(Certificate::id).equals(Optional.of(newest)));
    }

    private boolean isInLog(CheckpointCache.End end) {
        return source.checkpointEntries(committee, end.slot(), 1).stream()
                .anyMatch(stored -> Hash.digest(stored.toArray()).equals(end.entry()));
    }

    /** Appends the checkpoints that were proposed from this slot on, and caches them after each page of the log. */
    private void readFrom(long first, Optional<CheckpointCache> cache) {
        long savedBytes = 0;
        Optional<Certificate> open = Optional.empty();
        long slot = first;
        try (var meter = ProgressMeter.start("exporting", ProgressMeter.UNKNOWN, "checkpoints")) {
            List<Bytes> page;
            do {
                page = source.checkpointEntries(committee, slot, CheckpointEntries.MAX_ENTRIES);
                List<Found> found = new ArrayList<>();
                for (Bytes stored : page) {
                    for (Event event : events(stored)) {
                        if (event instanceof CommitteeEvent.Proposed proposed) {
                            open = Optional.of(proposed.certificate());
                        } else if (open.isPresent()) {
                            Certificate made = open.get();
                            found.add(new Found(
                                    made, new CheckpointCache.End(made.id(), slot, Hash.digest(stored.toArray()))));
                        }
                    }
                    slot++;
                }
                append(found, meter);
                if (cache.isPresent() && !found.isEmpty()) {
                    savedBytes = cache.get()
                            .save(file, savedBytes, found.get(found.size() - 1).end());
                }
            } while (page.size() == CheckpointEntries.MAX_ENTRIES || LogSource.isFull(page));
        }
    }

    private void append(List<Found> checkpoints, ProgressMeter meter) {
        Queue<Supplier<Optional<byte[]>>> requests = new ArrayDeque<>();
        var unrequested = checkpoints.iterator();
        try (var out = file.append()) {
            for (Found found : checkpoints) {
                while (requests.size() < PARALLEL_REQUESTS && unrequested.hasNext()) {
                    requests.add(
                            source.requestBlob(unrequested.next().checkpoint().batch()));
                }
                out.add(found.checkpoint(), requests.remove().get());
                meter.advance(1);
            }
        }
    }

    private List<Event> events(Bytes stored) {
        return stored.isEmpty()
                ? List.of()
                : CheckpointEntries.events(EntryCodec.read(committee, stored).draft());
    }
}
