package computer.autonet.port.training;

import java.util.concurrent.CompletionStage;

/** Trains models and replays segments of a training run. Results depend only on the arguments. */
public interface TrainingRunner extends ModelRuntime {
    /** Seeded initial parameters (TRAIN-04). Blocks until a manifest's model is open. */
    float[] initial(ModelDefinition model, long seed);

    /**
     * Trains from {@code base} on {@code examples} as the recipe says.
     *
     * @param watcher called after every segment, on the training thread, with the progress; its answer says whether to stop
     */
    CompletionStage<Trainer.Trained> train(
            TrainingPlan recipe, float[] base, Examples examples, Trainer.Watcher watcher);

    /** Trains without a watcher. */
    default CompletionStage<Trainer.Trained> train(TrainingPlan recipe, float[] base, Examples examples) {
        return train(recipe, base, examples, Trainer.Watcher.NONE);
    }

    /**
     * Replays a run from one point to the next, bit for bit, so that a segment can be checked alone (TRAIN-06).
     *
     * @param from a point before the last
     */
    CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples);

    /** Like {@link #advance}, with the loss of each step if the model reports it. */
    default CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return advance(recipe, from, examples).thenApply(end -> new TrainedSegment(end, new float[0]));
    }
}
