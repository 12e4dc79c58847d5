package computer.autonet.peer.storage;

import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.StripeEncoder;
import computer.autonet.port.storage.StripeEncoder.Coded;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Packing;
import computer.autonet.protocol.storage.Policy;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.KillSwitch;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A blob on its way to those who will keep it. If whoever sends it is cut off, it waits, and goes on where it was (STOR-17). */
final class Upload {
    /** A letter may have a MiB, and each costs two signatures and a wait for the answer. */
    private static final int MOST_TOGETHER = 3;

    /** How many segments of all shards are sent at once, or one stripe. */
    private static final int SENT_TOGETHER = 12;

    /** Less than this is sent again sooner than anybody asks what is there. */
    private static final long WORTH_KEEPING = 1 << 20;

    private final Uploads all;
    private final Claim claim;
    private final StripeEncoder cutter;
    private final Outbound outbound;
    private final ActorSystem<?> system;
    private final Executor executor;

    private int stripes;
    private final AtomicLong received = new AtomicLong();
    private volatile boolean waits;

    /** Completes when nothing of the present sender is on its way any more. */
    private CompletionStage<?> present = CompletableFuture.completedFuture(null);

    private Optional<KillSwitch> sender = Optional.empty();

    Upload(
            Uploads all,
            Claim claim,
            StripeEncoder cutter,
            Outbound outbound,
            ActorSystem<?> system,
            Executor executor) {
        this.all = all;
        this.claim = claim;
        this.cutter = cutter;
        this.outbound = outbound;
        this.system = system;
        this.executor = executor;
    }

    /** How many bytes of the blob have come. */
    long received() {
        return received.get();
    }

    /** Whether its sender was cut off, and enough has come to go on from there. */
    boolean waits() {
        return waits;
    }

    /** What it holds while it waits: a part that is not packed yet, and a stripe that is not full. */
    long heldBytes() {
        return Packing.PART + claim.layout().stripeBytes();
    }

    /** Lets the nodes forget what has come. */
    CompletionStage<Void> abandon() {
        waits = false;
        return outbound.abandon();
    }

    /**
     * Takes what its owner sends. Whoever has sent before is not heard any more.
     *
     * @param firstByte where these bytes begin; those that are here already are passed over
     * @return the manifest when all shards are on disks; fails if these bytes end too soon
     */
    synchronized CompletionStage<Manifest> take(long firstByte, Flow.Publisher<byte[]> chunks) {
        sender.ifPresent(KillSwitch::shutdown);
        CompletionStage<Manifest> whole = present.thenCompose(over -> hear(firstByte, chunks))
                .whenComplete((manifest, failure) -> all.stopped(claim, this, failure != null));
        present = whole.handle((manifest, failure) -> null);
        return whole;
    }

    private synchronized CompletionStage<Manifest> hear(long firstByte, Flow.Publisher<byte[]> chunks) {
        if (firstByte > received() || firstByte > 0 && !waits) {
            return CompletableFuture.failedFuture(Uploads.none(claim.blob()));
        }
        waits = false;
        var sent = new Sent(firstByte);
        Pair<UniqueKillSwitch, CompletionStage<Done>> running = JavaFlowSupport.Source.fromPublisher(chunks)
                .viaMat(KillSwitches.single(), Keep.right())
                .recoverWithRetries(
                        1,
                        new PFBuilder<Throwable, Graph<SourceShape<byte[]>, NotUsed>>()
                                .matchAny(sent::brokenBy)
                                .build())
                .mapConcat(sent::cut)
                // Of a blob that is not complete the last stripe waits for what is missing.
                .concatLazy(Source.lazySource(
                        () -> received() == claim.size() ? Source.from(cutter.rest()) : Source.<byte[]>empty()))
                // The next is hashed while one is coded, and coded while one is sent.
                .buffer(1, OverflowStrategy.backpressure())
                .mapAsync(1, this::coded)
                .grouped(together(claim.policy().orElseThrow()))
                .buffer(1, OverflowStrategy.backpressure())
                .mapAsync(1, outbound::send)
                .map(done -> outbound.requireEnough())
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        sender = Optional.of(running.first());
        return running.second().thenCompose(done -> received() == claim.size() ? finished() : cutOff(sent.why));
    }

    private CompletionStage<Coded> coded(byte[] stripe) {
        int number = stripes++;
        return CompletableFuture.supplyAsync(() -> cutter.code(number, stripe), executor);
    }

    /** How many stripes go in one letter to each node. */
    static int together(Policy policy) {
        return Math.max(1, Math.min(MOST_TOGETHER, SENT_TOGETHER / policy.shards()));
    }

    private CompletionStage<Manifest> finished() {
        Manifest manifest;
        try {
            manifest = cutter.manifest();
        } catch (BlobException e) {
            return CompletableFuture.failedFuture(e);
        }
        return outbound.finish(manifest).thenApply(done -> {
            outbound.requireEnough();
            return manifest;
        });
    }

    private CompletionStage<Manifest> cutOff(Throwable why) {
        waits = received() >= WORTH_KEEPING;
        return CompletableFuture.failedFuture(why);
    }

    /** What one sender sends, until it stops, for whatever reason. */
    private final class Sent {
        private long at;
        private volatile Throwable why = new BlobException(
                Reason.NOT_AS_CLAIMED, "the bytes are not those of blob " + claim.blob() + ": it was cut short");

        Sent(long firstByte) {
            this.at = firstByte;
        }

        Graph<SourceShape<byte[]>, NotUsed> brokenBy(Throwable failure) {
            why = failure;
            return Source.empty();
        }

        /** The stripes that these bytes complete. */
        Iterable<byte[]> cut(byte[] chunk) throws BlobException {
            int known = (int) Math.min(chunk.length, received() - at);
            at += chunk.length;
            byte[] fresh = known == 0 ? chunk : Arrays.copyOfRange(chunk, known, chunk.length);
            Iterable<byte[]> whole = cutter.add(fresh);
            received.addAndGet(fresh.length);
            return whole;
        }
    }
}
