package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.settings.SettingsCheck;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Guide;
import computer.autonet.testkit.Local;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/operate, one after the other, as its reader types them. */
class OperateTest {
    private static final long SECONDS = 120;
    private static final String OURS = "./autonet ";

    /** These need a real cluster. KubernetesTest runs them, except for Cassandra's tools. */
    private static final Set<String> ELSEWHERE = Set.of("kubectl", "helm", "deploy/image/build", "nodetool", "cqlsh");

    /** These need a Cassandra cluster and its spores. SporeClusterTest runs them. */
    private static final Pattern NEEDS_CLUSTER_SPORE = Pattern.compile("--from-spore|spore grow");

    @TempDir
    private Path folder;

    private @Nullable Forked node;
    private int gateway;

    @Test
    void everyCommandIsOursOrSaidToNeedACluster() throws IOException {
        assertThat(Guide.commands())
                .hasSizeGreaterThan(15)
                .allSatisfy(
                        line -> assertThat(line.startsWith(OURS) || ELSEWHERE.contains(line.replaceFirst(" .*", "")))
                                .as(line)
                                .isTrue());
    }

    @Test
    void theGuidesForServersAndKubernetesCreateNetworksWithFullLockTimes() throws IOException {
        for (String file : List.of("docs/operate/kubernetes.md", "docs/operate/servers.md", "deploy/node.conf")) {
            assertThat(Files.readAllLines(Path.of(file)))
                    .filteredOn(line -> line.contains("autonet network create"))
                    .isNotEmpty()
                    .allMatch(line -> line.matches(".* --time-divisor 1\\b.*"));
        }
    }

    @Test
    void theSettingsFileForAFurtherNodeLoadsWithoutAWarning() throws IOException {
        String text = Files.readString(Path.of("docs/operate/servers.md")).split("```(hocon)?\n", -1)[1];
        Config config = Settings.load(
                Settings.parseFile(Files.writeString(folder.resolve("d.conf"), text)), Map.of(), Map.of());
        assertThat(SettingsCheck.ofNode(config, Map.of())).isEmpty();
        assertThat(config.getString("autonet.journal")).isEqualTo("cassandra");
    }

    private String inFolder(String word) {
        return word.replaceFirst("^(network|network/.*|backups/.*|d[.]conf|new[.]password)$", folder + "/$1")
                .replaceFirst("^a[.]conf$", folder + "/d.conf")
                .replace("/mnt/spores", folder + "/spores")
                .replace("HOST:9090", "127.0.0.1:" + gateway);
    }

    /** The first word is the command, also where a folder is called the same. */
    private String[] arguments(String line) {
        String[] words = line.substring(OURS.length()).split(" ");
        for (int i = 1; i < words.length; i++) {
            words[i] = inFolder(words[i]);
        }
        return words;
    }

    private void start(String... arguments) throws Exception {
        stop();
        node = Forked.start(folder.resolve("node-" + System.nanoTime() + ".txt"), List.of(), arguments);
        node.awaitWords("joined", SECONDS);
    }

    private void stop() throws Exception {
        Forked running = node;
        if (running != null) {
            running.terminate();
            assertThat(running.status(SECONDS)).as(running.text()).isZero();
            node = null;
        }
    }

    private void loseAll() throws Exception {
        stop();
        try (Stream<Path> data = Files.walk(folder.resolve("data"))) {
            for (Path file : data.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    @Tag("faults")
    void ourCommandsWorkInTheirOrder() throws Exception {
        gateway = Local.freePort();
        Files.writeString(folder.resolve("d.conf"), """
                include required("network/network.conf")
                autonet {
                  name = d
                  data-dir = "%s"
                  cluster.tls = "%s"
                  gateway.port = %d
                  operator.port = %d
                }
                """.formatted(
                        folder.resolve("data"), folder.resolve("network/cluster.tls"), gateway, Local.freePort()));
        Files.writeString(folder.resolve("new.password"), "another password\n");
        String[] serve = {"node", "--config", folder.resolve("d.conf") + ""};
        try {
            for (String line : Guide.commands().stream()
                    .filter(any -> any.startsWith(OURS))
                    .filter(NEEDS_CLUSTER_SPORE.asPredicate().negate())
                    .toList()) {
                String[] arguments = arguments(line);
                if (arguments[0].equals("node")) {
                    start(arguments);
                    continue;
                }
                if (line.contains("--in-place")) {
                    stop();
                } else if (arguments[0].equals("restore")) {
                    loseAll();
                } else if (!arguments[0].equals("network") && node == null) {
                    start(serve);
                }
                assertThat(Main.run(arguments)).as(line).isZero();
                if (line.contains("drain")) {
                    stop();
                }
            }
            start(serve);
            stop();
        } finally {
            if (node != null) {
                node.close();
            }
        }
    }
}
