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
 * Rebuilds the examples of a training of release aea9c0ea, to verify or continue it. It infers nothing: it reads the data with the
 * stored preprocessing, and holds out the first examples of the shuffle.
 */
final class LegacyImporter extends DataImporter {
    private final byte[] stored;
    private final Preprocessing parsed;

    LegacyImporter(ScratchFolder scratch, SourceOpener sources, byte[] stored) {
        super(scratch, sources, new DataNotes(line -> {}));
        this.stored = stored.clone();
        this.parsed = Preprocessing.from(Map.of(Preprocessing.FILE, stored));
        require(sources.splitting().equals(SplitOptions.RANDOM));
    }

    @Override
    public DataAnalysis analyze(Path path, Supplier<Path> pretrained, TextUse textUse) {
        require(textUse == TextUse.ALONE);
        Map<String, byte[]> files = new HashMap<>(Map.of(Preprocessing.FILE, stored));
        if (parsed.input() instanceof TextInput) {
            files.put(ModelHub.TOKENIZER, new PretrainedModel(pretrained.get()).tokenizer());
        }
        return super.analyze(path, files);
    }

    @Override
    public DataAnalysis analyze(Path path, Map<String, byte[]> preprocessing) {
        require(Arrays.equals(stored, preprocessing.get(Preprocessing.FILE)));
        return super.analyze(path, preprocessing);
    }

    @Override
    public DataAnalysis analyzeUnlabelled(Path path) {
        require(parsed.task() == LearningTask.EMBEDDING);
        return analyze(path, () -> path);
    }

    @Override
    public DataAnalysis analyzeCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        require(parsed.input() instanceof CorpusInput);
        return super.analyzeCorpus(path, () -> pretrained.get().withoutSamplingDefaults());
    }

    @Override
    public DataAnalysis analyzeForBackbone(Path path, Supplier<PretrainedBackbone> pretrained) {
        throw otherRun();
    }

    @Override
    ImportedData split(DataAnalysis data, Optional<Path> test, long seed, SetSizes sizes) {
        require(!sizes.shared());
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
