package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.testkit.LanguageReference;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares averaging both LoRA factors with freezing the first, for which the average is exact: one round of three solvers
 * with SmolLM2 on Shakespeare. {@code -Druns=both:3000,frozen:10000} lists variants with learning rates in millionths.
 */
@Tag("models")
class LoraAveragingTest {
    @Test
    @Timeout(7_200)
    void eachVariantLowersTheHeldOutLoss() {
        Path text = LanguageReference.shakespeare();
        PretrainedDecoder base = PretrainedDecoder.fetch(LanguageReference.SMOL_LM, note -> {});
        var options = new ReadOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(128));
        try (var importer = new DataImporter(options, note -> {})) {
            ImportedData data = importer.split(importer.analyzeCorpus(text, () -> base), Optional.empty(), 1, 3);
            var design = new LlamaFamily()
                    .design(new ModelFamily.Request(
                            Map.of(), data.validation(), data.trainingCount(), Optional.of(base.folder()), 8));
            LlamaModel model = new LlamaFamily().build(design.manifest(), design.frozen(), 2);
            EncodedExamples heldOut =
                    data.validation().select(IntStream.range(0, 16).toArray());
            double before = model.evaluate(model.initial(1), heldOut).metric();
            for (String run : System.getProperty("runs", "both:3000,frozen:10000,both:6000,frozen:30000")
                    .split(",", -1)) {
                var plan = new TrainingPlan(design.manifest(), 1, 12, 1, Integer.parseInt(run.replaceFirst(".*:", "")));
                float[] average = new float[model.layout().size()];
                for (EncodedExamples shard : data.shards()) {
                    float[] update = train(model, plan, shard, run.startsWith("frozen"));
                    for (int i = 0; i < average.length; i++) {
                        average[i] += update[i] / 3;
                    }
                }
                double after = model.evaluate(average, heldOut).metric();
                System.out.printf("%s: held-out loss %.4f, from %.4f%n", run, after, before);
                assertThat(after).as(run).isLessThan(before);
            }
        }
    }

    private static float[] train(LlamaModel model, TrainingPlan plan, EncodedExamples shard, boolean freezeFirst) {
        var loop = new TrainingLoop((from, batch, gradient) -> {
            double loss = model.addGradient(from.parameters(), shard, batch, gradient);
            model.layout().slots().stream()
                    .filter(slot -> freezeFirst && slot.name().contains("lora_A"))
                    .forEach(slot -> Arrays.fill(gradient, slot.offset(), slot.offset() + slot.size(), 0));
            return loss;
        });
        TrainingPoint point = TrainingPoint.start(model.initial(1));
        while (point.step() < plan.steps()) {
            point = loop.advance(plan, point, shard.count()).end();
        }
        return point.parameters();
    }
}
