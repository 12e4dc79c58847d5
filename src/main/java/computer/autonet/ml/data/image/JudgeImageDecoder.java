package computer.autonet.ml.data.image;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.EvidenceImageDecoder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Checks an image in evidence and encodes it anew for a judge's model (TRIAL-14). Servers differ in how they treat EXIF rotation,
 * CMYK and transparency, so none of these reaches them.
 */
public final class JudgeImageDecoder implements EvidenceImageDecoder {
    /** Admits the photos of 50-megapixel phones. */
    private static final int MAX_PIXELS = 52_000_000;

    /** The JDK renders the whole image after each scan. Cameras and editors write 1 to 18. */
    private static final int MAX_SCANS = 32;

    /** A server may refuse a sliver, and a party could then make its judges abstain. */
    private static final int MIN_SENT_SIDE = 32;

    private static final int MAX_SENT_PNG_BYTES = 1 << 20;
    private static final float JPEG_QUALITY = 0.9f;
    private static final int START_OF_SCAN = 0xDA;
    private static final int END_OF_IMAGE = 0xD9;

    @Override
    public EvidenceImage decode(String name, byte[] file) throws UnusableFileException {
        Optional<FileFormat> format = FileFormat.of(file);
        boolean png = format.equals(Optional.of(FileFormat.PNG));
        if (!png && !format.equals(Optional.of(FileFormat.JPEG))) {
            throw new UnusableFileException(
                    name + " is " + format.map(FileFormat::description).orElse("not an image"),
                    "judges take only PNG and JPEG images: convert it");
        }
        if (file.length > EvidenceImage.MAX_FILE_BYTES) {
            throw new UnusableFileException(
                    name + " has more than " + EvidenceImage.MAX_FILE_BYTES + " bytes", "scale it down");
        }
        if (!png && scans(file) > MAX_SCANS) {
            throw new UnusableFileException(
                    name + " has more than " + MAX_SCANS + " progressive scans", "save it again as a baseline JPEG");
        }
        try {
            return ImageFile.read(name, file, source -> {
                SizeBudget.of(name, MAX_PIXELS, "pixels", "scale it down")
                        .spend((long) source.reader().getWidth(0)
                                * source.reader().getHeight(0));
                return encode(padded(upright(source)), png);
            });
        } catch (DataException e) {
            var unusable = new UnusableFileException(e.problem(), e.remedy());
            unusable.initCause(e);
            throw unusable;
        }
    }

    /** Counts the scans of a JPEG file. It skips segments, which may hold previews, and what phones append to the image. */
    private static int scans(byte[] file) {
        int scans = 0;
        for (int at = 2; at + 3 < file.length; at++) {
            int marker = file[at] == -1 ? file[at + 1] & 0xFF : 0;
            if (marker == END_OF_IMAGE && scans > 0) {
                break;
            }
            boolean hasLength = marker >= 0xC0 && marker < 0xFF && (marker < 0xD0 || marker > END_OF_IMAGE);
            if (hasLength) {
                scans += marker == START_OF_SCAN ? 1 : 0;
                at += 1 + (((file[at + 2] & 0xFF) << 8) | (file[at + 3] & 0xFF));
            }
        }
        return scans;
    }

    /** The image in RGB on white, rotated as its EXIF data says, and shrunk by averaging. */
    private static BufferedImage upright(ImageFile source) throws IOException {
        BufferedImage stored = source.decode();
        int longer = Math.max(EvidenceImage.MAX_SIDE, Math.max(stored.getWidth(), stored.getHeight()));
        int width = Math.max(1, stored.getWidth() * EvidenceImage.MAX_SIDE / longer);
        int height = Math.max(1, stored.getHeight() * EvidenceImage.MAX_SIDE / longer);
        int orientation = source.orientation();
        boolean turned = orientation > 4;
        var image = new BufferedImage(turned ? height : width, turned ? width : height, BufferedImage.TYPE_INT_RGB);
        var rows = new PixelRows(source, stored, Optional.empty());
        for (int y = 0; y < height; y++) {
            int[] row = average(rows, y * stored.getHeight() / height, (y + 1) * stored.getHeight() / height, width);
            for (int x = 0; x < width; x++) {
                int column = turned ? y : x;
                int line = turned ? x : y;
                image.setRGB(
                        ImageDecoder.mirrorsX(orientation) ? image.getWidth() - 1 - column : column,
                        ImageDecoder.mirrorsY(orientation) ? image.getHeight() - 1 - line : line,
                        row[x]);
            }
        }
        return image;
    }

    /** Adds white at the right and the bottom of an image that is too narrow or too low. */
    private static BufferedImage padded(BufferedImage image) {
        int width = Math.max(MIN_SENT_SIDE, image.getWidth());
        int height = Math.max(MIN_SENT_SIDE, image.getHeight());
        if (width == image.getWidth() && height == image.getHeight()) {
            return image;
        }
        var padded = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        int[] white = new int[width * height];
        Arrays.fill(white, 0xFFFFFF);
        padded.setRGB(0, 0, width, height, white, 0, width);
        padded.getRaster().setRect(image.getRaster());
        return padded;
    }

    /** The source rows from {@code from} up to {@code to} as one row of {@code width} pixels. */
    private static int[] average(PixelRows rows, int from, int to, int width) {
        int[] sums = new int[3 * width];
        int[] counts = new int[width];
        for (int y = from; y < to; y++) {
            int[] row = rows.row(y);
            for (int x = 0; x < row.length; x++) {
                int bin = x * width / row.length;
                counts[bin]++;
                for (int c = 0; c < 3; c++) {
                    sums[3 * bin + c] += PixelGrid.channel(row[x], c);
                }
            }
        }
        int[] averaged = new int[width];
        for (int i = 0; i < sums.length; i++) {
            averaged[i / 3] = (averaged[i / 3] << 8) | (sums[i] / counts[i / 3]);
        }
        return averaged;
    }

    /** A PNG file stays lossless, unless that makes it large. */
    private static EvidenceImage encode(BufferedImage image, boolean png) throws IOException {
        ImageWriter writer =
                ImageIO.getImageWritersByFormatName(png ? "png" : "jpeg").next();
        ImageWriteParam settings = writer.getDefaultWriteParam();
        if (!png) {
            settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            settings.setCompressionQuality(JPEG_QUALITY);
        }
        var bytes = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), settings);
        } finally {
            writer.dispose();
        }
        return png && bytes.size() > MAX_SENT_PNG_BYTES
                ? encode(image, false)
                : new EvidenceImage(png ? "image/png" : "image/jpeg", Bytes.of(bytes.toByteArray()));
    }
}
