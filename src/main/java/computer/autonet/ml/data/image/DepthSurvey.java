package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataFile;
import computer.autonet.port.file.FileFormat;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the range that images of more than 8 bits really use. One range for all keeps their differences in brightness. */
public final class DepthSurvey {
    private static final int MAX_SAMPLED_SIDE = 256;
    private static final int PNG_DEPTH_OFFSET = 24;

    /** One in this many samples at each end of an image may be a dead or hot pixel. */
    private static final int OUTLIER_RARITY = 250;

    /** Extremes are outliers if they widen the range by more than this factor. */
    private static final int OUTLIER_FACTOR = 8;

    private final DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics usual = new DoubleSummaryStatistics();
    private final Set<SampleRange> fullScales = new HashSet<>();

    private DepthSurvey() {}

    /** Empty if most images have 8 bits, or if the others use at least half of their full scale. */
    public static Optional<SampleRange> range(List<Path> images, Runnable onImage) {
        var survey = new DepthSurvey();
        int shallow = 0;
        for (Path image : images) {
            onImage.run();
            if (!(mayBeDeep(image) && ImageFile.read(image, survey::add)) && ++shallow * 2 > images.size()) {
                return Optional.empty();
            }
        }
        return survey.result();
    }

    private static boolean mayBeDeep(Path image) {
        byte[] head = DataFile.of(image).head();
        return FileFormat.of(head)
                .filter(format -> format == FileFormat.TIFF
                        || format == FileFormat.PNG && head.length > PNG_DEPTH_OFFSET && head[PNG_DEPTH_OFFSET] > 8)
                .isPresent();
    }

    private boolean add(ImageFile file) throws IOException {
        if (!file.isDeep()) {
            return false;
        }
        BufferedImage image = file.decode();
        fullScales.add(PixelRows.fullScale(image.getColorModel()));
        int width = Math.min(image.getWidth(), MAX_SAMPLED_SIDE);
        int height = Math.min(image.getHeight(), MAX_SAMPLED_SIDE);
        double[] sorted = IntStream.range(
                        0, width * height * image.getColorModel().getNumColorComponents())
                .mapToDouble(i -> image.getRaster()
                        .getSampleDouble(
                                i % width * image.getWidth() / width,
                                i / width % height * image.getHeight() / height,
                                i / width / height))
                .map(file::value)
                .filter(sample -> Math.abs(sample) < Float.MAX_VALUE)
                .sorted()
                .toArray();
        if (sorted.length > 0) {
            int last = sorted.length - 1;
            int trimmed = Math.min(last / 2, 1 + last / OUTLIER_RARITY);
            all.accept(sorted[0]);
            all.accept(sorted[last]);
            usual.accept(sorted[trimmed]);
            usual.accept(sorted[last - trimmed]);
        }
        return true;
    }

    private Optional<SampleRange> result() {
        DoubleSummaryStatistics used = span(usual) > 0 && span(all) > OUTLIER_FACTOR * span(usual) ? usual : all;
        boolean fillsScale = fullScales.stream()
                .allMatch(full -> used.getMin() >= full.low()
                        && used.getMax() <= full.high()
                        && 2 * span(used) >= full.high() - full.low());
        return fillsScale || span(used) <= 0
                ? Optional.empty()
                : Optional.of(new SampleRange(used.getMin(), used.getMax()));
    }

    private static double span(DoubleSummaryStatistics samples) {
        return samples.getMax() - samples.getMin();
    }
}
