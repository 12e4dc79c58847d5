package computer.autonet.service.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSettingsTest {
    /** Members compare these in another way than by their text. */
    private static final String CHECKED_OTHERWISE = """
            genesis network-id
            cassandra.contact-points
            cluster.tls
            """;

    /** These follow from a shared setting or from the release, and nobody sets them. */
    private static final String DERIVED = """
            cassandra-states.class cassandra-states.plugin-dispatcher cassandra-states.replication-factor cassandra-states.session
            cassandra-states.snapshot-is-optional lease.lease-class lease.replication-factor lease.session kryo.classes read-journal
            process.snapshot-store
            """;

    /** A node may have its own value for each of these, and for all below a name that ends in a dot. */
    private static final String OWN = """
            name data-dir from-spore bridge work work-size project sponsors auto min-pay approved-by max-stake accepted-courts court
            min-price threads judge-courts judge-model judge-quantize
            cluster.host cluster.port cluster.hosts cluster.seeds cluster.trusted-network
            cassandra.username cassandra.password-file cassandra.ca cassandra.verify-hosts cassandra.allow-unsynced
            lease.heartbeat-interval lease.lease-operation-timeout
            gateway.host gateway.port gateway.requests-per-address gateway.messages-per-signer gateway.free-inference
            http.host http.port http.origins operator.port metrics.host metrics.port log.format log.messages
            chain.rpc chain.id chain.wallet chain.password-file keystore.file keystore.password-file training.cache
            blobs.max-size blobs.threads blobs.per-atn blobs.payloads-per-atn blobs.reserve blobs.cache
            overlay.zone overlay.capacity overlay.least-pay overlay.sweep-every overlay.scrub-rate overlay.leave-time overlay.probe-every
            spores.folder spores.every spores.keep spores.increments-from spores.reserve spores.zone
            process.snapshot-every process.idle-timeout process.delivery-window process.resend-min process.resend-max
            process.marks-batch process.marks-delay process.max-arrivals process.max-verifying process.max-subscribers
            process.watch-renewal process.watch-buffer process.max-in-flight process.max-begun process.ask-first process.ask-attempt
            process.ask-deadline process.verifier-dispatcher. process.computing-dispatcher.
            embedded-journal.
            """;

    private static Config node(String settings) {
        return Settings.load(
                ConfigFactory.parseString("autonet { journal = cassandra\n" + settings + " }"), Map.of(), Map.of());
    }

    private static boolean covers(String name, String path) {
        return name.endsWith(".") ? path.startsWith(name) : path.equals(name);
    }

    @Test
    void node26EverySettingIsEitherSharedOrEachNodesOwn() {
        List<String> classified = Stream.concat(
                        MemberSettings.paths().stream().filter(path -> path.startsWith("autonet.")),
                        Stream.of((CHECKED_OTHERWISE + DERIVED + OWN).split("\\s+"))
                                .map(name -> "autonet." + name))
                .toList();
        Set<String> paths = Stream.of(node(""), node("journal = embedded"))
                .flatMap(config -> config.withOnlyPath("autonet").entrySet().stream())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());

        assertThat(paths)
                .filteredOn(path ->
                        classified.stream().filter(name -> covers(name, path)).count() != 1)
                .as(
                        "settings without exactly one class: if members must or should agree on one, add it to MemberSettings,"
                                + " to autonet.sharedSettings in the chart and to docs/operate/servers.md; otherwise add it to OWN here")
                .isEmpty();
        assertThat(classified).allMatch(name -> paths.stream().anyMatch(path -> covers(name, path)));
        assertThat(MemberSettings.paths()).allMatch(node("")::hasPath);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            journal = embedded        | autonet.journal is embedded on this node, and cassandra in the cluster
            cassandra.keyspace = prod | autonet.cassandra.keyspace is prod on this node, and autonet in the cluster
            lease.keyspace = own      | autonet.lease.keyspace is own
            process.shards = 61       | autonet.process.shards is 61 on this node, and 16 in the cluster
            """)
    void node26ANodeThatWouldLoseOrStallMessagesIsRefused(String setting, String cause) {
        assertThat(MemberSettings.refusal(node(setting), node("")).orElseThrow())
                .hasMessageStartingWith("SETTINGS_DIFFER: " + cause);
    }

    @Test
    void node26NobodyJoinsAnEmbeddedJournal() {
        Config embedded = node("journal = embedded");
        assertThat(MemberSettings.refusal(embedded, embedded).orElseThrow()).hasMessageContaining("no second node");
    }

    @Test
    void node26OtherSpellingsAndSettingsThatAMemberLacksAreNoDifference() {
        Config own = node("""
                cassandra { keyspace = Prod, contact-points = ["b:9042"] }
                process.shards = "16", cluster.stable-after = 2000ms, gateway.tls = b.tls
                """);
        Config member = node("cassandra.keyspace = prod, gateway.tls = a.tls");
        for (Config told : List.of(member, member.withOnlyPath("autonet.journal"))) {
            assertThat(MemberSettings.refusal(own, told)).isEmpty();
            assertThat(MemberSettings.warnings(own, told)).isEmpty();
        }
    }

    @Test
    void node26WhatAnOperatorChangesOneNodeAtATimeOnlyWarns() {
        Config own = node(
                "cluster.stable-after = 8s, blobs.retention = 30d, cassandra.consistency = QUORUM, gateway.tls = a.tls");
        assertThat(MemberSettings.refusal(own, node(""))).isEmpty();
        assertThat(MemberSettings.warnings(own, node("")))
                .hasSize(4)
                .allMatch(line -> line.startsWith("SETTINGS_UNEVEN: "));
    }
}
