package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.JobSample;
import computer.autonet.engine.batch.RowSampler;
import computer.autonet.engine.batch.SampleBound;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The time and cost of a purchase, if the providers are as fast as this machine and every link has 20 Mbit/s up and 100 down.
 *
 * @param timing of the rows that have to be bought
 * @param price the providers' mean
 * @param share of the rows to recompute, in millionths
 * @param stakeSeconds the waits for settlements
 * @param busy the sellers that serve other jobs, if none offers this one
 * @param downloadBytes what a provider without the model must fetch first
 * @param uploadBytes what the buyer must publish before that
 */
record JobEstimate(
        JobTiming timing,
        int machines,
        Amount price,
        long share,
        double pieceSeconds,
        double stakeSeconds,
        int busy,
        long downloadBytes,
        long uploadBytes) {
    private static final double UP_BYTES_PER_SECOND = 2.5e6;
    private static final double DOWN_BYTES_PER_SECOND = 12.5e6;

    /** Partial batches, and the encryption and transfer of pieces. */
    private static final double OVERHEAD = 1.1;

    /** A node with {@code --auto} has three solvers, and sells once. */
    private static final int EXTRA_SOLVERS = 2;

    JobEstimate(
            JobTiming timing,
            int machines,
            Amount price,
            long share,
            double pieceSeconds,
            double stakeSeconds,
            long downloadBytes) {
        this(timing, machines, price, share, pieceSeconds, stakeSeconds, 0, downloadBytes, 0);
    }

    static JobEstimate of(JobMarkets job, JobTiming timing, OptionalInt machines) {
        JobMarkets markets = job.forUnits(timing.units());
        BatchOrder order = markets.order();
        Optional<MarketClient> market = markets.existing();
        List<MarketProvider> providers =
                market.map(at -> markets.withinLimit(at, markets.providers(at))).orElse(List.of());
        long share = order.share();
        double piece = order.pieceMillis() / 1e3;
        if (providers.isEmpty()) {
            List<BlobRef> files = markets.work()
                    .function()
                    .map(local -> local.function().blobs())
                    .orElse(List.of());
            long download = files.stream().mapToLong(BlobRef::size).sum();
            return new JobEstimate(
                    timing,
                    machines.orElseGet(() -> workers(markets)),
                    markets.defaultPrice(market),
                    share,
                    piece,
                    0,
                    markets.busySellers(market),
                    download,
                    market.isPresent() || markets.work().published() || areStored(markets.session(), files)
                            ? 0
                            : download);
        }
        MarketTerms terms = market.orElseThrow().terms();
        int count = machines.orElse(providers.size());
        long waits = Math.max(0, timing.units() - 1)
                / Math.max(1, JobMarkets.coveredUnits(providers) * count / providers.size());
        Amount price = providers.stream()
                .map(each -> each.offer().price())
                .reduce(Amount.ZERO, Amount::plus)
                .share(1, providers.size());
        return new JobEstimate(
                timing,
                count,
                price,
                share,
                piece,
                waits * (terms.answerMillis() + 1.25 * terms.windowMillis()) / 1e3,
                0);
    }

    /** Asks only for the last of the largest files, and for none of its bytes. */
    private static boolean areStored(Session session, List<BlobRef> files) {
        return files.stream()
                .reduce((earlier, later) -> earlier.size() > later.size() ? earlier : later)
                .map(file -> session.await(session.client()
                        .getBlob(file.id(), 0)
                        .handle((empty, failure) -> failure == null
                                || (Causes.of(failure) instanceof RefusedException refused
                                        && refused.is(Code.TOO_LARGE)))))
                .orElse(true);
    }

    /** Workers join a market only once it is funded, so this counts those that have announced themselves as solvers. */
    private static int workers(JobMarkets markets) {
        if (!markets.order().providers().isEmpty()) {
            return markets.order().providers().size();
        }
        Session session = markets.session();
        int solvers = session.await(session.client().processes(Kind.SOLVER)).size();
        return Math.min(MarketRules.MAX_PROVIDERS, Math.max(1, solvers - EXTRA_SOLVERS));
    }

    /** The slowest of the providers, the checks, the link and the stakes, and one piece time for the start and the end. */
    double networkSeconds() {
        if (timing.units() == 0) {
            return timing.startSeconds();
        }
        double checks = timing.workSeconds() * checkedRows() / Math.max(1, timing.rows());
        return timing.startSeconds() + pieceSeconds + Math.max(buyingSeconds(), checks);
    }

    private double buyingSeconds() {
        double link = Math.max(timing.inputBytes() / UP_BYTES_PER_SECOND, timing.answerBytes() / DOWN_BYTES_PER_SECOND);
        return Math.max(OVERHEAD * timing.workSeconds() / machines, Math.max(link, stakeSeconds));
    }

    /** BATCH-05: the sample of one provider, if all get equal parts. */
    private SampleBound sample() {
        long rows = (timing.rows() + machines - 1) / machines;
        double wanted = Math.ceil((double) rows * share / Law.WHOLE);
        if (share == BatchPolicy.DEFAULT_CHECK) {
            double seconds = Math.max(JobSample.GRACE_MILLIS / 1e3, buyingSeconds());
            double inTime = rows * seconds / Math.max(1e-9, timing.workSeconds());
            wanted = Math.max(RowSampler.LEAST, Math.min(RowSampler.FULL, inTime));
        }
        long checked = Math.min(rows, (long) wanted);
        return new SampleBound(rows, checked, checked);
    }

    private long checkedRows() {
        return Math.min(timing.rows(), machines * sample().checked());
    }

    /** {@code here} is a run on this machine, which does not reuse bought answers. */
    JobForecast.Comparison compare(JobTiming here) {
        double localSeconds = here.startSeconds() + here.workSeconds();
        double download = timing.units() == 0 ? 0 : downloadBytes / DOWN_BYTES_PER_SECOND;
        double upload = timing.units() == 0 ? 0 : uploadBytes / UP_BYTES_PER_SECOND;
        return new JobForecast.Comparison(
                machines,
                busy,
                (long) Math.ceil(localSeconds),
                (long) Math.ceil(networkSeconds()),
                Math.round(upload),
                Math.round(download),
                price.share(timing.units(), 1),
                checkedRows(),
                timing.rows() == 0 ? Optional.empty() : Optional.of(sample().maxFalseShare()),
                localSeconds <= networkSeconds() + upload + download);
    }
}
