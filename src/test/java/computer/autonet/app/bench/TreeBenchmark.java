package computer.autonet.app.bench;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.service.node.SiblingJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Boosting on a million rows beside LightGBM. Each side is a new process that reads the same file, then bins it and grows the same
 * number of equally large trees on one thread. Our time includes the JIT compiler and the garbage collector. Memory is each
 * process's peak resident size when the last tree is grown, so it includes the runtime and the unbinned table.
 */
final class TreeBenchmark {
    private static final int ROWS = 1_000_000;
    private static final int NUMBERS = 12;
    private static final List<Integer> CATEGORIES = List.of(2, 5, 10, 20, 50, 200);

    private record Fit(double seconds, OptionalDouble megabytes, double loss) {
        static Fit of(PyTorchPeer peer) throws IOException {
            return new Fit(
                    peer.seconds("fit"),
                    LanguageBenchmark.peakMegabytes(peer.process().toHandle()),
                    peer.seconds("loss"));
        }
    }

    private TreeBenchmark() {}

    static SortedMap<String, Object> measure(Path scratch) throws IOException {
        Path table = Files.write(scratch.resolve("table.bin"), table().toBytes());
        Fit own;
        try (var process = new PyTorchPeer(
                SiblingJvm.of(TreeFitProcess.class, table.toString()).start(), "")) {
            own = Fit.of(process);
        }
        var figures = new TreeMap<String, Object>();
        figures.put("treeFitSeconds", own.seconds());
        figures.put("treeLogLoss", own.loss());
        own.megabytes().ifPresent(peak -> figures.put("treePeakMegabytes", peak));
        try (PyTorchPeer peer = TrainingBenchmark.startPeer(scratch, "lightgbm_peer.py")) {
            if (peer != null) {
                Fit other = Fit.of(peer);
                figures.put("lightgbmVersion", peer.version());
                figures.put("lightgbmFitSeconds", other.seconds());
                figures.put("lightgbmLogLoss", other.loss());
                figures.put("treeFitRatio", own.seconds() / other.seconds());
                other.megabytes().ifPresent(peak -> {
                    figures.put("lightgbmPeakMegabytes", peak);
                    figures.put("treeMemoryRatio", own.megabytes().orElseThrow() / peak);
                });
            }
        }
        return figures;
    }

    /** Two classes whose odds depend on every column and on some pairs. Every fourth numeric column has missing values. */
    private static EncodedExamples table() {
        var random = new SplittableRandom(1);
        var table = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(NUMBERS, CATEGORIES), new ExampleSchema.Classes(2)));
        float[] numbers = new float[NUMBERS];
        int[] codes = new int[CATEGORIES.size()];
        for (int row = 0; row < ROWS; row++) {
            double signal = 0;
            for (int i = 0; i < NUMBERS; i++) {
                numbers[i] = i % 4 == 0 && random.nextInt(10) == 0 ? 0 : (float) random.nextGaussian();
                signal += i % 3 == 2 ? numbers[i] * numbers[i - 1] / 2 : Math.sin(numbers[i] + i);
            }
            for (int i = 0; i < codes.length; i++) {
                codes[i] = random.nextInt(1 + random.nextInt(CATEGORIES.get(i)));
                signal += Math.sin(codes[i] + i) / 2;
            }
            table.addFeatures(numbers, codes, signal > random.nextGaussian() ? 1 : 0);
        }
        return table.build();
    }
}
