package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Predictions and a cross-validation from Python, beside another checkout. A script of the tests does the measuring. */
record PythonBenchmark(Optional<Path> baseline) implements Benchmark {
    @Override
    public String name() {
        return "python";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Path home = Path.of(System.getProperty("autonet.home", "")).toAbsolutePath();
        Path script = home.resolve("src/test/python/sdk_benchmark.py");
        if (!Files.exists(script)) {
            throw new UserError("SOURCES_MISSING", "there is no " + script, "run this in a checkout of the repository");
        }
        if (baseline.isPresent() && !Files.isDirectory(baseline.get().resolve("sdk/python"))) {
            throw new UserError(
                    "FLAG_INVALID", "--baseline " + baseline.get() + " has no Python SDK", "name a checkout");
        }
        var builder = new ProcessBuilder(
                        interpreter(), script.toString(), "compare", scratch.toString(), home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        baseline.ifPresent(checkout -> builder.command().add(checkout.toString()));
        Process python = builder.start();
        byte[] figures = python.getInputStream().readAllBytes();
        if (python.waitFor() != 0) {
            throw new UserError(
                    "PROGRAM_FAILED",
                    "the measurement failed, as shown above",
                    "if a package is missing, run src/test/install-sdks or set AUTONET_PYTHON");
        }
        return JSON.readValue(figures, new TypeReference<TreeMap<String, Object>>() {});
    }

    private static String interpreter() {
        Map<String, String> variables = System.getenv();
        Path installed = Path.of(
                variables.getOrDefault("AUTONET_SDKS", System.getProperty("user.home") + "/.cache/autonet/sdks"),
                "python/bin/python");
        return variables.getOrDefault(
                "AUTONET_PYTHON", Files.isExecutable(installed) ? installed.toString() : "python3");
    }
}
