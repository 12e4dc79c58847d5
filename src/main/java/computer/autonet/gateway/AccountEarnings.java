package computer.autonet.gateway;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.earnings.Cause;
import computer.autonet.protocol.earnings.PayOrder;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.v1.AccountPosting;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListEarningsResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Lists the earnings and penalties in a part of an account's log (HTTP-20). Each message names the entry that sent it, so a credit
 * leads to the payer's account, and from there to the process that ordered the payment.
 */
final class AccountEarnings {
    /** Each entry costs up to two more reads of the journal. */
    private static final int MAX_ENTRIES = 250;

    private static final int PARALLEL_READS = 4;

    private final Genesis genesis;
    private final ProcessReads log;
    private final Materializer materializer;

    AccountEarnings(Genesis genesis, ProcessReads log, Materializer materializer) {
        this.genesis = genesis;
        this.log = log;
        this.materializer = materializer;
    }

    CompletionStage<ListEarningsResponse> list(ListEarningsRequest request) {
        ProcessId account = ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), Ids.hash(request.getOwner()));
        if (request.getFromSlot() < 0 || request.getMaxEntries() < 0) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "there are no " + request.getMaxEntries() + " entries from slot " + request.getFromSlot() + " on",
                    "count slots from 0");
        }
        return log.entries(account, request.getFromSlot())
                .take(request.getMaxEntries() == 0 ? MAX_ENTRIES : Math.min(request.getMaxEntries(), MAX_ENTRIES))
                .mapAsync(
                        PARALLEL_READS,
                        stored -> posting(EntryCodec.read(stored).draft()))
                .runWith(Sink.seq(), materializer)
                .thenApply(entries -> ListEarningsResponse.newBuilder()
                        .addAllPostings(
                                entries.stream().flatMap(Optional::stream).toList())
                        .setNextSlot(request.getFromSlot() + entries.size())
                        .build());
    }

    private CompletionStage<Optional<AccountPosting>> posting(Draft entry) {
        if (entry.input() instanceof Input.FromProcess message && message.payload() instanceof Payload.Ask) {
            for (Event event : entry.events()) {
                if (event instanceof AccountEvent.Paid paid && !paid.amount().isZero()) {
                    return explain(entry, paid.amount(), message, PayOrder::penalty);
                }
                if (event instanceof AccountEvent.Credited credited
                        && credited.asset().isAtn()) {
                    return origin(message)
                            .thenCompose(payer -> payer.input() instanceof Input.FromProcess order
                                    ? explain(entry, credited.amount(), order, pay -> pay.earning(message.index()))
                                    : none());
                }
            }
        }
        return none();
    }

    private CompletionStage<Optional<AccountPosting>> explain(
            Draft entry, Amount amount, Input.FromProcess order, Function<PayOrder, Optional<Cause>> meaning) {
        if (!(order.payload() instanceof Payload.Ask ask && ask.command() instanceof AccountCommand.Pay)) {
            return none();
        }
        return origin(order)
                .thenApply(ordered -> meaning.apply(new PayOrder(genesis, order.source(), ordered, order.index()))
                        .map(cause -> toProto(entry, amount, order.source(), cause)));
    }

    private static CompletionStage<Optional<AccountPosting>> none() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletionStage<Draft> origin(Input.FromProcess message) {
        return log.entry(message.source(), message.slot())
                .runWith(Sink.headOption(), materializer)
                .thenApply(stored -> EntryCodec.read(stored.orElseThrow(() -> Problem.unavailable(
                                "entry " + message.slot() + " of "
                                        + message.source().brief() + " is not readable yet",
                                "repeat the request in a few seconds")))
                        .draft());
    }

    private static AccountPosting toProto(Draft entry, Amount amount, ProcessId source, Cause cause) {
        var posting = AccountPosting.newBuilder()
                .setSlot(entry.slot())
                .setTimestampMillis(entry.timestampMillis())
                .setSource(Ids.toProto(source))
                .setAmount(amount.units().toString())
                .setPenalty(cause.reason().isPenalty())
                .setReason(cause.reason().name())
                .setDescription(cause.reason().description())
                .setRound(cause.round());
        cause.evidence().map(Ids::toProto).ifPresent(posting::setEvidence);
        return posting.build();
    }
}
