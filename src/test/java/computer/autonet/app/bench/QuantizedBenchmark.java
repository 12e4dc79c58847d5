package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Measures {@code serve --quantize} beside llama.cpp, with a script that takes the quantization, a scratch folder and models. */
record QuantizedBenchmark(String name, String script, Quantization quantization, List<String> models)
        implements Benchmark {
    private static final String MODEL = "HuggingFaceTB/SmolLM2-1.7B-Instruct";
    private static final long MAX_SHARD_BYTES = 5L << 30;
    private static final String INSTALL = "python3 -m venv ~/.cache/autonet/llama-cpp"
            + " && ~/.cache/autonet/llama-cpp/bin/pip install llama-cpp-python gguf 'tokenizers<1'";

    /** The first start, memory and speed. */
    static QuantizedBenchmark speed(Quantization quantization) {
        return new QuantizedBenchmark(quantization.toString(), "quantized_benchmark.py", quantization, List.of(MODEL));
    }

    /** The rise of the loss. */
    static QuantizedBenchmark loss() {
        return new QuantizedBenchmark(
                "int4-loss", "quantized_loss.py", Quantization.INT4, List.of(MODEL, "HuggingFaceTB/SmolLM3-3B"));
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(quantization.toString(), scratch.toString()));
        for (String model : models) {
            arguments.add(model + "=" + download(model));
        }
        return besideLlamaCpp(script, arguments);
    }

    static SortedMap<String, Object> besideLlamaCpp(String script, List<String> arguments)
            throws IOException, InterruptedException {
        return CheckoutScript.figures(interpreter(), script, arguments, "if llama.cpp is missing, run " + INSTALL);
    }

    private static String interpreter() {
        Path environment = Path.of(System.getProperty("user.home"), ".cache/autonet/llama-cpp/bin/python");
        return Files.isExecutable(environment) ? environment.toString() : PyTorchPeer.interpreter();
    }

    /** Other processes load the model, so it need not fit in this heap. */
    static Path download(String model) throws IOException {
        var hub = new ModelHub(System.getenv(), System.err::println);
        hub.file(model, ModelHub.TOKENIZER);
        hub.optionalFile(model, ChatTokenizer.CONFIG, 1 << 20);
        Optional<Path> index = hub.optionalFile(model, ModelHub.WEIGHTS + ".index.json", 1 << 20);
        if (index.isPresent()) {
            for (JsonNode shard : JSON.readTree(index.get().toFile()).path("weight_map")) {
                if (hub.optionalFile(model, shard.asText(), MAX_SHARD_BYTES).isEmpty()) {
                    throw new IOException(model + " lacks " + shard);
                }
            }
        } else {
            hub.file(model, ModelHub.WEIGHTS);
        }
        return hub.file(model, ModelHub.CONFIG).resolveSibling("");
    }
}
