package computer.autonet.protocol.project;

import java.util.Set;

/**
 * How a solver trains, completely: with a base and data it fixes the outcome bit for bit (class cpu-1).
 *
 * @param model {@code mlp} or {@code cnn}
 * @param seed of the data order
 * @param steps optimiser steps of one solver in one round
 * @param batch examples per step
 * @param learningRateMicros in millionths
 * @param segmentSteps how many steps lie between two points of the trace that a solver commits to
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
        int segmentSteps) {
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

    /** Whether anybody can build that network. */
    boolean hasModel() {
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

    /** Into how many segments its trace divides a training. */
    public int segments() {
        return (steps + segmentSteps - 1) / segmentSteps;
    }

    public Recipe withSeed(long value) {
        return new Recipe(model, rows, cols, classes, value, steps, batch, learningRateMicros, segmentSteps);
    }
}
