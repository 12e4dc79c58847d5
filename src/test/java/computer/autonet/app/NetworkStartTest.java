package computer.autonet.app;

import static computer.autonet.app.GuideTerminal.SECONDS;
import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.Forked;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stops, kills and restarts a practice network of one node, for a user who has selected a profile of their own. */
@Tag("faults")
@Timeout(600)
class NetworkStartTest {
    @TempDir
    Path home;

    private GuideTerminal terminal;
    private ProfileStore profiles;

    @BeforeEach
    void selectOwnProfile() throws Exception {
        terminal = new GuideTerminal(home, List.of("AUTONET_DATA_DIR=elsewhere"), List.of());
        profiles = new ProfileStore(home.resolve(".autonet/profiles"));
        terminal.type("autonet network profile save work --use --gateway 127.0.0.1:1");
    }

    @AfterEach
    void stop() throws InterruptedException {
        terminal.close();
    }

    /** A terminal signals every process of the command. */
    static void pressCtrlC(Forked command) throws IOException, InterruptedException {
        List<ProcessHandle> children = GuideTerminal.children(command);
        for (ProcessHandle child : children) {
            Forked.signal(child.pid(), "INT");
        }
        Forked.signal(command.pid(), "INT");
    }

    @Test
    void start02Start04ItContinuesAfterAKillAndLeavesNeitherAProcessNorASelectedProfile() throws Exception {
        assertThat(terminal.type("autonet network start")).contains("created in data/practice");
        Forked first = terminal.service();
        assertThat(profiles.current()).hasValue("practice");
        try (InputStream page = URI.create(first.await("console", 0)).toURL().openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8)).contains("Autonet");
        }
        Forked twice = terminal.start("autonet network start");
        assertThat(twice.status(SECONDS)).isEqualTo(2);
        assertThat(twice.text()).startsWith("NETWORK_RUNNING").contains("process " + first.pid());
        terminal.type("autonet network invite --out dana.invite\nautonet network join dana.invite");
        assertThat(profiles.current()).hasValue("dana");

        List<ProcessHandle> nodes = GuideTerminal.children(first);
        assertThat(nodes).hasSize(1);
        first.kill();
        assertThat(profiles.current()).hasValue("work");
        GuideTerminal.awaitEnd(nodes);

        Forked second = terminal.start("autonet network start --json");
        second.awaitWords("\"ready\"", SECONDS);
        assertThat(terminal.type("autonet account show --profile dana")).containsPattern("balance +600\\b");
        nodes = GuideTerminal.children(second);
        pressCtrlC(second);
        String events = GuideTerminal.finish(second);

        JsonNode ready = JSON.readTree(
                events.lines().filter(line -> line.startsWith("{")).findFirst().orElseThrow());
        assertThat(ready.path("created").asBoolean(true)).isFalse();
        assertThat(ready.path("console").asText()).isEqualTo(first.await("console", 0));
        assertThat(nodes).noneMatch(GuideTerminal::isRunning);
        assertThat(profiles.current()).hasValue("work");
        assertThat(home.resolve("elsewhere")).doesNotExist();
    }

    @Test
    void start03AStartThatIsInterruptedOrFailsSavesNoProfile() throws Exception {
        Forked interrupted = terminal.start("autonet network start --port 0");
        interrupted.await("starting", SECONDS);
        interrupted.terminate();
        assertThat(GuideTerminal.finish(interrupted)).doesNotContain("ready", "NODE_ENDED");

        Files.writeString(
                home.resolve("data/practice/network.conf"), "autonet.trheads = 2\n", StandardOpenOption.APPEND);
        Forked failed = terminal.start("autonet network start");
        assertThat(failed.status(SECONDS)).isOne();
        assertThat(failed.text()).containsSubsequence("CONFIG_INVALID", "autonet.trheads", "NODE_ENDED: node a");
        assertThat(profiles.has("practice")).isFalse();
        assertThat(profiles.current()).hasValue("work");
    }
}
