package computer.autonet.ml.training.cpu1;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import computer.autonet.base.Hash;
import computer.autonet.ml.training.djl.TorchLibrary;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer.Measured;
import computer.autonet.port.training.Trainer.Predicted;
import computer.autonet.port.training.Trainer.Trained;
import computer.autonet.port.training.Trainer.Watcher;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/** Runs the built-in networks on a single-threaded PyTorch. Used only on the training thread. */
final class TorchEngine {
    /** Images per forward pass: bounds the memory of one measurement. */
    private static final int FORWARD_BATCH = 256;

    /** The first ones are slow: the engine meets their shapes for the first time. */
    private static final int TIMED_STEPS = 6;

    private final Engine engine;

    TorchEngine(Path cache) {
        this.engine = TorchLibrary.load(cache, 1);
    }

    Trained train(Network network, TrainingPlan recipe, float[] base, GreyImages examples, Watcher watcher) {
        var run = new TorchRun(engine, network, recipe, TrainingPoint.start(base), examples);
        var points = new ArrayList<Hash>();
        float[] losses = new float[recipe.steps()];
        TrainingPoint point = TrainingPoint.start(base);
        points.add(point.root());
        try (NDManager manager = engine.newBaseManager()) {
            while (point.step() < recipe.steps()) {
                float[] segment = run.toNextPoint(manager);
                System.arraycopy(segment, 0, losses, point.step(), segment.length);
                point = run.point();
                points.add(point.root());
                if (!watcher.reached(point, recipe.steps(), losses[point.step() - 1])) {
                    throw new TrainingException(
                            TrainingException.Reason.CANCELLED,
                            "training was stopped after step " + point.step(),
                            "train again if the result is still wanted");
                }
            }
        }
        return new Trained(point.parameters(), new Trace(points), losses);
    }

    TrainedSegment segment(Network network, TrainingPlan recipe, TrainingPoint from, GreyImages examples) {
        var run = new TorchRun(engine, network, recipe, from, examples);
        try (NDManager manager = engine.newBaseManager()) {
            float[] losses = run.toNextPoint(manager);
            return new TrainedSegment(run.point(), losses);
        }
    }

    /** On blank images, for {@value #TIMED_STEPS} steps; after the second step it begins none once a second is over. */
    Duration stepTime(Network network, TrainingPlan recipe) {
        ModelSpec model = ModelSpec.require(recipe.model());
        var blank =
                GreyImages.of(model.rows(), model.cols(), model.classes(), 1, new byte[1], new byte[model.pixels()]);
        var run = new TorchRun(engine, network, recipe, TrainingPoint.start(network.initial(0)), blank);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadCpuTime();
        long shortest = Long.MAX_VALUE;
        try (NDManager manager = engine.newBaseManager()) {
            long now = began;
            for (int i = 0; i < TIMED_STEPS && (i < 2 || now - began < TimeUnit.SECONDS.toNanos(1)); i++) {
                long before = now;
                run.step(manager);
                long stepped = threads.getCurrentThreadCpuTime();
                var unused = run.point().root();
                now = threads.getCurrentThreadCpuTime();
                shortest = Math.min(shortest, stepped - before + (now - stepped) / recipe.segmentSteps());
            }
        }
        return Duration.ofNanos(shortest);
    }

    Measured measure(Network network, int classes, float[] parameters, GreyImages examples) {
        int count = examples.count();
        int pixels = examples.rows() * examples.cols();
        float[] images = new float[count * pixels];
        for (int i = 0; i < count; i++) {
            examples.copyImage(i, images, i * pixels);
        }
        float[] logits = forward(network, parameters, images, count, pixels, classes);
        double[] losses = new double[count];
        int right = 0;
        byte[] predicted = new byte[count];
        for (int i = 0; i < count; i++) {
            losses[i] = Softmax.loss(logits, i * classes, classes, examples.label(i));
            int best = Softmax.argmax(logits, i * classes, classes);
            predicted[i] = (byte) best;
            right += best == examples.label(i) ? 1 : 0;
        }
        return new Measured(losses, (double) right / count, predicted);
    }

    Predicted predict(Network network, int classes, float[] parameters, float[][] inputs) {
        int pixels = inputs[0].length;
        float[] images = new float[inputs.length * pixels];
        for (int i = 0; i < inputs.length; i++) {
            System.arraycopy(inputs[i], 0, images, i * pixels, pixels);
        }
        float[] logits = forward(network, parameters, images, inputs.length, pixels, classes);
        float[][] probabilities = new float[inputs.length][];
        int[] best = new int[inputs.length];
        for (int i = 0; i < inputs.length; i++) {
            probabilities[i] = Softmax.probabilities(logits, i * classes, classes);
            best[i] = Softmax.argmax(logits, i * classes, classes);
        }
        return new Predicted(probabilities, best);
    }

    private float[] forward(Network network, float[] parameters, float[] images, int count, int pixels, int classes) {
        float[] logits = new float[count * classes];
        try (NDManager run = engine.newBaseManager()) {
            for (int from = 0; from < count; from += FORWARD_BATCH) {
                int some = Math.min(FORWARD_BATCH, count - from);
                try (NDManager temporary = run.newSubManager()) {
                    float[] part = new float[some * pixels];
                    System.arraycopy(images, from * pixels, part, 0, part.length);
                    NDArray out =
                            network.logits(temporary.create(parameters), temporary.create(part, network.inputs(some)));
                    System.arraycopy(out.toFloatArray(), 0, logits, from * classes, some * classes);
                }
            }
        }
        return logits;
    }
}
