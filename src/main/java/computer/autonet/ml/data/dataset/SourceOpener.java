package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.Preprocessing.ImageInput;
import computer.autonet.ml.data.dataset.Preprocessing.TextInput;
import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.ml.data.hub.PretrainedModel;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells tables from images, and opens either with a new or an existing preprocessing. */
final class SourceOpener {
    private static final int DEFAULT_MAX_TOKENS = 128;

    /** Why data is opened for an existing model. */
    enum Purpose {
        TRAINING,
        TESTING,
        PREDICTION
    }

    private final ScratchFolder scratch;
    private final ReadOptions options;
    private final Consumer<String> progress;
    private final Map<Path, DataPath> resolved = new HashMap<>();

    SourceOpener(ScratchFolder scratch, ReadOptions options, Consumer<String> progress) {
        this.scratch = scratch;
        this.options = options;
        this.progress = progress;
    }

    /** Spools a pipe or unpacks an archive, once for each path. */
    private DataPath resolve(Path path) {
        return resolved.computeIfAbsent(path, key -> DataPath.of(options.file(path, progress), scratch));
    }

    DataSummary inspect(Path path) {
        DataPath data = resolve(path);
        if (options.task().equals(Optional.of(LearningTask.GENERATION))) {
            return new CorpusOpener(options, progress).inspect(data);
        }
        if (data.hasImages()) {
            DataAnalysis images = inferImages(data.file());
            var counter = new ProgressCounter("checking " + path, progress);
            images.source.forEach(image -> counter.increment());
            return images.summary();
        }
        var inference = new SchemaInference(openTable(data), options, progress);
        try {
            if (options.text().isEmpty()) {
                inference.features();
            }
        } catch (DataException e) {
            // The summary explains this error, so it is still shown.
            progress.accept("note: train will refuse this table: " + e.problem());
        }
        return inference.summary();
    }

    DataAnalysis infer(Path path, Supplier<Path> pretrained) {
        refuseIf(
                options.task().equals(Optional.of(LearningTask.EMBEDDING)),
                "only jepa learns embeddings",
                "give images and --model jepa");
        DataPath data = resolve(path);
        if (data.hasImages()) {
            return inferImages(data.file());
        }
        TableFile table = openTable(data);
        refuseIf(
                options.label().isEmpty(),
                "no column of " + data.name() + " is named as the one to predict",
                "give --label with one of " + Cells.list(table.columns()) + ", or a language model with --model");
        var inference = new SchemaInference(table, options, progress);
        Map<String, byte[]> files = new HashMap<>();
        Preprocessing.InputEncoding input;
        if (options.text().isPresent()) {
            var model = new PretrainedModel(pretrained.get());
            files.put(ModelHub.TOKENIZER, model.tokenizer());
            int maxTokens = options.maxTokens().orElse(Math.min(DEFAULT_MAX_TOKENS, model.maxTokens()));
            refuseIf(
                    maxTokens > model.maxTokens(),
                    "the model reads at most " + model.maxTokens() + " tokens",
                    "lower --max-tokens");
            input = new TextInput(Cells.columnKey(options.text().get()), model.vocabulary(), maxTokens);
        } else {
            input = inference.features();
        }
        files.put(Preprocessing.FILE, inference.preprocessing(input).toBytes());
        return new DataAnalysis(path, inference.source(files), files, inference.summary());
    }

    boolean isCorpus(Path path) {
        return options.label().isEmpty() && Files.isRegularFile(resolve(path).file());
    }

    DataAnalysis inferCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        return new CorpusOpener(options, progress).infer(path, resolve(path), pretrained);
    }

    private void refuseLanguageOptions() {
        refuseIf(
                options.task().equals(Optional.of(LearningTask.GENERATION)),
                "only a language model generates text",
                "name one with --model, and leave out --label");
        refuseIf(
                options.maxTokens().isPresent() && options.text().isEmpty(),
                "--max-tokens has no effect without --text or a language model",
                "name the text column");
    }

    private TableFile openTable(DataPath data) {
        refuseLanguageOptions();
        refuseIf(options.imageSize().isPresent(), data.name() + " is a table", "leave out --image-size");
        return TableFile.open(options.file(data.file(), data.name(), progress), options.columns());
    }

    DataAnalysis inferUnlabelled(Path path) {
        Path images = requireImages(path);
        refuseIf(
                options.task().filter(task -> task != LearningTask.EMBEDDING).isPresent(),
                "this model learns without labels",
                "leave out --task");
        return inferImages(images, false);
    }

    DataAnalysis openProbe(Path path, Preprocessing.InputEncoding input) {
        Path images = requireImages(path);
        ClassTarget target =
                ClassTarget.of("class", ImageCollection.training(images).classes(), path.toString());
        return open(images, Map.of(Preprocessing.FILE, new Preprocessing(input, target).toBytes()), Purpose.TRAINING);
    }

    private Path requireImages(Path path) {
        DataPath data = resolve(path);
        if (!data.hasImages()) {
            throw mismatch(data.name() + " is not a folder of images", "images, or a folder of IDX files");
        }
        return data.file();
    }

    private DataAnalysis inferImages(Path path) {
        return inferImages(path, true);
    }

    private DataAnalysis inferImages(Path path, boolean labelled) {
        refuseLanguageOptions();
        ImageCollection images = ImageCollection.training(path);
        refuseIf(
                !options.columns().isEmpty()
                        || options.decimal().isPresent()
                        || options.task().equals(Optional.of(LearningTask.REGRESSION)),
                path + " holds images, which have classes and no columns",
                "leave out --label, --text, --ignore, --categorical, --decimal and --task");
        Preprocessing.TargetEncoding target =
                labelled ? ClassTarget.of("class", images.classes(), path.toString()) : new Preprocessing.NoTarget();
        var input = new ImageInput(images.grid(options.imageSize()));
        List<String> heldOut = ImageFolder.heldOut(path);
        return new DataAnalysis(
                path,
                images.scaledTo(input.size()),
                Map.of(Preprocessing.FILE, new Preprocessing(input, target).toBytes()),
                new DataSummary(
                        images.summary() + ", read as " + input.schema()
                                + (heldOut.isEmpty()
                                        ? ""
                                        : "; folders not used for training: " + String.join(", ", heldOut)),
                        target instanceof ClassTarget classes
                                ? List.of(DataSummary.classes("class", classes.labels()))
                                : List.of()));
    }

    DataAnalysis open(Path path, Map<String, byte[]> files, Purpose purpose) {
        DataPath data = resolve(path);
        Preprocessing.InputEncoding input = Preprocessing.from(files).input();
        if (input instanceof Preprocessing.CorpusInput) {
            return new CorpusOpener(options, progress).open(path, data, files, purpose);
        }
        refuseLanguageOptions();
        if (input instanceof ImageInput image) {
            if (!data.hasImages()) {
                throw mismatch(data.name() + " is not an image", "images, or a folder of IDX files");
            }
            ImageCollection images = purpose == Purpose.TRAINING
                    ? ImageCollection.training(data.file())
                    : ImageCollection.forTesting(data.file());
            return new DataAnalysis(
                    path, images.scaledTo(image.size()), files, new DataSummary(images.summary(), List.of()));
        }
        if (data.hasImages()) {
            throw mismatch(data.name() + " is not a table", "a table with the columns " + Cells.list(input.columns()));
        }
        TableSource table = TableSource.open(
                options.file(data.file(), data.name(), progress),
                files,
                options,
                purpose != Purpose.PREDICTION,
                progress);
        return new DataAnalysis(path, table, files, new DataSummary(table.summary(), List.of()));
    }

    DataAnalysis fit(DataAnalysis data, int[] shape) {
        Preprocessing.InputEncoding inferred = data.preprocessing().input();
        Preprocessing.InputEncoding input = new FixedInputShape(shape, options).fit(inferred);
        if (input.equals(inferred)) {
            return data;
        }
        Map<String, byte[]> files = new HashMap<>(data.files());
        files.put(Preprocessing.FILE, data.preprocessing().withInput(input).toBytes());
        String overview = data.summary()
                .overview()
                .replace(inferred.schema().toString(), input.schema().toString());
        return new DataAnalysis(
                data.path,
                open(data.path, files, Purpose.TRAINING).source,
                files,
                new DataSummary(overview, data.summary().columns()));
    }

    /** The named test data, or else the test part of a training folder. */
    Optional<ExampleSource> test(DataAnalysis training, Optional<Path> named) {
        if (named.isEmpty() && training.preprocessing().input() instanceof ImageInput image) {
            return ImageCollection.test(training.path).map(images -> images.scaledTo(image.size()));
        }
        return named.map(path -> open(path, training.files(), Purpose.TESTING).source);
    }

    private static DataException mismatch(String problem, String expected) {
        return new DataException(Reason.DATA_MISMATCH, problem, "the model reads " + expected);
    }

    private static void refuseIf(boolean wrong, String problem, String remedy) {
        if (wrong) {
            throw new DataException(Reason.OPTIONS_INVALID, problem, remedy);
        }
    }
}
