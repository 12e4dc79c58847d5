package computer.autonet.service.train.plan;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.run.Refit;
import java.util.List;
import java.util.Optional;

/**
 * A training's encoded data and its model before any schedule is chosen.
 *
 * @param description lines about the data for the model card
 * @param refit present with {@code --refit}
 */
public record TrainingInputs(
        SavedModel initial,
        ImportedData data,
        List<String> description,
        Optional<Refit> refit,
        List<ScoreCaveat> caveats) {
    public TrainingInputs(SavedModel initial, ImportedData data, List<String> description) {
        this(initial, data, description, Optional.empty(), List.of());
    }
}
