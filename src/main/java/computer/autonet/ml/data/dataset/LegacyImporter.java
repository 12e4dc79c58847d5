package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CorpusInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.dataset.split.SetSizes;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Rebuilds the examples of a run that release aea9c0ea started, so that the run is found again by its fingerprint. It infers
 * nothing: it reads the data with the run's stored preprocessing, and holds out the first examples of the shuffle.
 */
final class LegacyImporter extends DataImporter {
    private final byte[] stored;
    private final LegacyOptions options;

    /** Whether the inputs have the size that the options or the user's own model ask for. */
    private boolean sizeMatches = true;

    LegacyImporter(ScratchFolder scratch, SourceOpener sources, byte[] stored) {
        super(scratch, sources, new DataNotes(line -> {}));
        this.stored = stored.clone();
        this.options = new LegacyOptions(sources.options(), Preprocessing.from(Map.of(Preprocessing.FILE, stored)));
        require(sources.splitting().equals(SplitOptions.RANDOM) && options.existed());
    }

    @Override
    public DataAnalysis analyze(Path path, Supplier<Path> pretrained, TextUse textUse) {
        require(textUse == TextUse.ALONE && options.matchColumnNames());
        Map<String, byte[]> files = new HashMap<>(Map.of(Preprocessing.FILE, stored));
        if (options.stored().input() instanceof TextInput text) {
            var model = new PretrainedModel(pretrained.get());
            files.put(ModelHub.TOKENIZER, model.tokenizer());
            sizeMatches = text.maxTokens() == sources.maxTokens(model.maxTokens());
        }
        DataAnalysis data = super.analyze(path, files);
        if (options.stored().input() instanceof Preprocessing.ImageInput image) {
            sizeMatches = image.size().equals(sources.imageGrid(path));
        }
        require(options.explainUnreadColumns(data.source));
        return data;
    }

    @Override
    public DataAnalysis analyze(Path path, Map<String, byte[]> preprocessing) {
        require(Arrays.equals(stored, preprocessing.get(Preprocessing.FILE)));
        return super.analyze(path, preprocessing);
    }

    @Override
    public DataAnalysis analyzeUnlabelled(Path path) {
        require(options.stored().task() == LearningTask.EMBEDDING);
        return analyze(path, () -> path);
    }

    @Override
    public DataAnalysis analyzeCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        require(options.stored().input() instanceof CorpusInput);
        return super.analyzeCorpus(path, () -> pretrained.get().withoutSamplingDefaults());
    }

    @Override
    public DataAnalysis analyzeForBackbone(Path path, Supplier<PretrainedBackbone> pretrained) {
        throw otherRun();
    }

    @Override
    public DataAnalysis fit(DataAnalysis data, int[] shape) {
        sizeMatches |= shape.length > 0 && (shape[shape.length - 1] != 0 || shape[0] == 1 || shape[0] == 3);
        return super.fit(data, shape);
    }

    @Override
    ImportedData split(DataAnalysis data, Optional<Path> test, long seed, SetSizes sizes) {
        require(sizeMatches && !sizes.shared());
        return splitter(data, test, seed, sizes).splitOffFirst();
    }

    private static void require(boolean sameRun) {
        if (!sameRun) {
            throw otherRun();
        }
    }

    private static DataException otherRun() {
        return new DataException(
                DataException.Reason.DATA_MISMATCH,
                "the earlier run read other data, or had other options",
                "repeat its command unchanged");
    }

    /** The temporary files belong to the importer that created this one. */
    @Override
    public void close() {}
}
