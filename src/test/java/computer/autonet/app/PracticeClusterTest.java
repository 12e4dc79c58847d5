package computer.autonet.app;

import static computer.autonet.app.GuideTerminal.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the section "Three nodes" of docs/operate/cluster.md. */
@Tag("cassandra")
@Tag("alone")
@Timeout(1_200)
class PracticeClusterTest {
    @TempDir
    Path home;

    @Test
    void start02Start05ThreeNodesTrainInTwoCommandsAdmitAFourthSurviveAKillAndContinue() throws Exception {
        String text = Files.readString(Path.of("docs/operate/cluster.md"));
        var page = new GuidePage(text.substring(text.indexOf("## Three nodes"), text.indexOf("## Nodes with their")));
        Files.createSymbolicLink(
                Files.createDirectory(home.resolve("target")).resolve("cassandra-lib"),
                TestCassandra.library().toAbsolutePath());
        try (var terminal = new GuideTerminal(home, List.of(), List.of())) {
            terminal.copyExamples();
            terminal.type("unset AUTONET_OPERATOR_PORT");
            List<String> commands = page.commands().lines().toList();
            assertThat(commands).hasSize(2);

            terminal.type(commands.get(0));
            Forked network = terminal.service();
            assertThat(commands.get(1)).isEqualTo("./" + network.await("training", 0));
            Forked training = terminal.start(commands.get(1));
            assertThat(training.status(4 * SECONDS)).as(training.text()).isZero();
            assertThat(home.resolve("data/network-model/model.safetensors")).isNotEmptyFile();
            String show = page.commands();
            assertThat(terminal.type(show)).containsPattern("(?s)\\ba\\b.*\\bb\\b.*\\bc\\b");

            String join = network.await("add a node", 0);
            assertThat(withoutPorts(page.commands().strip())).isEqualTo(withoutPorts("./" + join));
            page.assertFinished();
            terminal.type(join);
            assertThat(terminal.service().text()).contains("4 nodes are up");
            terminal.stopService();

            List<ProcessHandle> processes = GuideTerminal.children(network);
            assertThat(processes).as("three nodes and Cassandra").hasSize(4);
            Forked.signal(Long.parseLong(network.await("nodes", 0).replaceAll(".*c \\(process |\\)", "")), "KILL");
            assertThat(network.await("ended", SECONDS)).contains("node --config data/practice-cluster/c.node.conf");
            network.awaitWords("is gone", SECONDS);
            terminal.type("autonet key create alice\nautonet account transfer --to alice 123");

            NetworkStartTest.pressCtrlC(network);
            assertThat(network.status(2 * SECONDS)).as(network.text()).isZero();
            System.out.print(network.text());
            assertThat(network.text()).doesNotContain("CASSANDRA_ENDED", "NODE_ENDED", " locks ", "no staying node");
            assertThat(processes).noneMatch(GuideTerminal::isRunning);

            assertThat(terminal.type(commands.get(0))).contains("continued from");
            assertThat(terminal.type("autonet account show alice")).containsPattern("balance +123\\b");
            List<ProcessHandle> restarted = GuideTerminal.children(terminal.service());
            terminal.service().kill();
            GuideTerminal.awaitEnd(restarted);
        }
    }

    private static String withoutPorts(String command) {
        return command.replaceAll(":\\d+", "");
    }
}
