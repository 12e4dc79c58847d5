package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.port.training.Quantization;
import java.util.List;
import org.junit.jupiter.api.Test;

/** KERNEL-18 */
class MatrixFormatsTest {
    private static List<String> matricesWith8Bits(DecoderShape shape) {
        return shape.tensors().shapes().entrySet().stream()
                .filter(tensor -> tensor.getValue().length == 2)
                .map(tensor -> tensor.getKey())
                .filter(name -> MatrixFormats.of(Quantization.INT4, shape, name).orElseThrow() == WeightFormat.INT8)
                .toList();
    }

    @Test
    void tiedEmbeddingsAndValuesKeep8Bits() {
        assertThat(matricesWith8Bits(new DecoderShape(1, 64, 2, 2, 32, 128, 99, 8, 1e-5f, true, false)))
                .containsExactly("model.embed_tokens.weight", "model.layers.0.self_attn.v_proj.weight");
    }

    @Test
    void sharedKeysKeep8BitsAndUntiedEmbeddingsDoNot() {
        assertThat(matricesWith8Bits(new DecoderShape(1, 64, 2, 1, 32, 128, 99, 8, 1e-5f, false, false)))
                .containsExactly(
                        "model.layers.0.self_attn.k_proj.weight",
                        "model.layers.0.self_attn.v_proj.weight",
                        "lm_head.weight");
    }

    @Test
    void gpt2Keeps8BitsForBothEmbeddings() {
        var shape = new DecoderShape(1, 16, 2, 2, 8, 16, 99, 8, 1e-5f, true, true, Architecture.GPT2, 0);
        assertThat(matricesWith8Bits(shape)).containsExactly("transformer.wpe.weight", "transformer.wte.weight");
    }
}
