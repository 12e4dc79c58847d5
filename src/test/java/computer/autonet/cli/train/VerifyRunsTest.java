package computer.autonet.cli.train;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.VerifyOptions;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.file.Folders;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.OtherJdk;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of local run is reproduced from its folder. */
@Tag("models")
@Timeout(900)
class VerifyRunsTest {
    private static final Path DATA = LocalModels.PENGUINS;
    private static final List<String> SHORT = List.of("--rounds=2", "--steps=2", "--batch=2", "--solvers=2");

    @TempDir
    Path folder;

    private TrainRuns runs;

    @BeforeEach
    void useFolder() {
        runs = new TrainRuns(folder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--label=species --model=auto",
                "--label=body_mass_g --task=amount --model=trees --split-by=year --refit --rounds=1",
                "--label=island --task=tags --weight=year --rounds=1 --steps=8",
                "--label=sex --model=trees --search=4 --rounds=2",
                "--label=sex --search=6 --rounds=2 --steps=8",
                "--label=body_mass_g --solvers=8 --rounds=3 --steps=8 --seed=-9007199254740993",
                "--label=species --solvers=5 --aggregation=multi-krum --rounds=2 --steps=8",
                "--label=species --aggregation=median --samples=1 --rounds=2 --steps=40",
                "--label=sex --learning-rate=1 --rounds=3 --steps=8",
                "--label=species --class-weight=balanced --weight=year --epochs=1",
                "--label=sex --split-by=island --ignore=species --categorical=year --task=classification --decimal=point --encoding=latin1 --rounds=1"
            })
    void aTable(String flags) throws IOException {
        runs.train("model", DATA, List.of(flags.split(" ", -1)));
        assertThat(runs.assertReproduced("model", DATA)).doesNotContain("wording");
    }

    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp"})
    void aContinuationNeedsItsEarlierModel(String family) throws IOException {
        runs.train(
                "first",
                runs.penguins("half.csv", row -> row % 2 == 0),
                "--label=species",
                "--model",
                family,
                "--rounds=1",
                "--class-weight=balanced");
        runs.train("model", DATA, "--from", folder.resolve("first"), "--rounds=2", "--steps=3");

        assertThat(runs.assertReproduced("model", DATA, "--from", folder.resolve("first")))
                .contains("--from was trained");
        Path model = folder.resolve("model");
        assertThatThrownBy(() -> Autonet.verify(model, DATA)).hasMessageContaining("name it with --from");
        assertThat(Autonet.verify(model, VerifyOptions.defaults().data(DATA).from(model), event -> {})
                        .problem()
                        .orElseThrow())
                .contains("did not start from");
    }

    private Path shops(String name, int rows) throws IOException {
        var random = new SplittableRandom(rows);
        return Files.writeString(
                folder.resolve(name),
                random.ints(rows, 0, 400)
                        .mapToObj(shop -> "s" + shop + "," + random.nextInt(99) + ","
                                + (2e8 + shop * 1e6 + random.nextInt(1_000_000)) + "\n")
                        .collect(Collectors.joining("", "shop,x,y\n", "")));
    }

    @Test
    void separateValidationAndTestFiles() throws Exception {
        Path data = shops("train.csv", 4_000);
        List<Object> validation = List.of("--validation", shops("validation.csv", 200));
        List<Object> test = List.of("--test", shops("test.csv", 300));
        runs.train("model", data, "--label=y", "--model=trees", "--rounds=1", validation, test);

        assertThat(runs.assertReproduced("model", data, validation, test)).doesNotContain("--test");
        assertThat(OtherJdk.run(TrainRuns.words("verify", folder.resolve("model"), "--data", data, validation, test)))
                .contains("reproduced true");
    }

    private void assertReproducedWithAndWithoutBase(Path data, Path base, Object... flags) throws IOException {
        runs.train("model", data, "--model", base, SHORT, List.of(flags));
        Path renamed = Files.move(base, base.resolveSibling("renamed-" + base.getFileName()));
        assertThat(runs.assertReproduced("model", data, "--base", renamed)).doesNotContain("--base", "wording");
        assertFalseDescriptionsAreFound(data, renamed);
        Folders.delete(renamed);
        assertThat(runs.assertReproduced("model", data)).contains("--base");
    }

    private void assertFalseDescriptionsAreFound(Path data, Path base) throws IOException {
        var forged = ForgedFolder.copy(folder.resolve("model"), folder.resolve("forged"));
        forged.replace("README.md", "(split|tasks) +", "$09");
        assertThat(problem(forged.path(), data, base)).startsWith("README.md differs");
        assertThat(forged.exposedBy(data)).startsWith("README.md differs");
    }

    private static String problem(Path model, Path data, Path base) {
        return Autonet.verify(model, VerifyOptions.defaults().data(data).base(base), event -> {})
                .problem()
                .orElse("nothing differs");
    }

    @Test
    void aBackbonesChangedSettingOrImageIsNamed() throws IOException {
        Path data = LocalModels.images(folder.resolve("photos"));
        Path base = TinyBackbone.write(folder.resolve("base"));
        runs.train("model", data, "--model", base, SHORT);
        var model = new ForgedFolder(folder.resolve("model"));

        model.set("/start/settings/epsilon", Float.toHexString(0.01f));
        assertThat(problem(model.path(), data, base)).contains("epsilon", "is not what its base");
        Files.delete(data.resolve("blue/0.png"));
        assertThat(problem(model.path(), data, base)).contains("examples are not the recorded ones");
    }

    @Test
    void anEncoderWithItsBasesWeightsAndOtherSettingsIsFound() throws IOException {
        Path data = reviews();
        Path base = LocalModels.tinyEncoder(folder.resolve("base"));
        Path config = base.resolve("config.json");
        String honest = Files.readString(config);
        Files.writeString(
                config,
                JSON.readValue(honest, ObjectNode.class)
                        .put("layer_norm_eps", 0.01)
                        .toString());
        runs.train("model", data, "--model", base, SHORT, "--text=text", "--label=y");
        Files.writeString(config, honest);

        assertThat(problem(folder.resolve("model"), data, base))
                .matches("the model's setting .*eps.* is not what its base .*");
    }

    private Path reviews() throws IOException {
        return Files.writeString(
                folder.resolve("reviews.csv"),
                IntStream.range(0, 32)
                        .mapToObj(i ->
                                Integer.toBinaryString(i).replace("1", "good ").replace("0", "bad ") + "," + i % 5
                                        + (i % 2 == 0 ? ",no\n" : ",yes\n"))
                        .collect(Collectors.joining("", "text,stars,y\n", "")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aTextEncoder(int rank) throws IOException {
        assertReproducedWithAndWithoutBase(
                reviews(), LocalModels.tinyEncoder(folder.resolve("base")), "--text=text", "--label=y", "--lora", rank);
    }

    @Test
    void anImageBackbone() throws IOException {
        assertReproducedWithAndWithoutBase(
                LocalModels.images(folder.resolve("photos")), TinyBackbone.write(folder.resolve("secret")));

        try (Stream<Path> files = Files.list(folder.resolve("model"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("secret", "photos"));
        }
    }

    @Test
    void aBuiltInSetWithItsOwnTestPart() throws IOException {
        runs.train("model", "fashion", SHORT);
        runs.assertReproduced("model", "fashion");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jepa", "conv-jepa"})
    void aSelfSupervisedEncoder(String family) throws IOException {
        Path images = LocalModels.images(folder.resolve("images"));
        runs.train("model", images, "--model", family, "--probe", images, SHORT);

        assertThatThrownBy(() -> Autonet.verify(folder.resolve("model"), images))
                .hasMessageContaining("name it with --probe");
        assertThat(runs.assertReproduced("model", images, "--probe", images)).doesNotContain("--probe");

        var model = new ForgedFolder(folder.resolve("model"));
        model.set("/figures/~1metrics~1accuracy", 0.999);
        assertThat(Autonet.verify(
                                model.path(),
                                VerifyOptions.defaults().data(images).probe(images),
                                event -> {})
                        .problem()
                        .orElseThrow())
                .contains("the figure /metrics/accuracy");
    }

    private Path corpus() throws IOException {
        return Files.writeString(folder.resolve("text"), "To be, or not to be. ".repeat(100));
    }

    @Test
    void aLanguageModelWithItsAdapterFiles() throws IOException {
        assertReproducedWithAndWithoutBase(corpus(), TinyLlama.write(folder.resolve("base")), "--lora=3");

        var model = new ForgedFolder(folder.resolve("model"));
        assertThat(model.get("/recipe/optimization/eightBit").asBoolean()).isTrue();
        model.replace("adapter_config.json", "lora_alpha\" : ", "$01");
        assertThat(model.exposedBy(corpus())).startsWith("adapter_config.json differs");
    }

    private String withHub(int status, Object... words) throws Exception {
        List<String> offline =
                List.of("env", "HF_HUB_OFFLINE=1", "HF_HOME=" + folder, "HF_HUB_CACHE=" + folder.resolve("hub"));
        try (Forked run = Forked.start(folder.resolve("output"), offline, TrainRuns.words(words))) {
            assertThat(run.status(300)).as(run.text()).isEqualTo(status);
            return run.text();
        }
    }

    private Path snapshot(String name, String commit) throws IOException {
        Path repository = folder.resolve("hub/models--" + name.replace("/", "--"));
        Files.writeString(Files.createDirectories(repository.resolve("refs")).resolve("main"), commit);
        return repository.resolve("snapshots/" + commit);
    }

    @Test
    void aBaseOnTheHubIsComparedWithTheHubsWeights() throws Exception {
        TinyLlama.write(snapshot("acme/tiny", "a1"));
        withHub(0, List.of(runs.command("model", corpus(), "--model=acme/tiny", SHORT)));
        List<Object> verify = List.of("verify", folder.resolve("model"), "--data", corpus());

        assertThat(folder.resolve("model/README.md"))
                .content()
                .contains("library_name: peft", "base_model: \"acme/tiny\"");
        assertThat(withHub(0, verify)).contains("pkg:huggingface/acme/tiny").doesNotContain("commit", "--base");
        TinyLlama.write(snapshot("acme/tiny", "b2"));
        assertThat(withHub(0, verify)).contains("commit a1");
        Path weights = TinyLlama.write(snapshot("acme/tiny", "c3")).resolve("model.safetensors");
        byte[] bytes = Files.readAllBytes(weights);
        bytes[bytes.length - 1_000] ^= 1;
        Files.write(weights, bytes);
        assertThat(withHub(1, verify)).contains("the base model has other weights");
    }

    @Test
    void theAutomaticEncoderForTextAndColumns() throws Exception {
        LocalModels.tinyEncoder(snapshot(PretrainedModel.DEFAULT, "a1"));
        withHub(0, List.of(runs.command("model", reviews(), "--model=auto", "--text=text", "--label=y", SHORT)));

        assertThat(withHub(0, "verify", folder.resolve("model"), "--data", reviews()))
                .contains("pkg:huggingface/" + PretrainedModel.DEFAULT);
    }

    @Test
    void anEnvironmentWithACurriculum() throws IOException {
        Path environment = Files.writeString(folder.resolve("my.lua"), TinyGrpo.LARGEST_DIGIT);
        Path base = TinyTask.writeModel(folder.resolve("base"));
        var result = runs.train(
                "model",
                "--environment",
                environment,
                "--model",
                base,
                "--tasks=24",
                "--curriculum",
                "--kl=0.04",
                SHORT);
        runs.assertReproduced("model", environment, "--base", base);
        assertThat(folder.resolve("model/config.json"))
                .content()
                .contains(result.get("model").asText());

        var model = new ForgedFolder(folder.resolve("model"));
        model.set("/data/options/gas", Integer.MAX_VALUE);
        assertThatThrownBy(() -> Autonet.verify(model.path(), environment))
                .hasMessageContainingAll("RECORD_MALFORMED", "--gas");
    }

    @Test
    void questionsWithABuiltInRewardAndThenWithAProgram() throws IOException {
        Path questions = Files.write(
                folder.resolve("questions.jsonl"),
                IntStream.range(10, 40)
                        .mapToObj(i -> "{\"prompt\": \"" + i + "=\", \"answer\": \"" + i % 10 + "\"}")
                        .toList());
        assertReproducedWithAndWithoutBase(questions, TinyTask.writeModel(folder.resolve("base")), "--reward=exact");

        Path scorer = Files.writeString(
                folder.resolve("first.lua"), "answer_tokens = 2 function score(a, t) return a:sub(1, 1) == t end");
        List<Object> inputs = List.of("--reward", scorer, "--from", folder.resolve("model"));
        runs.train("more", questions, inputs, SHORT);
        runs.assertReproduced("more", questions, inputs);
    }
}
