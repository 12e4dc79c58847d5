package computer.autonet.app.bench;

import java.util.Map;

/**
 * One simulated training beside the baseline on one machine.
 *
 * @param tries projects that were run, each longer than the last, until this one reached the baseline's loss
 * @param cpuRatio the CPU time of all machines, relative to the baseline's
 * @param heldOutLoss of the delivered model
 */
record ScalePoint(
        int solvers,
        int machines,
        int tries,
        int serialSteps,
        double heldOutLoss,
        double baselineLoss,
        double seconds,
        double speedup,
        double cpuRatio,
        Map<String, Double> phaseSeconds) {}
