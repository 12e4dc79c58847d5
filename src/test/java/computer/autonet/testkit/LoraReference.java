package computer.autonet.testkit;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Compares a model's outputs and the gradient of its LoRA adapter with those of transformers. */
public final class LoraReference {
    private final ParameterLayout layout;
    private final Safetensors results;

    /** The script describes the kinds of {@code output}. */
    public LoraReference(
            Path scratch, Path model, String output, List<int[]> sequences, ParameterLayout layout, float[] parameters)
            throws IOException, InterruptedException {
        List<NamedTensor> adapter = layout.slots().stream()
                .map(slot -> new NamedTensor(
                        slot.name(), slot.shape(), slot.read(parameters).values()))
                .toList();
        Path file = Files.write(
                scratch.resolve("reference.safetensors"),
                Safetensors.write(
                        adapter,
                        Map.of(
                                "folder",
                                model.toString(),
                                "output",
                                output,
                                "ids",
                                JSON.writeValueAsString(sequences))));
        PythonPeer.run(Path.of("src/test/python/lora_reference.py"), file.toString());
        this.layout = layout;
        this.results = Safetensors.open(file);
    }

    public void assertSame(float[] output, float[] gradient) {
        assertClose("output", output, results.tensor("output").values());
        float[] expected = new float[layout.size()];
        layout.slots()
                .forEach(
                        slot -> slot.addTo(expected, results.tensor(slot.name()).values()));
        assertClose("gradient", gradient, expected);
    }

    private static void assertClose(String what, float[] actual, float[] expected) {
        assertThat(actual).hasSameSizeAs(expected);
        float largest = 0;
        float difference = 0;
        for (int i = 0; i < actual.length; i++) {
            largest = Math.max(largest, Math.abs(expected[i]));
            difference = Math.max(difference, Math.abs(actual[i] - expected[i]));
        }
        System.out.println(what + ": largest difference " + difference + " of " + largest);
        assertThat(difference).as(what).isLessThan(1e-4f * largest);
    }
}
