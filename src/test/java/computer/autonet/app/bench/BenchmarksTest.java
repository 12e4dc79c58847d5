package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.testkit.Subprocess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Some measurements, each for about as short a time as it can be asked for. */
class BenchmarksTest {
    private static JsonNode figures(String name, int seconds) throws IOException {
        PrintStream before = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(new CommandLine(new Benchmarks()).execute(name, "--seconds", seconds + "", "--json"))
                    .isZero();
        } finally {
            System.setOut(before);
            System.clearProperty("autonet.terminal.level");
        }
        // What other tests left running in this JVM may log to stdout meanwhile.
        String out = printed.toString(StandardCharsets.UTF_8);
        JsonNode all = new ObjectMapper().readTree(out.substring(out.lastIndexOf("\n{") + 1));
        assertThat(names(all)).containsExactly(name, "machine");
        assertThat(names(all.get("machine"))).containsExactlyInAnyOrder("cores", "java", "os");
        assertThat(all.get("machine").get("cores").intValue()).isPositive();
        return all.get(name);
    }

    private static List<String> names(JsonNode object) {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    @Test
    @Tag("models")
    void theOverlayHasThePublishedFigures() throws IOException {
        JsonNode overlay = figures("overlay", 1);
        assertThat(overlay.get("healthyMeanHops").doubleValue()).isCloseTo(3.959, within(0.001));
        assertThat(overlay.get("failedDeliveredPercent").doubleValue()).isEqualTo(100);
        assertThat(overlay.get("oneRouteDeliveredPercent").doubleValue()).isCloseTo(53.07, within(0.01));
        assertThat(overlay.get("redundantDeliveredPercent").doubleValue()).isCloseTo(99.92, within(0.01));
    }

    @Test
    @Tag("models")
    void theLauncherCompilesAndStartsTheBenchmarks() throws Exception {
        assertThat(Subprocess.output(List.of("./autonet", "bench", "--help"))).contains("submit-grpc");
    }

    @Test
    void anUnknownBenchmarkIsRefusedWithTheKnownOnes() {
        assertThatThrownBy(CommandLine.populateCommand(new Benchmarks(), "speed")::call)
                .hasMessageContainingAll("BENCH_UNKNOWN", "submit-grpc");
    }

    @Test
    @Tag("models")
    void nothingMoreIsMeasuredWhenNobodyReadsTheFigures() {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var told = new ByteArrayOutputStream();
        var closed = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        closed.close();
        System.setOut(closed);
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            assertThat(new CommandLine(new Benchmarks()).execute("overlay", "cloud", "--seconds", "1"))
                    .isEqualTo(141);
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.clearProperty("autonet.terminal.level");
        }
        assertThat(told.toString(StandardCharsets.UTF_8))
                .contains("measuring overlay")
                .doesNotContain("measuring cloud");
    }

    @Test
    @Tag("models")
    void clientsInAProcessOfTheirOwnGiveTheirFiguresToTheCommand() throws IOException {
        JsonNode submitted = figures("submit-grpc", 6);
        assertThat(names(submitted))
                .containsExactlyInAnyOrder(
                        "messagesPerSecond", "cpuMicrosPerMessage", "p50Millis", "p99Millis", "senders");
        assertThat(submitted.get("senders").intValue()).isEqualTo(256);
        assertThat(submitted.get("messagesPerSecond").doubleValue()).isPositive();
        assertThat(submitted.get("cpuMicrosPerMessage").doubleValue()).isPositive();
    }
}
