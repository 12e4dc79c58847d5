package computer.autonet.app.bench;

import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Predictions and a cross-validation from Python, beside another checkout. A script of the tests does the measuring. */
record PythonBenchmark(Optional<Path> baseline) implements Benchmark {
    @Override
    public String name() {
        return "python";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        if (baseline.isPresent() && !Files.isDirectory(baseline.get().resolve("sdk/python"))) {
            throw new UserError(
                    "FLAG_INVALID", "--baseline " + baseline.get() + " has no Python SDK", "name a checkout");
        }
        var arguments = new ArrayList<>(
                List.of("compare", scratch.toString(), CheckoutScript.home().toString()));
        baseline.ifPresent(checkout -> arguments.add(checkout.toString()));
        return CheckoutScript.figures(
                interpreter(),
                "sdk_benchmark.py",
                arguments,
                "if a package is missing, run src/test/install-sdks or set AUTONET_PYTHON");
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
