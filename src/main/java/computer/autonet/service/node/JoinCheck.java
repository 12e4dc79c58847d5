package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.JournalHeartbeats;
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
import java.util.function.Function;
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
 * same keys. The joiner decides, because Pekko would not tell it a member's reason, and because a member of an earlier release
 * returns its values but compares none of them.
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

    /** @param sharesDatabase whether the member with this run, or without one, is alive in the joiner's database */
    private record Joiner(ActorSystem<?> system, Function<Optional<String>, CompletionStage<Boolean>> sharesDatabase) {}

    /** Makes this system check the cluster that it joins. */
    static void register(ActorSystem<?> system, JournalHeartbeats heartbeats, OwnIdentities identities) {
        Config config = system.settings().config();
        JOINERS.put(
                config, new Joiner(system, run -> run.map(heartbeats::isAlive).orElseGet(identities::anotherNodeRuns)));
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
            // A joiner of an earlier release would not refuse this by itself.
            return MemberSettings.isEmbedded(own) && !other.hasPath(RUN)
                    ? new Invalid(sequence(List.of("an embedded journal cannot be shared")))
                    : Valid$.MODULE$;
        }
        Optional<UserError> refusal = MemberSettings.refusal(own, other).or(() -> otherDatabase(joiner, other));
        if (refusal.isPresent()) {
            TurnedAway.stop(joiner.system(), refusal.get());
            return new Invalid(sequence(List.of(String.valueOf(refusal.get().getMessage()))));
        }
        MemberSettings.warnings(own, other).forEach(LOG::warn);
        return Valid$.MODULE$;
    }

    /**
     * Contact points may differ for one database, and a copy of a keyspace has the original's label, so only the member's heartbeat
     * tells. This blocks the actor that joins, which has nothing else to do. A database that does not answer refuses nobody.
     */
    private static Optional<UserError> otherDatabase(Joiner joiner, Config member) {
        Optional<String> run = member.hasPath(RUN) ? Optional.of(member.getString(RUN)) : Optional.empty();
        long end = System.nanoTime() + PATIENCE.toNanos();
        boolean absent;
        do {
            Optional<Boolean> alive = joiner.sharesDatabase()
                    .apply(run)
                    .handle((answer, failure) -> Optional.ofNullable(answer))
                    .toCompletableFuture()
                    .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (alive.orElse(false)) {
                return Optional.empty();
            }
            absent = alive.isPresent();
        } while (System.nanoTime() - end < 0 && Database.pause(LOOK));
        return absent
                ? Optional.of(new UserError(
                        "SETTINGS_DIFFER",
                        "the cluster writes no heartbeats to this node's database, so it uses another one",
                        "give this node the cluster's autonet.cassandra.contact-points"))
                : Optional.empty();
    }

    private static Seq<String> sequence(List<String> texts) {
        return CollectionConverters.asScala(texts).toList();
    }
}
