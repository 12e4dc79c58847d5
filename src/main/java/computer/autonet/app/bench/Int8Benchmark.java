package computer.autonet.app.bench;

import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.ml.data.text.ChatTokenizer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** The start, memory and speed of {@code serve --quantize int8} beside llama.cpp's Q8_0. */
final class Int8Benchmark implements Benchmark {
    private static final String MODEL = "HuggingFaceTB/SmolLM2-1.7B-Instruct";

    @Override
    public String name() {
        return "int8";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        // Other processes load the model, so it need not fit in this heap.
        var hub = new ModelHub(System.getenv(), System.err::println);
        hub.file(MODEL, ModelHub.CONFIG);
        hub.file(MODEL, ModelHub.TOKENIZER);
        hub.optionalFile(MODEL, ChatTokenizer.CONFIG, 1 << 20);
        Path model = hub.file(MODEL, ModelHub.WEIGHTS).resolveSibling("");
        return CheckoutScript.figures(
                LlamaCppPeer.interpreter(),
                "int8_benchmark.py",
                List.of(model.toString(), scratch.toString()),
                "if llama.cpp is missing, run " + LlamaCppPeer.INSTALL);
    }
}
