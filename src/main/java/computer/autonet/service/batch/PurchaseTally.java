package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import java.util.Comparator;
import java.util.List;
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
        List<BatchJournal.Bought> checked =
                kept.stream().filter(journal::isChecked).toList();
        Map<Hash, List<BatchJournal.Bought>> byProvider = bought.stream()
                .collect(Collectors.groupingBy(piece -> piece.sent().provider(), TreeMap::new, Collectors.toList()));
        return new PurchaseSummary(
                market,
                journal.cost(),
                journal.unresolved().size(),
                kept.size(),
                rows(bought) - Math.min(rows(kept), journal.rows()),
                checked.size(),
                journal.checkedRows(),
                withReused(kept, checked.size()),
                byProvider.entrySet().stream()
                        .map(row -> provider(row.getKey(), row.getValue()))
                        .toList(),
                bought.size() > maxListed ? Optional.empty() : Optional.of(requests(bought)),
                reuse);
    }

    private List<PurchaseSummary.PaidRequest> requests(List<BatchJournal.Bought> bought) {
        return bought.stream()
                .sorted(Comparator.comparingLong(piece -> piece.sent().rows().from()))
                .map(piece -> new PurchaseSummary.PaidRequest(
                        piece.request(), piece.sent().provider(), piece.units(), journal.isChecked(piece)))
                .toList();
    }

    private PurchaseSummary.Supplied provider(Hash address, List<BatchJournal.Bought> pieces) {
        return new PurchaseSummary.Supplied(
                address,
                rows(pieces),
                pieces.stream().map(BatchJournal.Bought::cost).reduce(Amount.ZERO, Amount::plus),
                journal.banned().contains(address));
    }

    private static long rows(List<BatchJournal.Bought> pieces) {
        return pieces.stream().mapToLong(piece -> piece.sent().rows().size()).sum();
    }

    private String withReused(List<BatchJournal.Bought> kept, int checked) {
        String earlier = "earlier jobs that recomputed at least " + Unit.SHARE.write(share) + " of their pieces";
        if (reuse.reused() == 0) {
            return assurance(kept, checked);
        }
        return kept.isEmpty()
                ? "all answers are from " + earlier
                : assurance(kept, checked) + "; the reused answers are from " + earlier;
    }

    private String assurance(List<BatchJournal.Bought> kept, int checked) {
        if (checked == kept.size()) {
            return "every piece was recomputed here";
        }
        if (checked == 0
                || share == 0
                || kept.stream().anyMatch(piece -> piece.sent().sampled() && !journal.isChecked(piece))) {
            return "no complete sample was recomputed, so any unchecked piece may be false";
        }
        return sampleAssurance(checked, kept.size(), share);
    }

    /** Names the number of false pieces that a sample would probably find only if the job has that many unchecked ones. */
    static String sampleAssurance(int checked, int pieces, long share) {
        double escapes = 1 - (double) share / Law.WHOLE;
        long noticed = (long) Math.ceil(Math.log(0.05) / Math.log(escapes));
        String single = checked + " of " + pieces
                + " pieces were recomputed here and agree. That does not prove the others: one false piece escapes with probability "
                + Unit.SHARE.write(Law.WHOLE - share);
        return noticed < 2 || noticed > pieces - checked
                ? single
                : single + ", and " + noticed + " false pieces from one provider with at most 5%";
    }
}
