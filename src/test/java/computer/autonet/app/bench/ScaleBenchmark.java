package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.service.train.plan.LoraScaling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Times the trainings of {@link LoraScaling}, single rounds and a search on simulated links, at this machine's costs of LoRA. */
final class ScaleBenchmark implements Benchmark {
    private static final LoraScaling STEPS = LoraScaling.MEASURED;
    private static final String NOT_REACHED = "not reached";
    private static final long SEED = 1;
    private static final int TRIALS = 16;
    private static final int TRIAL_SOLVERS = 3;
    private static final int TRIAL_ROUNDS = 16;

    /** Long runs and sampled traces would take gigabytes and many minutes at full size. */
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
        LoraCosts usual = LoraCosts.measure(LoraCosts.DEFAULT_WINDOW, LoraCosts.DEFAULT_BATCH);
        LoraCosts trained = LoraCosts.measure(LoraScaling.WINDOW, LoraScaling.BATCH);
        double baselineSeconds = LoraCosts.measure(LoraScaling.WINDOW, LoraScaling.FASTEST_BATCH)
                .localSeconds(STEPS.baselineSteps() / LoraScaling.FASTEST_BATCH, 0);
        figures.put("method", "recorded steps of real LoRA at this machine's costs, on simulated links");
        figures.put("loraStepSeconds", usual.localSeconds(1, 0));
        figures.put("loraValidationSeconds", usual.localSeconds(0, 1));
        figures.put("curveStepSeconds", trained.localSeconds(1, 0));
        figures.put("curveValidationSeconds", trained.localSeconds(0, 1));
        figures.put("baselineSeconds", baselineSeconds);
        figures.put("unbatchedBaselineSeconds", trained.localSeconds(STEPS.baselineSteps(), 0));
        figures.put("blobScale", BLOB_SCALE);
        if (parts.contains("search")) {
            search(usual);
        }
        if (parts.contains("rounds")) {
            rounds(usual);
        }
        if (parts.contains("steps")) {
            STEPS.runs()
                    .forEach(run -> figures.put(
                            "stepRatio" + run.solvers(),
                            STEPS.reachesBaseline(run)
                                    ? (double) run.serialSteps() / STEPS.baselineSteps()
                                    : NOT_REACHED));
        }
        if (parts.contains("curve") || chart != null) {
            figures.put(
                    "projectedCurve", points(usual.localSeconds(STEPS.baselineSteps(), 0), usual, shortened(usual)));
            curve(baselineSeconds, trained);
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

    private static List<ScalePoint> points(double baselineSeconds, LoraCosts lora, ProtocolCosts costs) {
        System.err.println("scale: the curve with windows of " + lora.window() + " tokens");
        return STEPS.runs().stream()
                .map(run -> ScalePoint.simulate(STEPS, run, baselineSeconds, lora, costs, SEED))
                .toList();
    }

    private void curve(double baselineSeconds, LoraCosts lora) throws IOException {
        List<ScalePoint> curve = points(baselineSeconds, lora, ProtocolCosts.measured());
        for (ScalePoint point : curve) {
            String name = "speedup" + point.solvers();
            figures.put(name, point.reached() ? point.speedup() : NOT_REACHED);
            figures.put(name + "Machines", point.machines());
            figures.put(name + "CpuRatio", point.cpuRatio());
            figures.put(name + "CpuSeconds", point.cpuRatio() * baselineSeconds);
        }
        figures.put("curve", curve);
        if (chart != null) {
            Files.writeString(chart, ScaleChart.svg(curve, STEPS.baselineSteps()));
        }
    }
}
