package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.CorpusEncoder;
import computer.autonet.ml.data.dataset.encode.ExampleLength;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.port.training.ExampleSchema;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens text or chats for a new or an existing language model. */
record CorpusOpener(ReadOptions options, Optional<String> splitColumn, Consumer<String> progress) {
    DataAnalysis infer(Path path, DataPath data, Supplier<PretrainedDecoder> pretrained) {
        CorpusFile file = file(data);
        CorpusProfile profile = profile(file, options.prefersPairs());
        PretrainedDecoder model = pretrained.get();
        int context = model.shape().positions();
        int maxTokens = options.maxTokens().orElse(Math.min(context, profile.defaultMaxTokens()));
        if (maxTokens > context) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the model reads at most " + context + " tokens",
                    "lower --max-tokens");
        }
        Map<String, byte[]> files = withObjective(Preprocessing.CorpusInput.files(model, maxTokens), profile);
        return ExampleLength.fit(analysis(path, file, profile, files), options, context);
    }

    /** Opens the data of a new training that starts from a model with these files. */
    DataAnalysis continueWith(Path path, DataPath data, Map<String, byte[]> files) {
        CorpusFile file = file(data);
        CorpusProfile profile = profile(file, options.prefersPairs());
        return analysis(path, file, profile, withObjective(files, profile));
    }

    private static Map<String, byte[]> withObjective(Map<String, byte[]> files, CorpusProfile profile) {
        if (!profile.hasPairs()) {
            return files;
        }
        int limit = ExampleSchema.MAX_TOKENS / 2;
        if (((Preprocessing.CorpusInput) Preprocessing.from(files).input()).maxTokens() > limit) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "each side of a preference pair has at most " + limit + " tokens",
                    "lower --max-tokens, also for a model of --from");
        }
        Map<String, byte[]> marked = new HashMap<>(files);
        marked.put(DpoFamily.PAIRS_FILE, "{\"objective\":\"dpo\"}".getBytes(StandardCharsets.UTF_8));
        return marked;
    }

    DataAnalysis open(Path path, DataPath data, Map<String, byte[]> files, SourceOpener.Purpose purpose) {
        if (purpose == SourceOpener.Purpose.PREDICTION) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    "a language model continues a prompt, and does not classify " + data.name(),
                    "use predict MODEL --prompt TEXT");
        }
        CorpusFile file = file(data);
        return analysis(path, file, profile(file, files.containsKey(DpoFamily.PAIRS_FILE)), files);
    }

    /** Whether the options or the file's form call for a language model. */
    boolean isIntended(DataPath data) {
        return options.task()
                .map(task -> task == LearningTask.GENERATION)
                .orElseGet(() -> options.columns().isEmpty()
                        && new CorpusFile(options.file(data.file(), data.name(), note -> {}), Optional.empty())
                                .isUnmistakable());
    }

    DataSummary inspect(DataPath data) {
        CorpusProfile profile = profile(file(data), options.prefersPairs());
        return options.maxTokens().map(profile::summary).orElseGet(profile::summaryWithoutModel);
    }

    private CorpusProfile profile(CorpusFile file, boolean prefersPairs) {
        var profile = CorpusProfile.of(file, prefersPairs);
        profile.notes().forEach(note -> progress.accept("note: " + file.name() + ": " + note));
        return profile;
    }

    private CorpusFile file(DataPath data) {
        if (data.hasImages()) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    data.name() + " is not a text file",
                    "give a language model one file of text or chats");
        }
        if (options.columns().size() > options.text().stream().count()
                || options.decimal().isPresent()
                || options.imageSize().isPresent()
                || options.task()
                        .filter(task -> task != LearningTask.GENERATION)
                        .isPresent()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "a language model learns from text alone",
                    "leave out --label, --task, --ignore, --categorical, --numeric, --decimal and --image-size");
        }
        return new CorpusFile(options.file(data.file(), data.name(), progress), options.text());
    }

    private DataAnalysis analysis(Path path, CorpusFile file, CorpusProfile profile, Map<String, byte[]> files) {
        if (profile.hasPairs() != files.containsKey(DpoFamily.PAIRS_FILE)) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    file.name()
                            + (profile.hasPairs()
                                    ? " has preference pairs, and this training learns from text or chats"
                                    : " has no preference pairs, from which this training learns"),
                    "give data of the same kind as the training's");
        }
        var input = (Preprocessing.CorpusInput) Preprocessing.from(files).input();
        return new DataAnalysis(
                path,
                new CorpusEncoder.Source(
                        file,
                        splitColumn.flatMap(column -> file.asTable()),
                        files,
                        input,
                        options.legacy(),
                        profile,
                        progress),
                files,
                profile.summary(input.maxTokens()));
    }
}
