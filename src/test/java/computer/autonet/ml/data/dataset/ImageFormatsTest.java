package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.compress;
import static computer.autonet.ml.data.dataset.SampleFiles.tar;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.zip;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.split.TableImportTest;
import computer.autonet.ml.data.image.DepthSurvey;
import computer.autonet.ml.data.image.ImageDecoder;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.SampleRange;
import computer.autonet.testkit.IdxFiles;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageFormatsTest {
    @TempDir
    Path temp;

    private final List<String> notes = new ArrayList<>();

    /** The left and the right half of each channel. */
    private double[] halves(Path image, int channels, Optional<SampleRange> range) {
        notes.clear();
        byte[] pixels = ImageDecoder.decode(image, new PixelGrid(channels, 1, 2), range, notes::add);
        return IntStream.range(0, pixels.length)
                .mapToDouble(i -> pixels[i] & 0xFF)
                .toArray();
    }

    @Test
    void data09EveryFormatGivesTheSameUprightColours() {
        for (String name : List.of(
                "plain.bmp",
                "frames.gif",
                "turned.webp",
                "turned.tif",
                "cmyk.tif",
                "cmyk.jpg",
                "lossy.webp",
                "frames.webp")) {
            double tolerance = name.equals("lossy.webp") || name.endsWith("jpg") ? 3 : 0;
            assertThat(halves(FIXTURES.resolve(name), 3, Optional.empty()))
                    .as(name)
                    .containsExactly(new double[] {200, 20, 40, 20, 90, 20}, Offset.offset(tolerance));
            assertThat(notes).as(name).hasSize(name.startsWith("frames") ? 1 : 0);
        }
    }

    @Test
    void deepImagesAreScaledToTheRangeThatTheyUse() {
        for (String name : List.of("16.png", "16.tif", "32.tif", "float.tif")) {
            Path image = FIXTURES.resolve("deep-" + name);
            assertThat(DepthSurvey.range(List.of(image), () -> {})).as(name).contains(new SampleRange(1000, 3000));
            assertThat(halves(image, 1, Optional.of(new SampleRange(0, 2550)))).containsExactly(100, 255);
            assertThat(notes.toString()).contains("clipped");
        }
    }

    @Test
    void aModelWithoutARangeReadsSixteenBitsOverTheirFullScale() throws IOException {
        var image = new BufferedImage(256, 256, BufferedImage.TYPE_USHORT_GRAY);
        image.getRaster().setPixels(0, 0, 256, 256, IntStream.range(0, 1 << 16).toArray());
        Path file = temp.resolve("all.png");
        ImageIO.write(image, "png", file.toFile());
        byte[] pixels = ImageDecoder.decode(file, new PixelGrid(1, 256, 256), Optional.empty(), notes::add);
        assertThat(IntStream.range(0, pixels.length)).allMatch(i -> pixels[i] == (byte) ((i * 255 + 32_767) / 65_535));
        assertThat(notes.toString()).contains("8 bits");
        assertThat(DepthSurvey.range(List.of(file), () -> {})).isEmpty();
    }

    @Test
    void aZipOfThermalImagesKeepsItsClassesNamesAndContrast() throws IOException {
        Map<String, byte[]> files = new HashMap<>(Map.of("set/warm/phone.heic", utf8("\0\0\0\30ftypheic")));
        for (int i = 0; i < 12; i++) {
            var image = new BufferedImage(8, 8, BufferedImage.TYPE_USHORT_GRAY);
            int[] samples = new int[64];
            Arrays.fill(samples, 0, 63, 29_000 + 5 * i);
            image.getRaster().setPixels(0, 0, 8, 8, samples);
            var png = new ByteArrayOutputStream();
            ImageIO.write(image, "png", png);
            files.put("set/" + (i < 6 ? "cold/" : "warm/") + (10 + i), png.toByteArray());
        }
        Path archive = Files.write(temp.resolve("heat.zip"), zip(files));
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, notes::add)) {
            assertThat(importer.isCorpus(archive)).isFalse();
            DataAnalysis analysis = importer.fit(importer.analyze(archive, () -> temp), new int[] {1, 8, 8});
            assertThat(analysis.preprocessing().labels()).containsExactly("cold", "warm");
            float[] pixels = new float[64];
            PredictionInputs.read(archive, ReadOptions.DEFAULTS, analysis.files(), notes::add, batch -> {
                assertThat(batch.origins()).hasSize(12).startsWith("heat.zip/set/cold/10");
                batch.inputs().copyImage(5, pixels, 0);
            });
            assertThat(pixels[0]).isCloseTo(25f / 55, Offset.offset(0.003f));
        }
        assertThat(notes.toString())
                .contains("29000 to 29055", "heat.zip/set/warm/phone.heic")
                .doesNotContain(".autonet");
    }

    @Test
    void idxFilesAreDecompressedByContent() throws IOException {
        IdxFiles.write(temp, "train", 30, 1);
        IdxFiles.write(temp, "t10k", 12, 2);
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> written = Files.list(temp)) {
            for (Path file : written.toList()) {
                files.put("mnist/" + file.getFileName(), compress("zstd", Files.readAllBytes(file)));
            }
        }
        assertThat(TableImportTest.fingerprint(
                        Files.write(temp.resolve("packed"), tar(files)), ReadOptions.DEFAULTS, 1))
                .isEqualTo(TableImportTest.fingerprint(temp, ReadOptions.DEFAULTS, 1));
    }

    @Test
    void unusualSamplesAndFramesKeepTheirValues() {
        for (String name : List.of(
                "signed.tif",
                "unsigned.tif",
                "half.tif",
                "big.tif",
                "premultiplied.tif",
                "predicted.tif",
                "flat.webp",
                "alpha.webp",
                "cropped.webp",
                "infrared.tif")) {
            assertThat(halves(FIXTURES.resolve("grey-" + name), 1, Optional.empty()))
                    .as(name)
                    .containsExactly(51, 255);
        }
        assertThat(notes).containsExactly("extra channels are left out");
    }
}
