package computer.autonet.api;

import java.math.BigDecimal;

/**
 * A finished batch job. One on this machine has no cost and no assurance.
 *
 * @param failed the inputs whose output line has an error
 * @param cost in ATN, including earlier runs of the same job
 * @param assurance what the recomputed sample shows, for people
 * @param json the result of {@code infer --json}
 */
public record InferResult(
        long inputs, long failed, BigDecimal cost, String assurance, InputSummary summary, String json) {}
