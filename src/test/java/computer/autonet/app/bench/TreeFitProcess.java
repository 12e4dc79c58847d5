package computer.autonet.app.bench;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.trees.TreeSettings;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/** Our side of {@link TreeBenchmark}, in a JVM of its own so that its peak memory can be read. It answers like lightgbm_peer.py. */
public final class TreeFitProcess {
    private static final int STEPS = 100;

    /** LightGBM's default size, and no sampling. */
    private static final TreeSettings SETTINGS = new TreeSettings(31, 20, 256, 1_000, 100, 100, 0, 0, false);

    private TreeFitProcess() {}

    /** A file channel would keep a native buffer of the file's size. */
    private static EncodedExamples read(String file) throws IOException {
        try (var in = new FileInputStream(file)) {
            return EncodedExamples.parse(in.readAllBytes());
        }
    }

    public static void main(String[] arguments) throws IOException {
        EncodedExamples table = read(arguments[0]);
        // Frees the file's bytes, as Python does on its side.
        System.gc();
        ModelManifest manifest = TreesFamily.design(RandomExamples.request(table, 0), SETTINGS, STEPS)
                .manifest();
        TrainableModel model = new TreesFamily().open(manifest, Map.of(), 1);
        var plan = new TrainingPlan(manifest, 1, STEPS, 1, 100_000, STEPS);
        float[] trees = model.initial(1);
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            if (request.equals("fit")) {
                long start = TrainingBenchmark.processorNanos();
                trees = model.advance(plan, TrainingPoint.start(model.initial(1)), table)
                        .end()
                        .parameters();
                System.out.println((TrainingBenchmark.processorNanos() - start) / 1e9);
            } else {
                System.out.println(Arrays.stream(model.evaluate(trees, table).losses())
                        .average()
                        .orElseThrow());
            }
        }
    }
}
