package computer.autonet.port.llm;

import computer.autonet.base.Bytes;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * An image as a judge's model gets it: upright, opaque, of bounded size and without metadata.
 *
 * @param mediaType {@code image/png} or {@code image/jpeg}
 */
public record EvidenceImage(String mediaType, Bytes content) {
    /** The largest file that judges take as an image (TRIAL-14). */
    public static final int MAX_FILE_BYTES = 16 << 20;

    /** The most pixels on a side of what a model gets. */
    public static final int MAX_SIDE = 1_536;

    private static final Set<FileFormat> IMAGES = Set.of(
            FileFormat.PNG,
            FileFormat.JPEG,
            FileFormat.GIF,
            FileFormat.WEBP,
            FileFormat.HEIF,
            FileFormat.BMP,
            FileFormat.TIFF);

    /** Whether a format is that of an image, be it one that judges take or not. */
    public static boolean isImage(Optional<FileFormat> format) {
        return format.filter(IMAGES::contains).isPresent();
    }

    /** Decodes with the installed decoder, which is loaded only now, so that commands without images start quickly. */
    public static EvidenceImage decode(String name, byte[] file) throws UnusableFileException {
        return ServiceLoader.load(EvidenceImageDecoder.class, EvidenceImageDecoder.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .decode(name, file);
    }
}
