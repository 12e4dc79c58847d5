package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts the program's commands with this JVM's flags and class path, and with their caches in a scratch folder. */
record GpuCommands(Path scratch) {
    private static final String LISTENING = "listening";

    /** A running {@code serve}. */
    record Server(Process process, Path log, String url) implements AutoCloseable {
        /** The answer of {@code /v1/completions}. */
        JsonNode complete(ObjectNode request) {
            try {
                URLConnection call =
                        URI.create(url).resolve("/v1/completions").toURL().openConnection();
                call.setDoOutput(true);
                call.setRequestProperty("Content-Type", "application/json");
                JSON.writeValue(call.getOutputStream(), request.deepCopy().put("model", "m"));
                return JSON.readTree(call.getInputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException, InterruptedException {
            process.destroyForcibly().waitFor();
            requireSuccess(true, log);
        }
    }

    private ProcessBuilder command(Path log, Object... words) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "computer.autonet.app.Main"));
        Stream.of(words).map(Object::toString).forEach(command::add);
        var builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().put("XDG_CACHE_HOME", scratch.resolve("cache").toString());
        // PoCL would follow that variable, and compile its kernels again.
        builder.environment()
                .putIfAbsent(
                        "POCL_CACHE_DIR",
                        Path.of(System.getProperty("user.home"), ".cache/pocl/kcache")
                                .toString());
        return builder;
    }

    /** Runs a command to its end, and returns the elapsed seconds. */
    double seconds(Object... words) throws IOException, InterruptedException {
        Path log = Files.createTempFile(scratch, "command", ".log");
        long start = System.nanoTime();
        int status = command(log, words)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        double seconds = (System.nanoTime() - start) / 1e9;
        requireSuccess(status == 0, log);
        return seconds;
    }

    /** Returns when the server listens. */
    Server serve(Path model, String engine, String quantization) throws IOException {
        Path log = Files.createTempFile(scratch, "serve", ".log");
        Process process = command(
                        log,
                        "serve",
                        model,
                        "--name=m",
                        "--port=0",
                        "--parallel=64",
                        "--queue=100",
                        "--engine=" + engine,
                        "--quantize=" + quantization)
                .start();
        String url = process.inputReader()
                .lines()
                .filter(line -> line.startsWith(LISTENING))
                .map(line -> line.substring(LISTENING.length()).strip())
                .findFirst()
                .orElse("");
        requireSuccess(!url.isEmpty(), log);
        return new Server(process, log, url);
    }

    /** After a fault the CPU takes over, and its time and bytes must not count as the device's. */
    private static void requireSuccess(boolean succeeded, Path log) throws IOException {
        String text = Files.readString(log);
        if (!succeeded || text.contains("device is disabled")) {
            throw new UserError("PROGRAM_FAILED", "a command said: " + text.strip(), "run device check");
        }
    }
}
