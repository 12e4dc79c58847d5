package computer.autonet.engine.work.training;

import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.training.replay.TaskHistory;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.task.Truth;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds and reads the test rows that a bounty revealed first, from which its floor can be recomputed (FIT-13). */
public final class RevealedRows {
    private RevealedRows() {}

    /** The first set of the attempts that have ended; empty if they revealed none. */
    public static CompletionStage<Optional<Truth>> first(NetworkClient network, ProjectState.Founded project) {
        CompletionStage<Optional<Truth>> found = CompletableFuture.completedFuture(Optional.empty());
        for (var summary : project.summaries()) {
            found = found.thenCompose(
                    truth -> truth.isPresent() || summary.task().isEmpty()
                            ? CompletableFuture.completedFuture(truth)
                            : TaskHistory.read(network, summary.task().get()).thenApply(TaskHistory::revealedTruth));
        }
        return found;
    }

    /** Empty unless the network has rows that fit the model, and enough of them to judge a round. */
    public static CompletionStage<Optional<EncodedExamples>> read(
            NetworkClient network, ModelManifest model, Truth truth, Law law) {
        // The law may have lowered its limit since the rows were revealed.
        int most = (int) Math.max(law.get(Parameter.TRUTH_EXAMPLES), Law.FIRST.get(Parameter.TRUTH_EXAMPLES));
        return network.getBlob(truth.ciphertext(), model.maxBytes(most) + Sealing.OVERHEAD)
                .thenApply(stored -> ParticipantContext.open(
                                stored, truth.salt().toArray(), truth.plaintext())
                        .flatMap(ParticipantContext::examples)
                        .filter(rows -> model.accepts(rows)
                                && rows.count() <= most
                                && rows.count() >= Parameter.TRUTH_EXAMPLES.least())
                        .map(EncodedExamples.class::cast));
    }
}
