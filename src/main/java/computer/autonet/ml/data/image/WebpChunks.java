package computer.autonet.ml.data.image;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/**
 * What the chunks of a WebP file declare.
 *
 * @param lossyPixels the size of the largest lossy frame, which need not match the size of the canvas
 * @param losslessPixels the same for lossless frames
 */
record WebpChunks(long lossyPixels, long losslessPixels, Optional<ByteBuffer> exif) {
    private static final int SIDE_MASK = 0x3FFF;
    private static final int FRAME_HEADER_BYTES = 16;

    /** Throws {@link IndexOutOfBoundsException} if the file is truncated. */
    static WebpChunks of(byte[] file) {
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        long lossy = 0;
        long lossless = 0;
        Optional<ByteBuffer> exif = Optional.empty();
        int end = Objects.checkIndex(bytes.getInt(4) + 8, file.length + 1);
        for (int at = 20; at < end; ) {
            ByteBuffer data = bytes.slice(at, bytes.getInt(at - 4));
            String type = new String(file, at - 8, 4, StandardCharsets.ISO_8859_1);
            switch (type) {
                case "VP8 " ->
                    lossy = Math.max(
                            lossy, (long) (bytes.getShort(at + 6) & SIDE_MASK) * (bytes.getShort(at + 8) & SIDE_MASK));
                case "VP8L" ->
                    lossless = Math.max(
                            lossless,
                            ((bytes.getInt(at + 1) & SIDE_MASK) + 1L)
                                    * (((bytes.getInt(at + 1) >> 14) & SIDE_MASK) + 1));
                case "EXIF" -> exif = Optional.of(data);
                default -> {}
            }
            at += 8 + (type.equals("ANMF") ? FRAME_HEADER_BYTES : data.limit() + data.limit() % 2);
        }
        return new WebpChunks(lossy, lossless, exif);
    }
}
