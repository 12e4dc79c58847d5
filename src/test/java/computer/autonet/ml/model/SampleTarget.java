package computer.autonet.ml.model;

import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.ml.model.trees.TreeSettings;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The targets with a {@link HostObjective}. */
enum SampleTarget {
    POISSON,
    TWEEDIE,
    GAMMA,
    TAGS;

    EncodedExamples examples(int count) {
        ExampleSchema.Target target = this == TAGS
                ? new ExampleSchema.Tags(35)
                : new ExampleSchema.Regression(0, 20, Distribution.valueOf(name()));
        return RandomExamples.of(new ExampleSchema(new ExampleSchema.Features(4, List.of(3)), target), count, 1);
    }

    ModelFamily.Design mlp() {
        return new MlpFamily()
                .assemble(RandomExamples.request(examples(8), 0), Map.of("layers", 1, "width", 9), 0.001, Map.of());
    }

    private String hash(int threads) {
        EncodedExamples examples = examples(60);
        var trees = TreesFamily.design(
                RandomExamples.request(examples, 0), new TreeSettings(6, 2, 16, 500, 80, 60, 50, 3, false), 2);
        return this + " "
                + new KnownAnswer(mlp(), examples, "")
                        .compute(new MlpFamily(), threads)
                        .substring(0, 16) + " "
                + new KnownAnswer(trees, examples, "")
                        .compute(new TreesFamily(), threads)
                        .substring(0, 16) + "\n";
    }

    static String hashes(int threads) {
        return Stream.of(values()).map(sample -> sample.hash(threads)).collect(Collectors.joining());
    }
}
