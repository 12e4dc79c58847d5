package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.peer.blob.KeeperRequest.Open;
import computer.autonet.peer.blob.KeeperRequest.Opened;
import computer.autonet.port.Blobs;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.stream.StreamRefResolver;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Sink;

/** Brings blobs of other nodes to this node's disk. The disk's own hash says whether they are what was asked for. */
final class Transfer {
    /** Far below the largest frame between nodes. */
    static final int CHUNK = 64 * 1024;

    /** Wait for a peer to open a blob. */
    private static final Duration OPENING = Duration.ofSeconds(5);

    /** After this time without data a peer counts as gone. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final Blobs local;
    private final UploadExchange uploads;

    Transfer(ActorSystem<?> system, Blobs local, UploadExchange uploads) {
        this.uploads = uploads;
        this.system = system;
        this.local = local;
    }

    /** Whether the blob came from that peer and is on this disk now. Fails if the peer or the disk did. */
    CompletionStage<Boolean> pull(ActorRef<KeeperRequest> peer, BlobId id) {
        return AskPattern.<KeeperRequest, Opened>ask(
                        peer, replyTo -> new Open(id.toString(), replyTo), OPENING, system.scheduler())
                .thenCompose(opened -> {
                    if (opened.source().isEmpty()) {
                        return CompletableFuture.completedFuture(false);
                    }
                    return uploads.beforeCopy(peer, id).thenCompose(known -> receive(opened, id, known));
                });
    }

    /** Like {@link #pull}, but an existing copy only takes over the peer's uploads. */
    CompletionStage<Boolean> hold(ActorRef<KeeperRequest> peer, BlobId id) {
        return local.has(id)
                .thenCompose(here -> here
                        ? uploads.beforeCopy(peer, id).thenCompose(known -> local.has(id))
                        : CompletableFuture.completedFuture(false))
                .thenCompose(kept -> kept ? CompletableFuture.completedFuture(true) : pull(peer, id));
    }

    private CompletionStage<Boolean> receive(Opened opened, BlobId id, UploadRecord known) {
        SourceRef<byte[]> chunks = StreamRefResolver.get(system).resolveSourceRef(opened.source());
        if (known.isPruned()) {
            chunks.getSource().runWith(Sink.cancelled(), system);
            return CompletableFuture.completedFuture(false);
        }
        Flow.Publisher<byte[]> publisher = chunks.getSource()
                .idleTimeout(SILENCE)
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), system);
        // BLOB-21: a payload's copy leaves the disk's whole reserve, as its upload did.
        return known.temporary(id).stream()
                .findFirst()
                .map(upload -> local.putTemporary(upload.uploader(), id, publisher))
                .orElseGet(() -> local.put(publisher))
                .thenCompose(stored -> uploads.isPruned(id).thenApply(pruned -> !pruned && stored.equals(id)));
    }
}
