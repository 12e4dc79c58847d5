package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.JournalHeartbeats;
import computer.autonet.adapter.journal.JournalPosition;
import computer.autonet.service.settings.MemberSettings;
import computer.autonet.support.UserError;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Compares a joining node's settings and database with those of the member that answers it (NODE-26).
 *
 * <p>Pekko calls a checker twice: on the member with the joiner's values, and then on the joiner with the member's values for the
 * same keys. The joiner decides, because Pekko would not tell it a member's reason.
 */
public final class JoinCheck extends JoinConfigCompatChecker {
    private static final Logger LOG = LoggerFactory.getLogger(JoinCheck.class);

    /** The setting that holds the id of a node's run. */
    static final String RUN = "autonet.run";

    /** Long enough for a member to reconnect after an outage of the database. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Pekko gives a checker no actor system. It passes the joiner's own configuration object, and on a member a copy. */
    private static final Map<Config, Joiner> JOINERS = Collections.synchronizedMap(new IdentityHashMap<>());

    private record Joiner(ActorSystem<?> system, JournalHeartbeats heartbeats) {}

    /** What the joiner's database shows of a member. */
    private enum Trace {
        ALIVE,
        /** The member cannot reach the database at present, or the joiner has a copy of it. */
        STALE,
        /** A member writes its first heartbeat before it joins, so it uses another database. */
        NONE
    }

    /** Makes this system check the cluster that it joins. */
    static void register(ActorSystem<?> system, JournalHeartbeats heartbeats) {
        Config config = system.settings().config();
        JOINERS.put(config, new Joiner(system, heartbeats));
        Adapter.toClassic(system).registerOnTermination(() -> {
            JOINERS.remove(config);
        });
    }

    @Override
    public Seq<String> requiredKeys() {
        return sequence(
                Stream.concat(Stream.of(RUN), MemberSettings.paths().stream()).toList());
    }

    @Override
    public ConfigValidation check(Config other, Config own) {
        Joiner joiner = JOINERS.get(own);
        if (joiner == null) {
            return Valid$.MODULE$;
        }
        Optional<UserError> refusal = MemberSettings.refusal(own, other);
        if (refusal.isPresent()) {
            return refuse(joiner, refusal.get());
        }
        if (!other.hasPath(RUN)) {
            return refuse(
                    joiner,
                    new UserError(
                            "SETTINGS_DIFFER",
                            "the cluster runs a release before 0.6",
                            "upgrade it to 0.6 first, or stop all its nodes and then upgrade them"));
        }
        Trace trace = await(() -> trace(joiner.heartbeats(), other.getString(RUN)));
        if (trace == Trace.NONE) {
            return refuse(
                    joiner,
                    new UserError(
                            "SETTINGS_DIFFER",
                            "the cluster writes no heartbeats to this node's database, so it uses another one",
                            "give this node the cluster's autonet.cassandra.contact-points"));
        }
        if (trace == Trace.STALE) {
            String why =
                    "MEMBER_SILENT: this node's database has no recent heartbeat of the member that answered, so it"
                            + " tries again; restore that member's connection to the database, or correct"
                            + " autonet.cassandra.contact-points if they lead to a copy";
            LOG.warn(why);
            TurnedAway.tryAgain(joiner.system());
            return new Invalid(sequence(List.of(why)));
        }
        MemberSettings.warnings(own, other).forEach(LOG::warn);
        return Valid$.MODULE$;
    }

    private static ConfigValidation refuse(Joiner joiner, UserError why) {
        TurnedAway.stop(joiner.system(), why);
        return new Invalid(sequence(List.of(String.valueOf(why.getMessage()))));
    }

    /** Contact points may differ for one database, and a copy of a keyspace has the original's label, so only heartbeats tell. */
    private static CompletionStage<Trace> trace(JournalHeartbeats heartbeats, String run) {
        return heartbeats
                .isAlive(run)
                .thenCombine(
                        heartbeats.contains(new JournalPosition(run, 1, Optional.empty())),
                        (alive, known) -> alive ? Trace.ALIVE : known ? Trace.STALE : Trace.NONE);
    }

    /** Blocks the actor that joins, which has nothing else to do. A database that does not answer shows nothing recent. */
    private static Trace await(Supplier<CompletionStage<Trace>> look) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Trace trace;
        do {
            trace = look.get()
                    .exceptionally(unanswered -> Trace.STALE)
                    .toCompletableFuture()
                    .completeOnTimeout(Trace.STALE, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } while (trace == Trace.STALE && System.nanoTime() - end < 0 && Database.pause(LOOK));
        return trace;
    }

    private static Seq<String> sequence(List<String> texts) {
        return CollectionConverters.asScala(texts).toList();
    }
}
