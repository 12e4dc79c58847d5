package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.port.file.FileFormat;
import java.awt.image.BufferedImage;
import java.awt.image.Raster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** Decodes a PNG or JPEG file, recognized by its content (DATA-09). Transparent pixels are drawn on white. */
public final class ImageDecoder {
    /** Larger images are subsampled while they are decoded, which bounds the heap that one image needs. */
    private static final int MAX_DECODED_PIXELS = 16 << 20;

    private static final Pattern DAMAGE = Pattern.compile("(?i)truncated|premature|bad huffman|instead of RST");

    private ImageDecoder() {}

    private interface Reading<T> {
        T from(ImageReader reader, int orientation) throws IOException;
    }

    /** Whether a file's content is that of an image. */
    public static boolean recognizes(Path file) {
        return FileFormat.of(file)
                .filter(Set.of(FileFormat.PNG, FileFormat.JPEG)::contains)
                .isPresent();
    }

    /** The longer side in pixels, without decoding the image. */
    public static int longerSide(Path file) {
        return read(file, (reader, orientation) -> Math.max(reader.getWidth(0), reader.getHeight(0)));
    }

    /** The upright image, scaled to {@code grid}. */
    public static byte[] decode(Path file, PixelGrid grid) {
        return read(file, (reader, orientation) -> {
            BufferedImage image = decode(reader);
            PixelGrid stored = orientation > 4
                    ? new PixelGrid(grid.channels(), /* height= */ grid.width(), /* width= */ grid.height())
                    : grid;
            return upright(stored.resize(image.getHeight(), image.getWidth(), y -> row(image, y)), grid, orientation);
        });
    }

    private static <T> T read(Path file, Reading<T> reading) {
        byte[] bytes = bytes(file);
        String format = ImageMetadata.format(bytes)
                .orElseThrow(() -> DataException.malformed(
                        file + (bytes.length == 0 ? " is empty" : " is not a PNG or JPEG image"),
                        "convert it to PNG or JPEG, or remove it"));
        ImageReader reader = ImageIO.getImageReadersByFormatName(format).next();
        try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes))) {
            reader.setInput(in, true, true);
            if ((long) reader.getWidth(0) * reader.getHeight(0) > DataLimits.MAX_IMAGE_PIXELS) {
                throw DataLimits.exceeded(file, DataLimits.MAX_IMAGE_PIXELS, "pixels", "scale it down");
            }
            if (Math.max(reader.getWidth(0), reader.getHeight(0)) > DataLimits.MAX_IMAGE_SIDE) {
                throw DataLimits.exceeded(file, DataLimits.MAX_IMAGE_SIDE, "pixels on one side", "scale it down");
            }
            return reading.from(reader, ImageMetadata.orientation(bytes));
        } catch (DataException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // ImageIO reports some kinds of damage with unchecked exceptions.
            throw new DataException(
                    Reason.DATASET_MALFORMED,
                    file + " is a damaged or unsupported image (" + e.getMessage() + ")",
                    "save it again as an RGB or greyscale image, or remove it",
                    e);
        } finally {
            reader.dispose();
        }
    }

    private static byte[] bytes(Path file) {
        try {
            if (Files.size(file) > DataLimits.MAX_IMAGE_BYTES) {
                throw DataLimits.exceeded(file, DataLimits.MAX_IMAGE_BYTES, "bytes", "scale it down");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw DataException.unreadable(file.toString(), e);
        }
    }

    private static BufferedImage decode(ImageReader reader) throws IOException {
        // The JPEG reader fills in missing data with grey, and only warns.
        List<String> warnings = new ArrayList<>();
        reader.addIIOReadWarningListener((source, warning) -> warnings.add(warning));
        int step = (int) Math.ceil(Math.sqrt((double) reader.getWidth(0) * reader.getHeight(0) / MAX_DECODED_PIXELS));
        ImageReadParam sampling = reader.getDefaultReadParam();
        sampling.setSourceSubsampling(step, step, 0, 0);
        BufferedImage image = reader.read(0, sampling);
        for (String warning : warnings) {
            if (DAMAGE.matcher(warning).find()) {
                throw new IOException(warning);
            }
        }
        if (image.getColorModel().getNumColorComponents() > 3) {
            throw new IOException("CMYK colours");
        }
        return image;
    }

    private static int[] row(BufferedImage image, int y) {
        int width = image.getWidth();
        int[] row = image.getColorModel().getNumColorComponents() == 1
                ? greyRow(image, y)
                : image.getRGB(0, y, width, 1, null, 0, width);
        Arrays.setAll(row, x -> onWhite(row[x]));
        return row;
    }

    /** {@code getRGB} would take grey samples for linear light and brighten them. */
    private static int[] greyRow(BufferedImage image, int y) {
        Raster raster = image.getRaster();
        int max = (1 << image.getColorModel().getComponentSize(0)) - 1;
        int[] row = new int[image.getWidth()];
        for (int x = 0; x < row.length; x++) {
            int grey = (raster.getSample(x, y, 0) * 255 + max / 2) / max;
            int alpha = raster.getNumBands() > 1 ? raster.getSample(x, y, 1) * 255 / max : 255;
            row[x] = (alpha << 24) | (grey * 0x010101);
        }
        return row;
    }

    private static int onWhite(int argb) {
        int alpha = argb >>> 24;
        int rgb = 0;
        for (int c = 0; c < 3; c++) {
            rgb = (rgb << 8) | ((PixelGrid.channel(argb, c) * alpha + 255 * (255 - alpha) + 127) / 255);
        }
        return rgb;
    }

    private static byte[] upright(byte[] stored, PixelGrid grid, int orientation) {
        boolean mirrorX = orientation == 2 || orientation == 3 || orientation == 6 || orientation == 7;
        boolean mirrorY = orientation == 3 || orientation == 4 || orientation == 7 || orientation == 8;
        int plane = grid.height() * grid.width();
        byte[] pixels = new byte[stored.length];
        for (int i = 0; i < pixels.length; i++) {
            int column = i % grid.width();
            int row = i % plane / grid.width();
            int x = mirrorX ? grid.width() - 1 - column : column;
            int y = mirrorY ? grid.height() - 1 - row : row;
            pixels[i] = stored[i - i % plane + (orientation > 4 ? x * grid.height() + y : y * grid.width() + x)];
        }
        return pixels;
    }
}
