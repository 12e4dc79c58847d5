package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.HostObjective;
import computer.autonet.ml.model.LabelLoss;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.tensor.ScalarMath;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Boosts and evaluates the trees of one manifest. A training step appends one tree per output (TREE-07). */
final class TreesModel implements TrainableModel {
    /** A step's reported loss is the mean over this many rows. */
    private static final int LOSS_ROWS = 256;

    /** The low bits of a step's loss, which change it by less than 0.05%. */
    private static final int CHECKSUM_MASK = 0xfff;

    private final ModelManifest manifest;
    private final TreeSettings settings;
    private final ClassWeights weights;
    private final boolean privateRows;
    private final TreeEnsemble.Shape shape;
    private final Objective objective;
    private final ParallelLoop loop;
    private final TableCache cache;
    private final AtomicInteger trainings = new AtomicInteger();
    private volatile @Nullable TreePredictor predictor;

    TreesModel(ModelManifest manifest, TreeSettings settings, ClassWeights weights, boolean privateRows, int threads) {
        this.manifest = manifest;
        this.settings = settings;
        this.weights = weights;
        this.privateRows = privateRows;
        shape = TreesFamily.shape(manifest);
        objective = Objective.of(manifest.schema());
        loop = new ParallelLoop(threads);
        cache = new TableCache(settings.bins(), loop);
    }

    @Override
    public List<TensorShape> tensors() {
        return List.of(
                new TensorShape("header", List.of(TreeEnsemble.HEADER_SIZE)),
                new TensorShape("trees", List.of(shape.capacity() * shape.outputs(), Tree.size(shape.leaves()))));
    }

    @Override
    public float[] initial(long seed) {
        return new TreeEnsemble(shape, List.of()).toArray();
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        trainings.incrementAndGet();
        try (var meter = ProgressMeter.start("growing trees", plan.nextPoint(from.step()) - from.step(), "steps")) {
            return grow(plan, from, examples, meter);
        } finally {
            trainings.decrementAndGet();
        }
    }

    /** Half of a tree's work is serial, so whole trainings use several cores better. */
    @Override
    public boolean trainsConcurrently() {
        return true;
    }

    private ParallelLoop shareOfThreads() {
        return new ParallelLoop(Math.max(1, loop.threads() / trainings.get()));
    }

    private TrainedSegment grow(TrainingPlan plan, TrainingPoint from, EncodedExamples examples, ProgressMeter meter) {
        if (privateRows) {
            BoostedFamily.requirePrivateRows(examples.count());
        }
        TreeEnsemble base = read(from.parameters(), examples);
        float[][] scores = TableCache.copy(cache.scores(base, examples));
        var loss = new BoostingLoss(examples, weights);
        var grower = new TreeGrower(settings, privateRows, cache.table(examples), this::shareOfThreads);
        long seed = new SplittableRandom(plan.seed()).nextLong();
        List<Tree> grown = new ArrayList<>();
        float[] losses = new float[plan.nextPoint(from.step()) - from.step()];
        for (int i = 0; i < losses.length; i++) {
            float meanLoss = sampledLoss(scores, examples);
            int step = base.steps() + i;
            if (step < shape.capacity()) {
                double rate = plan.learningRateMicros() / 1e6 * settings.rateShare(step);
                grown.addAll(boost(loss, grower, scores, step == 0, rate, new SplittableRandom(seed + step)));
            }
            losses[i] = withChecksum(meanLoss, grower.takeChecksum());
            meter.advance(1);
        }
        TreeEnsemble update = base.append(grown);
        cache.keepGrown(update, examples, scores);
        return new TrainedSegment(
                new TrainingPoint(from.step() + losses.length, update.toArray(), from.first(), from.second()), losses);
    }

    /** Grows the trees of one step, and adds them to the scores. A model's first step starts from the priors, and its leaves include them. */
    private static List<Tree> boost(
            BoostingLoss loss,
            TreeGrower grower,
            float[][] scores,
            boolean first,
            double rate,
            SplittableRandom random) {
        float[] priors = first ? loss.priors() : new float[scores.length];
        for (int output = 0; first && output < scores.length; output++) {
            Arrays.fill(scores[output], priors[output]);
        }
        loss.beginStep(scores);
        List<Tree> trees = new ArrayList<>();
        for (int output = 0; output < scores.length; output++) {
            Gradients gradients = loss.gradients(output, scores[output]);
            if (first) {
                Arrays.fill(scores[output], 0);
            }
            float prior = priors[output];
            trees.add(grower.grow(
                    gradients,
                    random,
                    step -> prior + rate * Math.max(-loss.maxStep(), Math.min(loss.maxStep(), step)),
                    scores[output]));
        }
        return trees;
    }

    /** Step losses prove a replay, but scoring the published trees would also yield them. The checksum requires growing the trees. */
    private static float withChecksum(float loss, long checksum) {
        return Float.intBitsToFloat(
                Float.floatToIntBits(loss) ^ ((int) new SplittableRandom(checksum).nextLong() & CHECKSUM_MASK));
    }

    private float sampledLoss(float[][] scores, EncodedExamples examples) {
        int count = Math.min(LOSS_ROWS, examples.count());
        double total = 0;
        for (int i = 0; i < count; i++) {
            int row = i * examples.count() / count;
            total += examples.weight(row) * loss(output(scores, row), examples, row);
        }
        return (float) (total / count);
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        float[][] scores = cache.scores(read(parameters, examples), examples);
        double[] losses = new double[examples.count()];
        int[] outcomes = new int[examples.count()];
        for (int row = 0; row < losses.length; row++) {
            float[] output = output(scores, row);
            losses[row] = loss(output, examples, row);
            outcomes[row] = objective.outcome(output, examples, row);
        }
        return objective.summarize(losses, outcomes, examples);
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        BoostedFamily.requireRows(shape, inputs.count());
        TreePredictor known = predictor;
        if (known == null || !known.isFor(parameters)) {
            known = new TreePredictor(parameters, TreesFamily.read(manifest, parameters));
            predictor = known;
        }
        float[][] scores = known.scores(inputs, loop);
        float[][] predictions = new float[inputs.count()][];
        Arrays.setAll(predictions, row -> objective.prediction(output(scores, row)));
        return predictions;
    }

    @Override
    public RawOutputs outputs(float[] parameters, EncodedExamples examples) {
        float[][] scores = cache.scores(read(parameters, examples), examples);
        float[][] values = new float[examples.count()][];
        Arrays.setAll(values, row -> output(scores, row));
        return new RawOutputs(values, new LabelLoss(examples, weights));
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.of(TreesOnnx.write(
                TreesFamily.read(manifest, parameters),
                (ExampleSchema.Features) manifest.schema().input(),
                objective.outputs()));
    }

    @Override
    public void validate(Parameters parameters) {
        TreesFamily.read(manifest, parameters.toArray());
    }

    private TreeEnsemble read(float[] parameters, EncodedExamples examples) {
        BoostedFamily.requireRows(shape, examples.count());
        return TreesFamily.read(manifest, parameters);
    }

    /** A row's logits or standardized value. The first of two classes has the logit 0. */
    private float[] output(float[][] scores, int row) {
        float[] output = new float[objective.outputs()];
        for (int i = 0; i < scores.length; i++) {
            output[output.length - scores.length + i] = scores[i][row];
        }
        return output;
    }

    private double loss(float[] output, EncodedExamples examples, int row) {
        if (objective instanceof HostObjective host) {
            return Math.min(objective.maxLoss(), host.losses(output, examples, new int[] {row})[0]);
        }
        if (output.length == 1) {
            double error = (double) output[0] - examples.target(row);
            return Math.min(objective.maxLoss(), error * error);
        }
        float largest = output[TrainableModel.mostProbable(output)];
        double sum = 0;
        for (float logit : output) {
            sum += ScalarMath.exp(logit - largest);
        }
        double crossEntropy = StrictMath.log(sum) + (largest - output[examples.label(row)]);
        return weights.weight(examples, row) * Math.min(objective.maxLoss(), crossEntropy);
    }
}
