package computer.autonet.service.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.journal.CassandraNetwork;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.JournalException;
import computer.autonet.adapter.journal.RestoreMark;
import computer.autonet.adapter.lease.CassandraLease;
import computer.autonet.adapter.lease.EmbeddedLease;
import computer.autonet.audit.Backup;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.ProcessId;
import computer.autonet.entity.Entities;
import computer.autonet.peer.storage.FragmentImport;
import computer.autonet.process.access.RestoredLogs;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.service.log.LogFile;
import computer.autonet.service.log.LogOptions;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/**
 * Writes a backup into an empty journal, and its blobs to the disk of the node whose settings are given (JRN-16). The journal
 * says for how long it lacks something, so that no node starts with it, and then that its processes have to be woken (JRN-17).
 */
public final class Restore {
    private static final String UNFINISHED = "unfinished ";
    private static final String WRITTEN = "written ";

    /** Also the name of the lease, so that only one restores at a time. */
    private static final String OWNER = "restore";

    /** Longer than the leases of dead nodes last. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Logs written side by side: they share the journal's syncs. */
    private static final int LOGS = 16;

    private final Config config;
    private final Backup backup;
    private final ActorSystem<SpawnProtocol.Command> system;

    private Restore(Config config, Backup backup, ActorSystem<SpawnProtocol.Command> system) {
        this.config = config;
        this.backup = backup;
        this.system = system;
    }

    /**
     * Restores a backup, or goes on with what an interrupted attempt left.
     *
     * @return the epoch above which the network goes on
     * @throws UserError if the journal is in use or has something else
     */
    public static long run(Config config, Backup backup, Consumer<String> progress) {
        config = Database.await(config);
        Path data = NodeFiles.of(config, backup.genesis().networkId()).data();
        LogFile log = LogFile.open(data, LogOptions.of(config));
        // It writes as a node does, and is no member of a cluster.
        ActorSystem<SpawnProtocol.Command> system = ActorSystem.create(
                SpawnProtocol.create(),
                Node.SYSTEM,
                config.withValue("pekko.actor.provider", ConfigValueFactory.fromAnyRef("local")));
        try {
            NodeFiles.own(data, system);
            return new Restore(config, backup, system).run(data, progress);
        } catch (JournalException e) {
            throw e.toUserError();
        } catch (IOException e) {
            throw NodeFiles.unusable(e);
        } catch (CompletionException e) {
            throw new UserError(
                    "RESTORE_INTERRUPTED",
                    "the journal write was incomplete (" + e.getCause() + ")",
                    "read node.log in " + data + ", and restore the same backup again",
                    e);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            log.close();
        }
    }

    private long run(Path data, Consumer<String> progress) throws IOException {
        Node.claimJournal(config, system, backup.genesis().networkId().toHex());
        Optional<Lease> lease = isEmbedded(config) ? Optional.empty() : Optional.of(alone());
        RestoreMark mark = mark(config, system);
        var logs = new RestoredLogs(system);
        String unfinished = UNFINISHED + backup.id();
        Optional<String> found = ask(mark.read());
        if (found.equals(Optional.of(WRITTEN + backup.id())) && hasConfinedFilesForThisNode()) {
            progress.accept(
                    "the journal already has this backup; adding the files that are confined to this node's zone");
            writeFiles(data, file -> zones(file).isConfined(), progress);
            long epoch = raiseEpoch();
            lease.ifPresent(held -> ask(held.release()));
            return epoch;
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
        long epoch = raiseEpoch();
        progress.accept("writing " + backup.entries() + " entries of "
                + backup.processes().size() + " processes");
        write(logs);
        writeBlobs(data);
        writeFiles(data, file -> true, progress);
        if (lease.isPresent() && !isAlone(lease.get())) {
            throw new UserError(
                    "JOURNAL_IN_USE",
                    "another program may have used the database during the restore",
                    "stop all nodes, drop the keyspace, and restore again");
        }
        ask(mark.write(WRITTEN + backup.id()));
        lease.ifPresent(held -> ask(held.release()));
        return epoch;
    }

    /** LEASE-11: no earlier node had an epoch as high as the time, since each begins one above the last. */
    private long raiseEpoch() throws IOException {
        long epoch = Math.max(System.currentTimeMillis(), backup.epoch() + 1);
        raise(epoch);
        return epoch;
    }

    private static boolean isEmbedded(Config config) {
        return config.getString("autonet.journal").equals("embedded");
    }

    private static ExtendedActorSystem classic(ActorSystem<?> system) {
        return (ExtendedActorSystem) Adapter.toClassic(system);
    }

    private static RestoreMark mark(Config config, ActorSystem<?> system) throws IOException {
        return isEmbedded(config) ? EmbeddedJournal.restoreMark(system) : CassandraNetwork.of(classic(system));
    }

    /** @throws UserError if the database does not answer in time */
    private static <T> T ask(CompletionStage<T> question) {
        try {
            Database.answer(question);
            return question.toCompletableFuture().join();
        } catch (ExecutionException e) {
            throw Database.silent("it answered " + e.getCause(), e);
        }
    }

    /** An embedded journal's directory has one owner; a database has many, who show by their leases. */
    private Lease alone() {
        Lease lease = LeaseProvider.get(system).getLease(OWNER, "autonet.lease", OWNER);
        long end = System.nanoTime() + PATIENCE.toNanos();
        var never = new CountDownLatch(1);
        while (true) {
            if (ask(lease.acquire()) && isAlone(lease)) {
                return lease;
            }
            if (System.nanoTime() > end) {
                ask(lease.release());
                throw new UserError(
                        "JOURNAL_IN_USE",
                        "nodes of this network, or another restore, use the database",
                        "stop them first");
            }
            try {
                never.await(LOOK.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            }
        }
    }

    private boolean isAlone(Lease lease) {
        return ask(CassandraLease.otherOwners(classic(system), OWNER)).isEmpty() && lease.checkLease();
    }

    private void raise(long epoch) throws IOException {
        List<String> leases = ProcessRegions.leases(Node.SYSTEM, Entities.ALL, config);
        if (isEmbedded(config)) {
            ask(EmbeddedLease.raise(classic(system), leases, epoch));
            return;
        }
        if (!ask(CassandraLease.raise(classic(system), leases, epoch))) {
            throw new UserError("JOURNAL_IN_USE", "a node has just taken a lease in the database", "stop it first");
        }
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
    static Optional<RestoreMark> begun(Config config, ActorSystem<?> system) throws IOException {
        RestoreMark mark = mark(config, system);
        Optional<String> note = ask(mark.read());
        if (note.filter(left -> left.startsWith(UNFINISHED)).isPresent()) {
            throw new UserError(
                    "RESTORE_UNFINISHED",
                    "the journal contains a partially restored backup",
                    "restore the same backup again");
        }
        return note.map(written -> mark);
    }
}
