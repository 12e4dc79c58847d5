package computer.autonet.cli.project;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.GraphReport;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments and the report of {@code model check}. */
final class GraphCheckOptions {
    @Parameters(paramLabel = "FILE", description = "The ONNX model.")
    Path file = Path.of("");

    @Option(
            names = "--train",
            paramLabel = "PATTERN",
            split = ",",
            description = "The tensors to train; * stands for any text. Default: all weights.")
    List<String> patterns = new ArrayList<>();

    @Option(names = "--batch", paramLabel = "N", description = "Examples per step (default: ${DEFAULT-VALUE}).")
    int batch = GraphReport.DEFAULT_BATCH;

    @Option(
            names = "--size",
            paramLabel = "N",
            description = "The image side or the number of tokens, if the model leaves it open.")
    @Nullable
    Integer size;

    @Option(names = "--tensors", description = "Also list the tensors that --train can name.")
    boolean tensors;

    Report check(boolean json) {
        requireRange("--batch", batch, Recipe.MAX_BATCH);
        requireRange("--size", Objects.requireNonNullElse(size, 1), ExampleSchema.MAX_TOKENS);
        GraphReport graph = ModelFiles.installed()
                .checkGraph(file, new GraphReport.Intent(patterns, batch, Optional.ofNullable(size)));
        BiFunction<Long, String, Object> figure =
                (value, unit) -> json ? value : String.format(Locale.ROOT, "%,d%s", value, unit);
        Report report = new Report()
                .with("opset", graph.opset())
                .with("operators", String.join(" ", graph.operators()))
                .with("input", graph.inputShape().toString())
                .with("outputs", graph.outputs())
                .with("fixed batch", Optional.of(graph.examplesPerCall()).filter(count -> count > 1))
                .with("parameters", figure.apply(count(graph, name -> true), ""))
                .with("trainable", figure.apply(count(graph, graph.trainable()::contains), ""))
                .with("cost per example", figure.apply(graph.costPerExample(), " multiply-adds"))
                .with("cost per step", figure.apply(graph.costPerStep(), " multiply-adds for a batch of " + batch))
                .with("memory", figure.apply(json ? graph.heapBytes() : (graph.heapBytes() >> 20) + 1, " MiB of heap"));
        return !tensors
                ? report
                : report.with(
                        "tensors",
                        graph.tensors().stream()
                                .map(tensor -> new Report()
                                        .with("name", tensor.name())
                                        .with("shape", tensor.shape().toString())
                                        .with("trained", graph.trainable().contains(tensor.name())))
                                .toList());
    }

    private static long count(GraphReport graph, Predicate<String> names) {
        return graph.tensors().stream()
                .filter(tensor -> names.test(tensor.name()))
                .mapToLong(TrainableModel.TensorShape::size)
                .sum();
    }

    private static void requireRange(String flag, int value, int max) {
        if (value < 1 || value > max) {
            throw CliException.users("FLAG_INVALID", flag + " " + value + " is out of range", "give 1 to " + max);
        }
    }
}
