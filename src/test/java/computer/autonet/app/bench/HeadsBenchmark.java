package computer.autonet.app.bench;

import computer.autonet.ml.hub.PretrainedModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    static final HeadsBenchmark EMBEDDINGS =
            new HeadsBenchmark("embeddings", List.of(Map.entry("short", EMBEDDER), Map.entry("long", EMBEDDER)));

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
