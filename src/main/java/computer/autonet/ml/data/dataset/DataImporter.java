package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataDigest;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.advice.LabelAdvice;
import computer.autonet.ml.data.dataset.advice.LeakAdvice;
import computer.autonet.ml.data.dataset.advice.RecordLayout;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.advice.SplitProbe;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.dataset.encode.RecordEncoder;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.ml.data.dataset.encode.TreeEncoding;
import computer.autonet.ml.data.dataset.split.DataSplitter;
import computer.autonet.ml.data.dataset.split.FlatteringSplit;
import computer.autonet.ml.data.dataset.split.GroupSplit;
import computer.autonet.ml.data.dataset.split.GroupTimeSplit;
import computer.autonet.ml.data.dataset.split.RandomSplit;
import computer.autonet.ml.data.dataset.split.SeededShuffle;
import computer.autonet.ml.data.dataset.split.SetSizes;
import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.data.dataset.split.SplitLayout;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.data.dataset.split.SplitRule;
import computer.autonet.ml.data.dataset.split.TimeOrder;
import computer.autonet.ml.data.dataset.split.TimeSplit;
import computer.autonet.ml.data.dataset.split.WeightedRecords;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Imports a table, an image folder, an IDX folder or a built-in set as encoded examples. Data is streamed through temporary files,
 * which {@link #close} deletes, so the heap does not limit its size. Bad input causes a {@link DataException}.
 */
public sealed class DataImporter implements AutoCloseable permits LegacyImporter {
    private static final int SMALL_VALIDATION = 200;
    private static final int MAX_VALIDATION = 2_000;
    private static final String KEEP_SPLIT = "if you will predict for the same groups and period, add --split random";

    public final SourceOpener sources;
    private final ScratchFolder scratch;
    private final DataNotes progress;

    /** Whether a split that flatters the score is abandoned, which only {@link #withSplit} can handle. */
    private final boolean adapts;

    /** The split options are about the training data, and do not apply to these. */
    private final Set<DataAnalysis> probes = new HashSet<>();

    public DataImporter(ReadOptions options, Consumer<String> progress) {
        this(options, SplitOptions.RANDOM, progress);
    }

    /** Reports long steps and notes about the data to {@code progress}, one line at a time. */
    public DataImporter(ReadOptions options, SplitOptions splitting, Consumer<String> progress) {
        this.scratch = ScratchFolder.create();
        this.progress = new DataNotes(progress);
        this.sources = new SourceOpener(scratch, options, splitting, this.progress);
        this.adapts = false;
    }

    DataImporter(ScratchFolder scratch, SourceOpener sources, DataNotes progress) {
        this(scratch, sources, progress, false);
    }

    private DataImporter(ScratchFolder scratch, SourceOpener sources, DataNotes progress, boolean adapts) {
        this.adapts = adapts;
        this.scratch = scratch;
        this.sources = sources;
        this.progress = progress;
    }

    /**
     * A silent importer that gives the examples of a run of release aea9c0ea, and is valid until this one is closed. It throws a
     * {@link DataException} if the data or the options cannot be that run's.
     *
     * @param preprocessing the run's {@link Preprocessing#FILE}
     */
    public DataImporter legacy(byte[] preprocessing) {
        return new LegacyImporter(scratch, sources.earlier(ReaderRevision.FIRST), preprocessing);
    }

    /** A silent importer that reads as release d98cdfe3 did. It shares this one's temporary files, so close only this one. */
    public DataImporter previous() {
        return earlier(ReaderRevision.SECOND);
    }

    /** The same for any revision after the first. */
    public DataImporter earlier(ReaderRevision revision) {
        return new DataImporter(scratch, sources.earlier(revision), new DataNotes(line -> {}));
    }

    /** One for each way in which that revision may have read the files; see {@link FileOptions#earlier}. */
    public List<DataImporter> earlierReadings(ReaderRevision revision) {
        return options().fileOptions().earlier(revision).stream()
                .map(files -> new DataImporter(scratch, sources.earlier(files), new DataNotes(line -> {})))
                .toList();
    }

    /**
     * Passes {@code reading} an importer with these split options, which shares this one's notes and temporary files. Under
     * {@link SplitChoice#AUTO}, a split that flatters the score abandons {@code reading}, which is called again with the groups or the
     * time that were found (DATA-33).
     */
    public <T> T withSplit(SplitOptions splitting, SplitChoice choice, Function<DataImporter, T> reading) {
        boolean adapting = choice == SplitChoice.AUTO && options().revision().has(ReaderFeature.ADAPTIVE_SPLIT);
        List<ScoreCaveat.Remedy> remedies;
        try {
            return reading.apply(new DataImporter(scratch, sources.with(options(), splitting), progress, adapting));
        } catch (FlatteringSplit found) {
            remedies = found.remedies;
        }
        SplitOptions stricter = splitting;
        for (ScoreCaveat.Remedy remedy : remedies) {
            if (!remedy.time() && isDeclaredInput(remedy.column())) {
                throw new DataException(
                        Reason.SPLIT_INVALID,
                        remedy.finding() + ", and a split by that column would not learn from it",
                        KEEP_SPLIT);
            }
            stricter = stricter.with(remedy);
            progress.accept("note: " + remedy.finding() + "; so the data is read again as with "
                    + (remedy.time() ? "--split-time " : "--split-by ") + LeakAdvice.word(remedy.column()) + "; "
                    + KEEP_SPLIT);
        }
        try {
            return withSplit(stricter, choice, reading);
        } catch (DataException e) {
            throw new DataException(e.reason(), e.problem(), KEEP_SPLIT, e);
        }
    }

    private boolean isDeclaredInput(String column) {
        return Stream.concat(options().categorical().stream(), options().numeric().stream())
                .map(Cells::columnKey)
                .anyMatch(Cells.columnKey(column)::equals);
    }

    /** The lines reported so far that start with {@code note:} or {@code warning:}. */
    public List<String> notes() {
        return progress.all();
    }

    /** Reports a line that starts with {@code note:} or {@code warning:}. */
    public void note(String line) {
        progress.accept(line);
    }

    public ReadOptions options() {
        return sources.options();
    }

    public SplitOptions splitting() {
        return sources.splitting();
    }

    /** Opens a table, also from a pipe or an archive. Its header is the row with the most of the {@code expected} names. */
    public TableFile table(Path path, List<String> expected) {
        DataPath data = DataPath.of(options().file(path, progress), scratch);
        if (data.hasImages()) {
            throw new DataException(
                    Reason.DATA_MISMATCH, data.name() + " is not a table", "give one JSON Lines or CSV file");
        }
        return TableFile.open(options().file(data.file(), data.name(), progress), expected);
    }

    /** The {@link DataDigest} of some data. That of a pipe is taken from the copy that this importer reads. */
    public Map<String, String> digest(Path path) {
        return DataDigest.of(
                Files.isRegularFile(path) ? path : sources.resolve(path).file());
    }

    /** Whether {@code path} is an IDX folder or names a built-in set. */
    public static boolean isIdx(Path path) {
        return DataSets.isIdx(path);
    }

    /** Checks every row or image and says how it would be read. Needs neither a label nor a pretrained model. */
    public DataSummary inspect(Path path) {
        return inspect(path, Optional.empty(), 1).summary();
    }

    /** Also splits the data, with the same notes as in training. */
    public DataInspection inspect(Path path, Optional<Path> test, long seed) {
        return withTask(opener -> opener.inspect(path, test.isPresent(), data -> inspect(data, test, seed)));
    }

    /** Inspects data that was analyzed for a particular model. */
    public DataInspection inspect(DataAnalysis data, Optional<Path> test, long seed) {
        try {
            return new DataInspection(data.summary(), Optional.of(split(data, test, seed, 1)));
        } catch (DataException e) {
            if (e.reason() != Reason.DATASET_TOO_SMALL) {
                throw e;
            }
            progress.accept("note: train will refuse this data: " + e.problem());
            return new DataInspection(data.summary(), Optional.empty());
        }
    }

    /** Infers the preprocessing for a new model. Only valid text data asks {@code pretrained} for a model's folder. */
    public final DataAnalysis analyze(Path path, Supplier<Path> pretrained) {
        return analyze(path, pretrained, TextUse.ALONE);
    }

    /** The same, with a choice of what is read beside a text. */
    public DataAnalysis analyze(Path path, Supplier<Path> pretrained, TextUse textUse) {
        return withTask(opener -> opener.infer(path, pretrained, textUse));
    }

    /** Reads a table again if its label turns out to hold tags, whose cells are read in another way (DATA-41). */
    private <T> T withTask(Function<SourceOpener, T> reading) {
        try {
            return reading.apply(sources);
        } catch (LabelAdvice.TagsFound found) {
            return reading.apply(sources.with(options().withTask(LearningTask.TAGS), splitting()));
        }
    }

    /** Adds ranks and label means to a new model's encoding where trees need them. Use {@link DataAnalysis#fittedOn} after the split. */
    public DataAnalysis forTrees(DataAnalysis data) {
        return options().revision().has(ReaderFeature.TREE_ENCODING) ? new TreeEncoding(data, progress).apply() : data;
    }

    /** Reports the categories that a new model loses without {@link #forTrees}. */
    public void noteRareCategories(DataAnalysis data) {
        new TreeEncoding(data, progress).noteLosses();
    }

    /** Resizes images or texts for a model that reads examples of this shape, where 0 stands for any length. */
    public DataAnalysis fit(DataAnalysis data, int[] shape) {
        return sources.fit(data, shape);
    }

    /** Whether {@code path} holds images, and not a table or text. */
    public boolean hasImages(Path path) {
        return sources.hasImages(path);
    }

    public DataKind kind(Path path) {
        return sources.kind(path);
    }

    /** Whether only a language model could learn from {@code path}: it is a file, and no label column is named. */
    public boolean isCorpus(Path path) {
        return sources.isCorpus(path);
    }

    /** Infers the preprocessing for a new language model, which is asked for only after the whole file was checked. */
    public DataAnalysis analyzeCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        return sources.inferCorpus(path, pretrained);
    }

    /** Infers the preprocessing for a pretrained image model, which is asked for only after the classes were checked. */
    public DataAnalysis analyzeForBackbone(Path path, Supplier<PretrainedBackbone> pretrained) {
        return sources.inferForBackbone(path, pretrained);
    }

    /** Opens training data for an existing model, given the preprocessing files of its manifest. */
    public DataAnalysis analyze(Path path, Map<String, byte[]> preprocessing) {
        return sources.open(path, preprocessing, SourceOpener.Purpose.TRAINING);
    }

    /** The same for a new training that starts from that model. A language model may go on with preference pairs. */
    public DataAnalysis analyzeToContinue(Path path, Map<String, byte[]> preprocessing) {
        return options().revision().has(ReaderFeature.CHAT_FEEDBACK)
                        && Preprocessing.from(preprocessing).input() instanceof Preprocessing.CorpusInput
                ? sources.continueCorpus(path, preprocessing)
                : analyze(path, preprocessing);
    }

    /** Infers the preprocessing for a new self-supervised model. Subfolders and labels mean nothing. */
    public DataAnalysis analyzeUnlabelled(Path path) {
        return sources.inferUnlabelled(path);
    }

    /** Opens labelled images at the size that an encoder with these preprocessing files reads. */
    public DataAnalysis analyzeProbe(Path path, Map<String, byte[]> preprocessing) {
        DataAnalysis probe =
                sources.openProbe(path, Preprocessing.from(preprocessing).input());
        probes.add(probe);
        return probe;
    }

    /** Encodes and shuffles the data, holds out a validation set, and cuts the rest into a multiple of {@code solvers} shards. */
    public ImportedData split(DataAnalysis data, Optional<Path> test, long seed, int solvers) {
        return split(data, test, seed, new SplitLayout(solvers, 1, false, false));
    }

    public ImportedData split(DataAnalysis data, Optional<Path> test, long seed, SplitLayout layout) {
        return split(data, test, seed, layout.sizes(data));
    }

    /** The same split in as few shards as possible, for a model whose solvers should each see all the examples. */
    public ImportedData splitShared(DataAnalysis data, Optional<Path> test, long seed) {
        return split(data, test, seed, new SplitLayout(1, 1, true, false));
    }

    ImportedData split(DataAnalysis data, Optional<Path> test, long seed, SetSizes sizes) {
        SplitOptions splitting = probes.contains(data) ? SplitOptions.RANDOM : sources.splitting();
        DataSplitter splitter = splitter(data, test, seed, sizes);
        if (probes.contains(data) && isIdx(data.path) && splitter.hasTest()) {
            // Such a probe never reads the validation set, and a benchmark's score must be comparable across releases.
            return splitter.splitOffFirst();
        }
        return splitting
                .validation()
                .map(path -> sources.openValidation(path, data.files()))
                .map(other -> splitter.validateOn(other, sources.weights(other)))
                .orElseGet(() -> splitter.splitBy(rule(splitter, data, splitting, seed), splitProbe(data), adapts));
    }

    /** Under a split by time, groups that return are usually intended, so nothing is probed. */
    private Optional<SplitProbe> splitProbe(DataAnalysis data) {
        RecordLayout layout = RecordLayout.of(data.preprocessing());
        if (layout.inputs().isEmpty()
                || splitting().timeColumn().isPresent()
                || !options().revision().has(ReaderFeature.SPLIT_PROBE)) {
            return Optional.empty();
        }
        List<String> reserved = new ArrayList<>(
                List.of(options().label().orElse(data.preprocessing().target().column())));
        splitting().weightColumn().ifPresent(reserved::add);
        return data.source
                .table()
                .map(table ->
                        new SplitProbe(table, layout, reserved, splitting().groupColumn()));
    }

    /**
     * Shards of all examples, including those of {@code --validation}, in the sizes of {@link #split}.
     * The result's validation set is a sample of them.
     */
    public ImportedData unsplit(DataAnalysis data, long seed, SplitLayout layout) {
        List<DataAnalysis> parts = new ArrayList<>(List.of(data));
        splitting().validation().ifPresent(path -> parts.add(sources.openValidation(path, data.files())));
        return new DataSplitter(
                        scratch,
                        data,
                        WeightedRecords.EQUAL,
                        seed,
                        layout.sizes(data),
                        options().revision(),
                        progress)
                .keepAll(parts, part -> sources.weights(part, parts), singleRule(data, splitting(), seed));
    }

    final DataSplitter splitter(DataAnalysis data, Optional<Path> test, long seed, SetSizes sizes) {
        WeightedRecords weights = sources.weights(data);
        var splitter =
                new DataSplitter(scratch, data, weights, seed, sizes, options().revision(), progress);
        // Only a model of weighted rows accepts weighted examples.
        boolean weighted = weights.weights().isPresent() && options().revision().has(ReaderFeature.WEIGHTED_ROWS);
        sources.test(data, test)
                .ifPresent(source -> splitter.addTest(
                        test,
                        source,
                        weighted ? sources.testWeights((TableSource) source) : WeightedRecords.EQUAL,
                        source.table()
                                .flatMap(table -> splitting()
                                        .groupColumn()
                                        .flatMap(table::find)
                                        .map(column -> new GroupSplit(table, column, seed, progress)))));
        return splitter;
    }

    private SplitRule rule(DataSplitter splitter, DataAnalysis data, SplitOptions splitting, long seed) {
        SplitRule rule = singleRule(data, splitting, seed);
        if (!(rule instanceof GroupSplit groups) || splitting.timeColumn().isEmpty()) {
            return rule;
        }
        TableFile table = data.source.table().orElseThrow();
        TimeSplit times = timeSplit(table, splitting.timeColumn().get());
        return new GroupTimeSplit(table.name(), groups, times, splitter.latest(times), progress);
    }

    /** By group if the options name a column of groups, and otherwise by time or at random. */
    private SplitRule singleRule(DataAnalysis data, SplitOptions splitting, long seed) {
        if (splitting.columns().isEmpty()) {
            return new RandomSplit(data, seed, progress);
        }
        TableFile table = data.source
                .table()
                .orElseThrow(() -> new DataException(
                        Reason.OPTIONS_INVALID,
                        ScratchFolder.nameOf(data.path) + " has no columns for --split-by or --split-time",
                        "set the validation data aside yourself, and name it with --validation"));
        return splitting.groupColumn().isPresent()
                ? new GroupSplit(table, table.require(splitting.groupColumn().get()), seed, progress)
                : timeSplit(table, splitting.timeColumn().orElseThrow());
    }

    private TimeSplit timeSplit(TableFile table, String name) {
        int column = table.require(name);
        return new TimeSplit(table, column, TimeOrder.of(table, column, sources.options()), progress);
    }

    /** A fifth of a small data set and a tenth of a larger one, up to a size that coordinators can measure in every round. */
    public static long validationSize(long count) {
        return Math.max(Math.min(count / 5, SMALL_VALIDATION), Math.min(count / 10, MAX_VALIDATION));
    }

    /** Encodes all the data as one set, in an order that depends only on the examples. */
    public EncodedExamples whole(DataAnalysis data) {
        ExampleSchema schema = data.schema();
        int capacity = EncodedExamples.maxCount(schema);
        var shuffle = new SeededShuffle(scratch, 0);
        var count = new AtomicInteger();
        new RecordEncoder(data.preprocessing()).encode(data.path, data.source, (example, record) -> {
            if (count.incrementAndGet() > capacity) {
                throw DataLimits.exceeded(
                        data.path,
                        capacity,
                        "examples, which fill one worker's set",
                        "divide it among several workers");
            }
            shuffle.add(record);
        });
        var set = EncodedExamples.builder(schema);
        shuffle.drain(record -> RawExample.append(record, schema.input(), set));
        return set.build();
    }

    /** Encodes a participant's own data for another's model, without the examples of classes that the model lacks (JOIN-01). */
    public EncodedExamples ofKnownClasses(Path path, Map<String, byte[]> preprocessing) {
        DataAnalysis data = sources.open(path, preprocessing, SourceOpener.Purpose.CONTRIBUTING);
        return whole(new DataAnalysis(path, new KnownClasses(data, progress), data.files(), data.summary()));
    }

    @Override
    public void close() {
        scratch.close();
    }
}
