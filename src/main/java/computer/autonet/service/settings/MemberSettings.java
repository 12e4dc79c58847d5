package computer.autonet.service.settings;

import com.typesafe.config.Config;
import computer.autonet.base.Durations;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The settings that the members of a cluster share, and their comparison when a node joins (NODE-26). {@code MemberSettingsTest}
 * lists all other settings, and fails for one that is in neither list.
 */
public final class MemberSettings {
    /** @param value reads it in a form in which equal settings are equal texts */
    private record Shared(String path, BiFunction<Config, String, String> value) {
        Optional<String> difference(Config own, Config member) {
            if (!own.hasPath(path) || !member.hasPath(path)) {
                return Optional.empty();
            }
            String ours = value.apply(own, path);
            String theirs = value.apply(member, path);
            return ours.equals(theirs)
                    ? Optional.empty()
                    : Optional.of(path + " is " + ours + " on this node, and " + theirs + " in the cluster");
        }
    }

    private static final String JOURNAL = "autonet.journal";

    /** A difference in one of these loses or stalls messages. */
    private static final List<Shared> REQUIRED = List.of(
            text(JOURNAL),
            name("autonet.cassandra.keyspace"),
            name("autonet.lease.keyspace"),
            name("autonet.cassandra-states.keyspace"),
            name("pekko.persistence.cassandra.journal.keyspace"),
            name("pekko.persistence.cassandra.journal.table"),
            number("autonet.process.shards"),
            text("autonet.process.role"));

    /** These should be equal, but an operator changes them one node at a time. */
    private static final List<Shared> ADVISED = List.of(
            duration("autonet.cluster.stable-after"),
            new Shared(
                    RetentionTime.PATH,
                    (config, path) -> Durations.format(RetentionTime.of(config).toMillis())),
            text("autonet.cassandra.consistency"),
            text("autonet.cassandra.local-datacenter"),
            number("autonet.cassandra.replication-factor"),
            duration("autonet.lease.heartbeat-timeout"),
            duration("autonet.lease.clock-margin"),
            presence("autonet.gateway.tls"),
            presence("autonet.gateway.client-ca"));

    private MemberSettings() {}

    private static Shared text(String path) {
        return new Shared(path, Config::getString);
    }

    /** Cassandra ignores the case of names. */
    private static Shared name(String path) {
        return new Shared(path, (config, key) -> config.getString(key).toLowerCase(Locale.ROOT));
    }

    private static Shared number(String path) {
        return new Shared(path, (config, key) -> String.valueOf(config.getInt(key)));
    }

    private static Shared duration(String path) {
        return new Shared(path, (config, key) -> config.getDuration(key).toMillis() + "ms");
    }

    /** For a file, whose path is each node's own. */
    private static Shared presence(String path) {
        return new Shared(path, (config, key) -> config.getString(key).isEmpty() ? "not set" : "set");
    }

    /** The paths of all shared settings. */
    public static List<String> paths() {
        return Stream.concat(REQUIRED.stream(), ADVISED.stream())
                .map(Shared::path)
                .toList();
    }

    public static boolean isEmbedded(Config config) {
        return config.hasPath(JOURNAL) && config.getString(JOURNAL).equals("embedded");
    }

    /**
     * Why a node must not join a member's cluster.
     *
     * @param member the member's values; a setting that its release lacks is not compared
     */
    public static Optional<UserError> refusal(Config own, Config member) {
        if (isEmbedded(member)) {
            return Optional.of(new UserError(
                    "SETTINGS_DIFFER",
                    "the node at autonet.cluster.seeds has an embedded journal, which no second node can share",
                    "move its network to Cassandra first (docs/operate/servers.md)"));
        }
        return differences(REQUIRED, own, member)
                .findFirst()
                .map(
                        difference -> new UserError(
                                "SETTINGS_DIFFER",
                                difference,
                                "give this node the cluster's autonet.journal, autonet.cassandra and autonet.process settings"));
    }

    /** Each as {@code CODE: cause; remedy}. */
    public static List<String> warnings(Config own, Config member) {
        return differences(ADVISED, own, member)
                .map(difference -> "SETTINGS_UNEVEN: " + difference + "; use the same value on every node")
                .toList();
    }

    private static Stream<String> differences(List<Shared> settings, Config own, Config member) {
        return settings.stream().flatMap(setting -> setting.difference(own, member).stream());
    }
}
