package computer.autonet.ml.data.image;

import computer.autonet.port.file.FileFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/** Reads the EXIF orientation of an image and verifies PNG checksums; ImageIO does neither. */
final class ImageMetadata {
    private static final int UPRIGHT = 1;
    private static final int PNG_EXIF = 0x65584966;
    private static final int PNG_END = 0x49454E44;
    private static final short JPEG_APP1 = (short) 0xFFE1;
    private static final short JPEG_SCAN = (short) 0xFFDA;
    private static final int JPEG_EXIF = 0x45786966;
    private static final short ORIENTATION_TAG = 0x0112;

    private ImageMetadata() {}

    /** The orientation from 1 to 8, as EXIF numbers them. */
    static int orientation(byte[] file, FileFormat format) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(file);
        try {
            return switch (format) {
                case PNG -> ofPng(bytes);
                case JPEG -> ofJpeg(bytes);

                case WEBP ->
                    new WebpChunks(file)
                            .exif()
                            .map(exif -> exif.getInt(0) == JPEG_EXIF
                                    ? exif.position(6).slice()
                                    : exif)
                            .map(ImageMetadata::ofTiff)
                            .orElse(UPRIGHT);
                default -> UPRIGHT;
            };
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("the file is truncated", e);
        }
    }

    private static int ofPng(ByteBuffer bytes) throws IOException {
        int orientation = UPRIGHT;
        for (int at = 8; bytes.getInt(at + 4) != PNG_END; at += 12 + bytes.getInt(at)) {
            ByteBuffer data = bytes.slice(at + 8, bytes.getInt(at));
            var checksum = new CRC32();
            checksum.update(bytes.slice(at + 4, 4 + data.limit()));
            if ((int) checksum.getValue() != bytes.getInt(at + 8 + data.limit())) {
                throw new IOException("wrong checksum in the chunk at byte " + at);
            }
            if (bytes.getInt(at + 4) == PNG_EXIF) {
                orientation = ofTiff(data);
            }
        }
        return orientation;
    }

    private static int ofJpeg(ByteBuffer bytes) {
        int at = 2;
        while (bytes.get(at) == -1 && bytes.getShort(at) != JPEG_SCAN) {
            int length = Short.toUnsignedInt(bytes.getShort(at + 2));
            if (bytes.getShort(at) == JPEG_APP1 && bytes.getInt(at + 4) == JPEG_EXIF) {
                return ofTiff(bytes.slice(at + 10, length - 8));
            }
            boolean padding = bytes.get(at + 1) == -1;
            at += padding ? 1 : 2 + length;
        }
        return UPRIGHT;
    }

    /** Damaged EXIF data counts as absent, as it does in image viewers. */
    private static int ofTiff(ByteBuffer tiff) {
        try {
            tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
            int directory = tiff.getInt(4);
            for (int i = 0; i < tiff.getShort(directory); i++) {
                int entry = directory + 2 + 12 * i;
                if (tiff.getShort(entry) == ORIENTATION_TAG) {
                    int value = tiff.getShort(entry + 8);
                    return value >= 1 && value <= 8 ? value : UPRIGHT;
                }
            }
            return UPRIGHT;
        } catch (IndexOutOfBoundsException damaged) {
            return UPRIGHT;
        }
    }
}
