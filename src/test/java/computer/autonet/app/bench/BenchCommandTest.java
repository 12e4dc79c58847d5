package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Some measurements, each for about as short a time as it can be asked for. */
class BenchCommandTest {
    private static JsonNode figures(String name, int seconds) throws IOException {
        return figures(name, "--seconds", seconds + "");
    }

    private static JsonNode figures(String name, String flag, String value) throws IOException {
        PrintStream before = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(new CommandLine(new BenchCommand()).execute(name, flag, value, "--json"))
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
    void anEpochIsMeasuredInMilliseconds() throws IOException {
        JsonNode yuma = figures("yuma", 1);
        assertThat(names(yuma)).containsExactlyInAnyOrder("rows", "columns", "epochMillis");
        assertThat(yuma.get("rows").intValue()).isEqualTo(256);
        assertThat(yuma.get("columns").intValue()).isEqualTo(1_024);
        assertThat(yuma.get("epochMillis").doubleValue()).isBetween(0.1, 60_000.0);
    }

    @Test
    @Tag("models")
    void autoIdsAreMeasuredInASmallAndALargeTree() throws IOException {
        JsonNode identity = figures("identity", 1);
        for (String operation : List.of("check", "revoke")) {
            double small = identity.get(operation + "Micros100Rows").doubleValue();
            double large = identity.get(operation + "Micros100000Rows").doubleValue();
            assertThat(small).isPositive();
            assertThat(identity.get(operation + "Ratio").doubleValue()).isCloseTo(large / small, within(0.1));
        }
    }

    @Test
    void nothingMoreIsMeasuredWhenNobodyReadsTheFigures() {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var told = new ByteArrayOutputStream();
        var closed = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        closed.close();
        System.setOut(closed);
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            assertThat(new CommandLine(new BenchCommand()).execute("yuma", "fedavg", "--seconds", "1"))
                    .isEqualTo(141);
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.clearProperty("autonet.terminal.level");
        }
        assertThat(told.toString(StandardCharsets.UTF_8))
                .contains("measuring yuma")
                .doesNotContain("measuring fedavg");
    }

    @Test
    void averagingIsMeasuredInGigabytesPerSecond() throws IOException {
        JsonNode fedavg = figures("fedavg", 1);
        assertThat(names(fedavg)).containsExactlyInAnyOrder("updates", "parameters", "gigabytesPerSecond");
        assertThat(fedavg.get("updates").intValue()).isEqualTo(8);
        assertThat(fedavg.get("parameters").intValue()).isEqualTo(4_000_000);
        assertThat(fedavg.get("gigabytesPerSecond").doubleValue()).isBetween(0.001, 1_000.0);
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

    @Test
    @Tag("models")
    void aCheckOfSomeSegmentsStandsBesideTheTrainingAndItsShareOfThem() throws IOException {
        JsonNode replay = figures("replay", 1);
        assertThat(replay.get("standardSampledPercent").doubleValue()).isEqualTo(25);
        assertThat(replay.get("longSampledPercent").doubleValue()).isEqualTo(10);
        for (String name : List.of("standard", "long")) {
            double training = replay.get(name + "TrainingCpuMillis").doubleValue();
            double check = replay.get(name + "CheckCpuMillis").doubleValue();
            assertThat(check).isPositive();
            assertThat(replay.get(name + "CheckPercent").doubleValue()).isCloseTo(100 * check / training, within(0.01));
            assertThat(replay.get(name + "WitnessPercent").doubleValue()).isBetween(0.0, 2.0);
        }
    }

    @Test
    void trainingIsStretchedToFillThePhaseAndNeverShortened() {
        assertThat(Overhead.stretch(Duration.ofSeconds(10), 250)).isEqualTo(40);
        assertThat(Overhead.stretch(Duration.ofMillis(50), 250)).isEqualTo(1);
    }

    @Test
    @Tag("models")
    void thePartsOfADemoWithLongRoundsAddUpToIt() throws IOException {
        JsonNode overhead = figures("overhead", "--phase", "1s");
        double training = overhead.get("roundTrainingMillis").doubleValue();
        double beside = overhead.get("roundBesideTrainingMillis").doubleValue();
        assertThat(training).isPositive();
        assertThat(overhead.get("roundMillis").doubleValue()).isCloseTo(training + beside, within(1.0));
        assertThat(overhead.get("overheadPercent").doubleValue()).isCloseTo(100 * beside / training, within(0.1));
        assertThat(overhead.get("processorSeconds").doubleValue()).isPositive();
        assertThat(overhead.get("memoryMebibytes").doubleValue()).isGreaterThan(100);

        List<String> parts = names(overhead).stream()
                .filter(name -> name.matches("run[A-Z][a-z]+.*Seconds"))
                .toList();
        assertThat(parts)
                .containsExactlyInAnyOrder(
                        "runStartSeconds",
                        "runFoundingSeconds",
                        "runRoundsTrainingSeconds",
                        "runRoundsRepeatingSeconds",
                        "runRoundsMeasuringSeconds",
                        "runRoundsOtherSeconds",
                        "runCentralSeconds",
                        "runCheckSeconds",
                        "runStopSeconds");
        assertThat(parts.stream()
                        .mapToDouble(part -> overhead.get(part).doubleValue())
                        .sum())
                .isCloseTo(overhead.get("runSeconds").doubleValue(), within(0.01));
    }
}
