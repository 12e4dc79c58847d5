package computer.autonet.engine.work;

import computer.autonet.base.Hash;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;

/** A trainer in plain Java: softmax regression by gradient descent, the same bits everywhere. */
public class SoftmaxTrainer implements Trainer {
    /** What this machine gets wrong at each point; zero on one of the class that everybody else has. */
    private final float error;

    private Executor executor;

    public SoftmaxTrainer() {
        this(0);
    }

    public SoftmaxTrainer(float error) {
        this(error, ForkJoinPool.commonPool());
    }

    /** @param executor where it trains */
    public SoftmaxTrainer(Executor executor) {
        this(0, executor);
    }

    private SoftmaxTrainer(float error, Executor executor) {
        this.error = error;
        this.executor = executor;
    }

    /** Replaces the executor. Call it before the first training. */
    void runOn(Executor replacement) {
        executor = replacement;
    }

    /** What its points have as each second moment. */
    public volatile float moment;

    /** Whether every training overflows. */
    public volatile boolean diverges;

    /** Added to the losses that it reports. */
    public volatile float lossError;

    /** What it says that a step takes. */
    public volatile Duration stepTime = Duration.ZERO;

    public volatile Duration exampleTime = Duration.ofNanos(10_000);

    /** Whether it refuses to open a model. */
    public volatile boolean lacksMemory;

    /** How often a step was timed. */
    public final AtomicInteger timings = new AtomicInteger();

    final AtomicInteger trainings = new AtomicInteger();

    final AtomicInteger measurements = new AtomicInteger();

    /** Steps of gradient descent, of whole trainings and of single segments. */
    public final AtomicInteger steps = new AtomicInteger();

    @Override
    public int parameterCount(ModelDefinition definition) {
        ModelSpec model = ModelSpec.require(definition);
        return (model.pixels() + 1) * model.classes();
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return new float[parameterCount(model)];
    }

    private static double[] probabilities(ModelSpec model, float[] parameters, float[] image) {
        double[] p = new double[model.classes()];
        double sum = 0;
        for (int c = 0; c < p.length; c++) {
            int at = c * (model.pixels() + 1);
            double logit = parameters[at + model.pixels()];
            for (int i = 0; i < image.length; i++) {
                logit += parameters[at + i] * image[i];
            }
            p[c] = StrictMath.exp(Math.max(-50, Math.min(50, logit)));
            sum += p[c];
        }
        for (int c = 0; c < p.length; c++) {
            p[c] /= sum;
        }
        return p;
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        trainings.incrementAndGet();
        return CompletableFuture.supplyAsync(
                () -> {
                    TrainingPoint at = TrainingPoint.start(base);
                    var roots = new ArrayList<Hash>(List.of(at.root()));
                    float[] losses = new float[recipe.steps()];
                    while (at.step() < recipe.steps()) {
                        TrainedSegment segment = next(recipe, at, examples, watcher);
                        at = segment.end();
                        System.arraycopy(
                                segment.losses(),
                                0,
                                losses,
                                at.step() - segment.losses().length,
                                segment.losses().length);
                        roots.add(at.root());
                    }
                    return new Trained(at.parameters(), new Trace(roots), losses);
                },
                executor);
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return segment(recipe, from, examples).thenApply(TrainedSegment::end);
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return CompletableFuture.supplyAsync(() -> next(recipe, from, examples, Watcher.NONE), executor);
    }

    private TrainedSegment next(TrainingPlan recipe, TrainingPoint from, Examples set, Watcher watcher) {
        var examples = (GreyImages) set;
        if (diverges) {
            throw new TrainingException(TrainingException.Reason.DIVERGED, "overflow", "lower the rate");
        }
        float[] parameters = from.parameters().clone();
        ModelSpec model = ModelSpec.require(recipe.model());
        var order = new SplittableRandom(recipe.seed());
        for (int drawn = 0; drawn < from.step() * recipe.batch(); drawn++) {
            order.nextInt(examples.count());
        }
        float[] image = new float[model.pixels()];
        int last = Math.min(recipe.steps(), from.step() + recipe.segmentSteps());
        double loss = 0;
        float[] losses = new float[last - from.step()];
        for (int step = from.step() + 1; step <= last; step++) {
            steps.incrementAndGet();
            loss = 0;
            float[] gradient = new float[parameters.length];
            for (int b = 0; b < recipe.batch(); b++) {
                int example = order.nextInt(examples.count());
                examples.copyImage(example, image, 0);
                double[] p = probabilities(model, parameters, image);
                loss -= StrictMath.log(p[examples.label(example)]) / recipe.batch();
                for (int c = 0; c < p.length; c++) {
                    float error = (float) (p[c] - (c == examples.label(example) ? 1 : 0)) / recipe.batch();
                    int at = c * (model.pixels() + 1);
                    for (int i = 0; i < image.length; i++) {
                        gradient[at + i] += error * image[i];
                    }
                    gradient[at + image.length] += error;
                }
            }
            losses[step - from.step() - 1] = (float) loss + lossError;
            for (int i = 0; i < parameters.length; i++) {
                parameters[i] -= recipe.learningRateMicros() / 1e6f * gradient[i];
            }
        }
        parameters[0] += error;
        var point = new TrainingPoint(last, parameters, new float[parameters.length], new float[parameters.length]);
        Arrays.fill(point.second(), moment);
        if (!watcher.reached(point, recipe.steps(), loss)) {
            throw new TrainingException(TrainingException.Reason.CANCELLED, "stopped", "start again");
        }
        return new TrainedSegment(point, losses);
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition definition, float[] parameters, Examples set) {
        ModelSpec model = ModelSpec.require(definition);
        var examples = (GreyImages) set;
        measurements.incrementAndGet();
        return CompletableFuture.supplyAsync(
                () -> {
                    byte[] predicted = new byte[examples.count()];
                    float[] image = new float[model.pixels()];
                    double[] losses = new double[predicted.length];
                    int right = 0;
                    for (int e = 0; e < predicted.length; e++) {
                        examples.copyImage(e, image, 0);
                        double[] p = probabilities(model, parameters, image);
                        int best = 0;
                        for (int c = 1; c < p.length; c++) {
                            best = p[c] > p[best] ? c : best;
                        }
                        predicted[e] = (byte) best;
                        right += best == examples.label(e) ? 1 : 0;
                        losses[e] = -StrictMath.log(Math.max(1e-30, p[examples.label(e)]));
                    }
                    return new Measured(losses, (double) right / predicted.length, predicted);
                },
                executor);
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        throw new UnsupportedOperationException("no participant infers");
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
        Duration reported = stepTime;
        timings.incrementAndGet();
        return CompletableFuture.completedFuture(reported);
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan recipe) {
        return CompletableFuture.completedFuture(exampleTime);
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return lacksMemory
                ? CompletableFuture.failedFuture(new TrainingException(
                        TrainingException.Reason.ENGINE_UNAVAILABLE, "the model needs more memory", "raise the heap"))
                : CompletableFuture.completedFuture(null);
    }
}
