package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.ml.training.cpu1.Pins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** The whole {@code train} command on a million rows, beside pandas and LightGBM. A script of the tests does the measuring. */
final class LargeJobBenchmark {
    private static final long MAX_ROWS = 1_000_000;

    /** The default of ten seconds gives all rows; less is for a quick check. */
    private static final long ROWS_PER_SECOND = 100_000;

    private LargeJobBenchmark() {}

    /** Without Python's packages, the figures are left out. */
    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        Path script = Path.of(System.getProperty("autonet.home", ""), "src/test/python/large_job.py")
                .toAbsolutePath();
        var builder = new ProcessBuilder(
                        PyTorchPeer.interpreter(),
                        script.toString(),
                        Files.createTempDirectory(scratch, "large").toString(),
                        "--rows=" + Math.min(MAX_ROWS, ROWS_PER_SECOND * seconds))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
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
                : leftOut("it failed as shown above; it needs AUTONET_PYTHON with lightgbm, pandas and scikit-learn");
    }

    private static SortedMap<String, Object> leftOut(String reason) {
        System.err.println("the large job is left out: " + reason);
        return new TreeMap<>();
    }
}
