package computer.autonet.api;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/**
 * A purchase compared with a run on this machine.
 *
 * @param cost in ATN
 * @param maxFalseShare a forecast of {@link InferResult#maxFalseShare}
 * @param json the result of {@code infer --estimate --json}
 */
public record InferEstimate(
        Duration local,
        Duration network,
        BigDecimal cost,
        Optional<Double> maxFalseShare,
        boolean localIsSooner,
        InputSummary summary,
        String json) {}
