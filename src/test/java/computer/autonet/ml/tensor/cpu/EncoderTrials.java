package computer.autonet.ml.tensor.cpu;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Compares the native encoder with the scalar kernels on seeded random shapes. The native library must be loaded. */
public final class EncoderTrials {
    private static final float[] EXTREMES = {Float.NaN, Float.POSITIVE_INFINITY, Float.MAX_VALUE, Float.MIN_VALUE, -0f};

    private EncoderTrials() {}

    /** Names each trial that differs by its seed. */
    public static List<String> differences(int trials) {
        List<String> differences = new ArrayList<>();
        for (int seed = 0; seed < trials; seed++) {
            if (!agrees(seed)) {
                differences.add("the encoder of seed " + seed);
            }
        }
        return differences;
    }

    /** At most one size is large, and crosses the limits of groups, blocks and passes. */
    private static boolean agrees(int seed) {
        var random = new SplittableRandom(seed);
        int large = seed / 2 % 5;
        int[] lengths = random.ints(random.nextInt(1, large == 0 ? 90 : 5), 1, large == 1 ? 200 : 20)
                .toArray();
        var trial = new EncoderComparison.Trial(
                random.nextInt(1, 3),
                random.nextInt(1, 4),
                random.nextInt(1, large == 2 ? 100 : 12),
                random.nextInt(1, large == 3 ? 1_700 : 40),
                lengths,
                seed % 2 == 1,
                seed % 3 == 1);
        var comparison = new EncoderComparison(trial, seed);
        float[] embeddings = comparison.embeddings.values();
        if (seed % 7 == 6) {
            embeddings[random.nextInt(embeddings.length)] = EXTREMES[seed / 7 % EXTREMES.length];
        }
        int threads = Integer.getInteger("trials.threads", random.nextInt(1, 4));
        float[] expected = comparison.byOperators(CpuOps.scalar());
        return Arrays.equals(expected, comparison.inBlocks(threads, false))
                && Arrays.equals(expected, comparison.byOperators(new CpuOps(threads)))
                && Arrays.equals(
                        firstTokens(expected, lengths, comparison.embeddings.columns()),
                        comparison.inBlocks(threads, true));
    }

    private static float[] firstTokens(float[] states, int[] lengths, int width) {
        float[] rows = new float[lengths.length * width];
        for (int i = 0, start = 0; i < lengths.length; start += lengths[i++]) {
            System.arraycopy(states, start * width, rows, i * width, width);
        }
        return rows;
    }
}
