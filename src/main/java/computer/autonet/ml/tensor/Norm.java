package computer.autonet.ml.tensor;

import org.jspecify.annotations.Nullable;

/** A frozen normalization of rows: {@link Ops#layerNorm} if it has a bias, and otherwise {@link DecoderOps#rmsNorm}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Norm(float[] gain, float @Nullable [] bias, float epsilon) {}
