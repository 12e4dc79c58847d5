package computer.autonet.ml.inference;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.data.text.HeadPrompt;
import computer.autonet.ml.data.text.TokenizerSettings;
import computer.autonet.ml.hub.KnownKeys;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.LogitScore;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.bert.SentenceSettings;
import computer.autonet.ml.model.bert.TextHeadCheckpoint;
import computer.autonet.ml.model.vision.BackboneConfig;
import computer.autonet.ml.model.vision.ImageHeadCheckpoint;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TagSets;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** Reads pretrained models with the task heads that their files declare (FUNC-07). A head that cannot be computed is refused. */
public final class PretrainedHeads {
    /** A text model's preprocessing file with the names of its outputs. */
    private static final String LABELS = "labels.json";

    private PretrainedHeads() {}

    public static boolean isImageModel(String nameOrFolder, ModelHub hub) {
        return BackboneConfig.describesImages(config(nameOrFolder, hub));
    }

    private static JsonNode config(String nameOrFolder, ModelHub hub) {
        return ConfigFile.read(hub.file(nameOrFolder, ModelHub.CONFIG));
    }

    /** A fetched text encoder with its head; empty if it only embeds. */
    public static Optional<SavedModel> ofTexts(String nameOrFolder, PretrainedModel pretrained, ModelHub hub) {
        if (SentenceModules.hasPooling(pretrained.folder())) {
            return Optional.empty();
        }
        if (Backbones.hasPooledDecoder(pretrained.folder())) {
            return Optional.of(withLogitScore(pretrained));
        }
        return DeclaredHead.of(config(nameOrFolder, hub)).map(head -> withHead(pretrained, head));
    }

    private static SavedModel withLogitScore(PretrainedModel pretrained) {
        requireSteps(pretrained, List.of("Transformer", LogitScore.STEP));
        JsonNode text = pretrained.sentenceConfig(SentenceModules.TEXT_CONFIG);
        if (!text.at("/modality_config/message/format").asText().equals("flat")) {
            throw KnownKeys.refusal(
                    SentenceModules.TEXT_CONFIG, "a LogitScore on other inputs than flat messages (modality_config)");
        }
        Map<String, byte[]> files = new TreeMap<>(pretrained.chatFiles());
        if (TokenizerSettings.keepsEnds(files)) {
            throw KnownKeys.refusal(ChatTokenizer.CONFIG, "truncation_side as left for a chat");
        }
        files.putAll(HeadPrompt.ofChat(
                prompt(pretrained),
                text.at("/processing_kwargs/chat_template/add_generation_prompt")
                        .asBoolean()));
        files.put(LABELS, MarketJson.write(JSON.valueToTree(List.of("LABEL_0"))).toArray());
        return withFiles(
                LogitScore.design(
                        pretrained.folder(), pretrained.sentenceConfig(LogitScore.CONFIG), pretrained.tokenLimit()),
                files);
    }

    private static SavedModel withHead(PretrainedModel pretrained, DeclaredHead head) {
        requireSteps(pretrained, List.of("Transformer"));
        if (pretrained
                .sentenceConfig(SentenceModules.TEXT_CONFIG)
                .path("modality_config")
                .has("message")) {
            throw KnownKeys.refusal(SentenceModules.TEXT_CONFIG, "a chat template for an encoder (modality_config)");
        }
        TextHeadCheckpoint checkpoint = orRefuse(head, () -> new TextHeadCheckpoint(pretrained.folder(), head));
        // A tagger reads all of a text, and counts its offsets from the start.
        boolean tags = head.is("TokenClassification");
        TokenizerSettings settings =
                tags ? pretrained.tokenizerSettings().keepingStarts() : pretrained.tokenizerSettings();
        Map<String, byte[]> files = new TreeMap<>(settings.files(pretrained.tokenizer()));
        files.put(LABELS, MarketJson.write(JSON.valueToTree(head.labels())).toArray());
        if (!tags) {
            files.putAll(HeadPrompt.ofText(prompt(pretrained)));
        }
        return withFiles(checkpoint.design(pretrained.tokenLimit()), files);
    }

    private static String prompt(PretrainedModel pretrained) {
        return SentenceSettings.read(pretrained.folder()).defaultPrompt().orElse("");
    }

    /** Refuses whatever else sentence-transformers would do before or after a head. */
    private static void requireSteps(PretrainedModel pretrained, List<String> computed) {
        List<String> steps = SentenceModules.steps(pretrained.folder());
        if (!steps.isEmpty() && !steps.equals(computed)) {
            throw KnownKeys.refusal(SentenceModules.MODULES, "the steps " + Cells.list(steps));
        }
        if (pretrained
                .sentenceConfig(SentenceModules.TEXT_CONFIG)
                .path("do_lower_case")
                .asBoolean()) {
            throw KnownKeys.refusal(SentenceModules.TEXT_CONFIG, "do_lower_case for a head");
        }
    }

    /** An image model, which is downloaded if necessary. It gives features if it has no classifier, or with {@code embed}. */
    public static SavedModel ofImages(String nameOrFolder, boolean embed, ModelHub hub, Consumer<String> progress) {
        var backbone = new PretrainedBackbone(Optional.of(nameOrFolder), hub);
        backbone.requireFollowed();
        PixelGrid grid = backbone.grid(Optional.empty(), IntUnaryOperator.identity(), progress);
        var checkpoint = new ImageHeadCheckpoint(backbone.fetch());
        Optional<DeclaredHead> head = DeclaredHead.of(config(nameOrFolder, hub)).filter(declared -> !embed);
        Optional<ImageHeadCheckpoint.Classifier> classifier =
                head.map(declared -> orRefuse(declared, () -> checkpoint.classifier(declared)));
        var preprocessing = new Preprocessing(
                new Preprocessing.ImageInput(grid, null, backbone.resampling(grid)),
                classifier.isPresent() ? target(head.orElseThrow()) : new Preprocessing.NoTarget());
        return withFiles(
                checkpoint.design(preprocessing.schema(), classifier),
                Map.of(Preprocessing.FILE, preprocessing.toBytes()));
    }

    private static Preprocessing.TargetEncoding target(DeclaredHead head) {
        return head.target() instanceof ExampleSchema.Tags
                ? new Preprocessing.TagTarget("class", head.labels(), TagSets.SEPARATOR)
                : new Preprocessing.ClassTarget("class", head.labels());
    }

    private static <T> T orRefuse(DeclaredHead head, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (TrainingException e) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    "the model's head " + head + " cannot be computed (" + e.problem() + ")",
                    "for the vectors of its encoder, run predict or infer with --embed",
                    e);
        }
    }

    private static SavedModel withFiles(ModelFamily.Design design, Map<String, byte[]> files) {
        ModelManifest manifest = design.manifest();
        return new SavedModel(
                manifest.withFiles(manifest.frozen(), FrozenBlobs.of(files).references()),
                design.frozen(),
                files,
                Parameters.of(new float[manifest.parameterCount()]));
    }

    /** The names of a text head's outputs, from files that may come from a stranger. */
    public static List<String> labels(ExampleSchema schema, Map<String, byte[]> files) {
        List<String> labels = MarketJson.read(Bytes.of(files.getOrDefault(LABELS, new byte[0])))
                .valueStream()
                .map(JsonNode::asText)
                .distinct()
                .toList();
        if (labels.size() != Math.max(1, schema.target().probabilities())
                || !(schema.input() instanceof ExampleSchema.Tokens)
                || !files.containsKey(ModelHub.TOKENIZER)) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "the model's labels or tokenizer do not match its manifest",
                    "name the model by its folder or its name on Hugging Face");
        }
        return labels;
    }

    /** Throws INPUT_INVALID for an input that the head would answer with an error. */
    public static void requireReadable(TokenRows.Input input, ExampleSchema.Tokens limits) {
        if (!input.fits(limits)) {
            throw new UserError(
                    "INPUT_INVALID",
                    input.ids().length == 0
                            ? "the text is empty"
                            : "the text has a token that is outside the model's vocabulary",
                    "correct it");
        }
    }

    /** The probability that a reranker's score stands for. It is the same on every machine. */
    public static float probability(float score) {
        return (float) (1 / (1 + StrictMath.exp(-score)));
    }
}
