package computer.autonet.ml.data.image;

import java.util.function.IntFunction;

/** The size of a model's input images, whose pixels are unsigned bytes in channel, row, column order. */
public record PixelGrid(int channels, int height, int width) {
    public static final int MIN_TRAINING_SIDE = 8;
    public static final int MAX_SIDE = 256;

    public PixelGrid {
        if ((channels != 1 && channels != 3) || Math.min(height, width) < 1 || Math.max(height, width) > MAX_SIDE) {
            throw new IllegalArgumentException("images have 1 or 3 channels and sides from 1 to " + MAX_SIDE);
        }
    }

    public int size() {
        return channels * height * width;
    }

    /**
     * Scales a whole image to this grid by exact area averaging. The arithmetic is integral, so the result is the same on every
     * machine and commutes with rotation.
     *
     * @param rows gives each source row as 0xRRGGBB values
     */
    public byte[] resize(int sourceHeight, int sourceWidth, IntFunction<int[]> rows) {
        long[] sums = new long[size()];
        for (int y = 0; y < sourceHeight; y++) {
            long[] row = resizeRow(rows.apply(y), sourceWidth);
            for (int to = y * height / sourceHeight; to * sourceHeight < (y + 1) * height; to++) {
                long weight = overlap(y, height, to, sourceHeight);
                for (int i = 0; i < row.length; i++) {
                    sums[(i / width * height + to) * width + i % width] += weight * row[i];
                }
            }
        }
        long area = (long) sourceHeight * sourceWidth;
        byte[] pixels = new byte[sums.length];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (byte) ((sums[i] + area / 2) / area);
        }
        return pixels;
    }

    private long[] resizeRow(int[] rgb, int sourceWidth) {
        long[] row = new long[channels * width];
        for (int x = 0; x < sourceWidth; x++) {
            for (int to = x * width / sourceWidth; to * sourceWidth < (x + 1) * width; to++) {
                long weight = overlap(x, width, to, sourceWidth);
                for (int c = 0; c < channels; c++) {
                    row[c * width + to] += weight * (channels == 1 ? luma(rgb[x]) : channel(rgb[x], c));
                }
            }
        }
        return row;
    }

    private static int overlap(int a, int lengthOfA, int b, int lengthOfB) {
        return Math.min((a + 1) * lengthOfA, (b + 1) * lengthOfB) - Math.max(a * lengthOfA, b * lengthOfB);
    }

    static int channel(int rgb, int channel) {
        return (rgb >> (16 - 8 * channel)) & 0xFF;
    }

    /** ITU-R BT.601. */
    private static int luma(int rgb) {
        return (299 * channel(rgb, 0) + 587 * channel(rgb, 1) + 114 * channel(rgb, 2) + 500) / 1000;
    }
}
