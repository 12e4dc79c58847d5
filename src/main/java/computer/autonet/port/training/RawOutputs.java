package computer.autonet.port.training;

import computer.autonet.protocol.scoring.OutputLoss;

/**
 * A model's logits or standardized values on labelled examples (FIT-01).
 *
 * @param values by example and output; they may be infinite or NaN
 * @param loss of any outputs on the same examples
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RawOutputs(float[][] values, OutputLoss loss) {}
