package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.CertifiedEntries.Mark;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Checks facts, entries and receipts against checkpoints (PROOF-04, PROOF-05). A client that does not verify believes its gateway. */
public final class Proofs {
    private final NetworkClient client;
    private final ProofContext context;

    Proofs(NetworkClient client) {
        this.client = client;
        this.context = client.proofContext;
    }

    /** The newest checkpoint, of any age. A client that does not verify takes the gateway's word, and gets none without proofs. */
    public CompletionStage<Optional<VerifiedCheckpoint>> checkpoint() {
        return context.checkpoint();
    }

    /**
     * Proves one fact about a {@link NetworkClient#state}, in any view. It waits for a checkpoint only if the fact has changed since the last one,
     * however busy the process is.
     *
     * @param fact is also applied to earlier states, and its results are compared with {@code equals}
     * @return the certified fact; empty if the state is of another type
     */
    public <S, F> CompletionStage<Optional<F>> prove(ProcessId process, Class<S> type, Function<S, F> fact) {
        return client.verifies()
                ? verifying()
                        .fact(
                                process,
                                state -> NetworkClient.decode(process, type, state)
                                        .map(fact))
                : client.state(process, type).thenApply(state -> state.map(fact));
    }

    /** If the client verifies, waits until a checkpoint shows that the log's first {@code nextSlot} entries end in this hash. */
    public CompletionStage<Void> confirm(ProcessId process, long nextSlot, Hash head) {
        return client.verifies() && nextSlot != 0
                ? verifying()
                        .covering(process, nextSlot)
                        .thenCompose(certified -> context.entries.link(new Mark(process, nextSlot, head), certified))
                : CompletableFuture.completedFuture(null);
    }

    /** The same for an entry. */
    public CompletionStage<Void> confirm(SealedEntry entry) {
        return client.verifies() && entry.draft().slot() < 0
                ? CompletableFuture.failedFuture(client.lie("sent an entry with a negative slot"))
                : confirm(entry.process(), entry.draft().slot() + 1, entry.hash());
    }

    /** The same for a receipt. If it is among the last 4,096 that the client got, its entry must also hold the message sent. */
    public CompletionStage<Void> confirm(Receipt receipt) {
        if (!client.verifies()) {
            return CompletableFuture.completedFuture(null);
        }
        Hash sent = context.messageOf(receipt);
        return verifying()
                .covering(receipt.process(), receipt.slot() + 1)
                .thenCompose(certified -> context.entries.page(receipt.slot(), receipt.slot() + 1, certified))
                .thenAccept(page -> {
                    SealedEntry entry = page.get(0);
                    boolean own = entry.draft().input() instanceof Input.Signed signed
                            && (sent == null || signed.id().equals(sent));
                    if (!own
                            || !Receipt.of(entry.process(), entry.draft(), entry.hash())
                                    .equals(receipt)) {
                        throw client.lie("gave a false receipt for a command to "
                                + receipt.process().brief());
                    }
                });
    }

    /** Whether {@link #confirmCollision} may wait for a checkpoint. */
    boolean confirmsCollisions() {
        return client.verifies() || context.collisionCheckpoint != null;
    }

    /** WORK-01: true when a checkpoint covers the entry, and false if there is none to trust. Fails if none comes in time. */
    CompletionStage<Boolean> confirmCollision(SealedEntry entry) {
        Hash trusted = context.collisionCheckpoint;
        if (client.verifies() || trusted == null) {
            return confirm(entry).thenApply(done -> client.verifies());
        }
        return context.waits
                .during(CheckpointTracker.lightClient().awaitHead(client, trusted, entry))
                .thenCompose(head -> head.isEmpty()
                        ? CompletableFuture.completedFuture(false)
                        : context.entries
                                .link(
                                        Mark.after(entry),
                                        new Mark(
                                                entry.process(),
                                                head.get().entries(),
                                                head.get().head()))
                                .thenApply(linked -> true));
    }

    private VerifyingGateway verifying() {
        return client.gateway() instanceof VerifyingGateway own
                ? own
                : (VerifyingGateway) client.at(Freshness.NEXT).gateway();
    }
}
