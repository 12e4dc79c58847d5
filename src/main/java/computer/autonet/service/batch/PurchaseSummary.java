package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.batch.SampleBound;
import java.util.List;
import java.util.Optional;

/**
 * What a finished purchase cost, and what its checks show.
 *
 * @param cost including earlier runs of the same job
 * @param unanswered the requests that are still open
 * @param repeated the rows that were bought more than once
 * @param checked the pieces of which a row was recomputed here
 * @param maxFalseShare of each provider's bought rows, with 95% confidence; empty if none were bought
 * @param assurance what the checks show, for people
 * @param requests empty if there are too many to list
 */
public record PurchaseSummary(
        Optional<ProcessId> market,
        Amount cost,
        int unanswered,
        int pieces,
        long repeated,
        int checked,
        long checkedRows,
        Optional<Double> maxFalseShare,
        String assurance,
        List<Supplied> providers,
        Optional<List<PaidRequest>> requests,
        RowReuse reuse) {
    /** Of a job without rows. */
    public static final PurchaseSummary NOTHING = new PurchaseSummary(
            Optional.empty(),
            Amount.ZERO,
            0,
            0,
            0,
            0,
            0,
            Optional.empty(),
            "",
            List.of(),
            Optional.empty(),
            RowReuse.NONE);

    /** One provider's part; it is {@code discarded} after a false answer. */
    public record Supplied(Hash provider, SampleBound rows, Amount cost, boolean discarded) {}

    public record PaidRequest(long request, Hash provider, long units, boolean checked) {}
}
