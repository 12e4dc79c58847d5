package computer.autonet.app.demo;

import computer.autonet.api.Autonet;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.progress.TrainingScreen;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code demo --self-play}: writes a tiny model and an environment to a folder, and trains on them. */
record SelfPlayDemo(DemoOptions options, Path folder, OutputOptions output) {
    int run() throws IOException {
        Path model = TinyTask.writeModel(folder.resolve("untrained"));
        Path environment = Files.writeString(folder.resolve("count.lua"), TinyTask.environment());
        List<String> arguments =
                new ArrayList<>(List.of("--environment", environment.toString(), "--model", model.toString()));
        arguments.addAll(TinyTask.OPTIONS);
        arguments.addAll(List.of(
                "--curriculum",
                "--rounds=" + options.rounds,
                "--solvers=" + options.solvers,
                "--coordinators=" + options.coordinators,
                "--seed=" + options.seed,
                "--out=" + folder.resolve("trained"),
                "--data-dir=" + folder.resolve("network")));
        if (output.json()) {
            arguments.add("--json");
        }
        PrintStream out = output.json() ? System.err : System.out;
        out.println("A model with random weights learns from rewards alone to count on from a digit: 2718 -> 9012.");
        out.println("Level N needs N right digits, and the tasks get harder as it learns. The same as a command:\n");
        out.println("  " + Program.called() + " train "
                + arguments.stream().map(Program::word).collect(Collectors.joining(" ")) + "\n");
        TrainOptions training = TrainOptions.withoutData()
                .environment(environment)
                .model(model.toString())
                .steps(TinyTask.STEPS)
                .batch(TinyTask.BATCH)
                .learningRate(TinyTask.LEARNING_RATE)
                .curriculum(true)
                .rounds(options.rounds)
                .solvers(options.solvers)
                .coordinators(options.coordinators)
                .seed(options.seed)
                .out(folder.resolve("trained"))
                .dataDir(folder.resolve("network"));
        return TrainingScreen.show(
                output, "", listener -> Autonet.train(training, listener).json());
    }
}
