package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.BatchCodec;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.process.Code;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Reads the batches of certificates, whose bytes any member may have chosen (CERT-09). */
final class Batches {
    private Batches() {}

    /** Nothing if the network does not have it, or if it is larger than a batch of all logs. */
    static Optional<Batch> read(NetworkClient network, BlobId id) {
        CompletionStage<byte[]> bytes = network.getBlob(id, BatchCodec.USUAL_BYTES)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof RefusedException refused
                                && refused.is(Code.TOO_LARGE)
                        ? network.processes().thenCompose(all -> network.getBlob(id, BatchCodec.mostBytes(all.size())))
                        : CompletableFuture.failedFuture(failure));
        try {
            return Optional.of(BatchCodec.decode(NetworkLogs.await(network, bytes)));
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused && !refused.is(Code.FULL)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
