package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;

/** llama.cpp in a Python process, which runs the workloads of {@link ServingBenchmark} without HTTP or a tokenizer. */
final class LlamaCppPeer implements AutoCloseable {
    static final String INSTALL = "python3 -m venv ~/.cache/autonet/llama-cpp"
            + " && ~/.cache/autonet/llama-cpp/bin/pip install llama-cpp-python gguf 'tokenizers<1'";

    private static final String SCRIPT = "llama_cpp_peer.py";

    /** As in the script. */
    private static final List<String> VARIANTS =
            List.of("F16", "F16, flash attention", "BF16", "BF16, flash attention");

    private final PyTorchPeer python;
    private final double interpreterMegabytes;
    private final int variant;

    private LlamaCppPeer(PyTorchPeer python, int variant) throws IOException {
        this.python = python;
        this.interpreterMegabytes =
                LanguageBenchmark.peakMegabytes(python.process().toHandle()).orElse(0);
        this.variant = variant;
    }

    /** Converts a Hugging Face folder and finds the fastest variant in one process, and loads that in another. */
    static LlamaCppPeer start(Path model, Path scratch, int threads) throws IOException {
        int variant;
        try (PyTorchPeer converter = python(scratch)) {
            variant = (int) call(converter, "choose_variant", model.toString(), scratch.toString(), threads);
        }
        var peer = new LlamaCppPeer(python(scratch), variant);
        try {
            call(peer.python, "load", scratch.toString(), variant, threads);
        } catch (IOException e) {
            peer.close();
            throw e;
        }
        return peer;
    }

    static String interpreter() {
        Path environment = Path.of(System.getProperty("user.home"), ".cache/autonet/llama-cpp/bin/python");
        return Files.isExecutable(environment) ? environment.toString() : PyTorchPeer.interpreter();
    }

    private static PyTorchPeer python(Path scratch) throws IOException {
        return PyTorchPeer.start(interpreter(), Files.createTempDirectory(scratch, "peer"), SCRIPT);
    }

    private static double call(PyTorchPeer python, Object... request) throws IOException {
        return python.seconds(JSON.writeValueAsString(request));
    }

    String description() {
        return "llama-cpp-python " + python.version() + ", " + VARIANTS.get(variant);
    }

    /** The seconds for new sequences in one batch. */
    double streams(int count, int promptTokens, int newTokens) throws IOException {
        return call(python, "streams", count, promptTokens, newTokens);
    }

    /** The seconds until the next token after more prompt tokens for the first sequence. */
    double extend(int promptTokens) throws IOException {
        return call(python, "extend", 1, promptTokens, 1);
    }

    /** The peak resident memory, less what Python had before it loaded the model. */
    OptionalDouble peakMegabytes() throws IOException {
        return LanguageBenchmark.peakMegabytes(python.process().toHandle()).stream()
                .map(total -> total - interpreterMegabytes)
                .findFirst();
    }

    @Override
    public void close() {
        python.close();
    }
}
