package computer.autonet.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsCheckTest {
    @TempDir
    private Path folder;

    private Config load(String text) throws IOException {
        return Settings.load(
                Settings.parseFile(Files.writeString(folder.resolve("node.conf"), text)), Map.of(), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gateway.tls = x",
                "gateway { tls = x }",
                "tls = x",
                "Autonet.gateway.tls = x",
                "autonett { gateway.tls = x }",
                "\"autonet.gateway.tls\" = x",
                "pekko { autonet.gateway.tls = x }",
                "pekko.cluster.tls = x",
                "gateway.tls = ${UNSET}",
                "gateway-tls = x"
            })
    void node07AKeyOutsideTheBlockIsRefusedWithItsLine(String line) {
        assertThatThrownBy(() -> load("autonet { name = gateway }\n" + line))
                .hasMessageStartingWith("CONFIG_INVALID: nothing reads")
                .hasMessageContainingAll("tls", "node.conf: 2");
        assertThatThrownBy(() -> load("me = a, autonet.name = ${me}\n" + line))
                .hasMessageContainingAll("nothing reads", "tls");
    }

    @Test
    void node07VariablesAndSettingsOfLibrariesAreAllowed() throws IOException {
        Config config = load("""
                base = /srv
                edge { port = 1 }
                autonet { data-dir = ${base}/data, gateway = ${edge} }
                pekko.cluster.use-dispatcher = mine
                mine.type = Dispatcher
                datastax-java-driver.basic.request.timeout = 5s
                """);
        assertThat(config.getString("autonet.data-dir")).isEqualTo("/srv/data");
    }

    @ParameterizedTest
    @CsvSource({
        "overlay.sweep-every = 10, add a unit",
        "overlay.capacity = 50, add a unit",
        "gateway.port = 90.5, whole number",
        "gateway.messages-per-signer = 0.5, whole number",
        "gateway.requests-per-address = -1, not negative",
        "overlay.leave-time = -1s, not negative",
        "cassandra.keyspace = mine, set autonet.journal"
    })
    void node21AnAmbiguousSettingIsRefused(String line, String remedy) {
        assertThatThrownBy(() -> SettingsCheck.ofNode(load("autonet." + line), Map.of()))
                .hasMessageContainingAll("CONFIG_INVALID", line.substring(0, line.indexOf(' ')), remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chain.id = 5",
                "http.origins = [a]",
                "project = p",
                "cassandra.keyspace = k, journal = embedded",
                "cassandra.password-file = f, journal = cassandra"
            })
    void node21ASettingWithoutEffectIsNamed(String line) throws IOException {
        assertThat(SettingsCheck.ofNode(load("autonet { " + line + " }"), Map.of()))
                .singleElement()
                .asString()
                .startsWith("CONFIG_IGNORED: autonet." + line.substring(0, line.indexOf(' ')));
    }

    @Test
    void node21AMisspeltVariableIsNamed() throws IOException {
        var environment = Map.of(
                "AUTONET_GATEWAY_TSL",
                "",
                "AUTONET_GATEWAY_TLS",
                "",
                "AUTONET_GATEWAY",
                "",
                "AUTONET_GATEWAY_SERVICE_HOST",
                "",
                "AUTONET_KEYSTORE_PASSWORD",
                "");
        assertThat(SettingsCheck.ofNode(load(""), environment))
                .singleElement()
                .asString()
                .contains("AUTONET_GATEWAY_TSL");
    }

    @Test
    void node21AProviderNamesWhatOnlyNodesRead() throws IOException {
        assertThat(SettingsCheck.ofProvider(load("autonet { gateway.client-ca = a, overlay.capacity = 5GiB }")))
                .singleElement()
                .asString()
                .contains("gateway.client-ca");
    }

    @Test
    void theSampleOfTheReleaseIsValidAlsoWithItsOptionalLines() throws IOException {
        String sample = Files.readString(Path.of("deploy/node.conf"));
        assertThat(SettingsCheck.ofNode(load(sample), Map.of())).isEmpty();
        Config cluster = load(sample.replaceAll("# (\\w+ [={])", "$1"));
        assertThat(cluster.getString("autonet.journal")).isEqualTo("cassandra");
        assertThat(SettingsCheck.ofNode(cluster, Map.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "edge { port = 1 }, autonet.gateway = ${edge}, autonet.gateway.host = localhost",
                "edge { port = 1 }, autonet.gateway = ${edge} { host = localhost }",
                "hosts { a = one, b = two }, autonet.name = ${hosts.a}",
                "host-a = one, host-b = two, autonet.name = ${host-a}",
                "autonet.gateway.port = 1, autonet.gateway.port = ${?UNSET}",
                "autonet.data-dir = \"/srv/${a:-b}\"",
                "pekko.cluster.use-dispatcher = pools.mine, pools.mine.type = Dispatcher",
                "autonet.overlay.sweep-every = 600000",
                "autonet.http { host = 0.0.0.0, port = -1 }"
            })
    void node07AFileThatMeansWhatItSaysLoadsWithoutAWarning(String text) throws IOException {
        assertThat(SettingsCheck.ofNode(load(text), Map.of())).isEmpty();
    }

    @Test
    void node07ACommentNeverHidesTheLinesAfterIt() throws IOException {
        assertThat(load("# TLS\r\nautonet.gateway.tls = x\r\n").getString("autonet.gateway.tls"))
                .isEqualTo("x");
        assertThatThrownBy(() -> load("# TLS\rautonet.gateway.tls = x\r")).hasMessageContaining("CR alone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blobs.retention = 2592000000", "blobs.retention = 60000", "overlay.sweep-every = 18000"})
    void node21ABareDurationThatMayBeInMillisecondsOnlyGetsAWarning(String line) throws IOException {
        assertThat(SettingsCheck.ofNode(load("autonet." + line), Map.of()))
                .singleElement()
                .asString()
                .startsWith("CONFIG_AMBIGUOUS");
    }

    @ParameterizedTest
    @CsvSource({"2592000, 30", "8640000, 100", "2592000000, 30"})
    void node21ABareRetentionTimeIsReadInTheUnitThatMakesItRound(String number, int days) throws IOException {
        Config config = load("autonet.blobs.retention = " + number);

        assertThat(RetentionTime.of(config)).hasDays(days);
        assertThat(config.getStringList("pekko.cluster.roles")).contains(Settings.RETENTION_ROLE + days * 86_400_000L);
        assertThat(SettingsCheck.ofNode(config, Map.of()))
                .singleElement()
                .asString()
                .startsWith("CONFIG_AMBIGUOUS");
    }
}
