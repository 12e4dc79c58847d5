package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A matrix whose runs have all ended: it runs none again, and judges each beside the honest one. */
class AdversaryMatrixFilesTest {
    @TempDir
    Path folder;

    private static DemoResult.Participant participant(String role, String behaviour, String earned, String slashed) {
        return new DemoResult.Participant(
                role + "-1", "", role, behaviour, new BigDecimal(earned), new BigDecimal(slashed), "silence");
    }

    private static DemoResult result(double accuracy, List<DemoResult.Participant> participants) {
        var none = new BigDecimal(0);
        return new DemoResult(
                List.of(),
                accuracy,
                0.99,
                participants,
                3,
                new DemoResult.Ledger(none, none),
                new DemoResult.Log(1, 1, 1, ""),
                "",
                "",
                1);
    }

    private static void endAllRuns(AdversaryMatrix matrix) throws IOException {
        var json = new ObjectMapper();
        json.writeValue(matrix.kept(List.of()).toFile(), result(0.98, List.of()));
        for (List<String> group : AdversaryMatrix.groups(false)) {
            String role = group.get(0).replaceFirst(":.*", "");
            List<DemoResult.Participant> there = new ArrayList<>();
            there.add(participant(role, "honest", "70", "1"));
            there.add(participant(role, "honest", "90", "0"));
            there.add(participant("other", "honest", "5", "0"));
            for (int i = 0; i < group.size(); i++) {
                there.add(participant(role, group.get(i).replaceFirst(".*:", ""), i + "", "3"));
            }
            json.writeValue(matrix.kept(group).toFile(), result(0.9, there));
        }
    }

    private static AdversaryMatrix matrix(DemoOptions options, OutputStream shown) {
        var screen = new Screen(new PrintStream(shown, true, StandardCharsets.UTF_8), false, () -> {});
        return new AdversaryMatrix(options, new PyTorchTrainer(PyTorchTrainer.defaultCache()), screen);
    }

    @Test
    void withJsonTheCommandEndsWithOneObjectWhoseRunsHaveThesePartsAndNoOthers() throws Exception {
        var options = new DemoOptions();
        options.dataDir = folder;
        options.seed = 7;
        endAllRuns(matrix(options, OutputStream.nullOutputStream()));

        JsonNode printed = Printed.byDemo(
                        "--adversary-matrix", "--json", "--seed", "7", "--data-dir", folder.toString())
                .object();

        assertThat(printed.fieldNames()).toIterable().containsExactly("runs");
        assertThat(printed.get("runs")).hasSameSizeAs(AdversaryMatrix.groups(false));
        assertThat(printed.get("runs")).contains(new ObjectMapper().readTree("""
                {"adversary": "3 solver:silent", "seed": 7, "netAdversary": -1, "lowestHonestNet": 69,
                 "finalAccuracy": 0.9, "honestAccuracy": 0.98, "caughtBy": "silence"}
                """));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachAdversaryStandsBesideTheHonestOneInItsRoleThatEarnedLeast(boolean privateData) throws Exception {
        var options = new DemoOptions();
        options.privateData = privateData;
        options.adversaryMatrix = true;
        options.dataDir = folder;
        var bytes = new ByteArrayOutputStream();
        AdversaryMatrix matrix = matrix(options, bytes);
        endAllRuns(matrix);

        List<AdversaryMatrix.Run> runs = matrix.run().runs();

        assertThat(runs).hasSameSizeAs(AdversaryMatrix.groups(false)).allSatisfy(run -> {
            assertThat(run.lowestHonestNet()).isEqualByComparingTo("69");
            assertThat(run.honestAccuracy()).isEqualTo(0.98);
            assertThat(run.finalAccuracy()).isEqualTo(0.9);
            assertThat(run.caughtBy()).isEqualTo("silence");
        });
        assertThat(runs)
                .filteredOn(run -> run.adversary().equals("3 solver:silent"))
                .singleElement()
                .satisfies(run ->
                        assertThat(run.netAdversary()).as("of the best of them").isEqualByComparingTo("-1"));
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains("3 solver:silent")
                .containsPattern("accuracy +without +accuracy lost +caught by")
                .containsPattern("90[.]00% +98[.]00% +8[.]00 +silence");
        assertThat(bytes.toString(StandardCharsets.UTF_8).contains("solvers' data is private"))
                .isEqualTo(privateData);
    }
}
