package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.node.Node;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The node of each release reaches the newest rules by {@code law upgrade}, and then trains. */
@Timeout(600)
class LawUpgradeTest extends AtAReleasedNode {
    @Test
    @Tag("compat")
    void law11ANodeWithRulesVersion4IsUpgradedAndThenTrains() throws Exception {
        assertUpgradesAndTrains(Released.V0_4);
    }

    @ParameterizedTest
    @Tag("faults")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_4")
    void law11EveryOtherReleasedNodeIsUpgradedAndThenTrains(Released release) throws Exception {
        assertUpgradesAndTrains(release);
    }

    private void assertUpgradesAndTrains(Released release) throws Exception {
        List<String> later = FakeTime.afterTheEnactmentNotice();
        Path settings = unpackNode(release);
        try (Node node = start(settings)) {
            JsonNode upgrade = asOwner(port(node), "law upgrade");
            assertThat(Instant.parse(upgrade.required("inForceFrom").asText()))
                    .isAfter(Instant.now().plus(Duration.ofDays(7).minusHours(1)));
            if (release == Released.A7C07034) {
                // It has two coordinators, and a project needs three.
                addWorker(port(node), "coordinator-3");
            }
        }
        Files.writeString(
                settings,
                """
                autonet.auto = true
                autonet.keystore { file = "%s", password-file = "%s" }
                """.formatted(folder.resolve("net/a.p12"), folder.resolve("net/a.password")),
                StandardOpenOption.APPEND);
        int port = Local.freePort();
        try (Forked node = Forked.start(
                folder.resolve("node.out"), later, "node", "--config=" + settings, "--gateway-port=" + port)) {
            node.awaitWords("joined", 120);
            assertThat(asOwner(port, "law upgrade").required("versionInForce").asInt())
                    .isEqualTo(RulesFeature.LATEST_VERSION);

            JsonNode trained = asOwner(
                    port,
                    "train " + table() + " --label large --model trees --rounds 1 --steps 2 --solvers 2 --budget 20"
                            + " --publish-data --out " + folder.resolve("trained") + " --data-dir "
                            + folder.resolve("run"));

            assertThat(trained.required("resultRound").asInt()).as(node.text()).isEqualTo(1);
        }
    }

    private void addWorker(int port, String name) throws IOException {
        String created = Printed.by(
                "key",
                "create",
                name,
                "--keystore=" + folder.resolve("net/a.p12"),
                "--password-file=" + folder.resolve("net/a.password"),
                "--json");
        asOwner(
                port,
                "account transfer 2000 --new-account --to "
                        + new ObjectMapper()
                                .readTree(created)
                                .required("address")
                                .asText());
    }

    private Path table() throws IOException {
        Stream<String> rows = IntStream.range(0, 400).mapToObj(i -> i % 97 + "," + i % 13 + "," + (i % 97 > 48));
        return Files.write(
                folder.resolve("sizes.csv"),
                Stream.concat(Stream.of("width,depth,large"), rows).toList());
    }
}
