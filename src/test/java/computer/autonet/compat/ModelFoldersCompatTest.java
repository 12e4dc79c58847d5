package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.api.Autonet;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Progress;
import computer.autonet.api.VerifyOptions;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Saved models and an interrupted training give the results that their release recorded. */
@Tag("compat")
@Timeout(600)
class ModelFoldersCompatTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "A7C07034")
    void everyReleasedModelGivesTheRecordedPredictions(Released release) throws Exception {
        release.unpack("models", folder);
        List<JsonNode> predictions = release.expected()
                .at("/models/reads")
                .valueStream()
                .filter(command -> command.at("/args/0").asText().equals("predict"))
                // A line with --out needs the recorded cache or file comparison, which the checker of the test data
                // has.
                .filter(command -> !command.has("files"))
                .toList();

        assertThat(predictions).hasSizeGreaterThanOrEqualTo(3);
        for (JsonNode command : predictions) {
            assertContains(command.path("name").asText(), run(command), command.required("expect"));
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V0_4")
    void prov04EveryReleasedModelWithARecordStillVerifies(Released release) throws Exception {
        release.unpack("models", folder);
        List<JsonNode> checks = release.expected()
                .at("/models/reads")
                .valueStream()
                .filter(command -> command.at("/expect/holds").asBoolean())
                .toList();

        assertThat(checks).isNotEmpty();
        for (JsonNode command : checks) {
            assertContains(command.path("name").asText(), run(command), command.required("expect"));
        }
    }

    @ParameterizedTest
    @CsvSource({"V0_4, export-project", "V0_5, export-bounty", "V0_6, export-bounty"})
    void aReleasedExportOfOneProjectStillVerifies(Released release, String name) throws Exception {
        release.unpack(name, folder);

        String report = Printed.by("verify", folder.resolve("export").toString(), "--json");

        assertContains(
                "verify",
                new ObjectMapper().readTree(report),
                release.expected().requiredAt("/exports/" + name));
    }

    @ParameterizedTest
    @CsvSource({"D98CDFE3, 3", "V0_4, 4", "V0_5, 5", "V0_6, 6"})
    void learn18AKilledTrainingKeepsItsRulesVersionAndEndsWithTheRecordedModels(Released release, int rulesVersion)
            throws Exception {
        JsonNode command = release.expected().path("training");
        assumeTrue(
                Instant.now().getEpochSecond()
                        < command.required("resumesUntil").asLong(),
                "the stakes of the recorded training have expired");
        release.unpack("train-killed", folder);

        assertThat(SingleNode.refused(words(command)))
                .contains("RUN_UNFINISHED", "train --resume " + folder.resolve("journal"));
        JsonNode result = run(command, resuming(release));

        assertContains("train", result, command.required("expect"));
        String genesis = Files.readString(Path.of(result.path("export").asText(), "genesis.json"));
        assertThat(GenesisCodec.fromJson(genesis).law().rulesVersion()).isEqualTo(rulesVersion);
        VerifyOptions data = VerifyOptions.defaults()
                .data(folder.resolve(command.at("/args/1").asText()));
        assertThat(Autonet.verify(
                                Path.of(result.path("out").asText()),
                                release == Released.V0_4 ? data.test(folder.resolve("test-sales.csv")) : data,
                                event -> {})
                        .problem())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"D98CDFE3", "V0_4", "V0_6"})
    void learn18AKilledTrainingContinuesFromItsJournalAlone(Released release) throws Exception {
        JsonNode command = release.expected().path("training");
        assumeTrue(
                Instant.now().getEpochSecond()
                        < command.required("resumesUntil").asLong(),
                "the stakes of the recorded training have expired");
        release.unpack("train-killed", folder);

        JsonNode result = new ObjectMapper()
                .readTree(Printed.by(TrainRuns.words(
                        "train", List.of(resuming(release)), "--out=" + folder.resolve("model"), "--json")));

        assertContains("train", result, command.required("expect"));
        assertThat(result.required("warnings").toString()).contains("may hold identifiers");
    }

    /** The recorded model of 0.4 has label means of fewer than five rows (DATA-43). */
    private String[] resuming(Released release) {
        String resume = "--resume=" + folder.resolve("journal");
        return release == Released.V0_4 ? new String[] {resume, "--categorical=product"} : new String[] {resume};
    }

    /** Recipients keep their folders, so a change to the readers, the arithmetic or the wording of a card must keep this one valid. */
    @Test
    void prov04AStoredFolderWithTheFirstPredicateTypeIsStillReproduced() {
        assertThat(Autonet.verify(Path.of("src/test/resources/provenance/training-v1.zip"), LocalModels.PENGUINS)
                        .problem())
                .isEmpty();
    }

    /** Later versions score and word these differently: two classes with weights and groups, and a regression by trees. */
    @ParameterizedTest
    @ValueSource(strings = {"weighted", "regression"})
    void prov04StoredFoldersKeepTheirUnweightedScoresAndWarnings(String name) {
        assertThat(Autonet.verify(
                                Path.of("src/test/resources/provenance/training-v1-" + name + ".zip"),
                                LocalModels.PENGUINS)
                        .problem())
                .isEmpty();
    }

    /** The card has a linear probe's accuracy, so the probe's arithmetic must stay too. The conv-jepa has width 8, which keeps it small. */
    @Test
    void prov04AStoredEncoderWithALinearProbeIsStillReproduced() {
        Path images = Path.of("src/test/resources/provenance/stripes.zip");

        assertThat(Autonet.verify(
                                images.resolveSibling("training-v1-probe.zip"),
                                VerifyOptions.defaults().data(images).probe(images),
                                event -> {})
                        .problem())
                .isEmpty();
    }

    @Test
    void onlyTheIntervalsOfAModelThatRelease05RefittedGetAWarning() throws Exception {
        Released.V0_5.unpack("models", folder);
        PredictOptions interval = PredictOptions.defaults().interval(80);

        assertThat(warnings("counts", "new-visits.csv", interval)).contains("too narrow");
        assertThat(warnings("counts", "new-visits.csv", PredictOptions.defaults()))
                .doesNotContain("too narrow");
        assertThat(warnings("amounts", "new-costs.csv", interval)).doesNotContain("too narrow");

        Files.writeString(folder.resolve("counts").resolve(ModelStatement.FILE), "damaged");
        assertThat(warnings("counts", "new-visits.csv", interval)).doesNotContain("too narrow");
    }

    private String warnings(String name, String input, PredictOptions options) {
        List<Progress> events = new ArrayList<>();
        try (Model model = Model.load(folder.resolve(name))) {
            model.predict(folder.resolve(input), options, events::add, prediction -> {});
        }
        return events.stream()
                .filter(Progress.Warning.class::isInstance)
                .toList()
                .toString();
    }

    /** Runs a recorded command, whose paths are relative to the unpacked archive. */
    private JsonNode run(JsonNode command, String... flags) throws IOException {
        return new ObjectMapper().readTree(Printed.by(words(command, flags)));
    }

    private String[] words(JsonNode command, String... flags) {
        List<String> words = new ArrayList<>();
        String previous = "";
        for (JsonNode argument : command.path("args")) {
            String word = argument.asText();
            boolean isPath = previous.equals("--out") || Files.exists(folder.resolve(word));
            words.add(isPath ? folder.resolve(word).toString() : word);
            previous = word;
        }
        if (words.get(0).equals("predict") && words.contains("--temperature")) {
            // The recorded releases continued a prompt without the model's chat template.
            words.add("--no-chat");
        }
        words.add("--json");
        words.addAll(List.of(flags));
        return words.toArray(String[]::new);
    }

    /** Allows additional keys, but no additional rows. */
    private static void assertContains(String path, JsonNode actual, JsonNode recorded) {
        if (recorded.isObject()) {
            recorded.properties()
                    .forEach(field ->
                            assertContains(path + "." + field.getKey(), actual.path(field.getKey()), field.getValue()));
        } else if (recorded.isArray()) {
            assertThat(actual).as(path).hasSameSizeAs(recorded);
            for (int i = 0; i < recorded.size(); i++) {
                assertContains(path + "[" + i + "]", actual.path(i), recorded.path(i));
            }
        } else {
            assertThat(actual.toString()).as(path).isEqualTo(recorded.toString());
        }
    }
}
