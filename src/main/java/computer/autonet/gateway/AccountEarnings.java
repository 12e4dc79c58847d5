package computer.autonet.gateway;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.port.PaymentTracer;
import computer.autonet.protocol.earnings.Cause;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.v1.AccountPosting;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListEarningsResponse;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;

/** Lists the earnings and penalties in a part of an account's log (HTTP-20). */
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
        return new PaymentTracer(genesis, this::origin)
                .trace(entry)
                .thenApply(found -> found.map(paid -> toProto(entry, paid.amount(), paid.source(), paid.cause())));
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
