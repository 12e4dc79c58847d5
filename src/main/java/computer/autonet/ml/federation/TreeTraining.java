package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.trees.JointBins;
import computer.autonet.ml.model.trees.JointBooster;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Trains a table's boosted trees from exact sums, which no privacy budget covers (FEDT-01). */
record TreeTraining(StudySettings study, MemberTable table) {
    /** Each class has its own trees, so the sums and the model grow with their number. */
    static final int MAX_CLASSES = 64;

    static final String DISCLOSURE =
            "the histograms of trees show single rows to every member: a row that is alone in a bin shows its path, its bin and its label";

    static final List<StudyPreview.Sum> SUMS = List.of(
            new StudyPreview.Sum(
                    "quantiles", "the rows of each class, and nearly every value of each numeric column, unlinked"),
            new StudyPreview.Sum(
                    "rounds", "the held-out loss, and the prediction errors by leaf and bin, often of a single row"));

    private static final int DEFAULT_ROUNDS = 195;

    private int rounds() {
        return study.rounds().orElse(DEFAULT_ROUNDS);
    }

    private int outputs() {
        return study.classes().size() > 2 ? study.classes().size() : 1;
    }

    /** A column becomes at most a number and a flag. */
    private int maxInputs() {
        return 2 * table.inputs().size();
    }

    private long longestRound() {
        return JointBooster.maxLength(outputs(), maxInputs()) + TreeRounds.LOSS_VALUES;
    }

    private long longestCount() {
        return (long) JointBins.MAX_CELLS * maxInputs() + MAX_CLASSES;
    }

    long longestSum() {
        return Math.max(longestCount(), longestRound());
    }

    /** A bound on the values of all sums before the metrics. */
    long maxValues() {
        return JointHistograms.length(table.inputs().size() + 1) + 2 * longestCount() + rounds() * longestRound();
    }

    void requireMemory() {
        MemoryAllowance.require("training trees", JointBooster.memory(outputs(), table.rows()));
    }

    JointModel train(BudgetedSums sums, JointSchema schema, int[] rows, int[] heldOut) throws InterruptedException {
        Preprocessing preprocessing = schema.preprocessing();
        Map<String, byte[]> files = Map.of(Preprocessing.FILE, preprocessing.toBytes());
        var bins = new JointBins(
                preprocessing.schema(),
                encode(schema, rows),
                (name, length, own) -> sums.exact(name, length, true, own));
        var request = new ModelFamily.Request(
                StudyRows.references(files),
                RandomExamples.of(preprocessing.schema(), 1, StudyRows.SEED),
                Math.round(schema.rows()),
                Optional.empty(),
                0);
        var booster = new JointBooster(request, bins, rounds());
        TrainingHistory history = new TreeRounds(booster, encode(schema, heldOut)).run(sums, rounds());
        var model = new SavedModel(
                booster.manifest(), Map.of(), files, Parameters.of(booster.parameters(history.keptRound())));
        return new JointModel(TreesFamily.withCapacity(model, TreesFamily.usedSteps(model)), history);
    }

    /** A regression's label is clamped as it was for its variance. That bounds the gradients, whatever outliers a member has. */
    private Optional<EncodedExamples> encode(JointSchema schema, int[] rows) {
        if (rows.length == 0) {
            return Optional.empty();
        }
        Preprocessing preprocessing = schema.preprocessing();
        EncodedExamples examples = table.encode(preprocessing, rows);
        return Optional.of(schema.label()
                .map(range -> clampTargets(
                        examples,
                        MemberTable.target(preprocessing.target(), range.low()),
                        MemberTable.target(preprocessing.target(), range.high())))
                .orElse(examples));
    }

    private static EncodedExamples clampTargets(EncodedExamples examples, float low, float high) {
        var features = (ExampleSchema.Features) examples.schema().input();
        var clamped = EncodedExamples.builder(examples.schema());
        float[] numbers = new float[features.numeric()];
        int[] codes = new int[features.categories().size()];
        for (int row = 0; row < examples.count(); row++) {
            for (int i = 0; i < numbers.length; i++) {
                numbers[i] = examples.numeric(row, i);
            }
            for (int i = 0; i < codes.length; i++) {
                codes[i] = examples.category(row, i);
            }
            clamped.addFeatures(numbers, codes, Math.max(low, Math.min(high, examples.target(row))));
        }
        return clamped.build();
    }
}
