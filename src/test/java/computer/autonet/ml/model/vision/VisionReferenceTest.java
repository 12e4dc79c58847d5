package computer.autonet.ml.model.vision;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.image.ImageDecoder;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.testkit.PythonPeer;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real models beside timm, transformers and onnxruntime. */
@Tag("models")
@Tag("computing")
@Timeout(900)
class VisionReferenceTest {
    @TempDir
    Path folder;

    /** VISION-01, VISION-02, VISION-03, VISION-05 */
    @ParameterizedTest
    @CsvSource({
        "timm/resnet18.a1_in1k, 224",
        "microsoft/resnet-50, 224",
        "google/vit-base-patch16-224, 224",
        "facebook/dinov2-small, 224",
        "facebook/dinov2-small, 112"
    })
    void pixelsFeaturesAndTheExportMatchTheLibraries(String name, int side) throws Exception {
        var unused = PythonPeer.interpreter();
        var backbone = new PretrainedBackbone(Optional.of(name), new ModelHub(System.getenv(), line -> {}));
        EncodedExamples images = images(backbone, side);
        var family = new VisionFamily();
        ModelFamily.Design design =
                family.design(new ModelFamily.Request(Map.of(), images, 100, Optional.of(backbone.fetch()), 0));
        var model = (CpuModel) family.open(design.manifest(), design.frozen(), 1);
        float[] head = FloatMatrix.uniform(1, design.manifest().parameterCount(), 0.05, new SplittableRandom(1))
                .values();
        Files.write(folder.resolve("model.onnx"), model.toOnnx(head).orElseThrow());

        PythonPeer.run(
                Path.of("src/test/python/vision_reference.py"),
                backbone.fetch().toString(),
                folder.toString(),
                "" + side);

        Safetensors reference = Safetensors.open(folder.resolve("reference.safetensors"));
        int[] all = IntStream.range(0, images.count()).toArray();
        float[][] pixels = new float[all.length][3 * side * side];
        Arrays.stream(all).forEach(i -> images.copyImage(i, pixels[i], 0));
        List<float[]> features = ((VisionNetwork) model.network()).features(new CpuOps(1), images, all);
        assertThat(error(name, List.of(pixels), reference.tensor("pixels"))).isLessThan(1e-6);
        assertThat(error(name, features, reference.tensor("features"))).isLessThan(1e-3);
        assertThat(error(name, features, reference.tensor("onnx.features"))).isLessThan(1e-3);
        assertThat(error(name, List.of(model.predict(head, images)), reference.tensor("onnx.probabilities")))
                .isLessThan(1e-3);
    }

    /** A wide image that shrinks and a tall one that grows, with sharp edges and noise. */
    private EncodedExamples images(PretrainedBackbone backbone, int side) throws IOException {
        PixelGrid grid = backbone.grid(Optional.of(side).filter(other -> other != 224), limit -> 1, line -> {});
        var examples = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Pixels(3, side, side), new ExampleSchema.Classes(5)));
        var random = new SplittableRandom(1);
        for (int[] size : new int[][] {{701, 433}, {75, 98}}) {
            var image = new BufferedImage(size[0], size[1], BufferedImage.TYPE_INT_RGB);
            for (int y = 0; y < size[1]; y++) {
                for (int x = 0; x < size[0]; x++) {
                    image.setRGB(x, y, ((x / 23 + y * y / 900) * 0x5B2F97) ^ (random.nextInt() & 0x1F1F1F));
                }
            }
            Path file = Files.createDirectories(folder.resolve("images/any")).resolve(examples.count() + ".png");
            ImageIO.write(image, "png", file.toFile());
            examples.addImage(
                    ImageDecoder.decode(
                            file, grid, Optional.empty(), Optional.of(backbone.resampling(grid)), loss -> {}),
                    0);
        }
        return examples.build();
    }

    /** The largest difference, relative to the largest expected element. */
    private static double error(String model, List<float[]> rows, NamedTensor expected) {
        FloatBuffer actual = FloatBuffer.allocate(expected.values().length);
        rows.forEach(actual::put);
        double difference = 0;
        double largest = 0;
        for (int i = 0; i < actual.capacity(); i++) {
            difference = Math.max(difference, Math.abs(actual.get(i) - expected.values()[i]));
            largest = Math.max(largest, Math.abs(expected.values()[i]));
        }
        System.out.println(model + ": relative error of " + expected.name() + " " + difference / largest);
        return difference / largest;
    }
}
