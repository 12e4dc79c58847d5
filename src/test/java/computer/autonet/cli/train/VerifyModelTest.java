package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.AutonetException;
import computer.autonet.app.Main;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataDigest;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.ml.folder.Provenance;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code verify MODEL} on an honest folder, on forged ones, and on hostile records. */
@Tag("integration")
@Timeout(600)
class VerifyModelTest {
    private static final Path DATA = LocalModels.PENGUINS;
    private static final String LFS_POINTER = "version https://git-lfs.github.com/spec/v1\n";
    private static final List<String> JOB = List.of("--label=species", "--rounds=2", "--steps=4", "--solvers=2");

    @TempDir
    static Path trained;

    @TempDir
    Path folder;

    private ForgedFolder model;

    @BeforeAll
    static void train() throws IOException {
        new TrainRuns(trained).train("model", DATA.toAbsolutePath(), JOB);
    }

    @BeforeEach
    void copy() throws IOException {
        model = ForgedFolder.copy(trained.resolve("model"), folder.resolve("model"));
    }

    /** Replaces the model by one of release 0.4. */
    private void useFirstVersion() throws IOException {
        model = new ForgedFolder(Files.createDirectory(folder.resolve("first")));
        try (var zip =
                new ZipInputStream(Files.newInputStream(Path.of("src/test/resources/provenance/training-v1.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, model.path().resolve(entry.getName()));
            }
        }
    }

    private String refused(Object... flags) {
        return SingleNode.refused(TrainRuns.words("verify", model.path(), List.of(flags)));
    }

    @Test
    void prov01TheRecordIsAnInTotoStatementWithoutPaths() throws IOException {
        JsonNode statement = model.statement();

        assertThat(statement.get("_type").asText()).isEqualTo("https://in-toto.io/Statement/v1");
        assertThat(URI.create(statement.get("predicateType").asText()).isAbsolute())
                .isTrue();
        assertThat(statement.get("subject").findValuesAsText("name"))
                .containsExactly(
                        "README.md",
                        "config.json",
                        "model-columns.onnx",
                        "model-statistics.json",
                        "model.onnx",
                        "model.safetensors",
                        "report.html");
        for (JsonNode file : statement.get("subject")) {
            assertThat(model.path().resolve(file.get("name").asText()))
                    .hasDigest("SHA-256", file.at("/digest/sha256").asText());
        }
        assertThat(DATA)
                .hasDigest("SHA-256", model.get("/data/inputs/0/digest/sha256").asText());
        assertThat(statement + Files.readString(model.path().resolve("README.md")))
                .contains("No independent party", "confirm a guessed file", "autonet verify . --data DATA")
                .doesNotContain("penguins", "verified", trained.toString());
    }

    @Test
    void prov01AFoldersDigestIsTheDirHashOfItsVisibleFiles() throws IOException {
        Path data = Files.createDirectories(folder.resolve(".data/a"));
        Files.writeString(data.resolve("x"), "1");
        Files.writeString(data.resolveSibling("B"), "2");
        Files.writeString(data.resolve(".DS_Store"), "3");
        Files.createSymbolicLink(data.resolve("loop"), data);

        assertThat(DataDigest.of(folder.resolve(".data")))
                .containsEntry(
                        "dirHash",
                        Hash.digest(Hash.digest("2") + "  B\n" + Hash.digest("1") + "  a/x\n")
                                .toHex());
    }

    @Test
    void prov03BothFormsSayWhatTheyDoNotShowAndTheTimeComesFirst() throws IOException {
        Files.writeString(model.path().resolve("notes\u001b[2J"), "mine");
        model.set("/recipe/someExtension", true);

        assertThat(Printed.by("verify", model.path().toString()))
                .contains(
                        "it is unsigned", "add --data", "does not name: notes", "not recomputed README.md, config.json")
                .doesNotContain("\u001b", "reproduced");
        assertThat(Printed.by("verify", model.path().toString(), "--data", DATA.toString()))
                .startsWith("expected ")
                .contains("round 2", "reproduced true", "not shown  who trained it")
                .doesNotContain("not recomputed");
    }

    @Test
    void prov03TheSameRowsSavedByASpreadsheetGiveTheSameModelAndCard() throws IOException {
        String table = "\uFEFFPenguins\n\n" + Files.readString(DATA).replace(',', ';') + ";;;;;;;\n";
        Path other = Files.writeString(folder.resolve("other.csv"), table.replace("\n", "\r\n"));

        assertThat(new TrainRuns(folder).assertReproduced("model", other))
                .contains("its digest differs")
                .doesNotContain("description");
        Files.writeString(other, table.replace('.', ','));
        assertThat(model.exposedBy(other))
                .as("a model keeps its data's decimal mark")
                .contains("bill_depth_mm.decimal in config.json");
        Files.writeString(other, table.replaceFirst("Biscoe", "BISCOE"));
        assertThat(refused("--data", other))
                .contains("BISCOE", "as the training read it")
                .doesNotContain("--categorical");
    }

    @Test
    void prov04AFalseDigestOfTheDataHidesNoFalseDescription() throws IOException {
        useFirstVersion();
        model.set("/data/inputs/0/digest/sha256", "0".repeat(64));
        model.set("/card/data/0", "9,000 rows");
        model.replace("README.md", "344 rows", "9,000 rows");

        assertThat(model.exposedBy(DATA)).endsWith("description of the data should say '344 rows'");
    }

    @ParameterizedTest
    @CsvSource({
        "/oversight/replay, every step and audited",
        "/oversight/replay, NOBODY",
        "/oversight/court, the Supreme Court",
        "/oversight/samples, -1",
        "/contributors/0/role, auditor",
        "/contributors/0/paid, accuracy=99% ATN",
        "/project, certified"
    })
    void prov04AClaimThatCannotBeRecomputedHasNoFreeText(String field, String value) throws IOException {
        model.set("/card" + field, value);

        assertThat(refused()).contains("RECORD_MALFORMED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "README.md|(?m)^(    accuracy) .*|$1 of 99.9%",
                "README.md|(?m)^(    accuracy) .*|$1 of 95%",
                "README.md|## Use|Right in all but one of a thousand cases. $0",
                "README.md|(?m)^    warning .*\\n|''",
                "README.md|library_name: autonet|accuracy: 0.999",
                "report.html|</header>|<p>Right in 98.76% of cases</p>$0",
                "report.html|<title>round 1|<title>round 9"
            })
    void prov04AnyOtherStatementInTheCardOrReportFails(String file, String pattern, String forged) throws IOException {
        model.replace(file, pattern, forged);

        assertThat(model.exposedBy(DATA)).startsWith(file + " differs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void prov04AForgerGainsNothingByClaimingAnEarlierVersion(String version) throws IOException {
        model.replace("README.md", "(?m)^(    accuracy) .*", "$1 of 99.9%");
        model.edit(statement -> ((ObjectNode) statement).put("predicateType", "urn:autonet:training:" + version));
        assertThat(model.exposedBy(DATA)).startsWith("no release wrote");

        model.edit(statement -> ((ObjectNode) statement).put("predicateType", "urn:autonet:training:v2"));
        model.set("/data/readerVersion", 4);
        assertThat(model.exposedBy(DATA)).contains("preprocessing.reader");
    }

    @Test
    void prov04UnknownFiguresAreNamedAndTheFirstVersionIsBoundToo() throws IOException {
        model.set("/figures/later", 1);
        assertThat(Printed.by("verify", model.path().toString(), "--data", DATA.toString()))
                .contains("reproduced true", "does not compute: 'later'");
        model.set("/figures", Map.of());
        assertThat(model.exposedBy(DATA)).isEqualTo("the record lacks the figure /metrics/accuracy");

        useFirstVersion();
        model.replace("README.md", "by always predicting", "for the constant");
        assertThat(model.exposedBy(DATA)).startsWith("README.md differs");
        Files.write(model.path().resolve("model-columns.onnx"), new byte[1]);
        assertThat(model.checkFiles().problem().orElseThrow()).contains("is not in the record; delete it");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void prov02AModelSurvivesALicenceInTotosNumbersAndAWindowsCheckout(boolean first) throws IOException {
        if (first) {
            useFirstVersion();
        }
        change("README.md", card -> "---\nlicense: mit\n" + (first ? "---\n" + card : card.substring(4)));
        change(ModelStatement.FILE, json -> json.replaceAll("(?m)(\" : \\d+)(,?)$", "$1.0$2"));
        for (String name : List.of("README.md", "config.json", "report.html", ModelStatement.FILE)) {
            change(name, text -> text.replace("\n", "\r\n"));
        }
        assertThat(model.get("/recipe/rounds").isDouble()).isTrue();
        assertThat(ModelFolder.report(model.path())).isPresent();
        assertThat(Printed.by("verify", model.path().toString(), "--data", DATA.toString()))
                .contains("reproduced true", "metadata at the top")
                .doesNotContain("not recomputed");

        change("README.md", card -> card.replace("license: mit", "license: mit\n--- \nAccuracy 100%"));
        assertThat(model.checkFiles().problem()).hasValue("README.md differs from its digest in the record");
        model.set("/recipe/steps", 4.5);
        change("README.md", card -> card.replace("\n--- \nAccuracy 100%", ""));
        assertThat(refused()).contains("RECORD_MALFORMED", "steps");
    }

    @Test
    void prov04AFalseDigestOfTheCardsBodyHidesNoFalseScore() throws IOException {
        change(
                "README.md",
                card -> card.substring(card.indexOf("# Model")).replaceFirst("accuracy [0-9.]+", "accuracy 99.9"));
        String digest =
                Hash.digest(Files.readString(model.path().resolve("README.md"))).toHex();
        model.edit(statement -> statement.withObjectProperty("predicate").put("cardBody", digest));

        assertThat(model.exposedBy(DATA)).startsWith("README.md differs");
    }

    @Test
    void prov03AWeightedModelOfTypedRowsIsReproducedFromTheirCsvFile() throws IOException {
        var typed = new StringBuilder();
        var text = new StringBuilder("age,renewed,customers\n");
        for (int row = 0; row < 400; row++) {
            Object[] cells = {row / 2, row % 2 == 0 ? "yes" : "no", (row % 2 == 0) == (row < 200) ? 19 : 1};
            typed.append(
                    String.format(Locale.ROOT, "{\"age\": %d.5, \"renewed\": \"%s\", \"customers\": %d}\n", cells));
            text.append(String.format(Locale.ROOT, "%d.5,%s,%d\n", cells));
        }
        var runs = new TrainRuns(folder);
        JsonNode result = runs.train(
                "typed",
                Files.writeString(folder.resolve("rows.jsonl"), typed),
                "--label=renewed",
                "--weight=customers",
                "--model=trees",
                "--rounds=1",
                "--solvers=1");

        assertThat(result.at("/metrics/weightedAccuracy").asDouble()).isGreaterThan(0.85);
        assertThat(result.at("/metrics/accuracy").asDouble()).isBetween(0.35, 0.65);
        assertThat(result.at("/evaluation/warnings")).isEmpty();
        assertThat(folder.resolve("typed/README.md")).content().contains("examples, weighted;", ", precision ");
        assertThat(folder.resolve("typed/report.html")).content().contains("false alarms");
        assertThat(runs.assertReproduced("typed", Files.writeString(folder.resolve("rows.csv"), text)))
                .contains("decimal marks")
                .doesNotContain("wording");
    }

    private void change(String name, UnaryOperator<String> editor) throws IOException {
        Path file = model.path().resolve(name);
        Files.writeString(file, editor.apply(Files.readString(file)));
    }

    private void resave(String name, Charset charset, UnaryOperator<String> editor) throws IOException {
        Files.writeString(
                model.path().resolve(name), editor.apply(Files.readString(trained.resolve("model/" + name))), charset);
    }

    @Test
    void prov02WhatACheckoutOrAnEditorDidToAFileIsNamed() throws IOException {
        Files.writeString(model.path().resolve("model.onnx"), LFS_POINTER);
        assertThat(model.checkFiles().problem().orElseThrow()).contains("model.onnx", "git lfs pull");
        resave("config.json", StandardCharsets.UTF_8, text -> text.replace("\" : ", "\": "));
        assertThat(model.checkFiles().problem().orElseThrow()).contains("config.json", "white space");
        resave("README.md", StandardCharsets.UTF_8, String::strip);
        assertThat(model.checkFiles().problem().orElseThrow()).contains("README.md", "white space");
        resave("README.md", StandardCharsets.UTF_8, text -> "\uFEFF" + text.replace("\n", "\r\n"));
        assertThat(model.checkFiles().problem().orElseThrow()).contains("byte order mark");
        resave("README.md", StandardCharsets.UTF_16, text -> text);
        assertThat(model.checkFiles().problem().orElseThrow()).contains("UTF-16");
        resave("README.md", StandardCharsets.UTF_8, text -> "\uFEFF" + text.replace("344", "345"));
        assertThat(model.checkFiles().problem()).hasValue("README.md differs from its digest in the record");
    }

    @Test
    void prov01ARecordThatAnEditorSavedIsReadOrItsFaultIsNamed() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            resave(ModelStatement.FILE, charset, text -> "\uFEFF" + text.replace("\n", "\r\n"));
            assertThat(Autonet.verify(model.path(), DATA).problem()).isEmpty();
        }
        resave(ModelStatement.FILE, StandardCharsets.ISO_8859_1, text -> text.replace("species", "espèce"));
        assertThat(refused()).contains("is not UTF-8 text in line");
        resave(ModelStatement.FILE, StandardCharsets.UTF_8, text -> text.replaceFirst(",", ",,"));
        assertThat(refused()).contains("is not valid JSON in line 2");
        resave(ModelStatement.FILE, StandardCharsets.UTF_8, text -> text.replaceFirst(",", ",\"_type\":1,"));
        assertThat(refused()).contains("repeats a key in line 2");
        resave(ModelStatement.FILE, StandardCharsets.UTF_8, text -> LFS_POINTER);
        assertThat(refused()).contains("is a Git LFS pointer");
    }

    @Test
    void prov02AChangedMissingUnlistedOrShadowedFileIsNamed() throws IOException {
        model.unlist("report.html");
        assertThat(model.checkFiles().problem()).hasValue("report.html is not in the record");
        model.unlist("model.onnx");
        assertThat(model.checkFiles().problem()).hasValue("model.onnx is not in the record");
        Files.delete(model.path().resolve("config.json"));
        assertThat(model.checkFiles().problem()).hasValue("config.json is missing");
        Path card = model.path().resolve("README.md");
        Files.writeString(card, Files.readString(card).replace("\n", "\r"));
        assertThat(model.checkFiles().problem().orElseThrow()).contains("README.md differs", "line ends");
        ForgedFolder.copy(trained.resolve("model"), model.path().resolve(".autonet-pending"));
        assertThat(model.checkFiles().problem().orElseThrow()).contains("two versions");
        assertThat(Main.run("verify", model.path().toString())).isOne();
    }

    @ParameterizedTest
    @CsvSource({"m/notes.txt, true", "m/./model.onnx, false"})
    void prov02AZipVerifiesUnlessAnEntryOverwritesAnother(String extra, boolean holds) throws IOException {
        Path archive = folder.resolve("model.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive));
                Stream<Path> files = Files.list(model.path())) {
            for (Path file : files.toList()) {
                zip.putNextEntry(new ZipEntry("m/" + file.getFileName()));
                Files.copy(file, zip);
            }
            zip.putNextEntry(new ZipEntry(extra));
        }

        assertThat(Autonet.verify(archive, DATA).holds()).isEqualTo(holds);
    }

    @Test
    void prov03OneChangedLabelIsFoundHoweverManyDigestsAreChangedWithIt() throws IOException {
        Path changed = Files.writeString(
                folder.resolve("changed.csv"), Files.readString(DATA).replaceFirst("Adelie", "Gentoo"));
        new TrainRuns(folder).train("other", changed, JOB);
        var other = new ForgedFolder(folder.resolve("other"));

        assertThat(model.exposedBy(changed)).startsWith("the digest of --data differs");
        model.set("/data/inputs", other.get("/data/inputs"));
        assertThat(model.exposedBy(changed)).startsWith("the training examples");
        model.set("/data", other.get("/data"));
        assertThat(model.exposedBy(changed)).matches("update . of round 1 .*");
        model.set("", other.get(""));
        assertThat(model.exposedBy(changed)).startsWith("model.safetensors has other weights");
    }

    @Test
    void prov04TheLastBitOfOneWeightIsFoundAndCannotPassAsTheInitialModel() throws IOException {
        SavedModel honest = ModelFolder.read(model.path());
        float[] weights = honest.parameters().toArray();
        weights[7] = Math.nextUp(weights[7]);
        model.save(new SavedModel(honest.manifest(), honest.frozen(), honest.preprocessing(), Parameters.of(weights)));

        assertThat(model.exposedBy(DATA)).startsWith("model.safetensors has other weights");
        model.set("/start/sha256", Parameters.of(weights).id().toString());
        assertThat(model.exposedBy(DATA)).startsWith("the initial weights");
    }

    @Test
    void prov03RenamedLabelsAreFound() throws IOException {
        SavedModel honest = ModelFolder.read(model.path());
        byte[] renamed = new String(Preprocessing.from(honest.preprocessing()).toBytes(), StandardCharsets.UTF_8)
                .replace("Gentoo", "King")
                .getBytes(StandardCharsets.UTF_8);
        model.save(new SavedModel(honest.manifest(), Map.of(), Map.of(Preprocessing.FILE, renamed), honest.parameters())
                .withPlainManifest());

        assertThat(model.exposedBy(DATA)).contains("preprocessing, labels", "preprocessing.target.labels[2]");
    }

    @Test
    void prov04AnAddedOrChangedExportIsFound() throws IOException {
        model.write("adapter_model.safetensors", new byte[1]);
        assertThat(model.exposedBy(DATA)).startsWith("adapter_model.safetensors is not a file");

        model.write("model-columns.onnx", new byte[1]);
        assertThat(model.exposedBy(DATA)).startsWith("model-columns.onnx differs");
        byte[] graph = Files.readAllBytes(model.path().resolve("model.onnx"));
        graph[graph.length / 2] ^= 1;
        model.write("model.onnx", graph);
        assertThat(model.exposedBy(DATA)).startsWith("model.onnx differs");
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, accuracy [0-9.]+, accuracy 99.9",
        "README.md, round 1: [0-9.]+, round 1: 99.9",
        "README.md, 344 rows, 9000 rows",
        "model-statistics.json, [0-9], 7",
        "report.html, <b>[0-9.]+, <b>99.9",
        "config.json, Gentoo, King"
    })
    void prov04AChangedTextIsFound(String file, String pattern, String replacement) throws IOException {
        model.replace(file, pattern, replacement);

        assertThat(model.exposedBy(DATA)).startsWith(file + " differs");
    }

    @ParameterizedTest
    @CsvSource({
        "/rounds/0/metricMicros, 999000, validation accuracy of round 1",
        "/rounds/1/lossMicros, 1, validation loss of round 2",
        "/rounds/1/learningRateMicros, 1, update 1 of round 2",
        "/rounds/0/updates/1/seed, 5, update 2 of round 1",
        "/figures/~1metrics~1logLoss, 0.001, the figure /metrics/logLoss is",
        "/figures/~1evaluation~1interval~1low, NaN, the figure /evaluation/interval/low is",
        "/card/result, accuracy 99.9%, result should say",
        "/card/evaluation/1, baseline 1.0%, evaluation should say",
        "/card/data/0, 9000 rows, data should say"
    })
    void prov03AFalseClaimOfTheRecordIsFound(String field, String value, String problem) throws IOException {
        if (field.startsWith("/card")) {
            useFirstVersion();
        }
        model.set(field, value);

        assertThat(model.exposedBy(DATA)).contains(problem);
    }

    @ParameterizedTest
    @CsvSource({"test", "probe"})
    void prov04ClaimingAnInputThatTheVerifierLacksSparesNoCheck(String input) throws IOException {
        model.set("/data/inputs", List.of(model.get("/data/inputs/0"), Map.of("name", input, "digest", Map.of())));

        assertThatThrownBy(() -> Autonet.verify(model.path(), DATA))
                .hasMessageContainingAll("FLAG_MISSING", "--" + input);
    }

    @Test
    void prov04ABaseModelThatTheTrainingLackedIsFound() throws IOException {
        model.set("/data/inputs", List.of(model.get("/data/inputs/0"), Map.of("name", "base", "digest", Map.of())));

        assertThat(model.exposedBy(DATA)).contains("the base model");
    }

    @ParameterizedTest
    @CsvSource({
        "/data/options/model, ../base, RECORD_MALFORMED",
        "/data/options/model, http://127.0.0.1:1/a, RECORD_MALFORMED",
        "/data/options/model, net.onnx, RECORD_MALFORMED",
        "/data/options/model, src/main, MODEL_AMBIGUOUS",
        "/data/options/reward, examples/minimum.lua, RECORD_MALFORMED",
        "/data/options/validation, examples/penguins.csv, RECORD_MALFORMED",
        "/data/inputs/0/uri, file:examples/penguins.csv, RECORD_MALFORMED",
        "/recipe/solvers, 65, RECORD_MALFORMED",
        "/recipe/rounds, 1001, RECORD_MALFORMED",
        "/recipe/aggregation, APPEND, RECORD_MALFORMED",
        "/recipe/steps, 200001, RECIPE_INVALID",
        "/start/settings/width, 99999999, RECIPE_INVALID",
        "/start/parameterCount, 2000000000, needs about"
    })
    void prov05ARecordChoosesNoPathAndExceedsNoLimit(String field, String value, String error) throws IOException {
        model.set(field, value);

        assertThatThrownBy(() -> Autonet.verify(model.path(), DATA))
                .isInstanceOf(AutonetException.class)
                .hasMessageContaining(error);
    }

    @Test
    void prov05ASubjectOutsideTheFolderAndAnOversizedOrAmbiguousRecordAreRefused() throws IOException {
        model.write("../private", new byte[1]);
        assertThat(model.checkFiles().problem().orElseThrow()).contains("not a file of a model");

        String twice = model.statement().toString().replaceFirst("[{]", "{\"subject\":[],");
        for (String text : List.of("", "[".repeat(100_000), " ".repeat(33 << 20), twice)) {
            Files.writeString(model.path().resolve(ModelStatement.FILE), text);
            assertThat(refused()).contains("RECORD_MALFORMED");
        }
    }

    private static Stream<String> pointers(JsonNode json, String pointer) {
        Stream<String> inner = json.isArray()
                ? json.valueStream().limit(1).flatMap(first -> pointers(first, pointer + "/0"))
                : json.propertyStream()
                        .flatMap(field -> pointers(
                                field.getValue(), pointer + "/" + field.getKey().replace("/", "~1")));
        return Stream.concat(Stream.of(pointer), inner);
    }

    @Test
    @Tag("models")
    void prov05EveryDamagedFieldGivesADifferenceOrAnErrorWithACode() throws IOException {
        JsonNode honest = model.get("");
        Set<String> accepted = new TreeSet<>();
        for (String pointer : pointers(honest, "").toList()) {
            for (Object value :
                    Arrays.<@Nullable Object>asList(null, -1, Integer.MAX_VALUE, "x", Map.of(), List.of(-1))) {
                model.set("", honest);
                model.set(pointer, value);
                try {
                    if (Autonet.verify(model.path(), DATA).holds()) {
                        accepted.add(pointer);
                    }
                } catch (AutonetException e) {
                    assertThat(e.code()).as(pointer).isNotEmpty();
                }
            }
        }

        assertThat(accepted)
                .as("fields on which this model does not depend")
                .allMatch(
                        pointer -> pointer.matches(
                                "/data/inputs/0/digest.*|/withdrawnRounds|/data/(treesAllowed|localSplit)|.*/(momentum|averaged|eightBit|patience|proposers|samples|hiddenTasks|challengeMillis)"));
    }

    @Test
    void prov06AModelThatCannotBeRepeatedSaysWhy() throws IOException {
        assertThat(refused("--network=12345678")).contains("applies to an export");
        assertThat(refused("--test", DATA)).contains("add --data");
        assertThat(refused("--data", DATA, "--from", folder)).contains("leave out --from");

        for (var origin :
                List.of(Provenance.Origin.FEDERATION, Provenance.Origin.SOLVER_DATA, Provenance.Origin.DOWNLOAD)) {
            ModelFolder.write(model.path(), ModelFolder.read(model.path()), LocalModels.CARD, Provenance.of(origin));
            assertThat(model.checkFiles().notShown().toString())
                    .contains(origin.obstacle().orElseThrow());
            assertThat(refused("--data", DATA))
                    .contains("NOT_REPEATABLE", origin.obstacle().orElseThrow());
        }
        Files.delete(model.path().resolve(ModelStatement.FILE));
        assertThat(refused()).contains("RECORD_MISSING", "an earlier release");
    }
}
