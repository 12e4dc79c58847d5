package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.support.ProgressMeter;
import computer.autonet.v1.ExportManifest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes an export: every log, and the blobs that they name. Logs go on growing meanwhile; the exporter reads on until it
 * holds the source entry of everything received, and no further, so that the cut is one that could have been (AUDIT-02).
 * Entries go to the folder part by part; what stays in memory is the head of each log.
 */
public final class Exporter {
    /** Entries that are decoded and hashed at a time, on all cores; they are followed in their order. */
    private static final int DECODED = 256;

    private final LogSource source;
    private final Consumer<String> progress;
    private final Optional<BlobCopy> blobCopy;
    private @Nullable WrittenLogs written;
    private Baseline baseline = Baseline.NONE;
    private Bytes cursor = Bytes.EMPTY;

    /** Empty unless the export is limited to these. */
    private List<ProcessId> projects = List.of();

    /** The last slot that somebody received from, of logs that are not read so far. */
    private Map<ProcessId, Long> needed = new TreeMap<>();

    private final TimeMarks marks = new TimeMarks();
    /** That entries name, and the committee's log lacks as far as it is read. */
    private final Set<TimeMark> namedMarks = new HashSet<>();

    private Optional<Path> checkpointCache = Optional.empty();
    private Consumer<RuntimeException> checkpointFailure = failure -> {
        throw failure;
    };
    private boolean complete;
    private boolean certified;
    private long messages;
    private LongConsumer keptEntries = count -> {};
    private final Set<BlobId> blobs = new TreeSet<>();
    /** The batches of open proposals that were followed. */
    private final Set<BlobId> proposed = new HashSet<>();

    /** Copies blobs into an export without holding them in memory. */
    public interface BlobCopy {
        /** Writes the blob to this file. Returns false, and leaves no file, if the export is to list it as absent. */
        boolean copy(BlobId id, Path file);
    }

    public Exporter(LogSource source, Consumer<String> progress) {
        this.source = source;
        this.progress = progress;
        this.blobCopy = Optional.empty();
    }

    /** @param blobCopy is called only after all logs are written */
    public Exporter(LogSource source, Consumer<String> progress, BlobCopy blobCopy) {
        this.source = source;
        this.progress = progress;
        this.blobCopy = Optional.of(blobCopy);
    }

    /**
     * What was written.
     *
     * @param absent blobs that the logs name and the network no longer has
     */
    public record Exported(int processes, long messages, long entries, int blobs, int absent, Path path) {}

    public Exported write(Path folder) {
        complete = true;
        certified = true;
        return write(folder, source.processes(), empty -> {});
    }

    /**
     * Writes the whole network, without what the baseline has (AUDIT-20).
     *
     * @throws HistoryDiffersException if the network does not continue the baseline
     */
    public Exported writeAfter(Path folder, Baseline earlier) {
        baseline = earlier;
        complete = true;
        certified = true;
        Changes changes = source.changes(baseline.cursor());
        cursor = changes.cursor();
        Set<ProcessId> changed = new LinkedHashSet<>(changes.revisions().keySet());
        if (changes.everything()) {
            // A log that has vanished is in no listing.
            changed.addAll(baseline.processes());
        }
        blobs.addAll(baseline.retries());
        return write(folder, List.copyOf(changed), empty -> {});
    }

    /** After {@link #writeAfter}: the cursor from which the next part lists changes. */
    public Bytes cursor() {
        return cursor;
    }

    /** Lets {@link #writeProjects} keep checkpoints in this folder, and download only those that it lacks. */
    public Exporter cachingCheckpointsIn(Path folder) {
        checkpointCache = Optional.of(folder);
        return this;
    }

    /** Writes these projects and the constitution, and none of the other logs that sent them messages (AUDIT-18). */
    public Exported writeProjects(Path folder, List<ProcessId> selected) {
        projects = List.copyOf(selected);
        return write(folder, selected);
    }

    /**
     * As {@link #write(Path, List)}, with all that certificates cover if one of these logs has any: so a network can go on from it
     * (AUDIT-12).
     */
    public Exported writeToGoOn(Path folder, List<ProcessId> selected) {
        certified = true;
        return write(folder, selected);
    }

    /**
     * @param selected whose logs are wanted; what they received, and the constitution's log, come with them
     * @throws ExportException if one of them has no entry
     */
    public Exported write(Path folder, List<ProcessId> selected) {
        return write(folder, selected, empty -> {
            throw new ExportException(empty + " has no log here; check the id that was printed when it was created");
        });
    }

    private Exported write(Path folder, List<ProcessId> selected, Consumer<ProcessId> withoutLog) {
        try (var meter = ProgressMeter.start("exporting", ProgressMeter.UNKNOWN, "entries")) {
            keptEntries = meter::advance;
            return writeAll(folder, selected, withoutLog);
        }
    }

    /** Reports a failed download of checkpoints, and completes the export with those that it has. */
    public Exporter onCheckpointFailure(Consumer<RuntimeException> handler) {
        checkpointFailure = handler;
        return this;
    }

    private void writeCheckpoints(ExportFolder out, Genesis genesis) {
        try {
            new CheckpointHistory(source, genesis.networkId(), new CheckpointFile(out))
                    .write(checkpointCache.map(cache -> new CheckpointCache(cache, genesis.networkId())));
        } catch (ExportException unwritable) {
            throw unwritable;
        } catch (RuntimeException e) {
            checkpointFailure.accept(e);
        }
    }

    private Exported writeAll(Path folder, List<ProcessId> selected, Consumer<ProcessId> withoutLog) {
        var out = new ExportFolder(folder).create();
        String genesisJson = source.genesisJson();
        Genesis genesis = GenesisCodec.fromJson(genesisJson);
        out.writeGenesis(genesisJson);
        var logs = new WrittenLogs(out, genesis, baseline);
        written = logs;
        try (var meter = ProgressMeter.start("exporting", complete ? selected.size() : ProgressMeter.UNKNOWN, "logs")) {
            for (ProcessId process : selected) {
                readAll(out, genesis, process);
                if (read(process) == 0) {
                    withoutLog.accept(process);
                }
                meter.advance(1);
            }
        }
        if (!projects.isEmpty()) {
            writeCheckpoints(out, genesis);
            // Every log is read after the checkpoints, so that it has all that they cover.
            projects.forEach(project -> readAll(out, genesis, project));
        }
        projects.forEach(project -> members(genesis, project).forEach(member -> readAll(out, genesis, member)));
        progress.accept("read " + logs.size() + (logs.size() == 1 ? " process" : " processes"));
        readUntilClosed(out, genesis);
        // AUDIT-09: after all others, as a law may come into force while they are read.
        ProcessId constitution = ExportedLaws.constitution(genesis);
        do {
            readAll(out, genesis, constitution);
            readUntilClosed(out, genesis);
        } while (projects.isEmpty() && readMarks(out, genesis));
        long entries = 0;
        var manifest = ExportManifest.newBuilder()
                .setFormat(ExportFolder.FORMAT)
                .setNetworkId(genesis.networkId().toHex())
                .setComplete(complete);
        projects.forEach(project -> manifest.addProjects(project.toString()));
        baseline.id().ifPresent(previous -> manifest.setPrevious(previous.toHex()));
        for (Map.Entry<ProcessId, WrittenLogs.End> log : logs.ends().entrySet()) {
            WrittenLogs.End end = log.getValue();
            entries += end.head().entries() - end.firstSlot();
            blobs.addAll(end.inUse());
            manifest.addProcesses(ExportManifest.ExportedProcess.newBuilder()
                    .setProcess(log.getKey().toString())
                    .setFirstSlot(end.firstSlot())
                    .setEntries(end.head().entries())
                    .setHead(end.head().head().toHex())
                    .setStateRoot(end.head().stateRoot().toHex()));
        }
        blobs.removeIf(baseline::hasBlob);
        // What is absent may be with nodes that are just starting again, so it is asked for once more at the end.
        Set<BlobId> absent = copy(out, copy(out, blobs));
        // The part that first missed a blob lists it as absent, and that listing schedules its retries.
        baseline.retries().stream().filter(absent::contains).forEach(blobs::remove);
        for (BlobId id : blobs) {
            if (absent.contains(id)) {
                manifest.addAbsentBlobs(id.toString());
            } else {
                manifest.addBlobs(id.toString());
            }
        }
        out.writeManifest(manifest.build());
        return new Exported(
                logs.size(), messages, entries, manifest.getBlobsCount(), manifest.getAbsentBlobsCount(), folder);
    }

    private WrittenLogs logs() {
        return Objects.requireNonNull(written);
    }

    private List<ProcessId> members(Genesis genesis, ProcessId project) {
        return ProjectScope.members(
                genesis, project, logs().open(project).state().sent().keySet());
    }

    /** @return those that the network does not have */
    private Set<BlobId> copy(ExportFolder out, Set<BlobId> wanted) {
        Set<BlobId> absent = new HashSet<>();
        try (var meter = ProgressMeter.start("copying", wanted.size(), "blobs")) {
            for (BlobId id : wanted) {
                if (blobCopy.isEmpty()) {
                    source.blob(id).ifPresentOrElse(content -> out.writeBlob(id, content), () -> absent.add(id));
                } else if (!blobCopy.get().copy(id, out.blobFile(id))) {
                    absent.add(id);
                }
                meter.advance(1);
            }
        }
        return absent;
    }

    /** Reads what was received before what was read, and nothing after it: that ends however fast the logs grow. */
    private void readUntilClosed(ExportFolder out, Genesis genesis) {
        do {
            Map<ProcessId, Long> now = needed;
            needed = new TreeMap<>();
            if (!projects.isEmpty()) {
                Set<ProcessId> own = new HashSet<>(projects);
                own.add(ExportedLaws.constitution(genesis));
                projects.forEach(project -> own.addAll(members(genesis, project)));
                now.keySet().retainAll(own);
            }
            now.forEach((process, slot) -> readOn(out, genesis, process, slot));
            if (certified && needed.isEmpty()) {
                readProposed(out, genesis);
            }
        } while (!needed.isEmpty());
    }

    /** AUDIT-02: returns whether the committee's log was read on. What it does not have, a host has invented, as an audit will say. */
    private boolean readMarks(ExportFolder out, Genesis genesis) {
        ProcessId committee = ProcessId.committee(genesis.networkId());
        namedMarks.removeIf(marks::has);
        if (namedMarks.isEmpty()) {
            return false;
        }
        namedMarks.clear();
        readAll(out, genesis, committee);
        readUntilClosed(out, genesis);
        return true;
    }

    /**
     * AUDIT-11: a network that goes on from here finishes the certificate that is being made, so it needs what that covers. Nobody
     * may have checked it yet: what it names in vain is no error.
     */
    private void readProposed(ExportFolder out, Genesis genesis) {
        ProcessId committee = ProcessId.committee(genesis.networkId());
        if (!logs().has(committee)) {
            return;
        }
        ((CommitteeState) logs().open(committee).state().domain())
                .certification()
                .open()
                .map(proposal -> proposal.certificate().batch())
                .filter(proposed::add)
                .flatMap(this::unchecked)
                .ifPresent(batch ->
                        batch.logs().forEach((process, head) -> readUpTo(out, genesis, process, head.entries())));
    }

    private Optional<Batch> unchecked(BlobId batch) {
        try {
            return source.blob(batch)
                    .filter(bytes -> bytes.length <= BatchCodec.mostBytes(logs().size()))
                    .map(BatchCodec::decode);
        } catch (CodecException noBatch) {
            return Optional.empty();
        }
    }

    private long read(ProcessId process) {
        return logs().entries(process);
    }

    /** AUDIT-20: reads the baseline's last entry again, and keeps what follows it. Returns whether the log may have more. */
    private boolean readOverlap(ExportFolder out, Genesis genesis, ProcessState<?> saved) {
        List<Bytes> part = source.entries(saved.id(), saved.nextSlot() - 1);
        if (part.isEmpty() || !EntryCodec.read(saved.id(), part.get(0)).hash().equals(saved.head())) {
            throw new HistoryDiffersException(saved.id());
        }
        keep(out, genesis, saved.id(), part.subList(1, part.size()));
        return LogSource.isFull(part);
    }

    /** Reads a log on to its end, which is where a part is not full. */
    private void readAll(ExportFolder out, Genesis genesis, ProcessId process) {
        Optional<ProcessState<?>> saved = logs().has(process) ? Optional.empty() : baseline.state(process);
        if (saved.isEmpty() || readOverlap(out, genesis, saved.get())) {
            readUpTo(out, genesis, process, Long.MAX_VALUE);
        }
    }

    /** Reads a log on until it has so many entries, or to its end. */
    private void readUpTo(ExportFolder out, Genesis genesis, ProcessId process, long entries) {
        for (boolean more = true; more && read(process) < entries; ) {
            List<Bytes> part = source.entries(process, read(process));
            more = LogSource.isFull(part);
            keep(out, genesis, process, part.subList(0, (int) Math.min(part.size(), entries - read(process))));
        }
    }

    /** Reads a log on up to a slot that it must have. */
    private void readOn(ExportFolder out, Genesis genesis, ProcessId process, long lastSlot) {
        for (long have = read(process); have <= lastSlot; have = read(process)) {
            List<Bytes> part = source.entries(process, have);
            if (part.isEmpty()) {
                throw new ExportException("the node does not give entry " + lastSlot + " of " + process
                        + ", which others have received; ask another node");
            }
            keep(out, genesis, process, part.subList(0, (int) Math.min(part.size(), lastSlot - have + 1)));
        }
    }

    /** AUDIT-10, AUDIT-12: what a network goes on from has all that its certificates cover. */
    private void requireCertified(SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof CommitteeEvent.Certified certified) {
                source.blob(certified.batch())
                        .map(BatchCodec::decode)
                        .ifPresent(batch -> batch.logs().forEach((process, head) -> {
                            if (read(process) < head.entries()) {
                                needed.merge(process, head.entries() - 1, Math::max);
                            }
                        }));
            }
        }
    }

    private void keep(ExportFolder out, Genesis genesis, ProcessId process, List<Bytes> stored) {
        if (stored.isEmpty()) {
            return;
        }
        Replay<?, ?, ?> log = logs().open(process);
        ProcessId committee = ProcessId.committee(genesis.networkId());
        for (int from = 0; from < stored.size(); from += DECODED) {
            stored.subList(from, Math.min(stored.size(), from + DECODED)).parallelStream()
                    .map(bytes -> EntryCodec.read(process, bytes))
                    .toList()
                    .forEach(entry -> follow(log, entry, committee));
        }
        out.append(process, stored);
        keptEntries.accept(stored.size());
    }

    private void follow(Replay<?, ?, ?> log, SealedEntry entry, ProcessId committee) {
        log.follow(entry);
        if (entry.process().equals(committee)) {
            marks.take(log.state());
        }
        entry.draft().mark().ifPresent(namedMarks::add);
        NamedBlobs.of(entry).forEach(blobs::add);
        if (!projects.isEmpty()) {
            ProjectScope.initialModel(entry).forEach(blobs::add);
        }
        if (certified) {
            requireCertified(entry);
        }
        messages += entry.draft().input() instanceof Input.Signed ? 1 : 0;
        if (entry.draft().input() instanceof Input.FromProcess from && read(from.source()) <= from.slot()) {
            needed.merge(from.source(), from.slot(), Math::max);
        }
    }
}
