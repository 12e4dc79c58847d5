package computer.autonet.ml.federation;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CorpusInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ImageInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.SampleRange;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A model on a pretrained one, before training. It is designed on random examples, so that it is the same for all members and shows
 * nothing of their data. A regression's target has mean 0 and scale 1 until {@link #finish}.
 */
record PretrainedStart(ModelManifest manifest, Map<String, byte[]> frozen, Map<String, byte[]> files) {
    private static final int TEXT_TOKENS = 128;
    private static final int CORPUS_TOKENS = 256;
    /** Sets the penalty on the head of an adapted encoder. */
    private static final int NOMINAL_ROWS = 10_000;

    private static final String LANGUAGE_MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";

    static PretrainedStart forText(
            StudySettings study, TargetEncoding target, ReaderRevision revision, Consumer<String> progress) {
        Path folder = PretrainedModel.fetch(named(study).orElse(PretrainedModel.DEFAULT), progress);
        var encoder = new PretrainedModel(folder);
        var input = new TextInput(
                Cells.columnKey(study.text().orElseThrow()),
                encoder.vocabulary(),
                length(study, TEXT_TOKENS, Math.min(TextTokenizer.MAX_TOKENS, encoder.maxTokens())));
        Map<String, byte[]> files = new HashMap<>(encoder.textFiles(revision));
        var formats = new TreeMap<String, ColumnFormat>();
        if (target instanceof Preprocessing.NumberTarget && revision.has(ReaderFeature.CLOCK_FORMATS)) {
            formats.put(target.column(), MemberTable.jointFormat(CellKind.NUMBER, false, revision));
        }
        files.put(
                Preprocessing.FILE,
                new Preprocessing(input, target, formats, null).readBy(revision).toBytes());
        return design("bert", folder, files, study.loraRank());
    }

    static PretrainedStart forImages(StudySettings study, TargetEncoding target, Consumer<String> progress) {
        var backbone = new PretrainedBackbone(named(study), new ModelHub(System.getenv(), progress));
        PixelGrid grid = backbone.grid(Optional.empty(), limit -> limit, progress);
        SampleRange range = study.options()
                .sampleRange()
                .map(given -> new SampleRange(given.low(), given.high()))
                .orElse(null);
        var preprocessing = new Preprocessing(new ImageInput(grid, range, backbone.resampling(grid)), target);
        return design(VisionFamily.NAME, backbone.fetch(), Map.of(Preprocessing.FILE, preprocessing.toBytes()), 0);
    }

    static PretrainedStart forCorpus(StudySettings study, Consumer<String> progress) {
        PretrainedDecoder decoder = PretrainedDecoder.fetch(named(study).orElse(LANGUAGE_MODEL), progress);
        int tokens = length(
                study,
                CORPUS_TOKENS,
                Math.min(ExampleSchema.MAX_TOKENS, decoder.shape().positions()));
        return design(LlamaFamily.NAME, decoder.folder(), CorpusInput.files(decoder, tokens), study.loraRank());
    }

    /** False if the examples are shorter because the model reads no more. */
    static boolean hasDefaultLength(ExampleSchema schema) {
        int usual = schema.target() instanceof ExampleSchema.NextToken ? CORPUS_TOKENS : TEXT_TOKENS;
        return schema.input()
                .textPart()
                .filter(text -> text.maxLength() == usual)
                .isPresent();
    }

    private static int length(StudySettings study, int usual, int limit) {
        Optional<Integer> chosen = study.options().maxTokens();
        chosen.ifPresent(tokens -> StudyChecks.refuseIf(
                tokens < TextTokenizer.MIN_TOKENS || tokens > limit,
                "the study's model cannot read examples of " + tokens + " tokens",
                "set max-tokens from " + TextTokenizer.MIN_TOKENS + " to " + limit));
        return chosen.orElse(Math.min(usual, limit));
    }

    private static Optional<String> named(StudySettings study) {
        return Optional.of(study.model()).filter(name -> !name.equals(StudySettings.AUTO));
    }

    private static PretrainedStart design(String family, Path folder, Map<String, byte[]> files, int loraRank) {
        EncodedExamples sample = RandomExamples.of(Preprocessing.from(files).schema(), 1, StudyRows.SEED);
        ModelFamily.Design design = ModelFamily.named(family)
                .design(new ModelFamily.Request(
                        StudyRows.references(files), sample, NOMINAL_ROWS, Optional.of(folder), loraRank));
        return new PretrainedStart(design.manifest(), design.frozen(), files);
    }

    /** The columns that it reads, and the hash of its weights and preprocessing. */
    List<String> columns() {
        return Stream.concat(
                        preprocessing().input().columns().stream(),
                        Stream.of("model " + manifest.id().hash().brief()))
                .toList();
    }

    Preprocessing preprocessing() {
        return Preprocessing.from(files);
    }

    TrainableModel open(int threads) {
        return ModelFamily.named(manifest.family()).open(manifest, frozen, threads);
    }

    /** The trained model, with the target on which the members agreed. */
    SavedModel finish(TargetEncoding target, float[] parameters) {
        Preprocessing start = preprocessing();
        var agreed = new Preprocessing(start.input(), target, start.conventions(), start.encoding(), start.reader());
        Map<String, byte[]> finalFiles = new HashMap<>(files);
        finalFiles.put(Preprocessing.FILE, agreed.toBytes());
        var finalManifest = new ModelManifest(
                manifest.family(),
                agreed.schema(),
                manifest.settings(),
                manifest.frozen(),
                StudyRows.references(finalFiles),
                manifest.parameterCount(),
                manifest.costPerExample());
        return new SavedModel(finalManifest, frozen, finalFiles, Parameters.of(parameters));
    }
}
