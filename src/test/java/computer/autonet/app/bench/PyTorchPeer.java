package computer.autonet.app.bench;

import computer.autonet.ml.training.cpu1.Pins;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A Python process that runs the training benchmark's workloads in PyTorch on request. */
record PyTorchPeer(Process process, String version) implements AutoCloseable {
    static final String SCRIPT = "pytorch_peer.py";

    /** {@code AUTONET_PYTHON}, else the environment that src/test/python/requirements.txt describes, else python3. */
    static String interpreter() {
        Path environment = Path.of(System.getProperty("user.home"), ".cache/autonet/models-python/bin/python");
        return System.getenv()
                .getOrDefault("AUTONET_PYTHON", Files.isExecutable(environment) ? environment.toString() : "python3");
    }

    /** Throws an exception with Python's last error line if the interpreter or a package is missing. */
    static PyTorchPeer start(String interpreter, Path scratch) throws IOException {
        return start(interpreter, scratch, SCRIPT);
    }

    /** Runs another script of this package, which speaks the same protocol. */
    static PyTorchPeer start(String interpreter, Path scratch, String name) throws IOException {
        Path script = scratch.resolve(name);
        Path errors = scratch.resolve("python.log");
        try (InputStream source = Objects.requireNonNull(PyTorchPeer.class.getResourceAsStream(name))) {
            Files.copy(source, script);
        }
        var builder = new ProcessBuilder(interpreter, script.toString()).redirectError(errors.toFile());
        // The launcher's settings for class cpu-1 would make PyTorch three times slower.
        builder.environment().keySet().removeAll(Pins.required().keySet());
        builder.environment().put("HF_HUB_OFFLINE", "1");
        Process process = builder.start();
        String version = process.inputReader().readLine();
        if (version == null) {
            process.destroyForcibly();
            throw new IOException(
                    Files.readString(errors).lines().reduce(interpreter + " ended", (earlier, later) -> later));
        }
        return new PyTorchPeer(process, version);
    }

    /** Runs a workload once, and returns its processor time in seconds. */
    double seconds(String workload) throws IOException {
        process.outputWriter().append(workload).append('\n').flush();
        String answer = process.inputReader().readLine();
        if (answer == null) {
            throw new IOException("the benchmark's child process ended during " + workload);
        }
        return Double.parseDouble(answer);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
