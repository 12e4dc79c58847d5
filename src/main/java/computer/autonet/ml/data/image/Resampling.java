package computer.autonet.ml.data.image;

import computer.autonet.ml.model.vision.CubicKernel;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A pretrained model's resizing and cropping, which gives the same pixels as Pillow (VISION-03).
 *
 * @param bicubic false for bilinear interpolation
 * @param shorterSide to which an image is scaled before its centre is cropped; 0 to stretch it to the grid
 * @param roundToEven whether half an odd margin is rounded to even, as in timm, or down, as in transformers
 */
public record Resampling(boolean bicubic, int shorterSide, boolean roundToEven) {
    private static final int FRACTION_BITS = 22;
    private static final int MAX_SHORTER_SIDE = 4 * PixelGrid.MAX_SIDE;

    /** The fixed-point weights of one output pixel, for the source pixels from {@code first} on. */
    private static final class Taps {
        final int first;
        final int[] weights;

        Taps(int first, int[] weights) {
            this.first = first;
            this.weights = weights;
        }

        int end() {
            return first + weights.length;
        }
    }

    /** A direction of the stored image, which is {@code mirrored} if the upright image runs the other way. */
    public record Axis(int length, boolean mirrored) {}

    /** Whether the grid is a colour square that lies within the scaled image. */
    public boolean suits(PixelGrid grid) {
        return grid.channels() == 3
                && grid.height() == grid.width()
                && (shorterSide == 0 || (shorterSide >= grid.width() && shorterSide <= MAX_SHORTER_SIDE));
    }

    /** Like {@link PixelGrid#resize}. Rows are scaled and rounded first, then columns; only the crop is computed. */
    public byte[] resize(PixelGrid grid, Axis vertical, Axis horizontal, IntFunction<int[]> rows) {
        int side = grid.width();
        int shorter = Math.min(vertical.length, horizontal.length);
        List<Taps> down = taps(vertical, shorter, side);
        List<Taps> across = taps(horizontal, shorter, side);
        int[][] sums = new int[side][3 * side];
        for (int y = down.get(0).first; y < down.get(side - 1).end(); y++) {
            int[] row = resizeRow(rows.apply(y), across);
            for (int to = 0; to < side; to++) {
                Taps taps = down.get(to);
                if (y >= taps.first && y < taps.end()) {
                    addScaled(row, taps.weights[y - taps.first], sums[to]);
                }
            }
        }
        byte[] pixels = new byte[grid.size()];
        for (int line = 0; line < 3 * side; line++) {
            int[] row = sums[line % side];
            int start = line - line % side;
            for (int x = 0; x < side; x++) {
                pixels[line * side + x] = (byte) level(row[start + x]);
            }
        }
        return pixels;
    }

    private static void addScaled(int[] row, int weight, int[] sum) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += weight * row[i];
        }
    }

    private static int[] resizeRow(int[] rgb, List<Taps> across) {
        int[] row = new int[3 * across.size()];
        for (int c = 0; c < 3; c++) {
            for (int x = 0; x < across.size(); x++) {
                Taps taps = across.get(x);
                int sum = 0;
                for (int i = 0; i < taps.weights.length; i++) {
                    sum += taps.weights[i] * PixelGrid.channel(rgb[taps.first + i], c);
                }
                row[c * across.size() + x] = level(sum);
            }
        }
        return row;
    }

    private static int level(int sum) {
        return Math.max(0, Math.min(255, (sum + (1 << (FRACTION_BITS - 1))) >> FRACTION_BITS));
    }

    private List<Taps> taps(Axis axis, int shorter, int side) {
        int scaled = shorterSide == 0 ? side : (int) ((long) shorterSide * axis.length / shorter);
        int margin = scaled - side;
        int before = roundToEven ? (int) Math.rint(margin / 2.0) : margin / 2;
        int offset = axis.mirrored ? margin - before : before;
        double step = (double) axis.length / scaled;
        return IntStream.range(offset, offset + side)
                .mapToObj(i -> tapsAround((i + 0.5) * step, Math.max(1, step), axis.length))
                .toList();
    }

    /** When an image shrinks, the kernel is widened by {@code spread} to prevent aliasing. */
    private Taps tapsAround(double centre, double spread, int length) {
        double radius = (bicubic ? 2 : 1) * spread;
        int first = (int) Math.max(0, Math.round(centre - radius));
        double[] weights = new double[(int) Math.min(length, Math.round(centre + radius)) - first];
        double total = 0;
        for (int i = 0; i < weights.length; i++) {
            double offset = (first + i + 0.5 - centre) / spread;
            weights[i] = bicubic ? CubicKernel.PILLOW.weight(offset) : Math.max(0, 1 - Math.abs(offset));
            total += weights[i];
        }
        int[] fixed = new int[weights.length];
        for (int i = 0; i < fixed.length; i++) {
            fixed[i] = (int) Math.round(weights[i] / total * (1 << FRACTION_BITS));
        }
        return new Taps(first, fixed);
    }
}
