package computer.autonet.protocol.project;

import java.util.Optional;
import java.util.Set;

/**
 * How a solver trains, completely: with a base and data it fixes the outcome bit for bit within its determinism class.
 *
 * @param model {@code mlp} or {@code cnn}
 * @param seed of the data order
 * @param steps optimiser steps of one solver in one round
 * @param batch examples per step
 * @param learningRateMicros in millionths
 * @param segmentSteps how many steps lie between two points of the trace that a solver commits to
 * @param manifest the model, unless it is a built-in network; {@code model} is then its family, and rows, cols and classes are 0
 */
public record Recipe(
        String model,
        int rows,
        int cols,
        int classes,
        long seed,
        int steps,
        int batch,
        int learningRateMicros,
        int segmentSteps,
        Optional<DeclaredModel> manifest) {
    /** PROJ-27: what trainers have (TRAIN-01). */
    public static final Set<String> MODELS = Set.of("mlp", "cnn");

    /** The pooling of a cnn halves an image twice. */
    public static final int MIN_SIDE = 4;

    /** Keeps one image's activations small enough to train beside a node. */
    public static final int MAX_SIDE = 64;

    /** A class is one byte in predictions and in evidence. */
    public static final int MAX_CLASSES = 256;

    /** Half an hour of the slower model. */
    public static final int MAX_STEPS = 200_000;

    /** Bounds the memory of one step. */
    public static final int MAX_BATCH = 1_024;

    public static final int MICROS = 1_000_000;

    /** The multiply-adds that the built-in cnn spends per pixel, rounded up to a power of two. */
    private static final int COST_PER_PIXEL = 2_048;

    /** A recipe for a built-in grey-image network. */
    public Recipe(
            String model,
            int rows,
            int cols,
            int classes,
            long seed,
            int steps,
            int batch,
            int learningRateMicros,
            int segmentSteps) {
        this(model, rows, cols, classes, seed, steps, batch, learningRateMicros, segmentSteps, Optional.empty());
    }

    /** SEAM-03: the cost of evaluating one example, in the pixels that {@code measuring-speed} counts. */
    long measuringCost() {
        return manifest.map(declared -> 1 + declared.costPerExample() / COST_PER_PIXEL)
                .orElse((long) rows * cols);
    }

    /** Whether anybody can build that network. */
    boolean hasModel() {
        if (manifest.isPresent()) {
            return manifest.get().isWithinLimits()
                    && model.matches("[A-Za-z0-9._-]{1,64}")
                    && rows == 0
                    && cols == 0
                    && classes == 0;
        }
        return MODELS.contains(model)
                && rows >= MIN_SIDE
                && rows <= MAX_SIDE
                && cols >= MIN_SIDE
                && cols <= MAX_SIDE
                && classes >= 2
                && classes <= MAX_CLASSES;
    }

    /** Whether a trainer takes these numbers (TRAIN-02). */
    boolean canTrain() {
        return isWithin(steps, MAX_STEPS)
                && isWithin(batch, MAX_BATCH)
                && isWithin(learningRateMicros, MICROS)
                && isWithin(segmentSteps, MAX_STEPS);
    }

    private static boolean isWithin(int number, int most) {
        return number >= 1 && number <= most;
    }

    Recipe withLearningRate(int micros) {
        return new Recipe(model, rows, cols, classes, seed, steps, batch, micros, segmentSteps, manifest);
    }

    /** Into how many segments its trace divides a training. */
    public int segments() {
        return (steps + segmentSteps - 1) / segmentSteps;
    }

    public Recipe withSeed(long value) {
        return new Recipe(model, rows, cols, classes, value, steps, batch, learningRateMicros, segmentSteps, manifest);
    }
}
