package computer.autonet.cli.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Folded;
import computer.autonet.client.Risk;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.port.PaymentTracer;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ReadEntriesRequest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Sums the earnings and penalties in the newest entries of an account (HTTP-20). */
public final class RecentEarnings {
    private static final int PARALLEL_READS = 16;

    private final Session session;
    private final Genesis genesis;

    public RecentEarnings(Session session) {
        this.session = session.live().accept(Risk.DISPLAY);
        this.genesis = session.await(session.client().genesis());
    }

    public Report addTo(Report report, Hash owner, int maxEntries) {
        long from = Math.max(0, session.await(session.client().account(owner)).nextSlot() - maxEntries);
        List<Draft> entries = session.await(read(session.account(owner), from, maxEntries));
        var tracer = new PaymentTracer(genesis, this::origin);
        Map<Reason, Amount> sums = new EnumMap<>(Reason.class);
        for (int first = 0; first < entries.size(); first += PARALLEL_READS) {
            var batch = entries.subList(first, Math.min(entries.size(), first + PARALLEL_READS)).stream()
                    .map(tracer::trace)
                    .toList();
            batch.forEach(read -> session.await(read)
                    .ifPresent(posting -> sums.merge(posting.cause().reason(), posting.amount(), Amount::plus)));
        }
        List<Report> reasons = new ArrayList<>();
        sums.forEach((reason, amount) -> reasons.add(new Report()
                .with("amount", amount)
                .with("penalty", reason.isPenalty())
                .with("reason", reason.description())));
        return report.with("earned", total(sums, false))
                .with("penalties", total(sums, true))
                .with(
                        "history",
                        from == 0
                                ? "complete"
                                : "the newest " + maxEntries + " of " + (from + maxEntries)
                                        + " entries; --history counts more")
                .with("by reason", reasons);
    }

    private static Amount total(Map<Reason, Amount> sums, boolean penalties) {
        return sums.entrySet().stream()
                .filter(sum -> sum.getKey().isPenalty() == penalties)
                .map(Map.Entry::getValue)
                .reduce(Amount.ZERO, Amount::plus);
    }

    private CompletionStage<Draft> origin(Input.FromProcess message) {
        return read(message.source(), message.slot(), 1)
                .thenApply(found -> found.stream()
                        .findFirst()
                        .orElseThrow(() -> CliException.unanswered(
                                "UNAVAILABLE",
                                "entry " + message.slot() + " of "
                                        + message.source().brief() + " is not readable yet",
                                "repeat the command")));
    }

    private CompletionStage<List<Draft>> read(ProcessId process, long fromSlot, int maxEntries) {
        var request = ReadEntriesRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromSlot(fromSlot)
                .setMaxEntries(maxEntries)
                .build();
        return Folded.list(session.gateway().readEntries(request))
                .thenApply(all -> all.stream()
                        .map(each -> EntryCodec.read(process, Ids.bytes(each.getEntry()))
                                .draft())
                        .toList());
    }
}
