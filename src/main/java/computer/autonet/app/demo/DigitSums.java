package computer.autonet.app.demo;

import computer.autonet.port.training.GreyImages;
import computer.autonet.protocol.problem.Numbers;
import java.util.ArrayList;
import java.util.List;

/**
 * For each digit how bright each pixel is in all its images together, and how many images that are. Such sums can be added up, and
 * classify by the nearest mean.
 */
final class DigitSums {
    private final GreyImages examples;
    private final int pixels;

    DigitSums(GreyImages examples) {
        this.examples = examples;
        this.pixels = examples.rows() * examples.cols();
    }

    /** How many numbers the sums have. */
    int size() {
        return examples.classes() * (pixels + 1);
    }

    /** Of the images from one to before another. */
    Numbers of(int from, int until) {
        long[] sums = new long[size()];
        for (int image = from; image < until; image++) {
            int first = examples.label(image) * (pixels + 1);
            for (int pixel = 0; pixel < pixels; pixel++) {
                sums[first + pixel] += examples.pixel(image, pixel);
            }
            sums[first + pixels]++;
        }
        List<Long> numbers = new ArrayList<>();
        for (long sum : sums) {
            numbers.add(sum);
        }
        return new Numbers(numbers);
    }

    /** How many of the images from one to the last are nearest to the mean of their own digit. */
    double accuracy(Numbers sums, int from) {
        int right = 0;
        for (int image = from; image < examples.count(); image++) {
            right += nearest(sums.values(), image) == examples.label(image) ? 1 : 0;
        }
        return (double) right / (examples.count() - from);
    }

    private int nearest(List<Long> sums, int image) {
        int best = 0;
        double least = Double.MAX_VALUE;
        for (int digit = 0; digit < examples.classes(); digit++) {
            int first = digit * (pixels + 1);
            double distance = 0;
            for (int pixel = 0; pixel < pixels; pixel++) {
                double mean = (double) sums.get(first + pixel) / Math.max(1, sums.get(first + pixels));
                distance += (mean - examples.pixel(image, pixel)) * (mean - examples.pixel(image, pixel));
            }
            if (distance < least) {
                least = distance;
                best = digit;
            }
        }
        return best;
    }
}
