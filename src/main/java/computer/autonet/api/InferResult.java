package computer.autonet.api;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * A finished batch job. One on this machine has no cost and no assurance.
 *
 * @param failed the inputs whose output line has an error
 * @param cost in ATN, including earlier runs of the same job
 * @param maxFalseShare the most of each provider's rows that may be false, from 0 to 1, with 95% confidence; empty if none were bought
 * @param assurance what the recomputed sample shows, for people
 * @param json the result of {@code infer --json}
 */
public record InferResult(
        long inputs,
        long failed,
        BigDecimal cost,
        Optional<Double> maxFalseShare,
        String assurance,
        InputSummary summary,
        String json) {}
