package computer.autonet.app.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import computer.autonet.app.settings.UserError;
import computer.autonet.cli.common.OutputOptions;
import computer.autonet.cli.common.TimeConverters;
import computer.autonet.protocol.law.Unit;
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
import java.util.SortedMap;
import java.util.concurrent.Callable;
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
        description = "Measure this build on this machine, each figure after a warm-up.",
        footer = {
            "Example: autonet bench yuma fedavg --seconds 5",
            "",
            "submit       signed messages per second by the node's own channel to the journal; then verify",
            "submit-grpc  the same over gRPC on loopback, with the clients in a process of their own",
            "process      signed messages per second that one process takes",
            "rows         an entry of a process with 1,000 rows and of one with 1,000,000",
            "yuma         an epoch of 256 coordinators and 1,024 solvers",
            "fedavg       averaging",
            "replay       processor time of a training, and of a seat's check of some of its segments",
            "train        matrix products and a LoRA step beside PyTorch, two threads, and the cost of verification",
            "erasure      parity of 10 shards of 1 MiB",
            "blobs        a file of up to 1 GiB to a node and back, beside a copy on disk",
            "programs     messages to users' programs: taken, answered, a cold start, and beside greedy ones",
            "votes        100,000 members vote on one proposal",
            "proposals    1,000 members propose a payment each, at once",
            "rounds       rounds per minute with training removed, and in a JVM that has just started",
            "overhead     what a round takes beside training, in percent of it, and where the demo's time goes;",
            "             docs/flower.py prints the same of Flower"
        })
public final class BenchCommand implements Callable<Integer> {
    /** Made when they are asked for: the program's help needs none of them. */
    private List<Benchmark> all() {
        return List.of(
                new SubmitBenchmark(false),
                new SubmitBenchmark(true),
                new OneProcess(),
                new Rows(),
                new Yuma(),
                new Averaging(),
                new Replaying(),
                new Erasure(),
                new Spreading(),
                new ProgramMessages(),
                new Votes(),
                new Proposals(),
                new Rounds(),
                new Overhead(phase()),
                new TrainingBenchmark());
    }

    private Duration phase() {
        try {
            return phase == null ? Duration.ZERO : Duration.ofMillis(Unit.TIME.parse(phase));
        } catch (IllegalArgumentException e) {
            throw new UserError("FLAG_INVALID", "--phase " + phase, "write a time such as 10s", e);
        }
    }

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "What to measure; default: everything.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seconds",
            converter = TimeConverters.Seconds.class,
            paramLabel = "N",
            defaultValue = "10",
            description = "How long each is measured, 1 to 120, after a warm-up (default: ${DEFAULT-VALUE}).")
    private long seconds = 10;

    @Option(
            names = "--phase",
            paramLabel = "TIME",
            description = "For overhead: solvers train for so long in each round, 1s to 30s, by more steps on the same "
                    + "data. Default: as in the demo, a fraction of a second.")
    @Nullable
    private String phase;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws Exception {
        if (seconds < 1 || seconds > 120) {
            throw new UserError("FLAG_INVALID", "--seconds " + seconds, "ask for 1 to 120");
        }
        List<Benchmark> chosen = chosen();
        if (phase != null && chosen.stream().noneMatch(Overhead.class::isInstance)) {
            throw new UserError("FLAG_INVALID", "--phase without overhead", "add overhead, or leave it out");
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
            System.out.println(new ObjectMapper()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .writeValueAsString(results));
        }
        return 0;
    }

    private static String shown(Object figure) {
        return figure instanceof Double number ? String.format(Locale.ROOT, "%,.3f", number) : figure.toString();
    }

    private List<Benchmark> chosen() {
        List<Benchmark> all = all();
        if (names.isEmpty()) {
            return all;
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
