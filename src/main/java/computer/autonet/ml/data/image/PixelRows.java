package computer.autonet.ml.data.image;

import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.Raster;
import java.util.Arrays;
import java.util.Optional;

/** Turns the rows of a decoded image into 8-bit RGB on a white background. */
final class PixelRows {
    private final ImageFile source;
    private final BufferedImage image;
    private final ColorModel colours;
    private final SampleRange fullScale;
    private final Optional<SampleRange> range;
    private long clipped;

    /** {@code range} applies only to an image of more than 8 bits. */
    PixelRows(ImageFile source, BufferedImage image, Optional<SampleRange> range) {
        this.source = source;
        this.image = image;
        colours = image.getColorModel();
        fullScale = fullScale(colours);
        this.range = range.filter(chosen -> isDeep(image.getColorModel()));
    }

    static boolean isDeep(ColorModel colours) {
        return colours instanceof ComponentColorModel && colours.getComponentSize(0) > 8;
    }

    /** The range that the type of the samples implies. */
    static SampleRange fullScale(ColorModel colours) {
        return switch (colours.getTransferType()) {
            case DataBuffer.TYPE_FLOAT, DataBuffer.TYPE_DOUBLE -> new SampleRange(0, 1);
            case DataBuffer.TYPE_SHORT -> new SampleRange(Short.MIN_VALUE, Short.MAX_VALUE);
            default -> new SampleRange(0, (double) ((1L << colours.getComponentSize(0)) - 1));
        };
    }

    /** The share of samples outside the range, once every row was read. */
    double clippedShare() {
        return (double) clipped / image.getWidth() / image.getHeight() / colours.getNumColorComponents();
    }

    int[] row(int y) {
        int width = image.getWidth();
        boolean plainRgb = colours.getNumColorComponents() == 3 && range.isEmpty() && colours.getComponentSize(0) <= 16;
        int[] row = plainRgb ? image.getRGB(0, y, width, 1, null, 0, width) : fromSamples(y);
        Arrays.setAll(row, x -> onWhite(row[x]));
        return row;
    }

    /** {@code getRGB} would take grey and CMYK samples for linear light and brighten them. */
    private int[] fromSamples(int y) {
        Raster raster = image.getRaster();
        int components = colours.getNumColorComponents();
        double[] samples = new double[raster.getNumBands()];
        int[] levels = new int[components];
        SampleRange scale = range.orElse(fullScale);
        int[] row = new int[image.getWidth()];
        for (int x = 0; x < row.length; x++) {
            raster.getPixel(x, y, samples);
            Arrays.setAll(samples, c -> source.value(samples[c]));
            for (int c = 0; c < components; c++) {
                if (colours.isAlphaPremultiplied() && samples[components] > 0) {
                    samples[c] *= fullScale.high() / samples[components];
                }
                levels[c] = scale.level(samples[c]);
                clipped += samples[c] >= scale.low() && samples[c] <= scale.high() ? 0 : 1;
            }
            row[x] = colours.hasAlpha() ? (int) (samples[components] * 255 / fullScale.high()) : 255;
            for (int c = 0; c < 3; c++) {
                row[x] = (row[x] << 8)
                        | (components == 4
                                ? ((255 - levels[c]) * (255 - levels[3]) + 127) / 255
                                : levels[c % components]);
            }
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
}
