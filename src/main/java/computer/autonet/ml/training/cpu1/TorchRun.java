package computer.autonet.ml.training.cpu1;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.training.GradientCollector;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.Arrays;

/** A training run on PyTorch that continues from a given point (TRAIN-05). */
final class TorchRun {
    private final Engine engine;
    private final Network network;
    private final TrainingPlan recipe;
    private final GreyImages examples;
    private final Adam optimizer;
    private final Order order;
    private final float[] images;
    private final float[] targets;

    TorchRun(Engine engine, Network network, TrainingPlan recipe, TrainingPoint from, GreyImages examples) {
        this.engine = engine;
        this.network = network;
        this.recipe = recipe;
        this.examples = examples;
        this.optimizer = new Adam(from, recipe.learningRateMicros());
        this.order = new Order(recipe.seed(), examples.count());
        for (long used = (long) from.step() * recipe.batch(); used > 0; used--) {
            order.next();
        }
        this.images =
                new float[recipe.batch() * ModelSpec.require(recipe.model()).pixels()];
        this.targets =
                new float[recipe.batch() * ModelSpec.require(recipe.model()).classes()];
    }

    /** Where it stands, with finite parameters. Its arrays change with the next step. */
    TrainingPoint point() {
        TrainingPoint point = optimizer.point();
        float[] parameters = point.parameters();
        for (int i = 0; i < parameters.length; i++) {
            if (!Float.isFinite(parameters[i])) {
                throw new TrainingException(
                        TrainingException.Reason.DIVERGED,
                        "after step " + point.step() + " parameter " + i + " is " + parameters[i],
                        "train from finite parameters or with a smaller learning rate");
            }
        }
        return point;
    }

    /** Takes as many steps as lie before the next point, and returns their losses. */
    float[] toNextPoint(NDManager manager) {
        int step = optimizer.point().step();
        int next = Math.min(recipe.steps(), (step / recipe.segmentSteps() + 1) * recipe.segmentSteps());
        float[] losses = new float[Math.max(0, next - step)];
        for (int i = 0; i < losses.length; i++) {
            losses[i] = (float) step(manager);
        }
        return losses;
    }

    private void draw() {
        int pixels = ModelSpec.require(recipe.model()).pixels();
        int classes = ModelSpec.require(recipe.model()).classes();
        float off = -Softmax.SMOOTHING / classes / recipe.batch();
        float on = off - (1 - Softmax.SMOOTHING) / recipe.batch();
        for (int i = 0; i < recipe.batch(); i++) {
            int example = order.next();
            examples.copyImage(example, images, i * pixels);
            Arrays.fill(targets, i * classes, (i + 1) * classes, off);
            targets[i * classes + examples.label(example)] = on;
        }
    }

    /** One step on fresh tensors, all closed at its end: nothing native outlives it. */
    double step(NDManager manager) {
        draw();
        try (NDManager temporary = manager.newSubManager()) {
            NDArray weights = temporary.create(optimizer.parameters());
            weights.setRequiresGradient(true);
            NDArray x = temporary.create(images, network.inputs(recipe.batch()));
            NDArray y = temporary.create(
                    targets,
                    new Shape(recipe.batch(), ModelSpec.require(recipe.model()).classes()));
            double loss;
            try (GradientCollector collector = engine.newGradientCollector()) {
                NDArray mean = network.logits(weights, x).logSoftmax(1).mul(y).sum();
                collector.backward(mean);
                loss = mean.getFloat();
            }
            try (NDArray gradient = weights.getGradient()) {
                optimizer.step(gradient.toFloatArray());
            }
            return loss;
        }
    }
}
