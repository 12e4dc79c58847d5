package computer.autonet.service.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import computer.autonet.adapter.journal.CassandraLogIndex;
import computer.autonet.base.HostPort;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.ProgramDefaults;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Combines a node's configuration: flags override the environment, which overrides the file, which overrides the defaults in
 * application.conf. A key has one name in all of them: {@code autonet.gateway.port}, {@code AUTONET_GATEWAY_PORT}, {@code
 * --gateway-port}.
 */
public final class Settings {
    /** What {@code network create} writes for the settings of its nodes. */
    private static final String NETWORK_FILE = "network/network.conf";

    private static final List<String> JOURNALS = List.of("embedded", "cassandra");

    /** The cluster shows it to the other members, who call the node by it. */
    public static final String NAME_ROLE = "name:";

    /** Followed by a member's retention time in milliseconds, if it has one. */
    public static final String RETENTION_ROLE = "retention:";

    private Settings() {}

    /**
     * The configuration of one run.
     *
     * @param file a HOCON file, or null for none
     * @param flags values by key below {@code autonet}
     * @throws UserError if a file, a value or a combination cannot be used
     */
    public static Config load(@Nullable Config file, Map<String, ?> flags, Map<String, String> environment) {
        try {
            Config defaults = resource("application.conf");
            Map<String, Config> journals = new HashMap<>();
            JOURNALS.forEach(name -> journals.put(name, resource("journal-" + name + ".conf")));
            Config all = defaults;
            for (Config journal : journals.values()) {
                all = all.withFallback(journal);
            }
            Config known = all.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                    .withOnlyPath("autonet");
            Config own = ConfigFactory.parseMap(prefixed(flags)).withFallback(fromEnvironment(known, environment));
            if (file != null) {
                refuseUnknown(file, known);
                own = own.withFallback(file);
            }
            Config basis = own.withFallback(defaults);
            Config journal = journals.get(basis.getString("autonet.journal"));
            if (journal == null) {
                throw new UserError(
                        "CONFIG_INVALID",
                        "autonet.journal is '" + basis.getString("autonet.journal") + "'",
                        "write embedded or cassandra");
            }
            Config derived = ConfigFactory.parseMap(Map.of(
                    "pekko.remote.artery.canonical.hostname",
                    clusterHost(basis.getString("autonet.cluster.host")),
                    "pekko.remote.artery.canonical.port",
                    basis.getInt("autonet.cluster.port"),
                    "pekko.cluster.app-version",
                    version(),
                    "pekko.cluster.roles",
                    roles(basis)));
            return own.withFallback(derived)
                    .withFallback(wires(basis.getString("autonet.cluster.tls")))
                    .withFallback(databaseWires(basis))
                    .withFallback(journal)
                    .withFallback(defaults)
                    .withFallback(ConfigFactory.defaultReferenceUnresolved())
                    .resolve();
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    /** NODE-16: who has the first hosts processes. */
    private static List<String> roles(Config basis) {
        String name = NAME_ROLE + basis.getString("autonet.name");
        List<String> roles = new ArrayList<>(List.of(name, CassandraLogIndex.ROLE));
        if (basis.getBoolean("autonet.cluster.hosts")) {
            roles.add(0, basis.getString("autonet.process.role"));
        }
        long retention = RetentionTime.of(basis).toMillis();
        if (retention > 0) {
            roles.add(RETENTION_ROLE + retention);
        }
        return roles;
    }

    /** NODE-14: how members speak with each other: openly, or with those alone whose certificate an authority of theirs signed. */
    private static Config wires(String folder) {
        return folder.isEmpty()
                ? ConfigFactory.empty()
                : ConfigFactory.parseMap(Map.of(
                        "pekko.remote.artery.transport",
                        "tls-tcp",
                        "pekko.remote.artery.ssl.ssl-engine-provider",
                        MemberTls.class.getName()));
    }

    /** The driver of the database speaks TLS as soon as it has a class for it. */
    private static Config databaseWires(Config basis) {
        String authorities = "autonet.cassandra.ca";
        return !basis.hasPath(authorities) || basis.getString(authorities).isEmpty()
                ? ConfigFactory.empty()
                : ConfigFactory.parseMap(Map.of(
                        "datastax-java-driver.advanced.ssl-engine-factory.class",
                        "computer.autonet.app.node.DatabaseTls"));
    }

    /** While members have different ones, shards that start anew go to the newest. */
    private static String version() {
        String version = Settings.class.getPackage().getImplementationVersion();
        return version == null ? "0.0.0" : version;
    }

    /** In the one form in which nodes compare addresses; they write them as URIs, which hold no underscore. */
    private static String clusterHost(String host) {
        try {
            String written = new HostPort(host.replaceFirst("^\\[(.*)]$", "$1"), 0).bracketed();
            if (!written.contains("_")) {
                return written;
            }
        } catch (IllegalArgumentException e) {
            throw new UserError("CONFIG_INVALID", "autonet.cluster.host: " + e.getMessage(), e);
        }
        throw new UserError(
                "CONFIG_INVALID",
                "autonet.cluster.host is '" + host + "', but a node's host name must not contain an underscore",
                "use another host name or an IP address");
    }

    /** What a value that cannot be read, or has the wrong form, comes to. */
    public static UserError invalid(ConfigException e) {
        return new UserError(
                "CONFIG_INVALID",
                String.valueOf(e.getMessage()),
                Program.called() + " node --help explains every key",
                e);
    }

    private static Config resource(String name) {
        return ConfigFactory.parseResources(
                ProgramDefaults.resource(name), ConfigParseOptions.defaults().setAllowMissing(false));
    }

    public static Config parseFile(Path file) {
        if (!Files.isReadable(file)) {
            throw new UserError("CONFIG_MISSING", file + " cannot be read", "name a file such as deploy/local/a.conf");
        }
        try {
            String text = TextFile.read(file);
            // HOCON ends a line only at LF, so the first comment would hide all settings after it.
            if (text.strip().replaceAll("\r+\n", "").contains("\r")) {
                throw new UserError(
                        "CONFIG_INVALID",
                        file + " has lines that end with CR alone",
                        "save it with LF or CRLF line endings");
            }
            // A file without a folder in its name would find none of those that it includes.
            Config written = ConfigFactory.parseFile(file.toAbsolutePath().toFile());
            // Variables of the environment; what it refers to of the defaults is known later.
            Config resolved = written.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
            MisplacedKeys.refuse(written, resolved);
            return LocalPaths.resolve(resolved, file);
        } catch (TextFile.NoTextException e) {
            throw new UserError("CONFIG_INVALID", e.found(), e.remedy(), e);
        } catch (IOException e) {
            IoFailure failure = IoFailure.of(e, file);
            throw new UserError("CONFIG_MISSING", failure.cause(), failure.remedy(), e);
        } catch (ConfigException e) {
            String what = String.valueOf(e.getMessage());
            if (what.contains(NETWORK_FILE) && what.contains("not found")) {
                throw new UserError(
                        "NETWORK_MISSING",
                        file + " includes " + NETWORK_FILE + ", which does not exist",
                        "make a network first: " + Program.called() + " network create --out "
                                + Program.word(file.resolveSibling("network").toString()),
                        e);
            }
            throw new UserError("CONFIG_INVALID", what, "correct the file", e);
        }
    }

    /** A key that nothing reads is a slip of the pen, which would show only in what the node does not do. */
    private static void refuseUnknown(Config file, Config known) {
        Set<String> paths = new HashSet<>();
        known.entrySet().forEach(entry -> paths.add(entry.getKey()));
        List<String> unknown = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> entry : file.entrySet()) {
            if (entry.getKey().startsWith("autonet.") && !paths.contains(entry.getKey())) {
                unknown.add(entry.getKey() + " (" + entry.getValue().origin().description() + ")");
            }
        }
        if (!unknown.isEmpty()) {
            throw new UserError(
                    "CONFIG_INVALID",
                    "there is no setting " + String.join(", ", unknown),
                    Program.called() + " node --help names every key");
        }
    }

    private static Map<String, Object> prefixed(Map<String, ?> flags) {
        Map<String, Object> keys = new HashMap<>();
        flags.forEach((key, value) -> keys.put("autonet." + key, value));
        return keys;
    }

    /** A variable for every key that there is. */
    private static Config fromEnvironment(Config known, Map<String, String> environment) {
        Config set = ConfigFactory.empty();
        for (Map.Entry<String, ConfigValue> entry : known.entrySet()) {
            String value = environment.get(Setting.variable(entry.getKey()));
            if (value != null) {
                set = set.withValue(entry.getKey(), Setting.of(entry).ofVariable(value));
            }
        }
        return set;
    }
}
