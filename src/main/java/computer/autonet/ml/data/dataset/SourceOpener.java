package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.ExampleLength;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ImageInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.ml.data.dataset.encode.TagColumn;
import computer.autonet.ml.data.dataset.encode.TextEncoder;
import computer.autonet.ml.data.dataset.encode.WeightColumn;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.data.dataset.split.WeightedRecords;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.SplitFolders;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells tables from images, and opens either with a new or an existing preprocessing. */
public final class SourceOpener {
    /** Why data is opened for an existing model. */
    public enum Purpose {
        TRAINING,
        /** Training of another's model, for which {@link KnownClasses} leaves out the classes that it lacks. */
        CONTRIBUTING,
        TESTING,
        PREDICTION;

        boolean trains() {
            return this == TRAINING || this == CONTRIBUTING;
        }
    }

    private final ReadOptions options;
    private final Consumer<String> progress;
    private final SplitOptions splitting;
    private final Map<TableFile, WeightColumn> weightColumns;

    /** Spools a pipe or unpacks an archive, once for each path. */
    private final Function<Path, DataPath> resolver;

    SourceOpener(ScratchFolder scratch, ReadOptions options, Consumer<String> progress) {
        this(scratch, options, SplitOptions.RANDOM, progress);
    }

    SourceOpener(ScratchFolder scratch, ReadOptions options, SplitOptions splitting, Consumer<String> progress) {
        this.options = options;
        this.splitting = splitting;
        this.progress = progress;
        this.weightColumns = new HashMap<>();
        Map<Path, DataPath> resolved = new HashMap<>();
        this.resolver =
                path -> resolved.computeIfAbsent(path, key -> DataPath.of(options.file(path, progress), scratch));
    }

    private SourceOpener(SourceOpener current, FileOptions earlier) {
        this.options = current.options.withFileOptions(earlier);
        this.splitting = current.splitting;
        this.progress = line -> {};
        this.resolver = current.resolver;
        this.weightColumns = new HashMap<>();
    }

    private SourceOpener(SourceOpener current, ReadOptions options, SplitOptions splitting) {
        this.options = options;
        this.splitting = splitting;
        this.progress = current.progress;
        this.resolver = current.resolver;
        this.weightColumns = current.weightColumns;
    }

    /** Reads the same files and pipes with other options. */
    SourceOpener with(ReadOptions other, SplitOptions otherSplit) {
        return new SourceOpener(this, other, otherSplit);
    }

    /** Reads the same files and pipes silently, as an earlier release did. */
    SourceOpener earlier(ReaderRevision revision) {
        return earlier(options.fileOptions().atMost(revision));
    }

    SourceOpener earlier(FileOptions files) {
        return new SourceOpener(this, files);
    }

    ReadOptions options() {
        return options;
    }

    SplitOptions splitting() {
        return splitting;
    }

    public DataPath resolve(Path path) {
        return resolver.apply(path);
    }

    private CorpusOpener corpora() {
        return new CorpusOpener(options, splitting.columns().stream().findFirst(), progress);
    }

    /** Goes as far as the options allow without a model, and passes data that can be encoded to {@code split}. */
    DataInspection inspect(Path path, boolean hasTest, Function<DataAnalysis, DataInspection> split) {
        DataPath data = resolve(path);
        boolean needsSplit = hasTest || !splitting.equals(SplitOptions.RANDOM);
        if (options.task().equals(Optional.of(LearningTask.GENERATION))) {
            refuseIf(
                    needsSplit,
                    "the split of a corpus depends on the tokenizer",
                    "name the language model with --model");
            return new DataInspection(corpora().inspect(data), Optional.empty());
        }
        if (data.hasImages()) {
            return split.apply(inferImages(data.file()));
        }
        refuseIf(needsSplit && options.label().isEmpty(), "the split of a table depends on its label", "give --label");
        SchemaInference inference = inferSchema(openTable(data), TextUse.ALONE);
        var unsplit = new DataInspection(inference.summary(), Optional.empty());
        Preprocessing.InputEncoding input;
        try {
            input = options.text().isPresent()
                    ? textInput(TextEncoder.WORD_CODES, TextTokenizer.MAX_TOKENS)
                    : inference.features();
        } catch (DataException e) {
            // The summary explains this error, so it is still shown.
            progress.accept("note: train will refuse this table: " + e.problem());
            return unsplit;
        }
        return options.label().isEmpty()
                ? unsplit
                : split.apply(ExampleLength.fit(
                        analysis(path, inference, input, Map.of(ModelHub.TOKENIZER, TextEncoder.WORDS)),
                        options,
                        TextTokenizer.MAX_TOKENS));
    }

    DataAnalysis infer(Path path, Supplier<Path> pretrained, TextUse textUse) {
        refuseEmbeddings();
        DataPath data = resolve(path);
        if (data.hasImages()) {
            return inferImages(data.file());
        }
        TableFile table = openTable(data);
        refuseIf(
                options.label().isEmpty(),
                "no column of " + data.name() + " is named as the one to predict",
                "give --label with one of " + Cells.list(table.columns()) + ", or a language model with --model");
        SchemaInference inference = inferSchema(table, textUse);
        if (options.text().isEmpty()) {
            return analysis(path, inference, inference.features(), Map.of());
        }
        var model = new PretrainedModel(pretrained.get());
        TextInput text = textInput(model.vocabulary(), model.maxTokens());
        DataAnalysis analysis = analysis(
                path,
                inference,
                inference.hasFeatures() ? new Preprocessing.TextTableInput(text, inference.features()) : text,
                model.textFiles(options.fileOptions().revision()));
        return ExampleLength.fit(analysis, options, model.maxTokens());
    }

    /** The group column is no feature: new data comes from new groups. */
    private SchemaInference inferSchema(TableFile table, TextUse textUse) {
        List<Integer> columns = splitting.columns().stream().map(table::require).toList();
        refuseIf(
                options.label().flatMap(table::find).filter(columns::contains).isPresent(),
                "the label cannot decide the split",
                "give --split-by or --split-time another column");
        Optional<Integer> weight = splitting.weightColumn().map(table::require);
        refuseIf(
                weight.isPresent()
                        && Stream.concat(options.label().stream(), options.text().stream())
                                .map(table::find)
                                .anyMatch(weight::equals),
                "the label or text cannot be the weight",
                "give --weight another column");
        openWeights(table);
        ReadOptions reading = splitting
                .weightColumn()
                .filter(name -> Stream.concat(options.numeric().stream(), options.categorical().stream())
                        .map(table::find)
                        .noneMatch(weight::equals))
                .map(options::ignoring)
                .orElse(options);
        return new SchemaInference(
                table,
                splitting
                        .groupColumn()
                        .filter(name -> !table.find(name).equals(options.text().flatMap(table::find)))
                        .map(reading::ignoring)
                        .orElse(reading),
                textUse,
                progress);
    }

    private void openWeights(TableFile table) {
        splitting.weightColumn().ifPresent(name -> weightColumns.put(table, WeightColumn.open(table, name, options)));
    }

    /** The weights of training or validation data that was opened here. */
    WeightedRecords weights(DataAnalysis data) {
        return weights(data, List.of(data));
    }

    /** The same for one of several parts that are trained on together. */
    WeightedRecords weights(DataAnalysis data, List<DataAnalysis> parts) {
        refuseIf(
                splitting.weightColumn().isPresent() && !(data.source instanceof TableSource),
                "--weight needs a table with a label",
                "leave it out");
        Map<WeightColumn, TableSource> tables = new LinkedHashMap<>();
        for (DataAnalysis part : parts) {
            part.source
                    .table()
                    .map(weightColumns::get)
                    .ifPresent(column -> tables.put(column, (TableSource) part.source));
        }
        return new WeightedRecords(
                data.source.table().map(weightColumns::get).flatMap(column -> column.normalized(tables)));
    }

    /** The weights of test data. Without usable ones, its rows count equally. */
    WeightedRecords testWeights(TableSource test) {
        try {
            return new WeightedRecords(
                    splitting.weightColumn().flatMap(name -> WeightColumn.ofAllRows(test, name, options)));
        } catch (DataException unusable) {
            progress.accept("note: " + unusable.problem() + ", so the test rows count equally");
            return WeightedRecords.EQUAL;
        }
    }

    /** It is weighted if it has the column. */
    DataAnalysis openValidation(Path path, Map<String, byte[]> files) {
        return open(
                path,
                files,
                Purpose.TESTING,
                table -> splitting
                        .weightColumn()
                        .filter(name -> table.find(name).isEmpty())
                        .ifPresentOrElse(
                                name -> progress.accept("note: " + table.name() + " has no column " + Cells.quote(name)
                                        + ", so its rows count equally"),
                                () -> openWeights(table)));
    }

    private TextInput textInput(int vocabulary, int modelTokens) {
        return new TextInput(Cells.columnKey(options.text().orElseThrow()), vocabulary, maxTokens(modelTokens));
    }

    int maxTokens(int modelTokens) {
        int maxTokens = options.maxTokens().orElse(Math.min(ExampleLength.TEXT_TOKENS, modelTokens));
        refuseIf(maxTokens > modelTokens, "the model reads at most " + modelTokens + " tokens", "lower --max-tokens");
        return maxTokens;
    }

    private DataAnalysis analysis(
            Path path, SchemaInference inference, Preprocessing.InputEncoding input, Map<String, byte[]> tokenizer) {
        Map<String, byte[]> files = new HashMap<>(tokenizer);
        files.put(Preprocessing.FILE, inference.preprocessing(input).toBytes());
        DataSummary summary = splitting
                .weightColumn()
                .map(name -> inference.summary().explaining(name, "weights the rows"))
                .orElseGet(inference::summary);
        for (String column : splitting.columns()) {
            summary = summary.splitBy(column);
        }
        return new DataAnalysis(path, inference.source(files), files, summary, inference.cutCategories());
    }

    boolean hasImages(Path path) {
        return resolve(path).hasImages();
    }

    /** Without a label, a table stays a table: a forgotten option must not start a language model's training. */
    DataKind kind(Path path) {
        DataPath data = resolve(path);
        if (data.hasImages()) {
            return options.task().equals(Optional.of(LearningTask.EMBEDDING))
                    ? DataKind.UNLABELLED_IMAGES
                    : ImageCollection.training(data.file(), options.legacy()).kind();
        }
        if (options.label().isEmpty() && corpora().isIntended(data)) {
            return DataKind.CORPUS;
        }
        return options.text().isPresent() ? DataKind.TABLE_WITH_TEXT : DataKind.TABLE;
    }

    boolean isCorpus(Path path) {
        return options.label().isEmpty() && (Files.isRegularFile(resolve(path).file()) || !hasImages(path));
    }

    DataAnalysis inferCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        return corpora().infer(path, resolve(path), pretrained);
    }

    DataAnalysis continueCorpus(Path path, Map<String, byte[]> files) {
        return corpora().continueWith(path, resolve(path), files);
    }

    private void refuseEmbeddings() {
        refuseIf(
                options.task().equals(Optional.of(LearningTask.EMBEDDING)),
                "only conv-jepa and jepa learn embeddings",
                "give images and --model conv-jepa");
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
        return TableFile.open(
                options.file(data.file(), data.name(), progress).withListColumn(TagColumn.namedIn(options)),
                options.columns());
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
        ClassTarget target = ClassTarget.of("class", trainingImages(images).classes(), path.toString());
        return open(images, Map.of(Preprocessing.FILE, new Preprocessing(input, target).toBytes()), Purpose.TRAINING);
    }

    private ImageCollection trainingImages(Path root) {
        SplitFolders parts = SplitFolders.of(root, options.legacy());
        if (!parts.doubtfulClasses().isEmpty()) {
            progress.accept("warning: these folders look like parts of a split, but are read as classes: "
                    + Cells.list(parts.doubtfulClasses())
                    + "; if they are parts, name the one that holds the class folders");
        }
        if (parts.heldOut().size() > 1 && splitting.validation().isEmpty()) {
            progress.accept(
                    "note: the validation set comes from the training folder, unless --validation names another such as "
                            + ScratchFolder.nameOf(parts.heldOut().get(1)));
        }
        return ImageCollection.training(root, options.legacy());
    }

    private ImageCollection testImages(Path root) {
        ImageCollection images = ImageCollection.test(root, options.legacy())
                .orElseGet(() -> ImageCollection.training(root, options.legacy()));
        if (images instanceof ImageCollection.Photos photos
                && !photos.folder().root().equals(root)) {
            progress.accept("note: " + ScratchFolder.nameOf(root) + " is split into parts, and only "
                    + ScratchFolder.nameOf(photos.folder().root()) + " is read");
        }
        return images;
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
        ImageCollection images = trainingImages(path);
        refuseIf(
                !options.columns().isEmpty()
                        || options.decimal().isPresent()
                        || options.dateOrder().isPresent()
                        || options.task()
                                .filter(task -> task.isRegression() || task == LearningTask.TAGS)
                                .isPresent(),
                ScratchFolder.nameOf(path) + " holds images, which have classes and no columns",
                "leave out --label, --text, --ignore, --categorical, --numeric, --date-order, --decimal and --task");
        Preprocessing.TargetEncoding target = labelled
                ? ClassTarget.of("class", images.classes(), ScratchFolder.nameOf(path))
                : new Preprocessing.NoTarget();
        var input = new ImageInput(
                images.grid(options.imageSize()),
                options.legacy() ? null : images.range(progress).orElse(null));
        List<String> heldOut = SplitFolders.of(path, options.legacy()).untrained();
        return new DataAnalysis(
                path,
                images.scaledTo(input, progress),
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
        return open(path, files, purpose, purpose.trains() ? this::openWeights : table -> {});
    }

    private DataAnalysis open(Path path, Map<String, byte[]> files, Purpose purpose, Consumer<TableFile> opened) {
        DataPath data = resolve(path);
        Preprocessing.InputEncoding input = Preprocessing.from(files).input();
        if (input instanceof Preprocessing.CorpusInput) {
            return corpora().open(path, data, files, purpose);
        }
        refuseLanguageOptions();
        if (input instanceof ImageInput image) {
            if (!data.hasImages()) {
                throw mismatch(data.name() + " is not an image", "images, or a folder of IDX files");
            }
            ImageCollection images = purpose.trains() ? trainingImages(data.file()) : testImages(data.file());
            ExampleSource source = options.fileOptions().rowByRow() && images instanceof ImageCollection.Photos photos
                    ? photos.scaledTo(
                            image,
                            progress,
                            damage -> progress.accept("warning: " + damage.problem() + "; it is left out"))
                    : images.scaledTo(image, progress);
            return new DataAnalysis(path, source, files, new DataSummary(images.summary(), List.of()));
        }
        if (data.hasImages()) {
            throw mismatch(data.name() + " is not a table", "a table with the columns " + Cells.list(input.columns()));
        }
        TableSource table = TableSource.open(
                options.file(data.file(), data.name(), progress), files, options, purpose, progress, opened);
        return new DataAnalysis(path, table, files, table.summary());
    }

    DataAnalysis fit(DataAnalysis data, int[] shape) {
        Preprocessing.InputEncoding inferred = data.preprocessing().input();
        Preprocessing.InputEncoding input = new FixedInputShape(shape, options).fit(inferred);
        return input.equals(inferred) ? data : withInput(data, input, "");
    }

    DataAnalysis inferForBackbone(Path path, Supplier<PretrainedBackbone> pretrained) {
        refuseEmbeddings();
        DataAnalysis data = inferImages(requireImages(path));
        PretrainedBackbone backbone = pretrained.get();
        PixelGrid grid = backbone.grid(
                options.imageSize(), limit -> trainingImages(data.path).longestSide(limit), progress);
        var inferred = (ImageInput) data.preprocessing().input();
        return withInput(
                data, new ImageInput(grid, inferred.range(), backbone.resampling(grid)), " for " + backbone.name());
    }

    private DataAnalysis withInput(DataAnalysis data, Preprocessing.InputEncoding input, String remark) {
        Map<String, byte[]> files = new HashMap<>(data.files());
        files.put(Preprocessing.FILE, data.preprocessing().withInput(input).toBytes());
        return new DataAnalysis(
                data.path,
                open(data.path, files, Purpose.TRAINING).source,
                files,
                data.summary().replacing(data.schema().input().toString(), input.schema() + remark));
    }

    /** The named test data, or else the test part of a training folder. */
    Optional<ExampleSource> test(DataAnalysis training, Optional<Path> named) {
        if (named.isEmpty() && training.preprocessing().input() instanceof ImageInput image) {
            return ImageCollection.test(resolve(training.path).file(), options.legacy())
                    .map(images -> images.scaledTo(image, progress));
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
