package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.CassandraHeartbeats;
import computer.autonet.adapter.journal.EmbeddedHeartbeats;
import computer.autonet.adapter.journal.JournalHeartbeats;
import computer.autonet.adapter.lease.Leases;
import computer.autonet.adapter.lease.SteadyClock;
import computer.autonet.port.journal.Fencing;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's {@link JournalGuard}, and lets its processes write only while that has recently confirmed the journal. Leases
 * alone would continue on a database that has come back from a snapshot.
 */
final class JournalWatch implements Fencing {
    private static final Logger LOG = LoggerFactory.getLogger(JournalWatch.class);

    private final JournalSettings settings;
    private final JournalHeartbeats heartbeats;
    private final JournalGuard guard;
    private final Fencing leases;

    /** How long a check counts: as long as the renewal of a lease (LEASE-02). */
    private final Duration validity;

    private JournalWatch(
            JournalSettings settings, JournalHeartbeats heartbeats, JournalGuard guard, ActorSystem<?> system) {
        Config lease = system.settings().config().getConfig("autonet.lease");
        this.settings = settings;
        this.heartbeats = heartbeats;
        this.guard = guard;
        this.leases = Leases.get(system);
        this.validity = lease.getDuration("heartbeat-timeout").minus(lease.getDuration("clock-margin"));
    }

    /**
     * For a keyspace that does not exist yet, so that a misspelt name creates none.
     *
     * @throws UserError if the data folder has used a journal
     */
    static void requireUnused(JournalSettings settings) {
        var errors = new JournalErrors(settings);
        Path embedded = settings.data().resolve("journal");
        try {
            JournalNote.read(settings).ifPresent(note -> {
                throw errors.differs(note);
            });
            if (EmbeddedHeartbeats.isOfEarlierRelease(embedded, settings.network())) {
                throw errors.embeddedLeftBehind(embedded);
            }
        } catch (IOException e) {
            throw NodeFiles.unusable(e);
        }
        // Earlier releases left no note, so this may also be a folder of another network.
        if (Files.exists(settings.data().resolve("blobs"))) {
            LOG.warn(errors.keyspaceCreated());
        }
    }

    /**
     * Checks the journal, and goes on doing so until the system ends.
     *
     * @throws UserError if it is not the one that the data folder has used, or the database does not answer
     */
    static JournalWatch start(JournalSettings settings, ActorSystem<?> system, String run) throws IOException {
        JournalHeartbeats heartbeats = settings.heartbeats(system);
        Optional<JournalNote> note = JournalNote.read(settings);
        if (note.isEmpty() && heartbeats instanceof CassandraHeartbeats keyspace) {
            checkEarlierEmbedded(settings, keyspace);
        }
        ExecutorService disk = Executors.newSingleThreadExecutor(DaemonThreads.named("autonet-journal-note"));
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-journal-check"));
        Adapter.toClassic(system).registerOnTermination(() -> {
            timer.shutdown();
            disk.shutdown();
        });
        var node = new JournalGuard.Environment(
                new SteadyClock(System::nanoTime, InstantSource.system())::now,
                InstantSource.system(),
                disk,
                error -> TurnedAway.stop(system, error));
        JournalGuard guard = Database.retrying(() -> JournalGuard.start(settings, note, heartbeats, run, node));
        long interval = system.settings()
                .config()
                .getDuration("autonet.lease.heartbeat-interval")
                .toMillis();
        var checks = timer.scheduleWithFixedDelay(guard::check, interval, interval, TimeUnit.MILLISECONDS);
        Cluster.get(system).registerOnMemberUp(guard::joined);
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "autonet-journal-note", () -> {
                    checks.cancel(false);
                    return guard.close().thenApply(closed -> Done.getInstance());
                });
        var watch = new JournalWatch(settings, heartbeats, guard, system);
        watch.warnings().forEach(LOG::warn);
        return watch;
    }

    /** An earlier release may have restored that journal into the keyspace without leaving a label, so events only cause a warning. */
    private static void checkEarlierEmbedded(JournalSettings settings, CassandraHeartbeats keyspace)
            throws IOException {
        Path embedded = settings.data().resolve("journal");
        if (!EmbeddedHeartbeats.isOfEarlierRelease(embedded, settings.network())) {
            return;
        }
        var errors = new JournalErrors(settings);
        if (!Database.retrying(keyspace::hasEvents)) {
            throw errors.embeddedLeftBehind(embedded);
        }
        LOG.warn(errors.embeddedUnused(embedded));
    }

    JournalHeartbeats heartbeats() {
        return heartbeats;
    }

    /** Whether this data folder has been a member's on this journal, or on the one that it was restored from. */
    boolean wasMember() {
        return guard.past().note().isPresent();
    }

    /** Whether the journal or the data folder was restored since the last start, so that their records may not match. */
    boolean followsRestore() {
        return guard.past().journalRestored() || guard.past().folderRestored();
    }

    List<String> warnings() {
        return guard.past().note().filter(note -> guard.past().folderRestored()).stream()
                .map(new JournalErrors(settings)::folderRestored)
                .toList();
    }

    /** An embedded journal cannot be away and come back, so its check never gets old. */
    private boolean isOverdue() {
        return settings.shared() && guard.sinceConfirmed().compareTo(validity) >= 0;
    }

    /** Why processes may not write, if they may not. */
    Optional<String> problem() {
        if (guard.hasStopped()) {
            return Optional.of("this node is stopping, and its log says why");
        }
        return isOverdue()
                ? Optional.of("the database has not confirmed a heartbeat for "
                        + guard.sinceConfirmed().toSeconds() + " s" + guard.lastFailure())
                : Optional.empty();
    }

    @Override
    public boolean held(String leaseName) {
        return leases.held(leaseName) && !guard.hasStopped() && !isOverdue();
    }

    @Override
    public long epoch(String leaseName) {
        return leases.epoch(leaseName);
    }

    @Override
    public Duration sinceConfirmed(String leaseName) {
        return leases.sinceConfirmed(leaseName);
    }

    /** HOST-23: deadlines move while writes wait for a check, too. */
    @Override
    public Duration silence() {
        return isOverdue() ? Collections.max(List.of(leases.silence(), guard.sinceConfirmed())) : leases.silence();
    }
}
