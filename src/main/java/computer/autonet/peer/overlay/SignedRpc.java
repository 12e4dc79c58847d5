package computer.autonet.peer.overlay;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.overlay.Letter;
import computer.autonet.v1.Answer;
import computer.autonet.v1.AskRequest;
import computer.autonet.v1.AskResponse;
import computer.autonet.v1.Question;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs and verifies this node's overlay requests and responses (OVER-09). */
final class SignedRpc {
    private static final Logger LOG = LoggerFactory.getLogger(SignedRpc.class);

    private final Ed25519Key key;
    private final Hash network;
    private final Wire wire;
    private final InstantSource clock;

    SignedRpc(Ed25519Key key, Hash network, Wire wire, InstantSource clock) {
        this.key = key;
        this.network = network;
        this.wire = wire;
        this.clock = clock;
    }

    /**
     * What a node answers, and the key with which it does.
     *
     * @param sender 32 bytes
     */
    record Heard(Bytes sender, Answer answer) {}

    /**
     * Fails with a {@link NodeException}.
     *
     * @param receiver its key; empty where only the address is known
     */
    CompletionStage<Heard> ask(HostPort address, Bytes receiver, Question question) {
        Letter letter =
                Letter.write(key, network, receiver, clock.millis(), Bytes.EMPTY, Bytes.of(question.toByteArray()));
        var request =
                AskRequest.newBuilder().setLetter(OverlayCodec.toProto(letter)).build();
        return wire.ask(address, request).handle((response, failure) -> {
            if (failure != null) {
                throw new NodeException(address + " does not answer (" + failure.getMessage() + ")", failure);
            }
            return heard(address, letter, response);
        });
    }

    private Heard heard(HostPort address, Letter question, AskResponse response) {
        Letter letter = OverlayCodec.fromProto(response.getLetter());
        boolean expected = question.receiver().isEmpty() || question.receiver().equals(letter.sender());
        if (!expected
                || !letter.receiver().equals(key.owner())
                || !letter.question().equals(question.signature())
                || !letter.isSigned(network)) {
            throw new NodeException(
                    NodeException.SILENT, "the answer from " + address + " is not that of the node asked");
        }
        Answer answer;
        try {
            answer = OverlayCodec.answer(letter.content());
        } catch (CodecException e) {
            throw new NodeException(address + " sent a malformed response", e);
        }
        if (answer.hasRefused()) {
            throw NodeException.refusal(
                    answer.getRefused().getReason(), answer.getRefused().getDetail());
        }
        return new Heard(letter.sender(), answer);
    }

    /**
     * Answers another node, if it signed what it asks.
     *
     * @param reply to a question, of whoever has this key; a {@link NodeException} is a no
     */
    CompletionStage<AskResponse> answer(
            AskRequest request, BiFunction<Bytes, Question, CompletionStage<Answer>> reply) {
        Letter letter = OverlayCodec.fromProto(request.getLetter());
        return replied(letter, reply)
                .exceptionally(SignedRpc::refusal)
                .thenApply(answer -> AskResponse.newBuilder()
                        .setLetter(OverlayCodec.toProto(Letter.write(
                                key,
                                network,
                                letter.sender().size() == Hash.SIZE ? letter.sender() : Bytes.EMPTY,
                                clock.millis(),
                                letter.signature(),
                                Bytes.of(answer.toByteArray()))))
                        .build());
    }

    private CompletionStage<Answer> replied(Letter letter, BiFunction<Bytes, Question, CompletionStage<Answer>> reply) {
        try {
            if (!letter.receiver().isEmpty() && !letter.receiver().equals(key.owner())) {
                throw NodeException.refusal("WRONG_NODE", "another node answers here now");
            }
            if (!letter.isFresh(clock.millis())) {
                throw NodeException.refusal(
                        "EXPIRED", "written at " + letter.writtenMillis() + ", and it is " + clock.millis() + " here");
            }
            if (!letter.isSigned(network)) {
                throw NodeException.refusal(
                        "BAD_SIGNATURE", "the request is not signed for this network by its sender");
            }
            return reply.apply(letter.sender(), OverlayCodec.question(letter.content()));
        } catch (CodecException e) {
            return CompletableFuture.failedFuture(NodeException.refusal("MALFORMED", String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static Answer refusal(Throwable failure) {
        Throwable cause = Causes.of(failure);
        String reason = "FAILED";
        String detail = String.valueOf(cause.getMessage());
        if (cause instanceof NodeException no) {
            reason = no.reason();
            detail = no.detail();
        } else if (cause instanceof CodecException) {
            reason = "MALFORMED";
        } else {
            LOG.warn("a question of another node could not be answered", cause);
        }
        return Answer.newBuilder()
                .setRefused(Answer.Refused.newBuilder().setReason(reason).setDetail(detail))
                .build();
    }
}
