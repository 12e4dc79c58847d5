package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import computer.autonet.base.Bytes;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.Quantization;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** LLAMA-22 on a real model in int4. It prints the CPU time of sampling replies, and of checking them. */
@Tag("models")
@Tag("computing")
class OnePassCheckTest {
    private static final String MODEL = System.getProperty("autonet.model", "HuggingFaceTB/SmolLM2-1.7B-Instruct");
    private static final int UNITS = 100_000;

    @Test
    void llama22SampledRepliesAreConfirmed() {
        LocalFunction local = BaseFunctions.of(MODEL, Quantization.INT4, note -> {});
        var function = (MarketFunction.Model) local.function();
        try (MarketModel model =
                ModelLoader.cpu(1).sold(function.manifest(), function.parameters(local.blobs()), local.blobs())) {
            // The first piece warms up the JVM.
            for (int rows : List.of(2, 1, 16)) {
                Bytes piece = piece(rows);
                double start = cpuSeconds();
                MarketModel.Output truth = model.answer(piece, UNITS, () -> false);
                double generated = cpuSeconds();
                assertThat(model.recompute(piece, UNITS, truth.bytes(), () -> false))
                        .isEqualTo(truth);
                System.out.printf(
                        "%d replies, %d tokens: generating %.1f s, checking %.1f s%n",
                        rows, truth.units(), generated - start, cpuSeconds() - generated);
            }
        }
    }

    private static Bytes piece(int rows) {
        return Pieces.request(IntStream.range(0, rows)
                .mapToObj(seed -> MarketJson.write(MarketJson.object()
                        .put("prompt", "The history of the lighthouse begins")
                        .put("max_tokens", 64)
                        .put("temperature", 0.8)
                        .put("seed", seed)))
                .toList());
    }

    private static double cpuSeconds() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9;
    }
}
