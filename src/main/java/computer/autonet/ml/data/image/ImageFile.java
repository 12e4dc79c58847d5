package computer.autonet.ml.data.image;

import com.twelvemonkeys.imageio.plugins.tiff.TIFFImageReaderSpi;
import com.twelvemonkeys.imageio.plugins.webp.WebPImageReaderSpi;
import com.twelvemonkeys.imageio.stream.ByteArrayImageInputStream;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.port.file.FileFormat;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.jspecify.annotations.Nullable;

/**
 * An open image whose declared size is within the limits.
 *
 * @param orientation from 1 to 8, as EXIF numbers them
 */
record ImageFile(
        FileFormat format,
        byte[] bytes,
        ImageReader reader,
        int orientation,
        @Nullable TiffDirectory tiff,
        @Nullable WebpChunks webp) {
    /** Larger images are subsampled while they are decoded, which bounds the heap that one image needs. */
    private static final int MAX_DECODED_PIXELS = 16 << 20;

    /** The WebP decoder holds a whole frame, and needs up to this much heap for each pixel. */
    private static final int LOSSY_WEBP_BYTES = 64;

    private static final int LOSSLESS_WEBP_BYTES = 16;
    private static final int MAX_TIFF_BITS = 256;
    private static final Pattern DAMAGE = Pattern.compile("(?i)truncated|premature|bad huffman|instead of RST");

    interface Reading<T> {
        T from(ImageFile image) throws IOException;
    }

    static <T> T read(Path file, Reading<T> reading) {
        return read(ScratchFolder.nameOf(file), bytes(DataFile.of(file)), reading);
    }

    static <T> T read(String name, byte[] bytes, Reading<T> reading) {
        Optional<FileFormat> found = FileFormat.of(bytes);
        FileFormat format = found.filter(ImageFolder.FORMATS::contains)
                .orElseThrow(() -> DataException.malformed(
                        name + " is "
                                + found.map(FileFormat::description)
                                        .orElse(bytes.length == 0 ? "empty" : "not an image"),
                        "convert it to PNG, JPEG, BMP, GIF, TIFF or WebP, or remove it"));
        ImageReader reader = switch (format) {
            case TIFF -> new TIFFImageReaderSpi().createReaderInstance(null);
            case WEBP -> new WebPImageReaderSpi().createReaderInstance(null);
            default -> builtIn(format);
        };
        try {
            TiffDirectory tiff = format == FileFormat.TIFF ? new TiffDirectory(bytes) : null;
            WebpChunks webp = format == FileFormat.WEBP ? new WebpChunks(bytes) : null;
            try (ImageInputStream in = webp != null
                    ? new WebpStream(bytes, webp.pixels())
                    : tiff != null ? new UnsizedImageStream(bytes) : new ByteArrayImageInputStream(bytes)) {
                reader.setInput(in, false, true);
                checkSize(name, reader.getWidth(0), reader.getHeight(0));
                int orientation = tiff != null ? tiff.orientation() : ImageMetadata.orientation(bytes, format);
                var image = new ImageFile(format, bytes, reader, orientation, tiff, webp);
                image.checkParts(name);
                return reading.from(image);
            }
        } catch (DataException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // ImageIO reports some kinds of damage with unchecked exceptions.
            throw new DataException(
                    Reason.DATASET_MALFORMED,
                    name + " is a damaged or unsupported image (" + e.getMessage() + ")",
                    "save it again as an RGB or greyscale image, or remove it",
                    e);
        } finally {
            reader.dispose();
        }
    }

    private static byte[] bytes(DataFile file) {
        var size = SizeBudget.of(file.name(), DataLimits.MAX_IMAGE_BYTES, "bytes", "scale it down");
        try (InputStream in = size.meter(file.open())) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }

    private static void checkSize(String name, int width, int height) {
        requireAtMost(name, (long) width * height, DataLimits.MAX_IMAGE_PIXELS, "pixels");
        requireAtMost(name, Math.max(width, height), DataLimits.MAX_IMAGE_SIDE, "pixels on one side");
    }

    /** Tiles, frames and embedded images have sizes of their own. */
    private void checkParts(String name) throws IOException {
        if (format == FileFormat.TIFF) {
            checkSize(name, reader.getTileWidth(0), reader.isImageTiled(0) ? reader.getTileHeight(0) : 1);
            requireAtMost(name, pixelBits(reader), MAX_TIFF_BITS, "bits per pixel");
        } else if (webp != null) {
            checkSize(name, webp.canvas().width, webp.canvas().height);
            long heap = Runtime.getRuntime().maxMemory();
            long frame = (long) reader.getWidth(0) * reader.getHeight(0);
            String unit = "pixels, the limit for WebP with this heap";
            requireAtMost(name, webp.lossyPixels(), heap / LOSSY_WEBP_BYTES, unit);
            requireAtMost(name, Math.max(frame, webp.pixels()), heap / LOSSLESS_WEBP_BYTES, unit);
        } else if (format == FileFormat.BMP && bytes[14] >= 40 && (bytes[30] == 4 || bytes[30] == 5)) {
            throw new IOException("a JPEG or PNG inside a BMP");
        }
    }

    private static void requireAtMost(String name, long amount, long limit, String unit) {
        SizeBudget.of(name, limit, unit, "scale it down").spend(amount);
    }

    private static int pixelBits(ImageReader reader) throws IOException {
        return Arrays.stream(reader.getRawImageType(0).getSampleModel().getSampleSize())
                .sum();
    }

    /** Whether a sample has more than 8 bits. */
    boolean isDeep() throws IOException {
        return (format == FileFormat.PNG || format == FileFormat.TIFF)
                && PixelRows.isDeep(reader.getRawImageType(0).getColorModel());
    }

    /** Further images in a JPEG file are only previews. */
    boolean hasMoreFrames() throws IOException {
        if (tiff != null) {
            return tiff.hasMorePages();
        }
        return webp != null ? webp.hasMoreFrames() : format != FileFormat.JPEG && reader.getNumImages(true) > 1;
    }

    /** Whether the file has channels besides colour and transparency. */
    boolean hasExtraChannels(ColorModel colours) {
        return tiff != null && tiff.channels() > colours.getNumColorComponents() + (colours.hasAlpha() ? 1 : 0);
    }

    /** The value of a decoded sample. A raster takes all 32-bit integers as signed. */
    double value(double sample) {
        return sample < 0 && tiff != null && !tiff.hasSignedIntegers() && !tiff.hasFloats() ? sample + 0x1p32 : sample;
    }

    /** The first frame. */
    BufferedImage decode() throws IOException {
        if (tiff != null && tiff.hasFloats()) {
            return tiff.hasExtendedFloats() ? decodeExtendedFloats() : decodeFloats();
        }
        BufferedImage image = decode(reader);
        if (tiff != null && tiff.hasSignedIntegers() && tiff.bits() == Byte.SIZE) {
            DataBuffer samples = image.getRaster().getDataBuffer();
            for (int bank = 0; bank < samples.getNumBanks(); bank++) {
                for (int i = 0; i < samples.getSize(); i++) {
                    samples.setElem(bank, i, samples.getElem(bank, i) ^ 0x80);
                }
            }
        }
        return webp == null ? image : webp.complete(image);
    }

    /** TwelveMonkeys leaves floats unclamped only in a raster, which it copies and cannot subsample. */
    private BufferedImage decodeExtendedFloats() throws IOException {
        if ((long) reader.getWidth(0) * reader.getHeight(0) * pixelBits(reader) / Byte.SIZE
                > Runtime.getRuntime().maxMemory() / 8) {
            throw new IOException("too many floating-point samples for this heap");
        }
        ColorModel colours = reader.getRawImageType(0).getColorModel();
        return new BufferedImage(
                colours, (WritableRaster) reader.readRaster(0, null), colours.isAlphaPremultiplied(), null);
    }

    private BufferedImage decodeFloats() throws IOException {
        ImageReader builtIn = builtIn(format);
        try (var in = new ByteArrayImageInputStream(bytes)) {
            builtIn.setInput(in, true, true);
            // The JDK decodes a whole strip or tile, even to subsample it.
            if ((long) builtIn.getTileWidth(0)
                            * (builtIn.isImageTiled(0)
                                    ? builtIn.getTileHeight(0)
                                    : Math.min(builtIn.getTileHeight(0), builtIn.getHeight(0)))
                    > DataLimits.MAX_IMAGE_BYTES * 8L / pixelBits(builtIn)) {
                throw new IOException("a strip of more than 64 MiB");
            }
            return decode(builtIn);
        } finally {
            builtIn.dispose();
        }
    }

    /** The JDK's reader, whatever plug-ins are on the class path. */
    private static ImageReader builtIn(FileFormat format) {
        Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName(format.name());
        ImageReader reader = readers.next();
        while (!reader.getClass().getModule().equals(ImageIO.class.getModule())) {
            reader = readers.next();
        }
        return reader;
    }

    private BufferedImage decode(ImageReader reader) throws IOException {
        // The JPEG reader fills in missing data with grey, and only warns.
        List<String> warnings = new ArrayList<>();
        reader.addIIOReadWarningListener((source, warning) -> warnings.add(warning));
        double weight = format == FileFormat.TIFF ? Math.max(1, pixelBits(reader) / 32.0) : 1;
        int step = webp != null
                ? 1
                : (int) Math.ceil(Math.sqrt(weight * reader.getWidth(0) * reader.getHeight(0) / MAX_DECODED_PIXELS));
        ImageReadParam sampling = reader.getDefaultReadParam();
        sampling.setSourceSubsampling(step, step, 0, 0);
        if (tiff != null && tiff.channels() == 4) {
            // The default destination takes any fourth channel of RGB for straight alpha.
            sampling.setDestination(reader.getRawImageType(0)
                    .createBufferedImage(
                            (reader.getWidth(0) + step - 1) / step, (reader.getHeight(0) + step - 1) / step));
        }
        BufferedImage image = reader.read(0, sampling);
        for (String warning : warnings) {
            if (DAMAGE.matcher(warning).find()) {
                throw new IOException(warning);
            }
        }
        return image;
    }
}
