package computer.autonet.app.bench;

import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.port.training.ModelFamily;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The speed of class {@code cpu-2} beside PyTorch. Runs alternate, so that both sides meet the same machine load. */
final class TrainingBenchmark implements Benchmark {
    private static final int WARM_UP_RUNS = 12;
    private static final int MIN_RUNS = 5;

    /** Texts per solver for every ten seconds requested. */
    private static final int SHARD_SIZE = 384;

    /** Starts a name that selects one table of the part {@code large}. */
    private static final String LARGE_TABLE = "large-";

    /** One run of a workload. */
    interface TimedRun {
        double seconds() throws IOException;
    }

    /** Figures that can be measured on their own. */
    private interface Part {
        SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException;
    }

    private final Map<String, Part> parts = parts();

    /** Measures the named parts, or all if none is named. */
    TrainingBenchmark(List<String> names) {
        List<String> tables = names.stream()
                .filter(name -> name.startsWith(LARGE_TABLE))
                .map(name -> name.substring(LARGE_TABLE.length()))
                .toList();
        parts.put("large", (scratch, seconds) -> LargeJobBenchmark.measure(tables, seconds));
        Benchmark.retainParts(
                "train",
                parts.keySet(),
                names.stream()
                        .map(name -> name.startsWith(LARGE_TABLE) ? "large" : name)
                        .toList());
    }

    /** The language model comes first, because its peak memory is that of the whole process. */
    private static Map<String, Part> parts() {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("language", LanguageBenchmark::measure);
        parts.put("grpo", GrpoBenchmark::measure);
        parts.put("onnx", ResNetBenchmark::measure);
        parts.put("vision", ImageFeatureBenchmark::measure);
        parts.put("encoder", (scratch, seconds) -> kernels(TrainingWorkloads.encoder(), scratch, seconds));
        parts.put(
                "network",
                (scratch, seconds) -> new TreeMap<>(new NetworkCost()
                        .measure(
                                TrainingWorkloads.encoder(),
                                scratch.resolve("network"),
                                SHARD_SIZE * Math.max(1, seconds / 10))));
        parts.put("trees", (scratch, seconds) -> TreeBenchmark.measure(scratch));
        parts.put("small", SmallJobBenchmark::measure);
        return parts;
    }

    @Override
    public String name() {
        return "train";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        SortedMap<String, Object> figures = new TreeMap<>();
        figures.put("kernels", CpuFeatures.kernelDescription());
        for (Part part : parts.values()) {
            figures.putAll(part.measure(scratch, seconds));
        }
        return figures;
    }

    /** Without PyTorch, the figures that compare with it are left out. */
    static SortedMap<String, Object> kernels(ModelFamily.Design design, Path scratch, int seconds) throws IOException {
        var figures = new TreeMap<String, Object>();
        Runnable step = TrainingWorkloads.encoderStep(design, 1);
        try (PyTorchPeer peer = startPeer(scratch, PyTorchPeer.SCRIPT)) {
            double[] products = alternate(
                    seconds / 4.0,
                    () -> peer == null ? 0 : peer.seconds("matmul"),
                    timed(TrainingBenchmark::processorNanos, TrainingWorkloads.matmul(false)),
                    timed(TrainingBenchmark::processorNanos, TrainingWorkloads.matmul(true)));
            double[] steps = alternate(
                    seconds / 2.0,
                    () -> peer == null ? 0 : peer.seconds("encoderStep"),
                    timed(TrainingBenchmark::processorNanos, step));
            figures.put("matmulGflops", TrainingWorkloads.MATMUL_GFLOP / products[1]);
            figures.put("matmulFrozenGflops", TrainingWorkloads.MATMUL_GFLOP / products[2]);
            figures.put("encoderStepSeconds", steps[1]);
            if (peer != null) {
                figures.put("pytorchVersion", peer.version());
                figures.put("pytorchMatmulGflops", TrainingWorkloads.MATMUL_GFLOP / products[0]);
                figures.put("pytorchEncoderStepSeconds", steps[0]);
                figures.put("matmulSpeedRatio", products[0] / products[1]);
                figures.put("encoderStepRatio", steps[1] / steps[0]);
            }
        }
        double[] elapsed = alternate(
                seconds / 4.0,
                timed(System::nanoTime, step),
                timed(System::nanoTime, TrainingWorkloads.encoderStep(design, 2)));
        figures.put("twoThreadSpeedup", elapsed[0] / elapsed[1]);
        figures.put("vectorBits", CpuFeatures.vectorBits());
        return figures;
    }

    static @Nullable PyTorchPeer startPeer(Path scratch, String script) {
        try {
            return PyTorchPeer.start(PyTorchPeer.interpreter(), scratch, script);
        } catch (IOException e) {
            System.err.println("no comparison with " + script + ": " + e.getMessage()
                    + "; set AUTONET_PYTHON to a Python with the packages of src/test/python/requirements.txt");
            return null;
        }
    }

    /** The mean time of each workload after a warm-up. A median would hide garbage collection. */
    static double[] alternate(double seconds, TimedRun... workloads) throws IOException {
        return alternate(WARM_UP_RUNS, seconds, workloads);
    }

    static double[] alternate(int warmUpRuns, double seconds, TimedRun... workloads) throws IOException {
        for (int i = 0; i < warmUpRuns * workloads.length; i++) {
            workloads[i % workloads.length].seconds();
        }
        return meanTimes(MIN_RUNS, seconds, workloads);
    }

    /** Alternates the workloads at least {@code minRuns} times, and until they have taken {@code seconds} in all. */
    static double[] meanTimes(int minRuns, double seconds, TimedRun... workloads) throws IOException {
        double[] totals = new double[workloads.length];
        int runs = 0;
        for (; runs < minRuns || Arrays.stream(totals).sum() < seconds; runs++) {
            for (int i = 0; i < workloads.length; i++) {
                totals[i] += workloads[i].seconds();
            }
        }
        int count = runs;
        return Arrays.stream(totals).map(total -> total / count).toArray();
    }

    static TimedRun timed(LongSupplier nanos, Runnable work) {
        return () -> {
            long start = nanos.getAsLong();
            work.run();
            return (nanos.getAsLong() - start) / 1e9;
        };
    }

    /** Of the whole process, with its garbage collector and compiler. */
    static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
