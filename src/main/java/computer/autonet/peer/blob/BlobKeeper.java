package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.peer.blob.KeeperRequest.Held;
import computer.autonet.peer.blob.KeeperRequest.Hold;
import computer.autonet.peer.blob.KeeperRequest.Keepers;
import computer.autonet.peer.blob.KeeperRequest.Open;
import computer.autonet.peer.blob.KeeperRequest.Opened;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.Blobs;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.stream.StreamRefResolver;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.stream.javadsl.StreamRefs;
import org.apache.pekko.util.ByteString;

/** The actor that gives a node's blobs to other nodes, and stores theirs on request. */
final class BlobKeeper {
    static final ServiceKey<KeeperRequest> KEY = ServiceKey.create(KeeperRequest.class, "autonet-blobs");

    private BlobKeeper() {}

    /**
     * @param seen called with the keepers of all nodes whenever they change
     * @param stopping whether other nodes must no longer count on this disk
     */
    static Behavior<KeeperRequest> create(
            Blobs local,
            UploadExchange uploads,
            Consumer<Set<ActorRef<KeeperRequest>>> seen,
            BooleanSupplier stopping) {
        return Behaviors.setup(context -> {
            ActorSystem<Void> system = context.getSystem();
            var transfer = new Transfer(system, local, uploads);
            ActorRef<Receptionist.Listing> listings = context.messageAdapter(
                    Receptionist.Listing.class, listing -> new Keepers(listing.getServiceInstances(KEY)));
            system.receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            system.receptionist().tell(Receptionist.subscribe(KEY, listings));
            return Behaviors.receive(KeeperRequest.class)
                    .onMessage(Keepers.class, keepers -> {
                        seen.accept(keepers.all());
                        return Behaviors.same();
                    })
                    .onMessage(Open.class, open -> {
                        local.get(BlobId.ofHex(open.id()))
                                .thenApply(content -> new Opened(StreamRefResolver.get(system)
                                        .toSerializationFormat(
                                                StreamConverters.fromInputStream(content::stream, Transfer.CHUNK)
                                                        .map(ByteString::toArray)
                                                        .runWith(StreamRefs.sourceRef(), system))))
                                .exceptionallyCompose(BlobKeeper::unlessItFailed)
                                .thenAccept(open.replyTo()::tell);
                        return Behaviors.same();
                    })
                    .onMessage(Hold.class, hold -> {
                        if (stopping.getAsBoolean()) {
                            hold.replyTo().tell(new Held(false));
                            return Behaviors.same();
                        }
                        BlobId id = BlobId.ofHex(hold.id());
                        boolean onlyAsks = hold.from().equals(context.getSelf());
                        taken(
                                        () -> onlyAsks ? local.has(id) : transfer.hold(hold.from(), id),
                                        System.nanoTime() + PeerBlobs.TAKING.toNanos())
                                .exceptionally(failure -> false)
                                .thenAccept(held -> hold.replyTo().tell(new Held(held && !stopping.getAsBoolean())));
                        return Behaviors.same();
                    })
                    .onMessage(KeeperRequest.Merge.class, merge -> {
                        uploads.merge(BlobId.ofHex(merge.id()), UploadRecord.decode(merge.uploads()))
                                .thenAccept(merged -> merge.replyTo().tell(new KeeperRequest.Merged(merged.encode())));
                        return Behaviors.same();
                    })
                    .onMessage(KeeperRequest.CheckExpiry.class, check -> {
                        uploads.hasExpiredHere(check.createdMillis(), check.settledMillis())
                                .thenAccept(expired -> check.replyTo().tell(new KeeperRequest.Expired(expired)));
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /**
     * A peer that has no time for an answer is asked again, as long as it waits for its blob to be taken: it would not ask
     * this node a second time before the others have answered, and they may be dead.
     */
    private static CompletionStage<Boolean> taken(Supplier<CompletionStage<Boolean>> take, long deadlineNanos) {
        return take.get()
                .exceptionallyCompose(failure -> isSilence(failure) && System.nanoTime() - deadlineNanos < 0
                        ? taken(take, deadlineNanos)
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isSilence(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(TimeoutException.class::isInstance);
    }

    /** Whose disk is busy or broken gives no answer, which is not the same as not to have the blob. */
    private static CompletionStage<Opened> unlessItFailed(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return cause instanceof BlobException no && (no.reason() == Reason.ABSENT || no.reason() == Reason.DAMAGED)
                ? CompletableFuture.completedFuture(new Opened(""))
                : CompletableFuture.failedFuture(cause);
    }
}
