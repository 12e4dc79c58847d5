package computer.autonet.service.node;

import static computer.autonet.service.node.StoppedJournal.ask;

import com.typesafe.config.Config;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.journal.RestoreMark;
import computer.autonet.audit.Backup;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.ProcessId;
import computer.autonet.peer.storage.FragmentImport;
import computer.autonet.process.access.RestoredLogs;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Writes a backup into an empty journal, and its blobs to the disk of the node whose settings are given (JRN-16). The journal
 * says for how long it lacks something, so that no node starts with it, and then that its processes have to be woken (JRN-17).
 */
public final class Restore {
    static final String UNFINISHED = "unfinished ";
    static final String WRITTEN = "written ";

    /** Logs written side by side: they share the journal's syncs. */
    private static final int LOGS = 16;

    private final Config config;
    private final Backup backup;
    private final StoppedJournal journal;

    private Restore(Config config, Backup backup, StoppedJournal journal) {
        this.config = config;
        this.backup = backup;
        this.journal = journal;
    }

    /**
     * Restores a backup, or goes on with what an interrupted attempt left.
     *
     * @return the epoch above which the network goes on
     * @throws UserError if the journal is in use or has something else
     */
    public static long run(Config config, Backup backup, Consumer<String> progress) {
        return StoppedJournal.with(
                config,
                backup.genesis().networkId(),
                () -> {},
                journal -> new Restore(config, backup, journal).run(progress));
    }

    private long run(Consumer<String> progress) throws IOException {
        Path data = journal.settings.data();
        RestoreMark mark = journal.mark();
        var logs = new RestoredLogs(journal.system);
        String unfinished = UNFINISHED + backup.id();
        Optional<String> found = ask(mark.read());
        if (found.equals(Optional.of(WRITTEN + backup.id())) && hasConfinedFilesForThisNode()) {
            progress.accept(
                    "the journal already has this backup; adding the files that are confined to this node's zone");
            writeFiles(data, file -> zones(file).isConfined(), progress);
            return journal.raiseEpoch(backup.epoch() + 1);
        }
        if (!found.equals(Optional.of(unfinished))) {
            if (!logs.isEmpty()) {
                throw new UserError(
                        "JOURNAL_NOT_EMPTY",
                        "the journal is not empty",
                        "restore into a new one: name another autonet.data-dir, or another autonet.cassandra.keyspace");
            }
            ask(mark.write(unfinished));
        }
        long epoch = journal.raiseEpoch(backup.epoch() + 1);
        progress.accept("writing " + backup.entries() + " entries of "
                + backup.processes().size() + " processes");
        write(logs);
        writeBlobs(data);
        writeFiles(data, file -> true, progress);
        if (!journal.isAlone()) {
            throw new UserError(
                    "JOURNAL_IN_USE",
                    "another program may have used the database during the restore",
                    "stop all nodes, drop the keyspace, and restore again");
        }
        journal.relabel();
        ask(mark.write(WRITTEN + backup.id()));
        return epoch;
    }

    private void write(RestoredLogs logs) {
        ExecutorService threads = Executors.newFixedThreadPool(LOGS);
        try (var meter = ProgressMeter.start("restoring", backup.entries(), "entries")) {
            CompletableFuture.allOf(backup.processes().stream()
                            .map(process -> CompletableFuture.runAsync(() -> write(logs, process, meter), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdownNow();
        }
    }

    private void write(RestoredLogs logs, ProcessId process, ProgressMeter meter) {
        try (RestoredLogs.Log log = logs.open(process)) {
            backup.forEachPart(process, part -> {
                log.append(part);
                meter.advance(part.size());
            });
            log.delivered(backup.delivered(process));
        }
    }

    private void writeBlobs(Path data) throws IOException {
        BlobCatalog.discardRetention(data);
        try (DiskBlobs blobs = NodeStorage.disk(config, data)) {
            backup.forEachBlob(blob -> blobs.put(new ByteArrayInputStream(blob))
                    .toCompletableFuture()
                    .join());
        }
        // These were spread over nodes, where the limit for whole blobs does not apply.
        try (DiskBlobs blobs = NodeStorage.disk(config, data, Long.MAX_VALUE)) {
            try (var meter =
                    ProgressMeter.start("restoring", backup.storedFiles().size(), "files")) {
                for (Path file : backup.storedFiles()) {
                    try (InputStream in = Files.newInputStream(file)) {
                        blobs.put(in).toCompletableFuture().join();
                    }
                    meter.advance(1);
                }
            }
        }
    }

    /** STOR-25: writes the fragments of these files, except those that are confined to other zones. */
    private void writeFiles(Path data, Predicate<StoredBlobs.Claimed> wanted, Consumer<String> progress)
            throws IOException {
        FragmentImport fragments = NodeStorage.fragments(data, backup.genesis().networkId());
        for (StoredBlobs.Claimed file :
                backup.claimedFiles().stream().filter(wanted).toList()) {
            if (!zones(file).allows(zone())) {
                progress.accept("blob " + file.claims().get(0).blob()
                        + " is not restored on this node: it is confined to " + zones(file)
                        + ". Restore again with the settings of a node there, before any node starts");
                continue;
            }
            try (InputStream in = Files.newInputStream(file.file())) {
                fragments.add(file.claims(), file.cuts(), in);
            }
        }
    }

    private boolean hasConfinedFilesForThisNode() {
        return backup.claimedFiles().stream()
                .map(Restore::zones)
                .anyMatch(zones -> zones.isConfined() && zones.allows(zone()));
    }

    private static Zones zones(StoredBlobs.Claimed file) {
        return file.claims().get(0).zones();
    }

    private String zone() {
        return config.getString("autonet.overlay.zone");
    }

    /**
     * What a node that starts has to do first, if its journal was restored.
     *
     * @return the mark to clear once all processes are awake; none if that was done
     * @throws UserError if a part of the backup is missing
     */
    static Optional<RestoreMark> begun(ActorSystem<?> system) throws IOException {
        RestoreMark mark = StoppedJournal.mark(system);
        Optional<String> note = ask(mark.read());
        refuseUnfinished(note);
        return note.map(written -> mark);
    }

    static void refuseUnfinished(Optional<String> note) {
        if (note.equals(Optional.of(InPlaceRestore.UNFINISHED))) {
            throw new UserError("RESTORE_UNFINISHED", "restore --in-place was interrupted", "run it again");
        }
        if (note.filter(left -> left.startsWith(UNFINISHED)).isPresent()) {
            throw new UserError(
                    "RESTORE_UNFINISHED",
                    "the journal contains a partially restored backup",
                    "restore the same backup again");
        }
    }
}
