package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The scripts that benchmarks run. */
final class CheckoutScript {
    private CheckoutScript() {}

    static Path home() {
        return Path.of(System.getProperty("autonet.home", "")).toAbsolutePath();
    }

    static String launcher() {
        return home().resolve("autonet").toString();
    }

    /** Runs a script in src/test/python that prints its figures as JSON. */
    static SortedMap<String, Object> figures(String interpreter, String name, List<String> arguments, String remedy)
            throws IOException, InterruptedException {
        Path script = home().resolve("src/test/python").resolve(name);
        var builder = new ProcessBuilder(interpreter, script.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.command().addAll(arguments);
        Process python = builder.start();
        byte[] figures = python.getInputStream().readAllBytes();
        if (python.waitFor() != 0) {
            throw new UserError("PROGRAM_FAILED", "the measurement failed, as shown above", remedy);
        }
        return JSON.readValue(figures, new TypeReference<TreeMap<String, Object>>() {});
    }
}
