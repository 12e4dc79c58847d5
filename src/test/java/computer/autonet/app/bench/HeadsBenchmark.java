package computer.autonet.app.bench;

import computer.autonet.ml.hub.PretrainedModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Text encoders in {@code predict}, from the command to its file, beside ONNX Runtime in float32 and at 8 bits.
 *
 * @param jobs each job of heads_benchmark.py with its model
 */
record HeadsBenchmark(String name, List<Map.Entry<String, String>> jobs) implements Benchmark {
    private static final String EMBEDDER = "sentence-transformers/all-MiniLM-L6-v2";

    static final HeadsBenchmark HEADS = new HeadsBenchmark(
            "heads",
            List.of(
                    Map.entry("rerank", "cross-encoder/ms-marco-MiniLM-L6-v2"),
                    Map.entry("classify", "distilbert/distilbert-base-uncased-finetuned-sst-2-english")));

    /** Embeds the named inputs, or all if none is named. */
    static HeadsBenchmark embeddings(List<String> parts) {
        Set<String> inputs = new LinkedHashSet<>(List.of("queries", "passages", "speeches", "words", "logs"));
        Benchmark.retainParts("embeddings", inputs, parts);
        return new HeadsBenchmark(
                "embeddings",
                inputs.stream().map(input -> Map.entry(input, EMBEDDER)).toList());
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of(CheckoutScript.launcher(), scratch.toString(), Integer.toString(seconds)));
        jobs.forEach(job -> arguments.add(job.getKey() + "=" + folder(job.getValue())));
        return CheckoutScript.figures(
                PyTorchPeer.interpreter(),
                "heads_benchmark.py",
                arguments,
                "set AUTONET_PYTHON to a Python with the packages of src/test/python/requirements.txt");
    }

    private static String folder(String model) {
        return PretrainedModel.fetch(model, System.err::println).toString();
    }
}
