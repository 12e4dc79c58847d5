package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Runs a family's known-answer tests (KERNEL-04) on another engine. */
public final class KnownAnswerRuns {
    private KnownAnswerRuns() {}

    public static void assertUnchanged(
            ReproducibleFamily family, BiFunction<ModelManifest, TrainableModel, TrainableModel> engine) {
        List<KnownAnswer> answers = new ArrayList<>(family.knownAnswersOfVariants());
        answers.add(family.knownAnswer());
        for (KnownAnswer answer : answers) {
            ModelManifest manifest = answer.design().manifest();
            TrainableModel model = engine.apply(
                    manifest, family.build(manifest, answer.design().frozen(), 1));
            assertThat(answer.hash(model, family.knownAnswerStart(manifest)))
                    .as(family.name())
                    .isEqualTo(answer.expected());
        }
    }
}
