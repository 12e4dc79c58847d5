package computer.autonet.app.bench;

import computer.autonet.ml.training.cpu1.Pins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** The wall time of the whole {@code train} command on the penguins, beside that of a script with pandas and LightGBM. */
final class SmallJobBenchmark {
    private static final int MIN_RUNS = 3;

    private SmallJobBenchmark() {}

    /** Without Python's packages, the figures that compare with them are left out. */
    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        Path home = CheckoutScript.home();
        String launcher = CheckoutScript.launcher();
        Path penguins = home.resolve("examples/penguins.csv");
        var figures = new TreeMap<String, Object>();
        // Makes the class archive, if it is still missing.
        command(scratch, launcher, "--version").seconds();
        TrainingBenchmark.TimedRun script = command(
                scratch,
                PyTorchPeer.interpreter(),
                home.resolve("docs/baseline.py").toString(),
                penguins.toString(),
                "--label=species");
        boolean compares = works(script);
        double[] times = TrainingBenchmark.meanTimes(
                MIN_RUNS,
                seconds,
                command(scratch, launcher, "train", penguins.toString(), "--label=species"),
                command(scratch, launcher, "train", penguins.toString(), "--label=species", "--model=auto"),
                compares ? script : () -> 0);
        figures.put("smallJobMlpSeconds", times[0]);
        figures.put("smallJobSeconds", times[1]);
        if (compares) {
            figures.put("lightgbmSmallJobSeconds", times[2]);
            figures.put("smallJobMlpRatio", times[0] / times[2]);
            figures.put("smallJobRatio", times[1] / times[2]);
        }
        return figures;
    }

    /** This untimed run also fills Python's bytecode cache. */
    private static boolean works(TrainingBenchmark.TimedRun script) {
        try {
            return script.seconds() > 0;
        } catch (IOException e) {
            System.err.println("no comparison with LightGBM: " + e.getMessage()
                    + "; set AUTONET_PYTHON to a Python with lightgbm, pandas and scikit-learn");
            return false;
        }
    }

    /** Each run has a new working folder, so it finds nothing to resume. */
    static TrainingBenchmark.TimedRun command(Path scratch, String... words) {
        return () -> {
            Path folder = Files.createTempDirectory(scratch, "small");
            Path log = folder.resolve("output.txt");
            var builder = new ProcessBuilder(words)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            // The launcher limits libraries to one thread, which a user's script does not.
            builder.environment().keySet().removeAll(Pins.required().keySet());
            // Packages that were installed without bytecode would otherwise be compiled in every run.
            builder.environment().remove("PYTHONDONTWRITEBYTECODE");
            builder.environment()
                    .put(
                            "PYTHONPYCACHEPREFIX",
                            scratch.resolve("bytecode").toAbsolutePath().toString());
            long start = System.nanoTime();
            if (builder.start().onExit().join().exitValue() != 0) {
                throw new IOException(
                        Files.readString(log).lines().reduce(words[0] + " failed", (earlier, later) -> later));
            }
            return (System.nanoTime() - start) / 1e9;
        };
    }
}
