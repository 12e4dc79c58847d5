package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.PRETTY_JSON;

import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.law.Unit;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code bench}: measures this build on this machine. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmark this build on this machine. Each measurement follows a warm-up.",
        footer = {
            "Example: autonet bench yuma fedavg --seconds 5",
            "",
            "submit       signed messages per second, in process, to the journal; then log verification",
            "submit-grpc  the same over gRPC on loopback, with the clients in a separate JVM",
            "process      signed messages per second handled by one process",
            "rows         an entry of a process with 1,000 rows and of one with 1,000,000",
            "yuma         an epoch of 256 coordinators and 1,024 solvers",
            "fedavg       averaging",
            "replay       CPU time of a training run, and of a coordinator's replay of sampled segments",
            "train        matrix products, training steps and generation beside PyTorch; verification cost",
            "serve        SmolLM2-135M through serve beside llama.cpp; downloads it, so only if named",
            "int8, int4   SmolLM2-1.7B with quantized weights beside llama.cpp: start, memory and speed;",
            "             needs a checkout, Linux and 8 GB of disk, so only if named",
            "int4-loss    loss of two models with 4-bit weights beside llama.cpp's Q4_0; needs a checkout,",
            "             Linux, the data, 12 GB of memory and 25 GB of disk, so only if named",
            "heads        predict with a reranker and a classifier beside ONNX Runtime, 200 rows per",
            "             --seconds; needs a checkout and downloads them, so only if named",
            "embeddings   the same with MiniLM, on 1,000 short and 80 long texts per --seconds",
            "federation   secure sums on Adult beside Flower's SecAgg+; needs the data, so only if named",
            "study        a federation's MLP and trees on six tables beside pooled LightGBM;",
            "             needs a checkout and the data, so only if named",
            "explain      SHAP values of trees beside LightGBM's; needs a checkout, so only if named",
            "bounty       pay for data on five sets; needs a checkout and the data, so only if named",
            "python       predict and cross_val_score from Python; needs a checkout, so only if named",
            "proofs       CPU time of a verified transfer and vote, and the checkpoints that train waits for;",
            "             needs a checkout, so only if named",
            "install      pip and a first model beside LightGBM's; needs a checkout, so only if named",
            "history      restart, joining, checkpoint, train and backup after 50 and 500 simulated projects;",
            "             needs a checkout, so only if named",
            "scale        simulated speedup of 4 to 16 solvers and of a search; 5 minutes, so only if named",
            "inference    CPU time of paid and free inference; heap over 10,000 requests per --seconds",
            "             if named, otherwise 500",
            "batch        infer --input on 8 and 16 emulated machines beside predict;",
            "             needs a checkout, root and hours, so only if named",
            "identity     checking and revoking an Auto ID in trees of 100 and 100,000",
            "cloud        lazy start from up to 1 GiB; heap over 10,000 requests per --seconds; only if named",
            "erasure      parity of 10 shards of 1 MiB",
            "blobs        upload and download of a file of up to 1 GiB, compared with a disk copy",
            "programs     messages to user programs: accepted, answered, cold start, under contention",
            "votes        100,000 members vote on one proposal",
            "proposals    1,000 members propose a payment each, at once",
            "rounds       rounds per minute with training removed, and in a JVM that has just started",
            "settle       gas and rounds per minute with a bridge; 3 minutes and needs npm, so only if named",
            "overhead     round overhead as a percentage of training time, and a breakdown of the demo's time"
        })
public final class BenchCommand implements Callable<Integer> {
    /** Made when they are asked for: the program's help needs none of them. */
    private List<Benchmark> all() {
        String divided = Stream.of("train", "scale", "federation", "batch")
                .filter(names::contains)
                .findFirst()
                .orElse("train");
        Function<String, List<String>> partsOf = name -> name.equals(divided) ? parts : List.of();
        return List.of(
                new SubmitBenchmark(false),
                new SubmitBenchmark(true),
                new OneProcess(),
                new Rows(),
                new Yuma(),
                new Averaging(),
                new Replaying(),
                new InferenceBenchmark(names.isEmpty() ? 500 : 10_000),
                new IdentityBenchmark(),
                new CloudBenchmark(),
                new Erasure(),
                new Spreading(),
                new ProgramMessages(),
                new Votes(),
                new Proposals(),
                new Rounds(),
                new SettlementBenchmark(),
                new ServingBenchmark(),
                QuantizedBenchmark.speed(Quantization.INT8),
                QuantizedBenchmark.speed(Quantization.INT4),
                QuantizedBenchmark.loss(),
                HeadsBenchmark.HEADS,
                HeadsBenchmark.EMBEDDINGS,
                new PythonBenchmark(Optional.ofNullable(baseline)),
                new InstallBenchmark(),
                new ProofsBenchmark(Optional.ofNullable(baseline)),
                new BatchBenchmark(partsOf.apply("batch")),
                CampaignBenchmark.HISTORY,
                CampaignBenchmark.STUDY,
                CampaignBenchmark.EXPLAIN,
                CampaignBenchmark.BOUNTY,
                new Overhead(phase()),
                new FederationBenchmark(partsOf.apply("federation")),
                new ScaleBenchmark(partsOf.apply("scale"), chart),
                new TrainingBenchmark(partsOf.apply("train")));
    }

    private Duration phase() {
        try {
            return phase == null ? Duration.ZERO : Duration.ofMillis(Unit.TIME.parse(phase));
        } catch (IllegalArgumentException e) {
            throw new UserError("FLAG_INVALID", "--phase " + phase, "write a time such as 10s", e);
        }
    }

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description =
                    "What to measure; default: all but batch, bounty, cloud, embeddings, explain, federation, heads, history, install, int4, int4-loss, int8, proofs, python, scale, serve, settle and study.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seconds",
            converter = TimeConverters.Seconds.class,
            paramLabel = "N",
            defaultValue = "10",
            description = "Seconds per benchmark after the warm-up, 1 to 120 (default: ${DEFAULT-VALUE}).")
    private long seconds = 10;

    @Option(
            names = "--phase",
            paramLabel = "TIME",
            description = "For overhead: training time per round, 1s to 30s, reached with more steps on the "
                    + "same data. Default: as in the demo, a fraction of a second.")
    @Nullable
    private String phase;

    @Option(
            names = "--part",
            paramLabel = "NAME",
            split = ",",
            description =
                    "For train: measure only these of language, grpo, onnx, vision, trees, encoder, network, small and large. For scale: of search, rounds, steps and curve. For federation: of local, deployed and many. For batch: a job and its workers, such as embed-8 or generate-16.")
    private List<String> parts = new ArrayList<>();

    @Option(
            names = "--chart",
            paramLabel = "FILE",
            description = "For scale: also write the speedup curve to this SVG file.")
    @Nullable
    private Path chart;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description =
                    "For python and proofs: another checkout to compare with, which runs its own program and SDK.")
    @Nullable
    private Path baseline;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws Exception {
        OperatingSystem.CURRENT.requirePosix("bench");
        if (seconds < 1 || seconds > 120) {
            throw new UserError("FLAG_INVALID", "--seconds " + seconds, "ask for 1 to 120");
        }
        List<Benchmark> chosen = chosen();
        if (phase != null && chosen.stream().noneMatch(Overhead.class::isInstance)) {
            throw new UserError("FLAG_INVALID", "--phase without overhead", "add overhead, or leave it out");
        }
        if (!parts.isEmpty()
                && !names.contains("scale")
                && !names.contains("batch")
                && !names.contains("federation")
                && chosen.stream().noneMatch(TrainingBenchmark.class::isInstance)) {
            throw new UserError("FLAG_INVALID", "--part without train", "add train or scale, or leave it out");
        }
        if (baseline != null && !names.contains("python") && !names.contains("proofs")) {
            throw new UserError("FLAG_INVALID", "--baseline without python", "add python or proofs, or leave it out");
        }
        if (chart != null) {
            checkChart(chart, chosen);
        }
        System.setProperty("autonet.terminal.level", "ERROR");
        Map<String, Object> results = new LinkedHashMap<>();
        for (Benchmark measurement : chosen) {
            System.err.println("measuring " + measurement.name());
            Path scratch = Files.createTempDirectory("autonet-bench");
            try {
                SortedMap<String, Object> figures = measurement.measure(scratch, (int) seconds);
                results.put(measurement.name(), figures);
                if (!output.json()) {
                    figures.forEach((name, figure) -> System.out.println(
                            String.format(Locale.ROOT, "%-12s %-26s %s", measurement.name(), name, shown(figure))));
                }
            } finally {
                delete(scratch);
            }
            if (System.out.checkError()) {
                return OutputOptions.UNREAD;
            }
        }
        if (output.json()) {
            results.put(
                    "machine",
                    Map.of(
                            "cores", Runtime.getRuntime().availableProcessors(),
                            "java", Runtime.version().toString(),
                            "os", System.getProperty("os.name") + " " + System.getProperty("os.arch")));
            System.out.println(PRETTY_JSON.writeValueAsString(results));
        }
        return 0;
    }

    private static void checkChart(Path file, List<Benchmark> chosen) {
        if (chosen.stream().noneMatch(ScaleBenchmark.class::isInstance)) {
            throw new UserError("FLAG_INVALID", "--chart without scale", "add scale, or leave it out");
        }
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : file.resolveSibling("."))) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--chart " + file + " cannot be written",
                    "name a file in an existing, writable folder");
        }
    }

    private static String shown(Object figure) {
        return figure instanceof Double number ? String.format(Locale.ROOT, "%,.3f", number) : figure.toString();
    }

    private List<Benchmark> chosen() {
        List<Benchmark> all = all();
        if (names.isEmpty()) {
            return all.stream()
                    .filter(benchmark -> !(benchmark instanceof CloudBenchmark
                            || benchmark instanceof ScaleBenchmark
                            || benchmark instanceof BatchBenchmark
                            || benchmark instanceof FederationBenchmark
                            || benchmark instanceof CampaignBenchmark
                            || benchmark instanceof PythonBenchmark
                            || benchmark instanceof ProofsBenchmark
                            || benchmark instanceof InstallBenchmark
                            || benchmark instanceof ServingBenchmark
                            || benchmark instanceof QuantizedBenchmark
                            || benchmark instanceof HeadsBenchmark
                            || benchmark instanceof SettlementBenchmark))
                    .toList();
        }
        return names.stream()
                .map(name -> all.stream()
                        .filter(m -> m.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new UserError(
                                "BENCH_UNKNOWN",
                                "there is no benchmark '" + name + "'",
                                "choose of "
                                        + String.join(
                                                ", ",
                                                all.stream()
                                                        .map(Benchmark::name)
                                                        .toList()))))
                .toList();
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
