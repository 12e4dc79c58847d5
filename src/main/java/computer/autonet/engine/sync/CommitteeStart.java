package computer.autonet.engine.sync;

import com.google.protobuf.ByteString;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Risk;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.ValidatorsProof;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.support.LateLogger;
import computer.autonet.v1.GetCertifiedStateRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A place from which the committee's log can be followed without its history.
 *
 * @param state at the head that the checkpoint covers
 * @param entries from there to the one that completes the checkpoint
 */
public record CommitteeStart(ProcessState<?> state, List<SealedEntry> entries, SignedCertificate checkpoint) {

    private static final int FIRST_PAGE = 16;

    /** As many as a light client remembers between a head and its checkpoint. */
    private static final int MAX_ENTRIES = 65_536;

    /** The view for code that checks logs against checkpoints itself, and so must not wait for one. */
    public static NetworkClient source(NetworkClient network) {
        return network.live().accept(Risk.OMISSION);
    }

    public long number() {
        return checkpoint.certificate().number();
    }

    /** Whether a checkpoint is one of the last two, which sources may not have yet, and not before this start. */
    public boolean precedes(Hash known, CommitteeState current) {
        return current.certification()
                .last()
                .map(SignedCertificate::certificate)
                .filter(last -> (known.equals(last.id()) && number() <= last.number())
                        || (known.equals(last.parent()) && number() < last.number()))
                .isPresent();
    }

    /** A new replica that has applied the entries. */
    public Replica replica(Genesis genesis) {
        Replica replica = Replica.from(state, genesis);
        entries.forEach(replica::take);
        return replica;
    }

    /**
     * Reads the log from an unverified state to a checkpoint, whose state root the caller must then compare. A forged state cannot
     * bring its own checkpoint, because that root would have to cover itself.
     *
     * @return empty if the log does not lead from this state to a signed checkpoint with this number
     */
    public static CompletionStage<Optional<CommitteeStart>> read(
            NetworkClient network, Genesis genesis, ProcessState<?> state, long number) {
        return new Reading(source(network), state, number, Replica.from(state, genesis), new ArrayList<>()).next();
    }

    private record Reading(
            NetworkClient network, ProcessState<?> state, long number, Replica replica, List<SealedEntry> entries) {
        CompletionStage<Optional<CommitteeStart>> next() {
            return network.stored(
                            state.id(),
                            replica.nextSlot(),
                            Math.min(LogSource.PART, FIRST_PAGE + entries.size()),
                            LogSource.PART_BYTES)
                    .thenCompose(page -> {
                        boolean follows = !page.isEmpty() && entries.size() < MAX_ENTRIES && apply(page);
                        if (follows && !hasArrived()) {
                            return next();
                        }
                        var reached = (CommitteeState) replica.state();
                        return CompletableFuture.completedFuture(reached.certification()
                                .last()
                                .filter(last ->
                                        follows && last.certificate().number() == number && reached.isSigned(last))
                                .map(last -> new CommitteeStart(state, List.copyOf(entries), last)));
                    });
        }

        private boolean hasArrived() {
            return ((CommitteeState) replica.state()).certification().number() > number;
        }

        private boolean apply(List<Bytes> page) {
            try {
                for (int i = 0; i < page.size() && !hasArrived(); i++) {
                    SealedEntry entry = EntryCodec.read(state.id(), page.get(i));
                    replica.take(entry);
                    entries.add(entry);
                }
                return true;
            } catch (RuntimeException e) {
                // Events assume the state that they were decided on, and may throw anything on another.
                return false;
            }
        }
    }

    /**
     * SYNC-06: asks one source after another for the validator set, and verifies it.
     *
     * @param checkpoint to start at or before; empty for the newest
     * @return empty if no source has a valid one
     */
    public static CompletionStage<Optional<CommitteeStart>> fetch(
            NetworkClient network, Genesis genesis, Optional<Hash> checkpoint) {
        var request = GetCertifiedStateRequest.newBuilder()
                .setValidatorsAt(checkpoint.map(id -> Ids.bytes(id)).orElse(ByteString.EMPTY))
                .build();
        // Without a start the caller can still read the committee's whole log.
        return ask(network, genesis, request).exceptionally(failure -> Optional.empty());
    }

    private static CompletionStage<Optional<CommitteeStart>> ask(
            NetworkClient network, Genesis genesis, GetCertifiedStateRequest request) {
        int next = request.getSource() + 1;
        return network.certifiedState(request)
                .thenCompose(response -> verify(network, genesis, response.getValidators())
                        .thenCompose(start -> start.isPresent()
                                        || next >= Math.min(response.getSources(), StateServer.MAX_SOURCES)
                                ? CompletableFuture.completedFuture(start)
                                : ask(
                                        network,
                                        genesis,
                                        request.toBuilder().setSource(next).build())));
    }

    private static CompletionStage<Optional<CommitteeStart>> verify(
            NetworkClient network, Genesis genesis, ByteString bytes) {
        if (bytes.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.completedFuture(Ids.bytes(bytes))
                .thenApply(encoded -> ValidatorsProof.decode(ProcessId.committee(genesis.networkId()), encoded))
                .thenCompose(proof -> read(network, genesis, proof.state(), proof.number())
                        .thenApply(start -> start.filter(found -> found.checkpoint()
                                        .certificate()
                                        .stateRoot()
                                        .equals(proof.stateRoot()))
                                .orElseThrow(() -> new CodecException("it differs from checkpoint " + proof.number()))))
                .thenApply(Optional::of)
                .exceptionally(failure -> {
                    LateLogger.of(CommitteeStart.class)
                            .warn(
                                    "a node's copy of the validator set is refused: {}",
                                    Causes.of(failure).getMessage());
                    return Optional.empty();
                });
    }
}
