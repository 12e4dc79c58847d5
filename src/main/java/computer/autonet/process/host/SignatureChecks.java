package computer.autonet.process.host;

import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.wire.ParsedBytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Checks signatures in a separate thread pool, so that no process waits for the checks of another (HOST-03). */
public final class SignatureChecks {
    private final Genesis genesis;
    private final Executor threads;
    private final int maxWaiting;
    private final AtomicInteger waiting = new AtomicInteger();

    /** @param maxWaiting messages of one node that wait for a thread; more are refused, so that memory is bounded */
    public SignatureChecks(Genesis genesis, Executor threads, int maxWaiting) {
        this.genesis = genesis;
        this.threads = threads;
        this.maxWaiting = maxWaiting;
    }

    public CompletionStage<CheckedMessage> verify(ParsedBytes<MessageCodec.Accepted> message) {
        if (waiting.incrementAndGet() > maxWaiting) {
            waiting.decrementAndGet();
            return CompletableFuture.completedFuture(new CheckedMessage.Bad(new Refusal(
                    Code.FULL,
                    maxWaiting + " messages are queued for signature checks on this node",
                    "send it again in a second")));
        }
        return CompletableFuture.supplyAsync(() -> judge(message), threads)
                .whenComplete((verdict, failure) -> waiting.decrementAndGet());
    }

    private CheckedMessage judge(ParsedBytes<MessageCodec.Accepted> message) {
        MessageCodec.Parsed parsed = message.content();
        if (parsed == null) {
            parsed = MessageCodec.parse(message.bytes(), genesis.networkId());
        }
        if (parsed instanceof MessageCodec.Refused refused) {
            return new CheckedMessage.Bad(refused.refusal());
        }
        var accepted = (MessageCodec.Accepted) parsed;
        return accepted.item().signatureValid()
                ? new CheckedMessage.Genuine(accepted.input(), accepted.target(genesis.networkId()))
                : new CheckedMessage.Bad(new Refusal(
                        Code.BAD_SIGNATURE,
                        "the signature does not match the owner and content",
                        "sign the message as it is sent, with the key of its owner field"));
    }
}
