package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.evaluation.LinearProbe;
import computer.autonet.ml.evaluation.PixelFeatures;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PixelBaselineTest {
    private static final ExampleSchema.Pixels IMAGE = new ExampleSchema.Pixels(1, 8, 8);

    /** Noise, which is brighter by {@code contrast} in the second class. */
    private static EncodedExamples images(int count, int contrast, long seed) {
        return images(IMAGE, count, contrast, seed);
    }

    private static EncodedExamples images(ExampleSchema.Pixels image, int count, int contrast, long seed) {
        var random = new SplittableRandom(seed);
        var images = EncodedExamples.builder(new ExampleSchema(image, new ExampleSchema.Classes(2)));
        for (int i = 0; i < count; i++) {
            byte[] pixels = new byte[image.maxBytes()];
            for (int at = 0; at < pixels.length; at++) {
                pixels[at] = (byte) (random.nextInt(100) + i % 2 * contrast);
            }
            images.addImage(pixels, i % 2);
        }
        return images.build();
    }

    @Test
    void tuningKeepsTheBaselineStrongWithAsFewLabelsAsPixels() {
        var probe = new LinearProbe(images(65, 20, 1), images(200, 20, 2));

        assertThat(probe.accuracy(images -> PixelFeatures.of(images, 1))).isGreaterThan(0.95);
    }

    @Test
    void pixelsArePooledIfThatHelps() {
        var image = new ExampleSchema.Pixels(1, 22, 22);
        var probe = new LinearProbe(images(image, 250, 3, 1), images(image, 1_000, 3, 2));

        assertThat(probe.pixelAccuracy()).isGreaterThan(probe.accuracy(images -> PixelFeatures.of(images, 1)) + 0.03);
    }

    @Test
    void aLargeImageIsDownscaledWithoutLosingItsEdge() {
        var image = new ExampleSchema.Pixels(3, 31, 29);
        byte[] pixels = new byte[image.maxBytes()];
        pixels[0] = pixels[image.width() + 1] = pixels[pixels.length - 1] = (byte) 255;
        EncodedExamples one = EncodedExamples.builder(new ExampleSchema(image, new ExampleSchema.Classes(2)))
                .addImage(pixels, 0)
                .build();

        assertThat(PixelFeatures.blockSides(image)).containsExactly(2, 4, 8, 16, 32);
        assertThat(PixelFeatures.of(one, 2)[0])
                .hasSize(3 * 16 * 15)
                .startsWith(2, 0)
                .endsWith(0, 1);
    }

    @Test
    void theReportSaysWhenTheEncoderDoesNotBeatABaseline() {
        EncodedExamples unlabelled = RandomExamples.of(new ExampleSchema(IMAGE, new ExampleSchema.Unlabelled()), 4, 1);
        var family = new JepaFamily();
        TrainableModel model = family.open(
                family.design(RandomExamples.request(unlabelled, 0), 8, true).manifest(), Map.of(), 1);
        var probe = new LinearProbe(images(4, 150, 1), images(4, 150, 2));
        var printed = new ByteArrayOutputStream();

        new EncoderMonitor(model, 1, unlabelled, Optional.of(probe))
                .reportResult(
                        Parameters.of(model.initial(1)),
                        new PrintStream(printed, true, StandardCharsets.UTF_8)::println);

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains(
                        "probe 100.0% on raw pixels; the encoder does not beat it",
                        "on the untrained encoder; the encoder does not beat it");
    }
}
