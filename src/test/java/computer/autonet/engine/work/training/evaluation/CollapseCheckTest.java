package computer.autonet.engine.work.training.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.model.jepa.ConvJepaFamily;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollapseCheckTest {
    /** JEPA-06 */
    @ParameterizedTest
    @CsvSource({"jepa, target.patches.weight", "conv-jepa, encoder.0.weight"})
    void withoutLabelsTrainingEarnsAndACollapsedEncoderIsRejected(String family, String firstLayer) {
        ImportedData data;
        EncodedExamples shard;
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            data = importer.split(importer.analyzeUnlabelled(Path.of("fashion")), Optional.empty(), 1, 1);
            shard = data.shards().get(0);
        }
        var request = new ModelFamily.Request(Map.of(), shard, shard.count(), Optional.empty(), 0);
        ModelManifest model = (family.equals(JepaFamily.NAME)
                        ? new JepaFamily().design(request, 16, true)
                        : new ConvJepaFamily().design(request, 72))
                .manifest();
        Trainer trainer = DispatchingTrainer.withThreads(1);
        float[] base = trainer.initial(model, 1);
        float[] trained = Town.get(trainer.train(new TrainingPlan(model, 1, 40, 8, 3_000), base, shard))
                .parameters();
        List<Examples> heldOut =
                List.of(data.validation().select(IntStream.range(0, 96).toArray()));
        Identity honest = Town.key(1).identity();
        Identity collapsed = Town.key(2).identity();
        var updates =
                new TreeMap<>(Map.of(honest, Parameters.of(trained), collapsed, blinded(model, trained, firstLayer)));

        UpdateEvaluator.Result result =
                Town.get(new UpdateEvaluator(Law.FIRST, new FedAvg(), trainer, model, heldOut, Runnable::run)
                        .of(Parameters.of(base), updates, List.of(), (number, models) -> {}));

        assertThat(Town.get(new CollapseCheck(trainer, model, heldOut, Runnable::run).withoutCollapsed(updates)))
                .containsOnlyKeys(honest);
        assertThat(result.scores()).containsOnlyKeys(honest).containsEntry(honest, Law.WHOLE);
    }

    /** The same model, except that its encoder ignores the pixels. */
    private static Parameters blinded(ModelManifest model, float[] parameters, String firstLayer) {
        float[] changed = parameters.clone();
        int offset = 0;
        for (var tensor :
                ModelFamily.named(model.family()).open(model, Map.of(), 1).tensors()) {
            if (tensor.name().equals(firstLayer)) {
                Arrays.fill(changed, offset, offset + tensor.size(), 0);
            }
            offset += tensor.size();
        }
        return Parameters.of(changed);
    }
}
