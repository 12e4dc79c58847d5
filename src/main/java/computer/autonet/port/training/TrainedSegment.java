package computer.autonet.port.training;

/**
 * The result of training from one trace point to the next.
 *
 * @param losses the mean batch loss of each step, with the same bits on every machine; empty if the trainer reports none
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared as a whole.
public record TrainedSegment(TrainingPoint end, float[] losses) {}
