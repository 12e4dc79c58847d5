package computer.autonet.api;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * A purchase compared with a run on this machine.
 *
 * @param cost in ATN
 * @param json the result of {@code infer --estimate --json}
 */
public record InferEstimate(
        Duration local, Duration network, BigDecimal cost, boolean localIsSooner, InputSummary summary, String json) {}
