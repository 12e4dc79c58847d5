package computer.autonet.ml.selection;

import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TextUse;
import computer.autonet.ml.data.dataset.advice.InheritedValues;
import computer.autonet.ml.data.dataset.encode.ExampleLength;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.jepa.EncoderFamily;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.onnx.OnnxFamily;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds the model that a project starts from: a new one that suits the data, a pretrained one, or an earlier result. */
public final class InitialModel {
    /** The candidates when {@code --model} names no family. Any other family is used only by name. */
    private static final List<String> DEFAULT_FAMILIES = List.of("mlp", "cnn", "bert", DpoFamily.NAME, "llama");

    private final ModelDesigner.Choice choice;
    private final TextUse textUse;
    private final Consumer<String> progress;
    private final Optional<SavedModel> earlier;
    private final Optional<ModelFamily> namedFamily;
    private final Optional<GraphChoice> graph;
    private Optional<Path> pretrained = Optional.empty();
    private Optional<PretrainedDecoder> decoder = Optional.empty();
    private Optional<PretrainedBackbone> backbone = Optional.empty();

    public InitialModel(ModelDesigner.Choice choice, TextUse textUse, Consumer<String> progress) {
        this.choice = choice;
        this.textUse = textUse;
        this.progress = progress;
        this.earlier = choice.from().map(ModelFolder::read);
        this.namedFamily = ModelFamily.installed().stream()
                .filter(family -> choice.model().equals(Optional.of(family.name())))
                .findFirst();
        this.graph = GraphChoice.of(choice, namedFamily.isPresent());
    }

    /** Implements {@link ModelDesigner}. */
    public static ModelDesigner.Designed design(
            ModelDesigner.SampleData sample, ModelDesigner.Choice choice, Consumer<String> progress) {
        var reading = new ReadOptions(
                sample.label(),
                sample.text(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                sample.imageSize(),
                sample.maxTokens(),
                FileOptions.of(Optional.empty(), Optional.empty()),
                List.of(),
                Optional.empty());
        try (var importer = new DataImporter(InputSizes.checked(reading), progress)) {
            var initial = new ModelSelection(
                    choice, FamilyOption.given(choice), ModelSelection.ProjectKind.SOLVER_DATA, progress);
            DataAnalysis analysis = initial.analyze(importer, sample.path());
            analysis.description().forEach(progress);
            EncodedExamples examples = importer.whole(analysis);
            SavedModel model = initial.create(analysis, examples, examples.count());
            return new ModelDesigner.Designed(
                    model,
                    ModelFamily.named(model.manifest().family()).defaults(model.manifest(), examples.count(), 1),
                    choice.model()
                            .filter(name -> !name.equals(AutoModel.NAME)
                                    && !name.equals(model.manifest().family()))
                            .filter(new ModelHub(System.getenv(), note -> {})::mayBePrivate)
                            .isPresent());
        }
    }

    public DataAnalysis analyze(DataImporter importer, Path data) {
        DataAnalysis analysis = analyzePlain(importer, data);
        return growsTrees() && earlier.isEmpty() ? importer.forTrees(analysis) : analysis;
    }

    /** The same without the ranks and label means that new trees get. */
    DataAnalysis analyzePlain(DataImporter importer, Path data) {
        if (graph.isPresent()) {
            return graph.get().analyze(importer, data);
        }
        if (namesBackbone(importer, data)) {
            return analyzeForBackbone(importer, data);
        }
        if (choice.model().isPresent() && namedFamily.isEmpty() && importer.isCorpus(data)) {
            return analyzeForDecoder(importer, data);
        }
        if (namedFamily.filter(EncoderFamily.class::isInstance).isPresent()) {
            return importer.analyzeUnlabelled(data);
        }
        if (earlier.isPresent()) {
            InheritedValues.check(Preprocessing.from(earlier.get().preprocessing()), importer.options());
            DataAnalysis analysis =
                    importer.analyzeToContinue(data, earlier.get().preprocessing());
            return ExampleLength.fit(
                    analysis, importer.options(), positions(earlier.get().manifest()));
        }
        return importer.analyze(data, this::fetchPretrained, textUse);
    }

    /** The most tokens that a model's pretrained base reads; 0 if the length of its examples is fixed. */
    private static int positions(ModelManifest manifest) {
        return switch (manifest.family()) {
            case "bert" -> Backbones.of(manifest).positions();
            case "llama" -> DecoderShape.of(manifest).positions();
            default -> 0;
        };
    }

    /** A bare word that is not a folder is taken for a misspelled family, and is not looked up on the hub. */
    private boolean namesBackbone(DataImporter importer, Path data) {
        if (namedFamily.isPresent()) {
            return namedFamily.get() instanceof VisionFamily;
        }
        return choice.model()
                        .filter(name -> name.contains("/") || PathNames.isFolder(name))
                        .isPresent()
                && importer.hasImages(data);
    }

    private DataAnalysis analyzeForBackbone(DataImporter importer, Path data) {
        DataAnalysis analysis = importer.analyzeForBackbone(data, () -> {
            backbone = Optional.of(new PretrainedBackbone(
                    choice.model().filter(given -> namedFamily.isEmpty()), new ModelHub(System.getenv(), progress)));
            return backbone.get();
        });
        pretrained = backbone.map(PretrainedBackbone::fetch);
        return analysis;
    }

    /** The weights come last, because only the data shows how much memory training needs. */
    private DataAnalysis analyzeForDecoder(DataImporter importer, Path data) {
        var hub = new ModelHub(System.getenv(), progress);
        DataAnalysis analysis = importer.analyzeCorpus(data, () -> {
            decoder =
                    Optional.of(PretrainedDecoder.withoutWeights(choice.model().orElseThrow(), hub));
            return decoder.get();
        });
        int maxTokens = analysis.schema().input().textPart().orElseThrow().maxLength();
        decoder.orElseThrow().fetchForTraining(hub, maxTokens, choice.loraRank(), choice.loraTargets());
        pretrained = decoder.map(PretrainedDecoder::folder);
        return analysis;
    }

    private Path fetchPretrained() {
        String name = choice.model().filter(given -> namedFamily.isEmpty()).orElse(PretrainedModel.DEFAULT);
        Path folder = PretrainedModel.fetch(name, choice.loraRank(), new ModelHub(System.getenv(), progress));
        pretrained = Optional.of(folder);
        return folder;
    }

    /** Whether the model for the result of {@link #analyze} consists of boosted trees. */
    boolean growsTrees() {
        return earlier.map(model -> ModelFamily.named(model.manifest().family()))
                .or(() -> namedFamily)
                .filter(BoostedFamily.class::isInstance)
                .isPresent();
    }

    /** The model for the result of {@link #analyze}. */
    public SavedModel create(DataAnalysis analysis, EncodedExamples sample, long exampleCount) {
        if (earlier.isPresent()) {
            // The new data decides the row weights, and may have updated the label means or the length of examples.
            SavedModel model = earlier.get();
            var manifest = withLength(model.manifest(), analysis)
                    .withRowWeights(false)
                    .withFiles(
                            model.manifest().frozen(),
                            request(analysis, sample, exampleCount).preprocessing());
            var continued = new SavedModel(manifest, model.frozen(), analysis.files(), model.parameters());
            return analysis.schema().hasPreferences() ? DpoFamily.continuing(continued, sample) : continued;
        }
        ModelFamily.Request request = request(analysis, sample, exampleCount);
        return initialize(
                graph.isPresent()
                        ? new OnnxFamily().design(request, graph.get().graph())
                        : family(analysis.schema()).design(request),
                analysis);
    }

    private static ModelManifest withLength(ModelManifest manifest, DataAnalysis analysis) {
        return positions(manifest) == 0
                ? manifest
                : new ModelManifest(
                        manifest.family(),
                        new ExampleSchema(
                                analysis.preprocessing().input().schema(),
                                manifest.schema().target()),
                        manifest.settings(),
                        manifest.frozen(),
                        manifest.preprocessing(),
                        manifest.parameterCount(),
                        manifest.costPerExample());
    }

    /** The other models that a search may try: variants of the named family, or of every averaged family that reads the data. */
    List<SavedModel> variants(DataAnalysis analysis, EncodedExamples sample, long exampleCount) {
        if (earlier.isPresent() || graph.isPresent() || pretrained.isPresent()) {
            return List.of();
        }
        return namedFamily.map(List::of).orElseGet(ModelFamily::installed).stream()
                .filter(family ->
                        family.supports(analysis.schema()) && (family instanceof BoostedFamily) == growsTrees())
                .flatMap(family -> family.variants(request(analysis, sample, exampleCount)).stream())
                .map(design -> initialize(design, analysis))
                .toList();
    }

    private ModelFamily.Request request(DataAnalysis analysis, EncodedExamples sample, long exampleCount) {
        Map<String, BlobRef> preprocessing = new TreeMap<>();
        analysis.files().forEach((name, content) -> preprocessing.put(name, BlobRef.of(content)));
        return new ModelFamily.Request(
                preprocessing, sample, exampleCount, pretrained, choice.loraRank(), choice.loraTargets());
    }

    private SavedModel initialize(ModelFamily.Design design, DataAnalysis analysis) {
        float[] parameters = ModelFamily.named(design.manifest().family())
                .outline(design.manifest(), design.frozen())
                .initial(choice.seed());
        return new SavedModel(design.manifest(), design.frozen(), analysis.files(), Parameters.of(parameters));
    }

    /** The family's name, unless it depends on the data. */
    Optional<String> knownFamily() {
        return earlier.map(model -> model.manifest().family())
                .or(() -> graph.map(file -> new OnnxFamily().name()))
                .or(() -> namedFamily.map(ModelFamily::name));
    }

    ModelFamily family(ExampleSchema schema) {
        if (backbone.isPresent()) {
            return new VisionFamily();
        }
        boolean dataDecides = namedFamily.isEmpty() && (choice.model().isEmpty() || pretrained.isPresent());
        Stream<ModelFamily> candidates =
                dataDecides ? DEFAULT_FAMILIES.stream().map(ModelFamily::named) : namedFamily.stream();
        return candidates
                .filter(family -> family.supports(schema))
                .findFirst()
                .orElseThrow(
                        () -> new UserError(
                                "MODEL_UNSUPPORTED",
                                choice.model()
                                                .map(name -> "--model " + name + " cannot")
                                                .orElse("no model can") + " read " + schema.input(),
                                "use --model auto; or trees or mlp for a table, cnn or a name such as timm/resnet18.a1_in1k for images, or a pretrained BERT-family encoder with --text COLUMN"));
    }
}
