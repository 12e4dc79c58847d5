package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.committee.ValidatorStakes;
import java.util.Optional;
import java.util.Set;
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

    /**
     * Follows the validator set from a trusted checkpoint, for a bounded time, until it vouches for the target or the log ends.
     *
     * @return empty if the gateway does not show the trusted checkpoint's validators
     */
    CompletionStage<Optional<Succession>> follow(NetworkClient network, Hash trusted, SignedCertificate target);

    /** The validators at a genuine checkpoint, with its number and time. */
    record Validators(long number, long atMillis, Set<Bytes> chainKeys, ValidatorStakes stakes) {}

    /** The validators at the trusted checkpoint, and the last ones that follow from them. */
    record Succession(Validators first, Validators last) {}
}
