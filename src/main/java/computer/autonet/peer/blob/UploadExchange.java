package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.port.BlobException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Makes upload records travel with the copies of a blob (RETAIN-05). */
record UploadExchange(ActorSystem<?> system, UploadLedger ledger) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Adds another node's record to this node's, and returns the result. */
    CompletionStage<UploadRecord> merge(BlobId id, UploadRecord other) {
        return ledger.merge(id, other);
    }

    /** Leaves both nodes with the same record. Fails if the peer does not answer. */
    CompletionStage<UploadRecord> with(ActorRef<KeeperRequest> peer, BlobId id) {
        return ledger.read(id)
                .thenCompose(known -> ask(peer, id, known))
                .thenCompose(theirs -> ledger.merge(id, theirs));
    }

    /** The same before taking over a peer's copy. A slow answer must neither fail a read nor lose an upload, so the copy is then permanent. */
    CompletionStage<UploadRecord> beforeCopy(ActorRef<KeeperRequest> peer, BlobId id) {
        return with(peer, id).exceptionallyCompose(silent -> merge(id, UploadRecord.PERMANENT));
    }

    /** Also deletes the local file of a pruned blob. */
    CompletionStage<Boolean> isPruned(BlobId id) {
        return ledger.read(id).thenApply(UploadRecord::isPruned);
    }

    /** A node without retention agrees, because it keeps its own copies anyway. */
    CompletionStage<Boolean> hasExpiredHere(long createdMillis, long settledMillis) {
        return ledger.hasExpired(createdMillis, settledMillis);
    }

    CompletionStage<Boolean> hasExpiredOn(Set<ActorRef<KeeperRequest>> nodes, long createdMillis, long settledMillis) {
        CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
        for (ActorRef<KeeperRequest> node : nodes) {
            all = all.thenCombine(
                    AskPattern.<KeeperRequest, KeeperRequest.Expired>ask(
                            node,
                            replyTo -> new KeeperRequest.CheckExpiry(createdMillis, settledMillis, replyTo),
                            TIMEOUT,
                            system.scheduler()),
                    (others, answer) -> others && answer.expired());
        }
        return all.exceptionallyCompose(silent -> CompletableFuture.failedFuture(new BlobException(
                BlobException.Reason.UNANSWERED, "nothing is pruned while a member does not answer")));
    }

    /** Collects the peers' records, decides, and sends them the result. */
    CompletionStage<Boolean> prune(
            BlobId id, Supplier<CompletionStage<Boolean>> decide, List<ActorRef<KeeperRequest>> peers) {
        return withAll(peers, id)
                .thenCompose(collected -> decide.get())
                .thenCompose(pruned -> pruned
                        ? withAll(peers, id).thenCompose(sent -> isPruned(id))
                        : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Void> withAll(List<ActorRef<KeeperRequest>> peers, BlobId id) {
        return CompletableFuture.allOf(
                peers.stream().map(peer -> with(peer, id).toCompletableFuture()).toArray(CompletableFuture[]::new));
    }

    private CompletionStage<UploadRecord> ask(ActorRef<KeeperRequest> peer, BlobId id, UploadRecord known) {
        return AskPattern.<KeeperRequest, KeeperRequest.Merged>ask(
                        peer,
                        replyTo -> new KeeperRequest.Merge(id.toString(), known.encode(), replyTo),
                        TIMEOUT,
                        system.scheduler())
                .thenApply(answer -> UploadRecord.decode(answer.uploads()));
    }
}
