package computer.autonet.peer.state;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Bytes;
import computer.autonet.codec.ProtoParser;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.wire.KryoSerializer;
import computer.autonet.wire.WireMessage;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.typed.Cluster;

/** Makes the snapshot of every node available at every gateway (SYNC-01). The caller verifies what it gets. */
public final class StatePeers {
    /** Shorter than a client waits, so that it goes on to the next source. */
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    /** Nodes that keep a snapshot even without a validator; the second stands in for the first. */
    private static final int KEEPERS = 2;

    /** Far more than a key or a checkpoint id takes. */
    private static final int MAX_REQUEST_BYTES = 2_048;

    private static final ServiceKey<Ask> KEY = ServiceKey.create(Ask.class, "certified-state");

    /** Carries a {@code GetCertifiedStateRequest}. */
    public record Ask(Bytes request, ActorRef<Reply> replyTo) implements WireMessage {}

    /** Carries a {@code GetCertifiedStateResponse}. */
    public record Reply(Bytes response) implements WireMessage {}

    private final ActorSystem<?> system;

    /** @param local answers from this node's snapshot as source 0, and may block */
    public StatePeers(ActorSystem<?> system, Function<GetCertifiedStateRequest, GetCertifiedStateResponse> local) {
        KryoSerializer.requireListed(system, Ask.class, Reply.class);
        this.system = system;
        Behavior<Ask> serving = Behaviors.receiveMessage(ask -> {
            ask.replyTo()
                    .tell(new Reply(Bytes.of(local.apply(ProtoParser.parse(
                                    GetCertifiedStateRequest.parser(),
                                    ask.request().toArray()))
                            .toByteArray())));
            return Behaviors.same();
        });
        system.receptionist()
                .tell(Receptionist.register(
                        KEY,
                        system.systemActorOf(
                                Behaviors.supervise(serving).onFailure(SupervisorStrategy.resume()),
                                KEY.id(),
                                DispatcherSelector.blocking())));
    }

    /** Whether this node is one of those that keep a snapshot in any case. */
    public boolean isKeeper() {
        Cluster cluster = Cluster.get(system);
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .limit(KEEPERS)
                .anyMatch(cluster.selfMember()::equals);
    }

    /** Sources are ordered by address, so all gateways number them alike. One that does not answer counts as empty. */
    public CompletionStage<GetCertifiedStateResponse> ask(GetCertifiedStateRequest request) {
        return AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                        system.receptionist(), replyTo -> Receptionist.find(KEY, replyTo), PATIENCE, system.scheduler())
                .thenCompose(listing -> {
                    List<ActorRef<Ask>> sources = listing.getServiceInstances(KEY).stream()
                            .sorted(Comparator.comparing(ActorRefResolver.get(system)::toSerializationFormat))
                            .toList();
                    var nothing = GetCertifiedStateResponse.newBuilder()
                            .setSources(sources.size())
                            .build();
                    if (Integer.toUnsignedLong(request.getSource()) >= sources.size()
                            || request.getSerializedSize() > MAX_REQUEST_BYTES) {
                        return CompletableFuture.completedFuture(nothing);
                    }
                    Bytes forwarded =
                            Bytes.of(request.toBuilder().clearSource().build().toByteArray());
                    return AskPattern.<Ask, Reply>ask(
                                    sources.get(request.getSource()),
                                    replyTo -> new Ask(forwarded, replyTo),
                                    PATIENCE,
                                    system.scheduler())
                            .thenApply(reply ->
                                    parse(reply).setSources(sources.size()).build())
                            .exceptionally(failure -> nothing);
                });
    }

    private static GetCertifiedStateResponse.Builder parse(Reply reply) {
        try {
            return ProtoParser.parse(
                    GetCertifiedStateResponse.parser(), reply.response().toArray())
                    .toBuilder();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}
