package computer.autonet.service.train;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.SavedModel;
import java.util.List;

/**
 * A training's encoded data and its model before any schedule is chosen.
 *
 * @param description lines about the data for the model card
 */
record TrainingInputs(SavedModel initial, ImportedData data, List<String> description) {}
