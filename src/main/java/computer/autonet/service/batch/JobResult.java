package computer.autonet.service.batch;

import computer.autonet.service.predict.PredictionOutput;
import java.util.Optional;

/**
 * A finished job over a file.
 *
 * @param purchase empty if it ran on this machine
 */
public record JobResult(
        JobModel model,
        PredictionOutput destination,
        JobOutput output,
        InputFindings findings,
        RowReuse reuse,
        Optional<PurchaseSummary> purchase) {}
