package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.LogHead;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Verifies checkpoints for a client. The light client provides this service, and is loaded only when it is needed. */
public interface CheckpointVerifier {
    /**
     * Waits a bounded time for a genuine checkpoint that covers an entry's slot.
     *
     * @param trusted the id of a checkpoint that did not come from the gateway
     * @return the certified head of the entry's log; the caller must check that the entry leads to it. Empty if the known validators
     *     have signed off, so that no checkpoint can be checked
     */
    CompletionStage<Optional<LogHead>> awaitHead(NetworkClient network, Hash trusted, SealedEntry entry);
}
