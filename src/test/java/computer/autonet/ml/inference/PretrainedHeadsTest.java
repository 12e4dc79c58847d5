package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyCheckpoint;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** FUNC-07: the functions of pretrained heads, on tiny random models. */
class PretrainedHeadsTest {
    private static final EncoderUse EMBED = new EncoderUse(true, Optional.empty(), Optional.empty());

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();

    private LocalFunction function(Path model, EncoderUse use) {
        return BaseFunctions.of(model.toString(), Quantization.NONE, use, notes::add);
    }

    private ModelManifest manifest(Path model, EncoderUse use) {
        return ((MarketFunction.Model) function(model, use).function()).manifest();
    }

    private MarketModel open(Path model, int threads) {
        LocalFunction local = function(model, EncoderUse.OWN_JOB);
        var sold = (MarketFunction.Model) MarketFunction.parse(local.function().toBytes());
        return ModelLoader.cpu(threads).sold(sold.manifest(), sold.parameters(local.blobs()), local.blobs());
    }

    private static List<Pieces.Row> answer(MarketModel model, List<Bytes> rows) {
        MarketModel.Output output = model.answer(Pieces.request(rows), rows.size(), () -> false);
        assertThat(output.units()).isEqualTo(rows.size());
        return Pieces.results(output.bytes(), rows.size()).orElseThrow();
    }

    private static Bytes row(int firstSegment, int... ids) {
        return new TokenRows.Input(ids, firstSegment).toBytes();
    }

    @Test
    void func01ANewFunctionHasALetterThatRelease05DeclinesAndNoSecondSpelling() throws IOException {
        Path reranker = TinyHeads.reranker(folder.resolve("reranker"));
        for (ModelManifest manifest : List.of(
                manifest(reranker, EncoderUse.OWN_JOB),
                manifest(reranker, new EncoderUse(true, Optional.of(false), Optional.empty())),
                manifest(TinyHeads.tagger(folder.resolve("tagger")), EncoderUse.OWN_JOB),
                manifest(TinyBackbone.classifier(folder.resolve("vit")), EncoderUse.OWN_JOB),
                manifest(folder.resolve("vit"), EMBED))) {
            byte[] description = new MarketFunction.Model(manifest).toBytes();
            assertThat(new String(description, 0, 6, UTF_8)).isEqualTo("AFN1NM");
            assertThat(MarketFunction.parse(description)).isEqualTo(new MarketFunction.Model(manifest));
            for (byte[] other : List.of(
                    describe("AFN1M", manifest),
                    describe("AFN1NM", manifest.withoutSetting(PretrainedHead.SETTING)),
                    describe("AFN1NM", manifest.withSetting(PretrainedHead.SETTING, "spans")),
                    describe("AFN1NM", manifest.withSetting("requests", "2")),
                    describe("AFN1NM", manifest.withSetting("requests", "4")))) {
                assertThatThrownBy(() -> MarketFunction.parse(other)).hasMessageStartingWith("MODEL_UNSUPPORTED");
            }
        }
    }

    private static byte[] describe(String start, ModelManifest manifest) {
        return Bytes.join(PieceRows.text(start), Bytes.of(manifest.toBytes())).toArray();
    }

    @Test
    void aHeadAddsOneBlobToThoseOfTheEmbeddings() throws IOException {
        Path model = TinyHeads.classifier(folder);
        ModelManifest embeddings = manifest(model, EMBED);

        assertThat(PretrainedHead.of(embeddings)).isEmpty();
        assertThat(manifest(model, EncoderUse.OWN_JOB).frozen())
                .containsAllEntriesOf(embeddings.frozen())
                .hasSize(embeddings.frozen().size() + 1);
        assertThat(notes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SequenceClassification", "TokenClassification"})
    void anAnswerDependsOnNeitherItsPieceNorTheThreads(String task) throws IOException {
        Path model = TinyHeads.write(folder, task, "a", "b", "c");
        var random = new SplittableRandom(1);
        List<Bytes> rows = IntStream.range(0, 150)
                .mapToObj(i ->
                        random.ints(1 + i % 16, 0, TinyHeads.VOCABULARY.size()).toArray())
                .map(ids -> row(random.nextInt(ids.length + 1), ids))
                .toList();
        try (MarketModel alone = open(model, 1);
                MarketModel together = open(model, 3)) {
            assertThat(answer(together, rows))
                    .noneMatch(Pieces.Row::failed)
                    .isEqualTo(rows.stream()
                            .map(row -> answer(alone, List.of(row)).get(0))
                            .toList());
        }
    }

    @Test
    void theSecondTextOfAPairHasItsOwnTypeAndAnInvalidRowGetsACode() throws IOException {
        try (MarketModel model = open(TinyHeads.reranker(folder), 1)) {
            assertThat(answer(model, List.of(row(3, 2, 4, 3, 5, 3), row(5, 2, 4, 3, 5, 3))))
                    .doesNotHaveDuplicates();
            assertThat(answer(
                            model,
                            List.of(
                                    Bytes.EMPTY,
                                    PieceRows.text("good film"),
                                    row(0),
                                    row(-1, 2),
                                    row(2, 2),
                                    row(1, -1),
                                    row(1, TinyHeads.VOCABULARY.size()),
                                    row(1, new int[17]),
                                    Bytes.join(row(1, 2), PieceRows.text("x")))))
                    .containsOnly(Pieces.Row.error("INPUT_INVALID"));
            assertThatThrownBy(() -> model.answer(PieceRows.text("{\"texts\":[\"good\"]}"), 1, () -> false))
                    .hasMessageStartingWith("INPUT_INVALID");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "architectures": ["BertForQuestionAnswering"] | 'BertForQuestionAnswering' cannot be computed (only sequence
            "problem_type": "regression"                  | several numbers
            "id2label": {"0": "a", "1": "b"}              | classifier.weight
            "architectures": ["BertForMaskedLM"]          |
            "architectures": ["BertForPreTraining"]       |
            "architectures": ["BertModel"]                |
            """, quoteCharacter = '`')
    void aHeadThatCannotBeComputedIsRefusedAndAPretrainingHeadGivesVectors(String config, @Nullable String problem)
            throws IOException {
        Path model = TinyHeads.classifier(folder);
        ModelManifest embeddings = manifest(model, EMBED);
        TinyCheckpoint.editConfig(model, config);

        assertThat(manifest(model, EMBED)).isEqualTo(embeddings);
        if (problem == null) {
            assertThat(manifest(model, EncoderUse.OWN_JOB)).isEqualTo(embeddings);
        } else {
            assertThatThrownBy(() -> manifest(model, EncoderUse.OWN_JOB))
                    .hasMessageContainingAll("MODEL_UNSUPPORTED", "BertFor", problem, "--embed");
        }
        assertThat(notes).isEmpty();
    }

    @Test
    void aDecoderWithAClassificationHeadGeneratesNoText() throws IOException {
        Path model = TinyLlama.write(folder);
        TinyCheckpoint.editConfig(model, "\"architectures\": [\"LlamaForSequenceClassification\"]");

        assertThatThrownBy(() -> manifest(model, EncoderUse.OWN_JOB))
                .hasMessageContainingAll("MODEL_UNSUPPORTED", "LlamaForSequenceClassification");
        assertThatThrownBy(() -> LanguageModels.load(model.toString(), notes::add))
                .hasMessageContaining("LlamaForSequenceClassification");
    }

    @ParameterizedTest
    @CsvSource({
        "B-X I-X O I-X I-Y, X:0-3 X:6-7 Y:8-9",
        "B-X B-X I-X X X, X:0-1 X:2-9",
        "S-X I-X E-X I-X U-X, X:0-1 X:2-5 X:6-7 X:8-9",
        "O O O O O, ''"
    })
    void wordsJoinToEntitiesByTheirMarks(String labels, String expected) {
        List<InputTokenizer.Word> words = IntStream.range(0, 5)
                .mapToObj(i -> new InputTokenizer.Word(i, 2 * i, 2 * i + 1))
                .toList();
        List<TokenRows.Label> tokens = IntStream.range(0, 5)
                .mapToObj(i -> new TokenRows.Label(i, 0.5f))
                .toList();

        assertThat(EntitySpans.find("a b c d e", words, tokens, List.of(labels.split(" ", -1))).stream()
                        .map(entity -> entity.label() + ":" + entity.start() + "-" + entity.end())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void aTokenizerThatSplitsOnlyAtSpacesLeavesPunctuationOutOfAWord() throws IOException {
        Path model = TinyCheckpoint.MODERN_BERT.write(folder);
        try (var tokenizer = new InputTokenizer(new PretrainedModel(model).textFiles(), 64)) {
            assertThat(tokenizer.words("Zoë,  in 北京").words())
                    .map(word -> word.start() + "-" + word.end())
                    .containsExactly("0-3", "3-4", "6-8", "9-10", "10-11");
        }
    }

    @Test
    void data11AVocabularyFileFollowsTheTokenizersConfig() throws IOException {
        Path model = TinyHeads.classifier(folder);
        assertThat(ids(model, "Góod films, [SEP] x")).containsExactly(2, 4, 6, 7, 12, 3, 1, 3);

        byte[] tokenizer = new PretrainedModel(model).tokenizer();
        Files.writeString(model.resolve("vocab.txt"), "\ufeff" + String.join("\r\n", TinyHeads.VOCABULARY));
        assertThat(new PretrainedModel(model).tokenizer()).isEqualTo(tokenizer);

        Files.writeString(
                model.resolve("tokenizer_config.json"),
                "{\"do_lower_case\": false, \"cls_token\": {\"content\": \"[PAD]\"}}");
        Files.writeString(model.resolve("added_tokens.json"), "{\"<new>\": 14}");
        assertThat(ids(model, "Good good<new>")).containsExactly(0, 1, 4, 14, 3);

        Files.writeString(model.resolve("vocab.txt"), "version https://git-lfs.github.com/spec/v1\n");
        assertThatThrownBy(() -> ids(model, "good")).hasMessageContainingAll("MODEL_MALFORMED", "[UNK]", "git lfs");
        Files.writeString(model.resolve("tokenizer_config.json"), "{\"tokenizer_class\": \"BertJapaneseTokenizer\"}");
        assertThatThrownBy(() -> ids(model, "good"))
                .hasMessageContainingAll("MODEL_UNSUPPORTED", "BertJapaneseTokenizer");
    }

    private static int[] ids(Path model, String text) {
        try (var tokenizer = new TextTokenizer(new PretrainedModel(model).tokenizer(), 16)) {
            return tokenizer.encode(text);
        }
    }
}
