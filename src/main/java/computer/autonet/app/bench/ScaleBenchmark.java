package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.protocol.crypto.NativeBulk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Projects how much sooner a network finishes than one machine: a small model learns on virtual time at LoRA's measured costs. */
final class ScaleBenchmark implements Benchmark {
    private static final long SEED = 1;
    private static final int TRIALS = 16;
    private static final int TRIAL_SOLVERS = 3;
    private static final int TRIAL_ROUNDS = 16;

    /** At equal time, this gave a lower validation loss than 24 rounds, and than 40 or 48. */
    private static final int ROUNDS = 32;

    /** Long runs and sampled traces would take gigabytes and many minutes at full size. The character model still fits. */
    private static final int BLOB_SCALE = 16;

    private final @Nullable Path chart;
    private final SortedMap<String, Object> figures = new TreeMap<>();

    /** In the order of measurement. The search comes first, because its long run hides the JIT compiler's warm-up. */
    private final Set<String> parts = new LinkedHashSet<>(List.of("search", "rounds", "steps", "curve"));

    /** Measures the named parts, or all if none is named. A chart implies the curve. */
    ScaleBenchmark(List<String> names, @Nullable Path chart) {
        Benchmark.retainParts("scale", parts, names);
        this.chart = chart;
    }

    @Override
    public String name() {
        return "scale";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        NativeBulk.useForSealing();
        System.err.println("scale: the costs of LoRA");
        LoraCosts lora = LoraCosts.measure();
        figures.put("method", "simulated; a projection of a small model's convergence at LoRA's measured costs");
        figures.put("loraStepSeconds", lora.localSeconds(1, 0));
        figures.put("loraValidationSeconds", lora.localSeconds(0, 1));
        figures.put("baselineSeconds", lora.localSeconds(StepScaling.BASELINE_STEPS, 0));
        if (parts.contains("search")) {
            search(lora);
        }
        if (parts.contains("rounds")) {
            rounds(lora);
        }
        // Counting steps times nothing, so it can use a second core.
        CompletableFuture<Map<String, Object>> stepRatios = CompletableFuture.supplyAsync(
                () -> parts.contains("steps") ? new StepScaling(CharacterWorkload.load()).measure() : Map.of());
        if (parts.contains("curve") || chart != null) {
            curve(lora);
        }
        figures.putAll(stepRatios.join());
        return figures;
    }

    private static ProtocolCosts shortened(LoraCosts lora) {
        return ProtocolCosts.shortened(lora.manifest().parameterCount(), BLOB_SCALE);
    }

    private void search(LoraCosts lora) {
        System.err.println("scale: a search of " + TRIALS + " trials");
        var search = SimulatedSearch.run(
                SimulatedJob.timed(lora, TRIAL_SOLVERS, TRIAL_ROUNDS), TRIALS, shortened(lora), SEED);
        speedup("searchSpeedup" + TRIALS, search.network(), search.localSeconds());
    }

    private void speedup(String name, SimulatedTraining network, double localSeconds) {
        figures.put(name, localSeconds / network.seconds());
        figures.put(name + "CpuRatio", network.cpuSeconds() / localSeconds);
        resources(name, network);
    }

    private void resources(String name, SimulatedTraining network) {
        figures.put(name + "Machines", network.machines());
        figures.put(name + "CpuSeconds", network.cpuSeconds());
    }

    private void rounds(LoraCosts lora) {
        System.err.println("scale: rounds of 3 to 64 solvers");
        SimulatedJob eight = SimulatedJob.timed(lora, 8, 2);
        secondRound("round8Shortened", eight, shortened(lora));
        secondRound("round8Sampled", eight.sampled(BLOB_SCALE), shortened(lora));
        secondRound("round8", eight, ProtocolCosts.measured());
        double few = secondRound("round3", SimulatedJob.timed(lora, 3, 2), ProtocolCosts.measured());
        double many = secondRound("round64", SimulatedJob.timed(lora, 64, 2), ProtocolCosts.measured());
        figures.put("roundGrowthPercent", 100 * (many / few - 1));
    }

    /** The second round is the first that runs beside checks. */
    private double secondRound(String name, SimulatedJob job, ProtocolCosts costs) {
        var network = SimulatedTraining.start(job, costs, SEED);
        network.finish();
        double seconds = network.timeline().roundSeconds(2);
        figures.put(name + "Seconds", seconds);
        figures.put(name + "Megabytes", network.timeline().roundBytes(2) / 1e6);
        resources(name, network);
        return seconds;
    }

    private void curve(LoraCosts lora) throws IOException {
        CharacterWorkload workload = CharacterWorkload.load();
        var steps = new StepScaling(workload);
        List<ScalePoint> curve = new ArrayList<>();
        for (int solvers : List.of(4, 8, 16)) {
            figures.put("speedup" + solvers, "not reached");
            point(lora, workload, steps, solvers).ifPresent(curve::add);
        }
        figures.put("curve", curve);
        if (chart != null) {
            Files.writeString(chart, ScaleChart.svg(curve));
        }
    }

    private static ModelFamily.Hyperparameters recipe(StepScaling steps, int solvers, int serialSteps) {
        ModelFamily.Hyperparameters tuned = steps.recipe(solvers, serialSteps);
        int perRound = serialSteps / ROUNDS;
        return new ModelFamily.Hyperparameters(
                ROUNDS, perRound, tuned.batch(), tuned.learningRateMicros(), perRound, tuned.optimization());
    }

    /** A project's seeds come from beacons, so it can miss the loss with steps that sufficed without the protocol. It then gets more. */
    private Optional<ScalePoint> point(LoraCosts lora, CharacterWorkload workload, StepScaling steps, int solvers) {
        var proxy = new ProxyModel.Characters(workload, workload.shards(solvers), StepScaling.BATCH, SEED);
        double local = lora.localSeconds(StepScaling.BASELINE_STEPS, 0);
        double target = steps.baselineLoss(SEED);
        int withoutProtocol = StepScaling.shortest(
                (int) (StepScaling.BASELINE_STEPS / Math.sqrt(solvers)),
                length ->
                        workload.heldOutLoss(workload.rounds().averaged(recipe(steps, solvers, length), solvers, SEED))
                                <= target);
        for (int serialSteps = withoutProtocol; serialSteps <= StepScaling.BASELINE_STEPS; serialSteps += 3 * ROUNDS) {
            ModelFamily.Hyperparameters recipe = recipe(steps, solvers, serialSteps);
            System.err.println("scale: " + solvers + " solvers with " + serialSteps + " steps each");
            var network = SimulatedTraining.start(SimulatedJob.of(lora, proxy, recipe, solvers), shortened(lora), SEED);
            double loss = proxy.heldOutLoss(network.finish());
            if (loss <= target) {
                speedup("speedup" + solvers, network, local);
                return Optional.of(new ScalePoint(
                        solvers,
                        network.machines(),
                        recipe.rounds(),
                        serialSteps,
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
