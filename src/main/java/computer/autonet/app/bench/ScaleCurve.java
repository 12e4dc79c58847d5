package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.port.training.ModelFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Times simulated projects that train the character model to the baseline's held-out loss. */
record ScaleCurve(CharacterWorkload workload, StepScaling steps) {
    static final List<Integer> SOLVERS = List.of(4, 8, 16);

    /** At equal time, this gave a lower validation loss than 24 rounds, and than 40 or 48. */
    private static final int ROUNDS = 32;

    private static final long SEED = 1;

    /** The serial steps that suffice without the protocol: the median of three seeds. */
    int medianSteps(int solvers) {
        return IntStream.of(1, 2, 3)
                .map(seed -> steps.stepsToBaseline(solvers, seed))
                .sorted()
                .toArray()[1];
    }

    /** A project's seeds come from beacons, so it can miss the loss with {@code firstSteps}. It is then repeated with more. */
    Optional<ScalePoint> point(LoraCosts lora, ProtocolCosts costs, int solvers, int firstSteps) {
        var proxy = new ProxyModel.Characters(workload, workload.shards(solvers), StepScaling.BATCH, SEED);
        double local = lora.localSeconds(StepScaling.BASELINE_STEPS, 0);
        double target = steps.baselineLoss(SEED);
        for (int tries = 1, perRound = firstSteps / ROUNDS;
                perRound <= StepScaling.BASELINE_STEPS / ROUNDS;
                tries++, perRound += 3) {
            System.err.println("scale: " + solvers + " solvers with " + ROUNDS * perRound + " steps each");
            ModelFamily.Hyperparameters tuned = steps.recipe(solvers, ROUNDS * perRound);
            var recipe = new ModelFamily.Hyperparameters(
                    ROUNDS, perRound, tuned.batch(), tuned.learningRateMicros(), perRound, tuned.optimization());
            var network = SimulatedTraining.start(
                    SimulatedJob.of(lora, new MemoizedProxy(proxy), recipe, solvers), costs, SEED);
            double loss = proxy.heldOutLoss(network.finish());
            if (loss <= target) {
                return Optional.of(new ScalePoint(
                        solvers,
                        network.machines(),
                        tries,
                        ROUNDS * perRound,
                        loss,
                        target,
                        network.seconds(),
                        local / network.seconds(),
                        network.cpuSeconds() / local,
                        network.timeline().phaseSeconds()));
            }
        }
        return Optional.empty();
    }
}
