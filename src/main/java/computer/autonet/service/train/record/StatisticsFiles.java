package computer.autonet.service.train.record;

import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.service.train.run.Refit;
import computer.autonet.support.Interruptibly;
import java.util.List;
import java.util.Map;

/** Adds the {@link ModelStatistics} to a model's folder. */
final class StatisticsFiles {
    private StatisticsFiles() {}

    /**
     * The files by name.
     *
     * @param validated the project's model, which has not learned the validation rows
     * @param saved the same model, or the refitted one
     * @param refitted whether the intervals allow for a refit
     */
    static Map<String, byte[]> of(
            Trainer trainer,
            SavedModel validated,
            SavedModel saved,
            ModelDelivery.LocalInputs inputs,
            boolean refitted) {
        if (!saved.manifest().schema().hasLabels()) {
            return Map.of();
        }
        List<EncodedExamples> training = inputs.read()
                .map(read -> read.refit().map(Refit::all).orElse(read.data()).shards())
                .orElse(List.of());
        Trainer predictor = trainer.withBlobs(validated.frozenSource());
        return ModelStatistics.measure(
                        saved,
                        training,
                        inputs.validation(),
                        part -> Interruptibly.join(predictor.predict(
                                validated.manifest(), validated.parameters().toArray(), part)),
                        refitted)
                .map(content -> Map.of(ModelStatistics.FILE, content))
                .orElse(Map.of());
    }
}
