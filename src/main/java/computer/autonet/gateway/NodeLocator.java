package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.Statement;
import computer.autonet.v1.FindIdentityResponse;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Tells a key's holder, and nobody else, the address of a node that runs with the same key (GATE-22). */
final class NodeLocator {
    private final Function<Hash, CompletionStage<Optional<String>>> nodes;
    private final Hash network;
    private final InstantSource clock;

    /** @param nodes HOST:PORT of the node that runs with the key of an address */
    NodeLocator(Function<Hash, CompletionStage<Optional<String>>> nodes, Hash network, InstantSource clock) {
        this.nodes = nodes;
        this.network = network;
        this.clock = clock;
    }

    CompletionStage<FindIdentityResponse> find(Bytes raw) {
        Statement statement = Statement.read(raw, network, MessageCodec.FIND_IDENTITY);
        if (statement instanceof Statement.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        var question = (Statement.Signed) statement;
        question.unlessFresh(clock.millis()).ifPresent(late -> {
            throw Problem.of(late);
        });
        return nodes.apply(question.signer().address())
                .thenApply(node -> FindIdentityResponse.newBuilder()
                        .setNode(node.orElse(""))
                        .build());
    }
}
