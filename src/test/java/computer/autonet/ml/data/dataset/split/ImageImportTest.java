package computer.autonet.ml.data.dataset.split;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.image.ImageDecoder;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.Resampling;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.GreyImages;
import computer.autonet.testkit.IdxFiles;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageImportTest {
    @TempDir
    Path temp;

    private static byte[] encode(BufferedImage image, String format) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(image, format, bytes);
        return bytes.toByteArray();
    }

    private static byte[] noise(int width, int height, String format) throws IOException {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        image.setRGB(
                0,
                0,
                width,
                height,
                new SplittableRandom(width).ints((long) width * height).toArray(),
                0,
                width);
        return encode(image, format);
    }

    private Path write(String name, byte[] content) throws IOException {
        Files.createDirectories(temp.resolve(name).resolveSibling(""));
        return Files.write(temp.resolve(name), content);
    }

    private List<BlobId> fingerprint(String folder) {
        return TableImportTest.fingerprint(temp.resolve(folder), ReadOptions.DEFAULTS, 1);
    }

    @Test
    void data09NamesAndSystemFilesDoNotChangeTheExamples() throws IOException {
        for (int i = 0; i < 12; i++) {
            String format = i % 3 == 0 ? "png" : "jpg";
            byte[] image = noise(10 + 7 * i, 40, format);
            write("clean/" + i % 2 + "/" + i + "." + format, image);
            write("saved/train/" + i % 2 + "/more/IMG " + (99 - i) + "." + format.toUpperCase(Locale.ROOT), image);
        }
        for (String junk : List.of(".DS_Store", "0/Thumbs.db", "1/._a.jpg", "__MACOSX/0/a.png", "notes.txt")) {
            write("saved/train/" + junk, new byte[] {1});
        }
        write("saved/val/1/b.png", noise(6, 5, "png"));
        write("saved/test/1/a.png", noise(5, 5, "png"));
        assertThat(fingerprint("saved")).isEqualTo(fingerprint("clean"));
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            DataAnalysis analysis = importer.analyze(temp.resolve("saved"), () -> temp);
            assertThat(analysis.description().get(0)).endsWith("folders not used for training: test, val");
            assertThat(analysis.schema().input()).isEqualTo(new ExampleSchema.Pixels(3, 32, 32));
            assertThat(importer.split(analysis, Optional.empty(), 1, 3).testCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void data09EveryExifOrientationIsTurnedUpright() throws IOException {
        var blocks = new BufferedImage(24, 16, BufferedImage.TYPE_BYTE_GRAY);
        IntStream.range(0, 24 * 16)
                .forEach(i -> blocks.getRaster().setSample(i % 24, i / 24, 0, 20 * (1 + i % 24 / 8 + i / 192 * 3)));
        byte[] jpeg = encode(blocks, "jpg");
        List<String> upright = List.of("123456", "321654", "654321", "456123", "142536", "415263", "635241", "362514");
        for (short orientation = 1; orientation <= 8; orientation++) {
            ByteBuffer file = ByteBuffer.allocate(jpeg.length + 36)
                    .put(jpeg, 0, 2)
                    .putInt(0xFFE10022)
                    .put("Exif\0\0MM\0*".getBytes(StandardCharsets.US_ASCII))
                    .putInt(8)
                    .putShort((short) 1)
                    .putInt(0x01120003)
                    .putInt(1)
                    .putShort(orientation)
                    .put(new byte[6])
                    .put(jpeg, 2, jpeg.length - 2);
            byte[] pixels = ImageDecoder.decode(
                    write("a.jpg", file.array()),
                    orientation > 4 ? new PixelGrid(1, 3, 2) : new PixelGrid(1, 2, 3),
                    Optional.empty(),
                    loss -> {});
            assertThat(IntStream.range(0, 6)
                            .mapToObj(i -> "" + Math.round(pixels[i] / 20f))
                            .collect(Collectors.joining()))
                    .isEqualTo(upright.get(orientation - 1));
            assertSameCropAsUpright(
                    write("a.jpg", file.array()),
                    orientation > 4 ? new PixelGrid(1, 24, 16) : new PixelGrid(1, 16, 24));
        }
    }

    /** VISION-03: the margins of 1 and 9 pixels are odd, so a mirrored crop would be off by one. */
    private static void assertSameCropAsUpright(Path file, PixelGrid whole) {
        byte[] upright = ImageDecoder.decode(file, whole, Optional.empty(), loss -> {});
        byte[] crop = ImageDecoder.decode(
                file,
                new PixelGrid(3, 15, 15),
                Optional.empty(),
                Optional.of(new Resampling(true, 16, false)),
                loss -> {});
        int corner = (whole.height() - 15) / 2 * whole.width() + (whole.width() - 15) / 2;
        assertThat(IntStream.range(0, 15 * 15))
                .allMatch(i -> crop[i] == upright[corner + i / 15 * whole.width() + i % 15]);
    }

    @Test
    void pixelsAreAveragedByAreaOnAWhiteBackground() throws IOException {
        var image = new BufferedImage(3, 1, BufferedImage.TYPE_INT_ARGB);
        image.setRGB(0, 0, 3, 1, new int[] {0xFF1E0000, 0xFF003C00, 0}, 0, 3);
        assertThat(ImageDecoder.decode(
                        write("a.png", encode(image, "png")), new PixelGrid(3, 1, 2), Optional.empty(), loss -> {}))
                .containsExactly(20, 170, 20, 190, 0, 170);
    }

    @Test
    void damagedAndOversizedImagesAreRefusedByName() throws IOException {
        byte[] png = noise(64, 64, "png");
        byte[] jpeg = noise(64, 64, "jpg");
        write("set/a/good.png", png);
        assertThatThrownBy(() -> fingerprint("set")).hasMessageContaining("single class, 'a'");
        byte[] flipped = png.clone();
        flipped[500] ^= 1;
        for (byte[] bad : List.of(
                Arrays.copyOf(png, 900),
                Arrays.copyOf(jpeg, jpeg.length / 2),
                flipped,
                new byte[0],
                Arrays.copyOf(noise(8, 8, "bmp"), 100))) {
            Path file = write("set/b/bad.jpg", bad);
            assertThatThrownBy(() -> fingerprint("set")).hasMessageStartingWith("DATASET_MALFORMED: " + file);
        }
        write(
                "set/b/bad.jpg",
                ByteBuffer.wrap(png.clone())
                        .putInt(16, 30_000)
                        .putInt(20, 30_000)
                        .array());
        assertThatThrownBy(() -> fingerprint("set")).hasMessageContaining("bad.jpg has more than 120,000,000 pixels");
        write("set/loose.png", png);
        assertThatThrownBy(() -> fingerprint("set")).hasMessageContaining("loose.png is not in a class folder");
    }

    @Test
    void idxImagesKeepTheirPixelsAndAreLimitedByTheirHeader() throws IOException {
        IdxFiles.write(temp, "train", 30, 1);
        IdxFiles.write(temp, "t10k", 12, 2);
        GreyImages test = DataSets.named(temp.toString()).test().orElseThrow();
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            EncodedExamples imported = importer.split(importer.analyze(temp, () -> temp), Optional.empty(), 1, 3)
                    .test()
                    .get(0);
            float[][] images = new float[2][test.rows() * test.cols()];
            test.copyImage(7, images[0], 0);
            imported.copyImage(7, images[1], 0);
            assertThat(images[1]).isEqualTo(images[0]);
            assertThat(imported.label(7)).isEqualTo(test.label(7));
        }
        write(
                "train-images-idx3-ubyte",
                ByteBuffer.allocate(16)
                        .putInt(0x803)
                        .putInt(2_000_000)
                        .putInt(28)
                        .putInt(28)
                        .array());
        assertThatThrownBy(() -> fingerprint("")).hasMessageContainingAll("2000000 images of 28x28", "65,536");
    }
}
