package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.SampleBound;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sums up a finished job's journal. {@code share} is in millionths. */
record PurchaseTally(BatchJournal journal, long share, RowReuse reuse) {
    /** Lists the requests unless there are more than {@code maxListed}. */
    PurchaseSummary summarize(Optional<ProcessId> market, int maxListed) {
        List<BatchJournal.Bought> bought = journal.bought();
        List<BatchJournal.Bought> kept = journal.kept();
        Map<Hash, List<BatchJournal.Bought>> byProvider = bought.stream()
                .collect(Collectors.groupingBy(piece -> piece.sent().provider(), TreeMap::new, Collectors.toList()));
        List<PurchaseSummary.Supplied> providers = byProvider.entrySet().stream()
                .map(row -> provider(row.getKey(), row.getValue()))
                .toList();
        List<SampleBound> bounds = providers.stream()
                .filter(part -> !part.discarded())
                .map(PurchaseSummary.Supplied::rows)
                .toList();
        return new PurchaseSummary(
                market,
                journal.cost(),
                journal.unresolved().size(),
                kept.size(),
                rows(bought) - Math.min(rows(kept), journal.rows()),
                (int) kept.stream().filter(this::isSampled).count(),
                journal.checkedRows(),
                bounds.stream().map(SampleBound::maxFalseShare).max(Double::compare),
                withReused(bounds),
                providers,
                bought.size() > maxListed ? Optional.empty() : Optional.of(requests(bought)),
                reuse);
    }

    private List<PurchaseSummary.PaidRequest> requests(List<BatchJournal.Bought> bought) {
        return bought.stream()
                .sorted(Comparator.comparingLong(piece -> piece.sent().rows().from()))
                .map(piece -> new PurchaseSummary.PaidRequest(
                        piece.request(), piece.sent().provider(), piece.units(), isSampled(piece)))
                .toList();
    }

    private PurchaseSummary.Supplied provider(Hash address, List<BatchJournal.Bought> pieces) {
        return new PurchaseSummary.Supplied(
                address,
                SampleBound.of(journal, pieces),
                pieces.stream().map(BatchJournal.Bought::cost).reduce(Amount.ZERO, Amount::plus),
                journal.banned().contains(address));
    }

    private static long rows(List<BatchJournal.Bought> pieces) {
        return pieces.stream().mapToLong(piece -> piece.sent().rows().size()).sum();
    }

    private boolean isSampled(BatchJournal.Bought piece) {
        return !journal.checkedRows(piece).isEmpty();
    }

    private String withReused(List<SampleBound> bounds) {
        if (reuse.reused() == 0) {
            return assurance(bounds);
        }
        String earlier = "earlier jobs that recomputed "
                + (share == BatchPolicy.DEFAULT_CHECK
                        ? "samples of their own"
                        : "at least " + Unit.SHARE.write(share) + " of their rows");
        return bounds.isEmpty()
                ? "all answers are from " + earlier
                : assurance(bounds) + "; that leaves out the reused answers, which are from " + earlier;
    }

    /** BATCH-19: states the weakest of the providers' bounds. */
    static String assurance(List<SampleBound> bounds) {
        long rows = bounds.stream().mapToLong(SampleBound::rows).sum();
        long checked = bounds.stream().mapToLong(SampleBound::checked).sum();
        if (checked == rows) {
            return "every row was recomputed here";
        }
        if (bounds.stream().anyMatch(bound -> bound.sampled() == 0)) {
            return "no sample of every provider was recomputed, so any unchecked row may be false";
        }
        double most =
                bounds.stream().mapToDouble(SampleBound::maxFalseShare).max().orElseThrow();
        return String.format(
                Locale.ROOT,
                "%,d of %,d rows were recomputed here and agree; with 95%% confidence, at most %s of each provider's rows are false",
                checked,
                rows,
                Unit.SHARE.write(Math.round(most * Law.WHOLE)));
    }
}
