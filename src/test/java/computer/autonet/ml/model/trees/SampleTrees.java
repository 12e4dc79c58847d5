package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Tables with known structure, and trees with explicit settings, so that recorded hashes survive a change of the defaults. */
public final class SampleTrees {
    static final TreeSettings SAMPLED = new TreeSettings(12, 3, 256, 500, 80, 60, 50, 4, false);
    static final TreeSettings STUMPS = new TreeSettings(2, 1, 256, 1, 100, 100, 0, 0, false);

    private SampleTrees() {}

    /** One output stands for a number. */
    static ExampleSchema schema(int numeric, List<Integer> categories, int outputs) {
        return new ExampleSchema(
                new ExampleSchema.Features(numeric, categories),
                outputs == 1 ? new ExampleSchema.Regression(0, 1) : new ExampleSchema.Classes(outputs));
    }

    /** Has missing values, ties, a constant, extreme numbers and more categories than bins. */
    static EncodedExamples table(int rows, int outputs, long seed) {
        var random = new SplittableRandom(seed);
        float[] extremes = {
            -Float.MAX_VALUE, -1e4f, -Float.MIN_VALUE, -0f, Float.MIN_VALUE, 1, Math.nextUp(1f), 1e4f, Float.MAX_VALUE
        };
        var table = EncodedExamples.builder(schema(5, List.of(3, 400), outputs));
        for (int row = 0; row < rows; row++) {
            int extreme = random.nextInt(extremes.length);
            float[] x = {
                (float) random.nextDouble() - 0.5f,
                random.nextInt(4) == 0 ? 0 : (float) random.nextDouble() - 0.5f,
                random.nextInt(5) - 2,
                7,
                extremes[extreme]
            };
            int[] codes = {random.nextInt(3), random.nextInt(400)};
            float y = x[0] * x[2] + (x[1] == 0 ? 1 : x[1]) + (codes[0] == 1 ? 1 : 0) + extreme % 2 * 0.3f;
            table.addFeatures(x, codes, outputs == 1 ? y : Math.max(0, Math.min(outputs - 1, (int) (y + 0.5f))));
        }
        return table.build();
    }

    static ModelManifest manifest(EncodedExamples table, TreeSettings settings, int capacity) {
        return TreesFamily.design(RandomExamples.request(table, 0), settings, capacity)
                .manifest();
    }

    static TrainableModel open(ModelManifest manifest) {
        return new TreesFamily().open(manifest, Map.of(), 1);
    }

    static float[] train(ModelManifest manifest, EncodedExamples table, int steps, int rateMicros) {
        TrainableModel model = open(manifest);
        return model.advance(
                        new TrainingPlan(manifest, 1, steps, 1, rateMicros, steps),
                        TrainingPoint.start(model.initial(0)),
                        table)
                .end()
                .parameters();
    }

    /** The hashes of runs with the squared, logistic and softmax loss. */
    public static String hashes(int threads) {
        var line = new StringBuilder("TREES");
        for (int outputs = 1; outputs <= 3; outputs++) {
            EncodedExamples table = table(3_000, outputs, outputs);
            var run = new KnownAnswer(new ModelFamily.Design(manifest(table, SAMPLED, 2), Map.of()), table, "");
            line.append(' ').append(run.compute(new TreesFamily(), threads), 0, 16);
        }
        return line + "\n";
    }
}
