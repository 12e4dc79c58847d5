package computer.autonet.ml.model.bert;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KERNEL-08 */
class PretrainedEncoderTest {
    private static final String CONFIG = """
            {"model_type": "bert", "num_hidden_layers": 1, "hidden_size": 8, "num_attention_heads": 2, "hidden_act": "gelu",
             "intermediate_size": 16, "vocab_size": 100, "max_position_embeddings": 12, "type_vocab_size": 1}
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writeModel() throws IOException {
        Files.writeString(folder.resolve("config.json"), CONFIG);
        writeWeights(name -> name);
    }

    private void writeWeights(UnaryOperator<String> rename) throws IOException {
        var random = new SplittableRandom(1);
        List<NamedTensor> tensors = new ArrayList<>();
        BertConfig.parse(JSON.readTree(CONFIG))
                .shape()
                .tensors()
                .forEach((name, shape) -> tensors.add(new NamedTensor(
                        rename.apply(name.replace("weight.0", "weight")),
                        shape,
                        FloatMatrix.uniform(1, Arrays.stream(shape).reduce(1, Math::multiplyExact), 1, random)
                                .values())));
        Files.write(folder.resolve("model.safetensors"), Safetensors.write(tensors, Map.of()));
    }

    private ModelManifest design() {
        return new BertFamily()
                .design(new ModelFamily.Request(
                        Map.of(), SampleModel.FROZEN_TEXT.examples(4), 4, Optional.of(folder), 0))
                .manifest();
    }

    @Test
    void legacyTensorNamesAndOtherEncodingsGiveTheSameModel() throws IOException {
        ModelManifest clean = design();
        writeWeights(name -> "bert." + name.replace("Norm.weight", "Norm.gamma").replace("Norm.bias", "Norm.beta"));
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(folder.resolve("config.json"), "\ufeff" + CONFIG.replace("\n", "\r\n"), charset);
            assertThat(design()).isEqualTo(clean);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bert | electra | architecture 'electra' is not supported; use a BERT-family encoder (bert, distilbert, modernbert, mpnet, roberta, xlm-roberta)
            gelu | relu | hidden_act 'relu' is not supported
            16 | 32 | tensor 'encoder.layer.0.intermediate.dense.weight' has shape [16, 8], but the model needs [32, 8]
            layers": 1 | layers": 2 | no tensor 'encoder.layer.1.attention.self.query.weight'
            layers": 1 | layers": 2000000000 | 1 to 48 are supported
            hidden_size | size | no whole number for hidden_size
            } | , | not valid JSON
            """)
    void anUnsupportedOrMismatchingConfigIsRefusedByName(String from, String to, String message) throws IOException {
        Files.writeString(folder.resolve("config.json"), CONFIG.replace(from, to));
        assertThatThrownBy(this::design).isInstanceOf(TrainingException.class).hasMessageContaining(message);
    }

    @Test
    void aTruncatedOrMissingWeightsFileIsNamed() throws IOException {
        Path file = folder.resolve("model.safetensors");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 40));
        assertThatThrownBy(this::design)
                .hasMessageContaining("truncated in tensor 'encoder.layer.0.output.LayerNorm.weight'");
        Files.delete(file);
        assertThatThrownBy(this::design).hasMessageContaining("model.safetensors is missing");
    }

    @Test
    void aWorkerRefusesBlobsThatLackATensor() {
        assertThatThrownBy(() -> new BertFamily().open(design(), Map.of(), 1))
                .hasMessageContaining("lack tensor 'embeddings.word");
    }
}
