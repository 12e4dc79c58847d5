package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.support.ProgressMeter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An export that was verified and from which a network can go on: what a journal is restored from (AUDIT-11, AUDIT-12). */
public final class Backup {
    private final ExportFolder folder;
    private final List<ProcessId> processes;
    private final List<StoredBlobs.Claimed> claimedFiles;
    private final Map<ProcessId, SortedMap<ProcessId, Long>> delivered = new TreeMap<>();
    private final StoredBlobs stored;
    private final List<String> notCovered;
    private long entries;
    private long epoch;

    private Backup(ExportFolder folder, List<ProcessId> processes, List<String> notCovered) {
        this.folder = folder;
        this.notCovered = notCovered;
        this.stored = new StoredBlobs(folder, Baseline.NONE);
        this.processes = processes;
        this.claimedFiles = verified(stored);
    }

    /**
     * Verifies an export and reads what its logs say of one another.
     *
     * @throws ExportException if it does not hold, or is not of the whole network
     */
    public static Backup open(Path root) {
        var folder = new ExportFolder(root);
        List<String> notCovered = requireVerified(folder, Baseline.NONE);
        if (!folder.manifest().getComplete()) {
            throw new ExportException(
                    root + " has only some of the network's processes, so messages exchanged with the others"
                            + " would be lost or counted twice; take a backup of the whole network");
        }
        return read(folder, notCovered);
    }

    /**
     * Verifies an export of some processes, for a network of which nothing else is left (AUDIT-12).
     *
     * @throws ExportException if it does not hold, or its certificates cover what it does not have
     */
    public static Backup openPart(Path root) {
        var folder = new ExportFolder(root);
        Backup backup = read(folder, requireVerified(folder, Baseline.NONE));
        if (folder.manifest().getProjectsCount() > 0) {
            throw new ExportException(root + " has only a project's own logs; take a backup of the whole network");
        }
        Map<ProcessId, Long> entries = new TreeMap<>();
        folder.manifest()
                .getProcessesList()
                .forEach(log -> entries.put(ProcessId.parse(log.getProcess()), log.getEntries()));
        Genesis genesis = backup.genesis();
        Optional<Finding> missing = ExportedCertificates.of(
                        folder,
                        folder.manifest(),
                        genesis,
                        entries.containsKey(ProcessId.committee(genesis.networkId())))
                .missing(entries);
        if (missing.isPresent()) {
            throw new ExportException(root + " is not enough to restore a network: " + missing.get()
                    + "; write it with 'autonet program export'");
        }
        return backup;
    }

    /** See {@link Baseline#verifyNext}. */
    static List<String> verifyPart(Path root, Baseline baseline) {
        var folder = new ExportFolder(root);
        List<String> notCovered = requireVerified(folder, baseline);
        var unused = verified(new StoredBlobs(folder, baseline));
        return notCovered;
    }

    /** A damaged blob is found before a restore has written anything. */
    private static List<StoredBlobs.Claimed> verified(StoredBlobs stored) {
        stored.verify();
        return List.copyOf(stored.claimed());
    }

    /** What lost blobs left unchecked (AUDIT-19). */
    public List<String> notCovered() {
        return notCovered;
    }

    private static List<String> requireVerified(ExportFolder folder, Baseline baseline) {
        AuditReport report = Verifier.ofBackup(folder, baseline).verify();
        Optional<Finding> problem = report.problem();
        if (problem.isPresent()) {
            throw new ExportException(folder.root() + " fails verification: " + problem.get() + "; "
                    + problem.get().remedy("take another backup"));
        }
        return report.notCovered();
    }

    private static Backup read(ExportFolder folder, List<String> notCovered) {
        var backup = new Backup(folder, folder.processes(), notCovered);
        backup.processes.forEach(process -> backup.forEachPart(
                process, part -> part.forEach(entry -> backup.note(process, EntryCodec.read(process, entry)))));
        return backup;
    }

    /** Messages are numbered, and logged in this order: so the last one that was received stands for all before. */
    private void note(ProcessId process, SealedEntry entry) {
        entries++;
        epoch = Math.max(epoch, entry.draft().epoch());
        if (entry.draft().input() instanceof Input.FromProcess from) {
            delivered.computeIfAbsent(from.source(), any -> new TreeMap<>()).put(process, from.sequence());
        }
    }

    /** The same for copies of the same backup, and for no other. */
    public Hash id() {
        return folder.id();
    }

    public Genesis genesis() {
        return GenesisCodec.fromJson(folder.genesis());
    }

    public List<ProcessId> processes() {
        return processes;
    }

    public long entries() {
        return entries;
    }

    /** The highest under which something was written. */
    public long epoch() {
        return epoch;
    }

    /** Up to which message each receiver has logged what a process sent it. */
    public SortedMap<ProcessId, Long> delivered(ProcessId process) {
        return delivered.getOrDefault(process, Tables.empty());
    }

    /** The entries of a log as they were stored, in parts that a journal can write at once. */
    public void forEachPart(ProcessId process, Consumer<List<Bytes>> action) {
        try (ExportFolder.LogReader reader = folder.read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                action.accept(part);
            }
        }
    }

    /** The programs that it has, each as its log leaves it. */
    public List<ProgramState> programs() {
        return programIds()
                .map(program -> state(program, (log, entry) -> log.follow(entry)))
                .toList();
    }

    private Stream<ProcessId> programIds() {
        return processes.stream().filter(process -> process.kind() == ProgramRules.KIND);
    }

    private ProgramState state(ProcessId program, BiConsumer<Replay<?, ?, ?>, SealedEntry> taking) {
        Genesis genesis = genesis();
        Replay<?, ?, ?> log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), program);
        forEachPart(program, part -> part.forEach(entry -> taking.accept(log, EntryCodec.read(program, entry))));
        return (ProgramState) log.state().domain();
    }

    /** All that are there, each once, and images of programs that are gone and without which these could not go on (PROG-18). */
    public void forEachBlob(Consumer<byte[]> action) {
        ProgressMeter.forEach(
                "restoring",
                folder.blobs(),
                "blobs",
                name -> action.accept(
                        folder.blob(BlobId.ofHex(name)).orElseThrow().toArray()));

        programIds().forEach(program -> {
            List<BlobId> gone = state(program, (log, entry) -> log.follow(entry)).image().map(Image::blobs).stream()
                    .flatMap(List::stream)
                    .filter(blob -> !folder.hasBlob(blob))
                    .toList();
            if (!gone.isEmpty()) {
                var computing = new Recomputation(folder::blob);
                try {
                    state(program, computing::repeat);
                } catch (Evaluator.AbsentException lost) {
                    // AUDIT-19: the rest of the network is restored, and notCovered names this program.
                    return;
                }
                gone.forEach(
                        blob -> action.accept(computing.made(blob).orElseThrow().toArray()));
            }
        });
    }

    /** The erasure-coded blobs, with their owners' claims (AUDIT-14). */
    public List<StoredBlobs.Claimed> claimedFiles() {
        return claimedFiles;
    }

    /** The further blobs of a whole spore that has no claims for them. */
    public List<Path> storedFiles() {
        return stored.unclaimed().stream().map(stored::file).toList();
    }

    public int blobs() {
        return folder.blobs().size() + stored.ids().size();
    }
}
