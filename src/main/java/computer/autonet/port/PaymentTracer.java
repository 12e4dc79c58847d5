package computer.autonet.port;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.earnings.Cause;
import computer.autonet.protocol.earnings.PayOrder;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Explains an account's entry as an earning or a penalty (HTTP-20). Each message names the entry that sent it, so a credit leads to
 * the payer's account, and from there to the process that ordered the payment.
 *
 * @param origin reads the entry that sent a message
 */
public record PaymentTracer(Genesis genesis, Function<Input.FromProcess, CompletionStage<Draft>> origin) {
    /** A payment, and the process that ordered it. */
    public record Posting(Amount amount, ProcessId source, Cause cause) {}

    /** Empty for any other entry. Reads up to two more entries. */
    public CompletionStage<Optional<Posting>> trace(Draft entry) {
        if (entry.input() instanceof Input.FromProcess message && message.payload() instanceof Payload.Ask) {
            for (Event event : entry.events()) {
                if (event instanceof AccountEvent.Paid paid && !paid.amount().isZero()) {
                    return explain(paid.amount(), message, PayOrder::penalty);
                }
                if (event instanceof AccountEvent.Credited credited
                        && credited.asset().isAtn()) {
                    return origin.apply(message)
                            .thenCompose(payer ->
                                    explain(credited.amount(), payer.input(), order -> order.earning(message.index())));
                }
            }
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletionStage<Optional<Posting>> explain(
            Amount amount, Input input, Function<PayOrder, Optional<Cause>> meaning) {
        if (input instanceof Input.FromProcess order
                && order.payload() instanceof Payload.Ask ask
                && ask.command() instanceof AccountCommand.Pay) {
            return origin.apply(order)
                    .thenApply(entry -> meaning.apply(new PayOrder(genesis, order.source(), entry, order.index()))
                            .map(cause -> new Posting(amount, order.source(), cause)));
        }
        if (input instanceof Input.FromProcess order
                && order.payload() instanceof Payload.Ask ask
                && ask.command() instanceof AccountCommand.Divide) {
            return CompletableFuture.completedFuture(
                    Optional.of(new Posting(amount, order.source(), new Cause(Reason.VALIDATOR_PAY))));
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }
}
