package computer.autonet.ml.data.image;

import java.awt.Dimension;
import java.awt.Point;
import java.awt.image.BufferedImage;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The chunks of a WebP file: their declared sizes, and the parts of the first frame that the decoder ignores. */
final class WebpChunks {
    private static final int SIDE_MASK = 0x3FFF;
    private static final int FRAME_HEADER_BYTES = 16;

    private final Dimension canvas = new Dimension();
    private final Point origin = new Point();
    private long lossyPixels;
    private long pixels;
    private int frames;
    private Optional<ByteBuffer> exif = Optional.empty();
    private Optional<ByteBuffer> rawAlpha = Optional.empty();

    /** Throws {@link IndexOutOfBoundsException} if the file is truncated. */
    WebpChunks(byte[] file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        scan(bytes.slice(0, bytes.getInt(4) + 8).order(ByteOrder.LITTLE_ENDIAN), 12, false);
    }

    private void scan(ByteBuffer bytes, int start, boolean inFrame) throws IOException {
        for (int at = start; at < bytes.limit(); ) {
            ByteBuffer data = bytes.slice(at + 8, bytes.getInt(at + 4)).order(ByteOrder.LITTLE_ENDIAN);
            switch (StandardCharsets.ISO_8859_1.decode(bytes.slice(at, 4)).toString()) {
                case "VP8X" -> canvas.setSize(uint24(data, 4) + 1, uint24(data, 7) + 1);
                case "VP8 " ->
                    lossyPixels = Math.max(
                            lossyPixels, (long) (data.getShort(6) & SIDE_MASK) * (data.getShort(8) & SIDE_MASK));
                case "VP8L" ->
                    pixels = Math.max(
                            pixels, ((data.getInt(1) & SIDE_MASK) + 1L) * (((data.getInt(1) >> 14) & SIDE_MASK) + 1));
                case "ALPH" -> rawAlpha = frames <= 1 && (data.get(0) & 3) == 0 ? Optional.of(data) : rawAlpha;
                case "EXIF" -> exif = Optional.of(data);
                case "ICCP" -> {
                    if (Integer.compareUnsigned(Integer.reverseBytes(data.getInt(0)), data.limit()) > 0) {
                        throw new IOException("its colour profile is truncated");
                    }
                }
                case "ANMF" -> {
                    if (inFrame) {
                        throw new IOException("a frame inside a frame");
                    }
                    if (frames++ == 0) {
                        origin.setLocation(2 * uint24(data, 0), 2 * uint24(data, 3));
                    }
                    scan(data, FRAME_HEADER_BYTES, true);
                }
                default -> {}
            }
            at += 8 + data.limit() + data.limit() % 2;
        }
    }

    private static int uint24(ByteBuffer data, int at) {
        return data.getChar(at) | Byte.toUnsignedInt(data.get(at + 2)) << 16;
    }

    /** The size of the largest lossy frame, which need not match the size of the canvas. */
    long lossyPixels() {
        return lossyPixels;
    }

    /** The size of the canvas or of the largest lossless frame. */
    long pixels() {
        return Math.max(pixels, (long) canvas.width * canvas.height);
    }

    /** Empty in the simple format, which has only a frame. */
    Dimension canvas() {
        return canvas;
    }

    boolean hasMoreFrames() {
        return frames > 1;
    }

    Optional<ByteBuffer> exif() {
        return exif;
    }

    /** Adds uncompressed transparency to the decoded first frame, and places it on the canvas. */
    BufferedImage complete(BufferedImage frame) {
        rawAlpha.ifPresent(data -> unfilter(data, frame.getAlphaRaster()));
        int width = frame.getWidth();
        if (frames == 0 || canvas.equals(new Dimension(width, frame.getHeight()))) {
            return frame;
        }
        var whole = new BufferedImage(canvas.width, canvas.height, BufferedImage.TYPE_INT_ARGB);
        for (int y = 0; y < frame.getHeight(); y++) {
            whole.setRGB(origin.x, origin.y + y, width, 1, frame.getRGB(0, y, width, 1, null, 0, width), 0, width);
        }
        return whole;
    }

    /** Each byte is the difference from a prediction: none, horizontal, vertical or gradient. */
    private static void unfilter(ByteBuffer data, WritableRaster alpha) {
        int filter = data.get(0) >> 2 & 3;
        for (int y = 0; y < alpha.getHeight(); y++) {
            for (int x = 0; x < alpha.getWidth(); x++) {
                int left = x == 0 ? 0 : alpha.getSample(x - 1, y, 0);
                int above = y == 0 ? 0 : alpha.getSample(x, y - 1, 0);
                int corner = x == 0 || y == 0 ? 0 : alpha.getSample(x - 1, y - 1, 0);
                int predicted = switch (filter) {
                    case 0 -> 0;
                    case 1 -> x == 0 ? above : left;
                    case 2 -> y == 0 ? left : above;
                    default -> Math.max(0, Math.min(255, left + above - corner));
                };
                alpha.setSample(x, y, 0, (predicted + data.get(1 + y * alpha.getWidth() + x)) & 0xFF);
            }
        }
    }
}
