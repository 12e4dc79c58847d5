package computer.autonet.app.bench;

import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.ml.data.hub.PretrainedModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** Reranking and classifying with {@code predict}, from the command to its file, beside ONNX Runtime in float32. */
final class HeadsBenchmark implements Benchmark {
    private static final String RERANKER = "cross-encoder/ms-marco-MiniLM-L6-v2";
    private static final String CLASSIFIER = "distilbert/distilbert-base-uncased-finetuned-sst-2-english";
    private static final int ROWS_PER_SECOND = 200;

    @Override
    public String name() {
        return "heads";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        return CheckoutScript.figures(
                PyTorchPeer.interpreter(),
                "heads_benchmark.py",
                List.of(
                        CheckoutScript.launcher(),
                        scratch.toString(),
                        Integer.toString(ROWS_PER_SECOND * seconds),
                        folder(RERANKER),
                        folder(CLASSIFIER)),
                "set AUTONET_PYTHON to a Python with the packages of src/test/python/requirements.txt");
    }

    private static String folder(String model) {
        var hub = new ModelHub(System.getenv(), System.err::println);
        Path folder = PretrainedModel.fetch(model, 0, hub);
        // Also fetches the tokenizer's config, which transformers needs.
        var unused = PretrainedModel.tokenizerLimit(model, hub);
        return folder.toString();
    }
}
