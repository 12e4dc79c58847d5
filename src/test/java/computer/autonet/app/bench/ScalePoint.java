package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.service.train.plan.LoraScaling;
import java.util.Map;

/**
 * A measured training, timed on a simulated network beside the baseline on one machine.
 *
 * @param tries simulated projects, which is always 1
 * @param heldOutLoss of the measured training's model
 * @param reached whether that is at most the baseline's; if not, the speedups are upper bounds
 * @param speedupAfterSetup without the time before the first round, in which the base model is distributed
 * @param cpuRatio the CPU time of all machines, relative to the baseline's
 */
record ScalePoint(
        int solvers,
        int machines,
        int tries,
        int serialSteps,
        double heldOutLoss,
        double baselineLoss,
        boolean reached,
        double seconds,
        double speedup,
        double speedupAfterSetup,
        double cpuRatio,
        Map<String, Double> phaseSeconds) {
    static ScalePoint simulate(
            LoraScaling measured,
            LoraScaling.Run run,
            double baselineSeconds,
            LoraCosts lora,
            ProtocolCosts costs,
            long seed) {
        var network = SimulatedTraining.start(SimulatedJob.repeating(lora, run), costs, seed);
        network.finish();
        return new ScalePoint(
                run.solvers(),
                network.machines(),
                1,
                run.serialSteps(),
                run.loss(),
                measured.baselineLoss(),
                measured.reachesBaseline(run),
                network.seconds(),
                baselineSeconds / network.seconds(),
                baselineSeconds / (network.seconds() - network.timeline().setupSeconds()),
                network.cpuSeconds() / baselineSeconds,
                network.timeline().phaseSeconds());
    }
}
