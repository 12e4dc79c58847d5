package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One member's side of boosting from sums of histograms (FEDT-04). A sum per level of each tree would be too many, so the trees overlap:
 * each sum deepens several per output, and ends the oldest. Nothing is subtracted across sums, so a member can miss any of them.
 */
public final class JointBooster {
    /** With this many values per sum, five members stay within the daily quota of 1 ATN. */
    private static final int USUAL_LENGTH = 18_000;

    /** A wide table gets longer sums instead of fewer bins than this for the average input of a histogram. */
    private static final int CELLS_PER_INPUT = 12;

    private static final double RATE = 0.25;
    private static final int WARM_UP_ROUNDS = 60;
    private static final int MIN_BINS = 32;
    private static final int MIN_ROWS = 5;
    private static final int PENALTY_MILLIS = 5_000;
    private static final int COLUMN_PERCENT = 50;
    private static final double MAX_LOGIT_STEP = 4;
    private static final double MAX_LOGIT_HESSIAN = 0.25;

    private final TreeSettings settings;
    private final ModelManifest manifest;
    private final int rounds;
    private final int maxCells;
    private final List<BinnedColumn> columns;
    private final JointTree.Rules rules;
    private final Optional<BoostingLoss> loss;
    /** Of this member's training rows, by output. */
    private final float[][] scores;

    private final int[] scratch;
    /** Its algorithm is specified, so members draw the same on every JDK. */
    private final Random random = new Random(1);

    /** The unfinished boosting steps, oldest first, each with a tree per output. */
    private final Deque<List<JointTree>> growing = new ArrayDeque<>();

    private final List<Tree> finished = new ArrayList<>();
    private int round;

    /** Prepares at most {@code rounds} sums. The model starts with one step that predicts the best constant. */
    public JointBooster(ModelFamily.Request request, JointBins bins, int rounds) {
        ExampleSchema schema = request.sample().schema();
        boolean regression = schema.target() instanceof ExampleSchema.Regression;
        this.rounds = rounds;
        scores = new float[BoostingLoss.outputs(schema)][bins.ownRows()];
        maxCells = maxCells(scores.length, TreeSettings.inputs(schema));
        settings = new TreeSettings(
                JointTree.MAX_SPLITS + 1,
                MIN_ROWS,
                maxBins(bins, maxCells),
                PENALTY_MILLIS,
                100,
                COLUMN_PERCENT,
                0,
                Math.min(WARM_UP_ROUNDS, rounds / 3),
                false);
        manifest = TreesFamily.design(request, settings, 1 + rounds).manifest();
        columns = new ArrayList<>(bins.columns(settings.bins()));
        double maxHessian = regression ? 1 : MAX_LOGIT_HESSIAN;
        rules = new JointTree.Rules(
                JointUnits.of(bins.rows(), maxHessian),
                (MIN_ROWS - 0.5) * maxHessian,
                settings.penalty(),
                regression ? Tree.MAX_VALUE : MAX_LOGIT_STEP,
                new ParallelLoop(1));
        loss = bins.own().map(examples -> new BoostingLoss(examples, ClassWeights.UNIFORM));
        scratch = new int[bins.ownRows()];
        for (int output = 0; output < scores.length; output++) {
            Arrays.fill(scores[output], bins.prior(output));
            finished.add(new Tree.Builder(1).build(bins.prior(output)));
        }
        prepareSum();
    }

    /** The bound on the bins of one histogram. */
    private static int maxCells(int outputs, int inputs) {
        int usual = USUAL_LENGTH / (outputs * JointTree.MAX_SPLITS);
        return Math.max(usual, CELLS_PER_INPUT * inputs);
    }

    /** The finest bins with which an average draw of columns fits a histogram. */
    private static int maxBins(JointBins bins, int maxCells) {
        int maxBins = BinnedColumn.MAX_BINS;
        while (maxBins > MIN_BINS && bins.size(maxBins) * COLUMN_PERCENT > 100 * maxCells) {
            maxBins /= 2;
        }
        return maxBins;
    }

    /** A bound on every {@link #length}. */
    public static long maxLength(int outputs, int inputs) {
        return outputs * (1L + Math.max(BinnedColumn.MAX_BINS, maxCells(outputs, inputs))) * JointTree.MAX_SPLITS;
    }

    /** The bytes of a member's scores, and of its rows' places in the unfinished trees. */
    public static long memory(int outputs, int rows) {
        return (1L + JointTree.LEVELS) * Integer.BYTES * outputs * rows;
    }

    /** The first steps start together and have fewer levels, so that every sum ends one. */
    private void prepareSum() {
        while (growing.size() < Math.min(JointTree.LEVELS, rounds - round)) {
            growing.add(Stream.generate(this::newTree).limit(scores.length).toList());
        }
        growing.forEach(step -> step.forEach(tree -> tree.offer(drawColumns())));
    }

    private JointTree newTree() {
        var rows = new RowPartition(scratch);
        rows.sample(100, new SplittableRandom(0));
        return new JointTree(rules, rows, growing.size() + 1);
    }

    private List<BinnedColumn> drawColumns() {
        Collections.shuffle(columns, random);
        List<BinnedColumn> drawn = new ArrayList<>();
        int room = Math.max(BinnedColumn.MAX_BINS, maxCells);
        for (BinnedColumn column : columns) {
            if (100 * drawn.size() < settings.columnPercent() * columns.size() && column.binCount() <= room) {
                drawn.add(column);
                room -= column.binCount();
            }
        }
        return drawn;
    }

    /** It has room for all rounds. */
    public ModelManifest manifest() {
        return manifest;
    }

    /** The model after some of the rounds so far. */
    public float[] parameters(int keptRounds) {
        return new TreeEnsemble(TreesFamily.shape(manifest), finished.subList(0, (1 + keptRounds) * scores.length))
                .toArray();
    }

    /** The number of values in the next sum. */
    public int length() {
        return growing.stream()
                .flatMap(List::stream)
                .mapToInt(JointTree::length)
                .sum();
    }

    /** This member's part of the next sum. It need not be asked for. */
    public long[] contribution() {
        LongBuffer vector = LongBuffer.allocate(length());
        loss.ifPresent(own -> {
            own.beginStep(scores);
            for (int output = 0; output < scores.length; output++) {
                Gradients gradients = own.gradients(output, scores[output]);
                for (List<JointTree> step : growing) {
                    step.get(output).contribute(gradients, vector);
                }
            }
        });
        return vector.array();
    }

    /** Takes the total of the members' contributions, and finishes one tree per output. */
    public void advance(long[] total) {
        LongBuffer decoded =
                LongBuffer.wrap(Arrays.stream(total).map(JointUnits::decode).toArray());
        double rate = RATE * settings.rateShare(round);
        for (int output = 0; output < scores.length; output++) {
            for (List<JointTree> step : growing) {
                step.get(output).deepen(decoded);
            }
            finished.add(growing.element().get(output).finish(rate, scores[output]));
        }
        growing.remove();
        round++;
        prepareSum();
    }
}
