package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.protocol.crypto.NativeBulk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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
        figures.put("blobScale", BLOB_SCALE);
        CharacterWorkload workload = CharacterWorkload.load();
        var steps = new StepScaling(workload);
        var curve = new ScaleCurve(workload, steps);
        boolean drawsCurve = parts.contains("curve") || chart != null;
        // Counting steps times nothing, so it can use a second core. StepScaling caches the counts.
        CompletableFuture<Void> counting = CompletableFuture.runAsync(() -> {
            if (drawsCurve) {
                ScaleCurve.SOLVERS.forEach(curve::medianSteps);
            }
        });
        if (parts.contains("search")) {
            search(lora);
        }
        if (parts.contains("rounds")) {
            rounds(lora);
        }
        counting.join();
        if (parts.contains("steps")) {
            figures.putAll(steps.measure());
        }
        if (drawsCurve) {
            curve(lora, curve);
        }
        return figures;
    }

    private static ProtocolCosts shortened(LoraCosts lora) {
        return ProtocolCosts.shortened(lora.manifest().parameterCount(), BLOB_SCALE);
    }

    private void search(LoraCosts lora) {
        String name = "searchSpeedup" + TRIALS;
        System.err.println("scale: a search of " + TRIALS + " trials");
        var search = SimulatedSearch.run(
                SimulatedJob.timed(lora, TRIAL_SOLVERS, TRIAL_ROUNDS), TRIALS, shortened(lora), SEED);
        figures.put(name, search.localSeconds() / search.network().seconds());
        figures.put(name + "CpuRatio", search.network().cpuSeconds() / search.localSeconds());
        resources(name, search.network());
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

    private void curve(LoraCosts lora, ScaleCurve source) throws IOException {
        List<ScalePoint> curve = new ArrayList<>();
        for (int solvers : ScaleCurve.SOLVERS) {
            String name = "speedup" + solvers;
            figures.put(name, "not reached");
            source.point(lora, shortened(lora), solvers, source.medianSteps(solvers))
                    .ifPresent(point -> {
                        curve.add(point);
                        figures.put(name, point.speedup());
                        figures.put(name + "Machines", point.machines());
                        figures.put(name + "CpuRatio", point.cpuRatio());
                        figures.put(
                                name + "CpuSeconds",
                                point.cpuRatio() * lora.localSeconds(StepScaling.BASELINE_STEPS, 0));
                    });
        }
        figures.put("curve", curve);
        if (chart != null) {
            Files.writeString(chart, ScaleChart.svg(curve));
        }
    }
}
