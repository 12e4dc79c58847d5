package computer.autonet.service.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings that a spore carries from a member to a new node (NODE-23). Only those listed here are written or read. */
final class SharedSettings {
    static final String CLUSTER_TLS = "cluster.tls";
    static final String GATEWAY_TLS = "gateway.tls";

    /** Settings that name a PEM file of CA certificates. */
    static final List<String> CA_FILES = List.of("gateway.client-ca", "cassandra.ca");

    private static final List<String> VALUES = List.of(
            "journal",
            "cluster.stable-after",
            "process.shards",
            "cassandra.local-datacenter",
            "cassandra.keyspace",
            "cassandra.replication-factor",
            "cassandra.consistency",
            "cassandra.username",
            "cassandra.verify-hosts");

    private static final String CONTACT_POINTS = "autonet.cassandra.contact-points";
    private static final int MOST_PEM_BYTES = 4 << 20;
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----");

    private SharedSettings() {}

    /** @param members HOST:PORT of the nodes through which another can join */
    static SporeNote.Cluster describe(Config config, Collection<String> members) throws IOException {
        Config own = config.getConfig("autonet");
        var cluster = SporeNote.Cluster.newBuilder().addAllMembers(members);
        if (config.hasPath(CONTACT_POINTS)) {
            cluster.addAllContactPoints(config.getStringList(CONTACT_POINTS));
        }
        VALUES.stream().filter(own::hasPath).forEach(key -> cluster.putSettings(key, own.getString(key)));
        for (String key : List.of(CLUSTER_TLS, GATEWAY_TLS)) {
            if (!own.getString(key).isEmpty()) {
                cluster.putAuthorities(key, certificates(Path.of(own.getString(key), "ca.crt")));
            }
        }
        for (String key : CA_FILES) {
            if (own.hasPath(key) && !own.getString(key).isEmpty()) {
                cluster.putAuthorities(key, certificates(Path.of(own.getString(key))));
            }
        }
        return cluster.build();
    }

    /** The certificates of a PEM file, without a private key that it may also hold. */
    static String certificates(Path file) throws IOException {
        String text = new String(BoundedInput.read(file, MOST_PEM_BYTES, "a PEM file"), StandardCharsets.US_ASCII);
        return CERTIFICATE
                .matcher(text)
                .results()
                .map(match -> match.group() + "\n")
                .collect(Collectors.joining());
    }

    /** The settings of a spore, with its genesis and CA files in this folder. */
    static Config read(SporeNote.Cluster cluster, Path folder, String origin) {
        Map<String, Object> values = new HashMap<>();
        values.put("autonet.genesis", genesis(folder).toString());
        values.put("autonet.cluster.seeds", cluster.getMembersList());
        if (cluster.getContactPointsCount() > 0) {
            values.put(CONTACT_POINTS, cluster.getContactPointsList());
        }
        VALUES.stream()
                .filter(cluster::containsSettings)
                .forEach(key -> values.put("autonet." + key, cluster.getSettingsOrThrow(key)));
        CA_FILES.stream()
                .filter(cluster::containsAuthorities)
                .forEach(key -> values.put("autonet." + key, caFile(folder, key).toString()));
        return ConfigFactory.parseMap(values, origin);
    }

    static Path genesis(Path folder) {
        return folder.resolve("genesis.json");
    }

    static Path caFile(Path folder, String key) {
        return folder.resolve(key + ".crt");
    }
}
