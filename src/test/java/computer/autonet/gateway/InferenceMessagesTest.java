package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.v1.Sample;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InferenceMessagesTest {
    private static final ExampleSchema.Input TABLE = new ExampleSchema.Features(1, List.of(3));
    private static final ExampleSchema.Input TEXT = new ExampleSchema.Tokens(9, 5);

    private static EncodedExamples read(ExampleSchema.Input input, int copies, List<Float> values, Integer... codes) {
        var model = new ModelManifest(
                "any", new ExampleSchema(input, new ExampleSchema.Classes(2_000)), Map.of(), Map.of(), Map.of(), 1, 1);
        return InferenceMessages.examples(
                model,
                Collections.nCopies(
                        copies,
                        Sample.newBuilder()
                                .addAllValues(values)
                                .addAllCodes(List.of(codes))
                                .build()));
    }

    @Test
    void gate11EveryPixelValueSurvivesTheTripAsAFloat() {
        List<Float> values = IntStream.range(0, 256).mapToObj(i -> i / 255f).toList();
        float[] image = new float[256];
        read(new ExampleSchema.Pixels(1, 16, 16), 1, values).copyImage(0, image, 0);
        assertThat(image).containsExactly(values.toArray(Float[]::new));
    }

    @Test
    void gate11SamplesMustMatchTheSchemaAndTheLimits() {
        assertThat(read(TABLE, 1, List.of(-7f), 2).category(0, 0)).isEqualTo(2);
        assertThat(read(TEXT, 1, List.of(), 8, 0).tokens(0)).containsExactly(8, 0);
        assertThatThrownBy(() -> read(TABLE, 1, List.of(), 2)).hasMessageContaining("input 0 has 0 values");
        assertThatThrownBy(() -> read(TABLE, 1, List.of(Float.NaN), 2)).hasMessageContaining("not finite");
        assertThatThrownBy(() -> read(TABLE, 1, List.of(1f), 3)).hasMessageContaining("code 0 of input 0 is 3");
        assertThatThrownBy(() -> read(TABLE, 1_000, List.of(1f), 0)).hasMessageContaining("probabilities");
        assertThatThrownBy(() -> read(TEXT, 1, List.of(), 1, -1)).hasMessageContaining("code 1 of input 0 is -1");
        assertThatThrownBy(() -> read(TEXT, 1, List.of())).hasMessageContaining("not a token sequence");
        assertThatThrownBy(() -> read(TEXT, 1_000, List.of(), 1, 2, 3, 4, 5)).hasMessageContaining("4096 tokens");
    }
}
