package computer.autonet.service.node;

import com.datastax.oss.driver.api.core.DriverException;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.journal.CassandraNetwork;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.JournalException;
import computer.autonet.adapter.journal.JournalLabel;
import computer.autonet.adapter.journal.RestoreMark;
import computer.autonet.adapter.lease.CassandraLease;
import computer.autonet.adapter.lease.EmbeddedLease;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.entity.Entities;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.service.log.LogFile;
import computer.autonet.service.log.LogOptions;
import computer.autonet.service.settings.MemberSettings;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/** A journal that a restore has opened for itself, while no node uses it. Calls block. */
final class StoppedJournal {
    /** Also the name of the lease, so that only one restores at a time. */
    private static final String OWNER = "restore";

    /** Longer than the leases of dead nodes last. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration LOOK = Duration.ofSeconds(1);

    final JournalSettings settings;
    final ActorSystem<SpawnProtocol.Command> system;
    private final Optional<Lease> lease;

    interface Work<T> {
        T on(StoppedJournal journal) throws IOException;
    }

    private StoppedJournal(JournalSettings settings, ActorSystem<SpawnProtocol.Command> system) {
        this.settings = settings;
        this.system = system;
        this.lease = settings.shared() ? Optional.of(alone()) : Optional.empty();
    }

    /**
     * Opens the journal of a node's settings for the time of some work.
     *
     * @param ifKeyspaceMissing runs before a keyspace is created
     * @throws UserError if the journal is in use or another network's, or the work is interrupted
     */
    static <T> T with(Config own, Hash network, Runnable ifKeyspaceMissing, Work<T> work) {
        Config config = Database.await(own, ifKeyspaceMissing);
        Path data = NodeFiles.of(config, network).data();
        LogFile log = LogFile.open(data, LogOptions.of(config));
        // It writes as a node does, and is no member of a cluster.
        ActorSystem<SpawnProtocol.Command> system = ActorSystem.create(
                SpawnProtocol.create(),
                Node.SYSTEM,
                config.withValue("pekko.actor.provider", ConfigValueFactory.fromAnyRef("local")));
        try {
            NodeFiles.own(data, system);
            Node.claimJournal(config, system, network.toHex());
            var journal = new StoppedJournal(JournalSettings.of(config, network), system);
            T result = work.on(journal);
            journal.lease.ifPresent(held -> ask(held.release()));
            return result;
        } catch (JournalException e) {
            throw e.toUserError();
        } catch (IOException e) {
            throw NodeFiles.unusable(e);
        } catch (CompletionException | DriverException e) {
            throw new UserError(
                    "RESTORE_INTERRUPTED",
                    "the journal write was incomplete (" + Causes.of(e) + ")",
                    "read node.log in " + data + ", and run the same restore again",
                    e);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            log.close();
        }
    }

    ExtendedActorSystem classic() {
        return (ExtendedActorSystem) Adapter.toClassic(system);
    }

    RestoreMark mark() throws IOException {
        return mark(system);
    }

    static RestoreMark mark(ActorSystem<?> system) throws IOException {
        return MemberSettings.isEmbedded(system.settings().config())
                ? EmbeddedJournal.restoreMark(system)
                : CassandraNetwork.of((ExtendedActorSystem) Adapter.toClassic(system));
    }

    /** @throws UserError if the database does not answer in time */
    static <T> T ask(CompletionStage<T> question) {
        try {
            Database.answer(question);
            return question.toCompletableFuture().join();
        } catch (ExecutionException e) {
            throw Database.silent("it answered " + e.getCause(), e);
        }
    }

    /** An embedded journal's directory has one owner; a database has many, who show by their leases. */
    private Lease alone() {
        Lease own = LeaseProvider.get(system).getLease(OWNER, "autonet.lease", OWNER);
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!(ask(own.acquire()) && isAlone(own))) {
            if (System.nanoTime() > end || !Database.pause(LOOK)) {
                ask(own.release());
                throw new UserError(
                        "JOURNAL_IN_USE",
                        "nodes of this network, or another restore, use the database",
                        "stop them first");
            }
        }
        return own;
    }

    private boolean isAlone(Lease own) {
        return ask(CassandraLease.otherOwners(classic(), OWNER)).isEmpty() && own.checkLease();
    }

    /** Whether no other program holds a lease, and this one still has its own. */
    boolean isAlone() {
        return lease.map(this::isAlone).orElse(true);
    }

    /**
     * LEASE-11: no earlier node had an epoch as high as the time, since each begins one above the last.
     *
     * @return the epoch above which the network goes on
     */
    long raiseEpoch(long least) throws IOException {
        long epoch = Math.max(System.currentTimeMillis(), least);
        List<String> leases = ProcessRegions.leases(
                Node.SYSTEM, Entities.ALL, system.settings().config());
        if (!settings.shared()) {
            ask(EmbeddedLease.raise(classic(), leases, epoch));
        } else if (!ask(CassandraLease.raise(classic(), leases, epoch))) {
            throw new UserError("JOURNAL_IN_USE", "a node has just taken a lease in the database", "stop it first");
        }
        return epoch;
    }

    /** JRN-26: with a new label, data folders that were last used before now accept the journal. */
    void relabel() throws IOException {
        ask(settings.heartbeats(system).relabel(JournalLabel.random(System.currentTimeMillis()), settings.shards()));
    }
}
