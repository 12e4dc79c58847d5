package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublishedTensorsTest {
    @Test
    void theByteRangeOfALayerInAPublishedModelBecomesASafetensorsFile() throws IOException {
        byte[] published = Parameters.of(new float[] {1, 2, 3, 4, 5}).encode();
        TensorFile model = TensorFile.ofParameters(List.of(
                new TrainableModel.TensorShape("hidden.bias", List.of(3)),
                new TrainableModel.TensorShape("head.weight", List.of(2, 1))));
        var file = new ByteArrayOutputStream();
        file.write(model.head(model.layer("head")));
        model.layer("head").forEach(tensor -> file.write(published, (int) tensor.from(), (int) tensor.size()));

        assertThat(Safetensors.read(ByteBuffer.wrap(file.toByteArray()))
                        .tensor("head.weight", 2, 1)
                        .values())
                .containsExactly(4, 5);
    }
}
