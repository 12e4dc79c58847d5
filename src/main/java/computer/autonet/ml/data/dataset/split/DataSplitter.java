package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.LabelLeakCheck;
import computer.autonet.ml.data.dataset.advice.LeakAdvice;
import computer.autonet.ml.data.dataset.advice.OverlapCheck;
import computer.autonet.ml.data.dataset.advice.OverlapCheck.Part;
import computer.autonet.ml.data.dataset.advice.RecordLayout;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.advice.SplitProbe;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.dataset.encode.RecordEncoder;
import computer.autonet.port.training.EncodedExamples;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Divides one data set into shards and a validation set (DATA-10), and keeps what the model learns out of its scores. */
public final class DataSplitter {
    /** Bounds the heap for the group keys of a test set. */
    private static final int MAX_GROUPED_ROWS = 250_000;

    /** @param path empty for the test part of an image folder */
    private record TestData(
            Optional<Path> path, ExampleSource source, WeightedRecords weights, Optional<GroupSplit> groups) {
        Optional<Long> group(RawExample example) {
            return groups.map(rule -> rule.valueOf(rule.group(example)));
        }
    }

    private final ScratchFolder scratch;
    private final DataAnalysis data;
    private final long seed;
    private final Consumer<String> notes;
    private final List<String> classes;
    private final SetSizes sizes;
    private final long validationLimit;
    private final RecordEncoder encoder;
    private final OverlapCheck overlap;
    private final LabelLeakCheck leaks;
    private final SpooledSets validation;
    private final WeightedRecords weights;
    private final CrossFitting means;
    private final InputGrid grid;
    private final List<Long> scoredGroups = new ArrayList<>();
    private final List<ScoreCaveat> caveats = new ArrayList<>();
    private final Set<Long> seenGroups = new HashSet<>();

    /** Earlier readers scored copies and seen groups, and only warned of them. */
    private final boolean scoresUnseen;

    private Optional<TestData> testData = Optional.empty();
    private SpooledSets test;
    private long trainingCount;
    private long validationCount;
    private long testCount;

    public DataSplitter(
            ScratchFolder scratch,
            DataAnalysis data,
            WeightedRecords weights,
            long seed,
            SetSizes sizes,
            ReaderRevision revision,
            Consumer<String> notes) {
        this.scoresUnseen = revision.has(ReaderFeature.UNSEEN_SCORES);
        this.scratch = scratch;
        this.data = data;
        this.seed = seed;
        this.weights = weights;
        this.means = new CrossFitting(data.preprocessing(), revision.minStoredRows());
        this.grid = new InputGrid(data.preprocessing().input());
        this.notes = notes;
        this.classes = data.preprocessing().labels();
        this.sizes = sizes;
        this.validationLimit = sizes.validationLimit();
        this.encoder = new RecordEncoder(data.preprocessing());
        this.overlap = new OverlapCheck(scratch, data.preprocessing().input());
        this.leaks = new LabelLeakCheck(RecordLayout.of(data.preprocessing()));
        long capacity = sizes.capacity();
        this.validation = new SpooledSets(scratch, data.schema(), index -> capacity);
        this.test = new SpooledSets(scratch, data.schema(), index -> capacity);
    }

    /** @param groups empty unless the source has the column of {@code --split-by} */
    public void addTest(
            Optional<Path> path, ExampleSource source, WeightedRecords testWeights, Optional<GroupSplit> groups) {
        var given = new TestData(path, source, testWeights, groups);
        testData = Optional.of(given);
        readTest(given, (example, record) -> {
            overlap.add(Part.TEST, record, example.name);
            return true;
        });
    }

    /** Replaces the test set by the examples that pass {@code scored}, which gets their records without tags. */
    private void readTest(TestData given, BiPredicate<RawExample, byte[]> scored) {
        long capacity = sizes.capacity();
        test = new SpooledSets(scratch, data.schema(), index -> capacity);
        testCount = 0;
        scoredGroups.clear();
        encoder.encode(given.path().orElse(data.path), means.numbered(given.source()), (example, record) -> {
            if (scored.test(example, encoder.withoutTags(record))) {
                testCount++;
                test.append(record, given.weights().weightOf(example));
                if (scoredGroups.size() < MAX_GROUPED_ROWS) {
                    given.group(example).ifPresent(scoredGroups::add);
                }
            }
        });
        test.flush();
        if (scoredGroups.size() < testCount) {
            scoredGroups.clear();
        }
    }

    /** Leaves out the test examples whose input or group is in the training data. */
    private void keepUnseen(TestData given) {
        Optional<Predicate<byte[]>> copies = overlap.learned(Part.TEST, notes);
        if (copies.isEmpty() && seenGroups.isEmpty()) {
            return;
        }
        readTest(
                given,
                (example, record) -> copies.filter(copy -> copy.test(record)).isEmpty()
                        && given.group(example).filter(seenGroups::contains).isEmpty());
        // Nobody asked for the test part of an image folder, so the validation set may stand in for it.
        if (testCount == 0 && given.path().isPresent()) {
            throw allLearned(given.path().get(), "--test");
        }
    }

    private static DataException allLearned(Path path, String flag) {
        return new DataException(
                DataException.Reason.SPLIT_INVALID,
                "every example of " + ScratchFolder.nameOf(path)
                        + " has a copy or its group in the training data, so none can show how the model does on new data",
                "give other examples with " + flag + ", or leave it out");
    }

    private void checkTestGroups(SplitRule rule, GroupIndex index) {
        Set<Long> unseen = new HashSet<>(scoredGroups);
        int all = unseen.size();
        if (all == 0) {
            notes.accept(
                    "note: the test set lacks the column of --split-by or is too large to track it, so the score's interval counts rows and may be too narrow");
            return;
        }
        index.forEach(group -> {
            if (unseen.remove(rule.valueOf(group.key()))) {
                seenGroups.add(rule.valueOf(group.key()));
            }
        });
        if (seenGroups.isEmpty()) {
            return;
        }
        String finding = String.format(
                Locale.ROOT, "%,d of %,d test groups also occur in the training data", seenGroups.size(), all);
        if (scoresUnseen) {
            notes.accept("note: " + finding + ", and are left out of the score");
        } else {
            caveats.add(
                    new ScoreCaveat("TEST_GROUPS_SEEN", finding + ", so the test score may not hold for new groups"));
        }
    }

    public boolean hasTest() {
        return testCount > 0;
    }

    /** Trains on all the data, and validates on {@code other}. */
    public ImportedData validateOn(DataAnalysis other, WeightedRecords otherWeights) {
        var sample = new SeededShuffle(scratch, seed);
        encoder.encode(other.path, means.numbered(other.source), (example, record) -> {
            sample.add(otherWeights.pack(example, record));
            overlap.add(Part.VALIDATION, encoder.withoutTags(record), example.name);
        });
        var shuffle = new SeededShuffle(scratch, seed);
        long count = encoder.encode(data.path, means.numbered(data.source), (example, record) -> {
            grid.add(example.input());
            shuffle.add(weights.pack(example, record), Arrays.hashCode(example.input()));
        });
        sizes.requireEnough(count);
        var shards = new SpooledSets(scratch, data.schema(), sizes.shards(count));
        shuffle.drainTagged((packed, group) -> addTraining(packed, group, !grid.isDiscrete(), shards));
        overlap.compare();
        Optional<Predicate<byte[]>> copies = scoresUnseen ? overlap.learned(Part.VALIDATION, notes) : Optional.empty();
        sample.drain(packed -> {
            byte[] record = otherWeights.record(packed);
            if (copies.filter(copy -> copy.test(encoder.withoutTags(record))).isEmpty()) {
                addValidation(record, otherWeights.weight(packed));
            }
        });
        if (validationCount == 0) {
            throw allLearned(other.path, "--validation");
        }
        return finish(shards, count, findLeaks(Optional.empty()));
    }

    /** The examples that {@code times} alone would hold out. It reads the data once. */
    public Holdout latest(TimeSplit times) {
        var index = new GroupIndex(scratch, Math.max(1, classes.size()));
        long count = encoder.encode(
                data.path, data.source, (example, record) -> index.add(times.group(example), classOf(record)));
        sizes.requireEnough(count);
        return times.latest(index, sizes.validationTarget(count), validationLimit);
    }

    /**
     * Trains on every example of the parts. The result's validation set is a sample of these, and is not held out.
     *
     * @param rule only groups the examples for cross-fitting
     */
    public ImportedData keepAll(
            List<DataAnalysis> parts, Function<DataAnalysis, WeightedRecords> weighting, SplitRule rule) {
        var shuffle = new SeededShuffle(scratch, seed);
        long count = 0;
        for (DataAnalysis part : parts) {
            WeightedRecords partWeights = weighting.apply(part);
            count += encoder.encode(part.path, means.numbered(part.source), (example, record) -> {
                grid.add(example.input());
                shuffle.add(WeightedRecords.append(record, partWeights.weightOf(example)), rule.group(example));
            });
        }
        boolean grouped = !(rule instanceof RandomSplit && grid.isDiscrete());
        var shards = new SpooledSets(scratch, data.schema(), sizes.shards(count));
        shuffle.drainTagged((packed, group) -> {
            int end = packed.length - Float.BYTES;
            float weight = ByteBuffer.wrap(packed).getFloat(end);
            shards.append(means.add(Arrays.copyOf(packed, end), grouped ? group : ++trainingCount, weight), weight);
        });
        Optional<Preprocessing> fitted = means.finish(shards, List.of());
        EncodedExamples first = shards.get(0);
        int[] sample = IntStream.range(0, first.count())
                .limit(sizes.validationTarget(count))
                .toArray();
        return new ImportedData(shards, count, first.select(sample), List.of(), 0, fitted, List.of(), List.of());
    }

    /**
     * Validates on the examples that {@code rule} holds out.
     *
     * @param adapts whether to throw {@link FlatteringSplit} if {@code probe} finds a better split
     */
    public ImportedData splitBy(SplitRule rule, Optional<SplitProbe> probe, boolean adapts) {
        var shuffle = new SeededShuffle(scratch, seed);
        var index = new GroupIndex(scratch, Math.max(1, classes.size()));
        long count = encoder.encode(data.path, means.numbered(data.source), (example, record) -> {
            grid.add(example.input());
            long group = rule.group(example);
            index.add(group, classOf(record));
            if (probe.isPresent()) {
                probe.get().add(example.row.orElseThrow(), record);
            }
            shuffle.add(weights.pack(example, record), group);
        });
        sizes.requireEnough(count);
        Holdout holdout = rule.choose(index, sizes.validationTarget(count), validationLimit);
        noteUnvalidatedClasses(holdout);
        if (rule.holdsOutGroups() && hasTest()) {
            checkTestGroups(rule, index);
        }
        long training = count - holdout.size() - holdout.unused();
        boolean grouped = !(rule instanceof RandomSplit && grid.isDiscrete());
        var shards = new SpooledSets(scratch, data.schema(), sizes.shards(training));
        shuffle.drainTagged((packed, group) -> {
            if (holdout.take(group, classOf(packed))) {
                byte[] record = weights.record(packed);
                addValidation(record, weights.weight(packed));
                overlap.add(Part.HELD_OUT, encoder.withoutTags(record), "");
                leaks.add(record);
                if (rule.holdsOutGroups() && !hasTest() && validationCount <= validationLimit) {
                    scoredGroups.add(group);
                }
            } else if (holdout.trainsOn(group, classOf(packed))) {
                addTraining(packed, group, grouped, shards);
            }
        });
        List<ScoreCaveat> found = findLeaks(probe);
        List<ScoreCaveat.Remedy> remedies =
                found.stream().flatMap(caveat -> caveat.remedy().stream()).toList();
        if (adapts && !remedies.isEmpty()) {
            throw new FlatteringSplit(remedies);
        }
        overlap.compare();
        return finish(shards, training, found);
    }

    private List<ScoreCaveat> findLeaks(Optional<SplitProbe> probe) {
        return data.source
                .table()
                .map(table -> leaks.caveats(table, probe, LeakAdvice.FLAGS))
                .orElse(List.of());
    }

    /** The split of release aea9c0ea, which knew neither groups nor classes. */
    public ImportedData splitOffFirst() {
        var shuffle = new SeededShuffle(scratch, seed);
        long count = encoder.encode(data.path, data.source, (example, record) -> shuffle.add(record));
        sizes.requireEnough(count);
        long heldOut = sizes.validationTarget(count);
        var shards = new SpooledSets(scratch, data.schema(), sizes.shards(count - heldOut));
        shuffle.drain(record -> (validationCount++ < heldOut ? validation : shards).append(record));
        validation.flush();
        return new ImportedData(shards, count - heldOut, validation.get(0), test, testCount);
    }

    private int classOf(byte[] record) {
        return classes.isEmpty() ? 0 : (int) ByteBuffer.wrap(record).getFloat();
    }

    /** Unless {@code grouped}, equal inputs are separate observations, and may be in different folds. */
    private void addTraining(byte[] packed, long group, boolean grouped, SpooledSets shards) {
        byte[] record = weights.record(packed);
        float weight = weights.weight(packed);
        trainingCount++;
        shards.append(means.add(record, grouped ? group : trainingCount, weight), weight);
        overlap.add(Part.TRAINING, encoder.withoutTags(record), "");
        leaks.add(record);
    }

    private void addValidation(byte[] record, float weight) {
        if (validationCount++ < validationLimit) {
            validation.append(record, weight);
        }
    }

    private void noteUnvalidatedClasses(Holdout holdout) {
        List<String> absent = IntStream.range(0, classes.size())
                .filter(label -> holdout.size(label) == 0)
                .mapToObj(classes::get)
                .toList();
        if (!absent.isEmpty()) {
            notes.accept("note: validation does not measure " + absent.size() + " of " + classes.size()
                    + " classes, of which no example could be held out: " + DataSummary.firstFew(absent));
        }
    }

    private ImportedData finish(SpooledSets shards, long training, List<ScoreCaveat> found) {
        validation.flush();
        if (validationCount > validationLimit) {
            notes.accept(String.format(
                    Locale.ROOT,
                    "note: validation uses a random %,d of the %,d held-out examples; the other %,d are left out",
                    validationLimit,
                    validationCount,
                    validationCount - validationLimit));
        }
        overlap.warn(Part.HELD_OUT, notes);
        if (scoresUnseen) {
            testData.ifPresent(this::keepUnseen);
        } else {
            overlap.warn(Part.VALIDATION, notes);
            overlap.warn(Part.TEST, notes);
        }
        caveats.addAll(found);
        caveats.forEach(caveat -> notes.accept(caveat.warning()));
        Optional<Preprocessing> fitted = means.finish(shards, List.of(validation, test));
        return new ImportedData(shards, training, validation.get(0), test, testCount, fitted, scoredGroups, caveats);
    }
}
