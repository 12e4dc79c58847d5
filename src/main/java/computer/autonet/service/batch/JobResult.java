package computer.autonet.service.batch;

import computer.autonet.service.predict.PredictionOutput;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A finished job over a file.
 *
 * @param purchase empty if it ran on this machine
 * @param receipts the file with the proofs of its rows
 */
public record JobResult(
        JobModel model,
        PredictionOutput destination,
        JobOutput output,
        InputFindings findings,
        RowReuse reuse,
        Optional<PurchaseSummary> purchase,
        Optional<Path> receipts) {
    /** Of a job on this machine. */
    JobResult(JobModel model, PredictionOutput destination, JobOutput output, InputFindings findings, RowReuse reuse) {
        this(model, destination, output, findings, reuse, Optional.empty(), Optional.empty());
    }
}
