package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.PRETTY_JSON;

import computer.autonet.cli.ClientCommands;
import computer.autonet.port.training.Quantization;
import computer.autonet.support.UserError;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./autonet bench}: measures this build on this machine. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmark this build on this machine. Each measurement follows a warm-up.",
        footer = {
            "Example: autonet bench train --part small --seconds 15",
            "",
            "submit-grpc  signed messages per second over gRPC on loopback, with the clients in a separate JVM",
            "train        matrix products, training steps and generation beside PyTorch; verification cost",
            "int8, int4   SmolLM2-1.7B with quantized weights beside llama.cpp: first start, memory and speed;",
            "             needs Linux and 8 GB of disk",
            "start        serve's second start beside llama.cpp's, one pair of starts per two --seconds;",
            "             needs Linux and 8 GB of disk",
            "int4-loss    loss of two models with 4-bit weights beside llama.cpp's Q4_0; needs Linux,",
            "             the data, 12 GB of memory and 25 GB of disk",
            "heads        predict with a reranker and a classifier beside ONNX Runtime, 200 rows per",
            "             --seconds; downloads them",
            "embeddings   the same with MiniLM, on five kinds of text; needs the data and 5 minutes",
            "gpu          predict, serve and a LoRA step with --engine gpu, beside the CPU's bytes and PyTorch's",
            "             speed; random weights, 30 GB of disk and a card with 40 GB",
            "federation   secure sums on Adult beside Flower's SecAgg+; needs the data",
            "study        a federation's MLP and trees on six tables beside pooled LightGBM; needs the data",
            "explain      SHAP values of trees beside LightGBM's",
            "bounty       pay for data on five sets; needs the data",
            "interfaces   each feature through the command, Python, Java and HTTP, beside a peer; needs Linux",
            "install      pip and a first model beside LightGBM's",
            "history      restart, joining, checkpoint, train and backup after 50 and 500 simulated projects",
            "scale        simulated speedup of 4 to 16 solvers and of a search; 5 minutes",
            "inference    CPU time of paid and free inference; heap over 10,000 requests per --seconds",
            "batch        infer --input on 8 and 16 emulated machines beside predict; needs root and hours",
            "cloud        lazy start from up to 1 GiB; heap over 10,000 requests per --seconds",
            "overlay      hops and delivery among 100,000 simulated nodes, also when some fail or drop messages",
            "settle       gas and rounds per minute with a bridge; 3 minutes and needs npm"
        })
public final class Benchmarks implements Callable<Integer> {
    /** The launcher passes the whole command line, which starts with {@code bench}. */
    public static void main(String[] arguments) {
        var line = new CommandLine(CommandSpec.create().name("autonet")).addSubcommand(new Benchmarks());
        System.exit(ClientCommands.execute(ClientCommands.shape(line), arguments));
    }

    private List<Benchmark> all() {
        String divided = Stream.of("train", "scale", "federation", "batch", "embeddings", "gpu", "start", "interfaces")
                .filter(names::contains)
                .findFirst()
                .orElse("train");
        Function<String, List<String>> partsOf = name -> name.equals(divided) ? parts : List.of();
        return List.of(
                new SubmitBenchmark(),
                new InferenceBenchmark(),
                new CloudBenchmark(),
                new OverlayBenchmark(),
                new SettlementBenchmark(),
                QuantizedBenchmark.speed(Quantization.INT8),
                QuantizedBenchmark.speed(Quantization.INT4),
                QuantizedBenchmark.loss(),
                new StartBenchmark(partsOf.apply("start")),
                HeadsBenchmark.HEADS,
                HeadsBenchmark.embeddings(partsOf.apply("embeddings")),
                new GpuBenchmark(partsOf.apply("gpu")),
                new InterfacesBenchmark(Optional.ofNullable(checkout), partsOf.apply("interfaces")),
                new InstallBenchmark(),
                new BatchBenchmark(partsOf.apply("batch")),
                CampaignBenchmark.HISTORY,
                CampaignBenchmark.STUDY,
                CampaignBenchmark.EXPLAIN,
                CampaignBenchmark.BOUNTY,
                new FederationBenchmark(partsOf.apply("federation")),
                new ScaleBenchmark(partsOf.apply("scale"), chart),
                new TrainingBenchmark(partsOf.apply("train")));
    }

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "What to measure.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seconds",
            converter = TimeConverters.Seconds.class,
            paramLabel = "N",
            defaultValue = "10",
            description = "Seconds per benchmark after the warm-up, 1 to 120 (default: ${DEFAULT-VALUE}).")
    private long seconds = 10;

    @Option(
            names = "--part",
            paramLabel = "NAME",
            split = ",",
            description =
                    "For train: measure only these of language, grpo, onnx, vision, trees, encoder, network, small and large, or one large table such as large-wide. For scale: of search, rounds, steps and curve. For federation: of local, deployed and many. For batch: a job and its workers, such as embed-8 or generate-16. For embeddings: of queries, passages, speeches, words and logs. For gpu: of bert, bert-int8, minilm, decoder, lora and peers, and tiny for small models. For start: of small, medium, large and chat. For interfaces: features, such as predict or embed.")
    private List<String> parts = new ArrayList<>();

    @Option(
            names = "--chart",
            paramLabel = "FILE",
            description = "For scale: also write the speedup curve to this SVG file.")
    @Nullable
    private Path chart;

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description = "For interfaces: measure this checkout's program and SDK instead.")
    @Nullable
    private Path checkout;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws Exception {
        if (seconds < 1 || seconds > 120) {
            throw new UserError("FLAG_INVALID", "--seconds " + seconds, "ask for 1 to 120");
        }
        List<Benchmark> chosen = chosen();
        if (!parts.isEmpty()
                && !names.contains("scale")
                && !names.contains("batch")
                && !names.contains("embeddings")
                && !names.contains("gpu")
                && !names.contains("start")
                && !names.contains("interfaces")
                && !names.contains("federation")
                && chosen.stream().noneMatch(TrainingBenchmark.class::isInstance)) {
            throw new UserError("FLAG_INVALID", "--part without train", "add train or scale, or leave it out");
        }
        if (checkout != null && !names.contains("interfaces")) {
            throw new UserError("FLAG_INVALID", "--checkout without interfaces", "add interfaces, or leave it out");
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
