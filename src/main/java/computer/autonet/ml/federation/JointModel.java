package computer.autonet.ml.federation;

import computer.autonet.port.training.SavedModel;

/** The outcome of a study's training sums, which is the same for all members. */
record JointModel(SavedModel model, TrainingHistory history) {}
