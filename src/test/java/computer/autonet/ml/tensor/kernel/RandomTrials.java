package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.cpu.EncoderTrials;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Compares kernels with the scalar ones on random shapes, in this JVM or as a program. */
final class RandomTrials {
    private RandomTrials() {}

    /** Each trial has at most one long side, which crosses the limits of packed parts, calls and threads. */
    static List<String> differences(Kernels kernels, int trials, int longSide) {
        List<String> differences = new ArrayList<>();
        for (int seed = 0; seed < trials; seed++) {
            var random = new SplittableRandom(seed);
            int[] sides = {
                random.nextInt(1, 15), random.nextInt(1, 1 + (2 << random.nextInt(6))), random.nextInt(1, 140)
            };
            if (seed % 5 == 0) {
                sides[random.nextInt(3)] = random.nextInt(1, longSide);
            }
            var trial = new KernelComparison.Trial(
                    sides[0],
                    sides[1],
                    sides[2],
                    List.of(KernelComparison.Values.values()).get(seed % 4),
                    List.of(FrozenBlock.Format.values()).get(seed % 3),
                    seed);
            new KernelComparison(trial)
                    .difference(kernels, new ParallelLoop(Integer.getInteger("trials.threads", random.nextInt(1, 4))))
                    .ifPresent(name -> differences.add(name + " in " + trial));
        }
        return differences;
    }

    /** Prints the chosen kernels, and their differences in the given number of trials. */
    public static void main(String[] arguments) {
        int trials = Integer.parseInt(arguments[0]);
        List<String> differences = differences(CpuFeatures.kernels(), trials, 3_000);
        if (CpuFeatures.kernels() instanceof NativeKernels) {
            differences.addAll(EncoderTrials.differences(trials / 10));
        }
        System.out.print(CpuFeatures.kernelDescription() + " " + differences);
    }
}
