package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.ml.training.cpu1.Pins;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The whole {@code train} command on large tables of several kinds, beside pandas and LightGBM. A script of the tests does the measuring. */
final class LargeJobBenchmark {
    /** The default of ten seconds gives all rows; less is for a quick check. */
    private static final double FULL_SECONDS = 10;

    private LargeJobBenchmark() {}

    /**
     * Measures the named tables, or all if none is named. Tables and finished figures stay in target/bench-large. Without Python's
     * packages, the figures are left out.
     */
    static SortedMap<String, Object> measure(List<String> tables, int seconds) throws IOException {
        Path home = CheckoutScript.home();
        var builder = new ProcessBuilder(
                        PyTorchPeer.interpreter(),
                        home.resolve("src/test/python/large_job.py").toString(),
                        "--scale=" + Math.min(1, seconds / FULL_SECONDS),
                        home.resolve("target/bench-large").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.command().addAll(tables);
        builder.environment().keySet().removeAll(Pins.required().keySet());
        Process python;
        try {
            python = builder.start();
        } catch (IOException e) {
            return leftOut(e.getMessage() + "; set AUTONET_PYTHON");
        }
        byte[] figures = python.getInputStream().readAllBytes();
        return python.onExit().join().exitValue() == 0
                ? JSON.readValue(figures, new TypeReference<TreeMap<String, Object>>() {})
                : leftOut(
                        "it failed as shown above; it needs AUTONET_PYTHON with lightgbm, pandas, pyarrow and scikit-learn");
    }

    private static SortedMap<String, Object> leftOut(String reason) {
        System.err.println("the large job is left out: " + reason);
        return new TreeMap<>();
    }
}
