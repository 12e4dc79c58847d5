package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.LocalPieces;
import computer.autonet.engine.batch.PieceBuyer;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.batch.TabMarket;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a job, from its market and tab to its results. Its journal remains unless they are {@link #delivered}. */
final class BatchJob implements AutoCloseable {
    private static final int MAX_PRINTED_REQUESTS = 20;

    /** A report is built in memory. At a project's market, scripts rely on the whole list. */
    private static final int MAX_LISTED_REQUESTS = 10_000;

    private final Session session;
    private final BatchOrder order;
    private final Consumer<String> progress;
    private @Nullable JournalFolder folder;
    private Optional<RefusedException> fault = Optional.empty();
    private boolean delivered;
    private boolean tabsClosed;

    /** At a project's market, a command that kept no answer starts afresh. */
    private boolean functionMarket;

    BatchJob(BatchPurchase purchase) {
        session = purchase.session();
        order = purchase.order();
        progress = purchase.progress();
    }

    /** Buys what the journal lacks, and describes the purchase in {@code report}, which lists more requests if it is {@code detailed}. */
    Iterator<RowResult> run(SoldWork work, RowSpool rows, Report report, boolean detailed) {
        if (rows.count() == 0) {
            report.with("cost", Amount.ZERO).with("checked", 0);
            return Collections.emptyIterator();
        }
        var markets = new JobMarkets(session, order, work);
        Optional<MarketClient> named = markets.named();
        ProcessId place = named.map(MarketClient::id).orElseGet(markets::court);
        Hash id = Hash.digest(String.join(
                " ",
                "autonet/batch/1",
                place.toString(),
                order.payer().key().identity().address().toHex(),
                work.sold().map(sold -> sold.description().toString()).orElse("round " + work.round()),
                rows.digest().toHex()));
        functionMarket = work.function().isPresent();
        folder = JournalFolder.open(order.journals(), id, functionMarket, progress);
        Path path = folder.path();
        BatchJournal journal = folder.journal();
        MarketClient market = named.orElseGet(() -> {
            if (!journal.hasPurchases()) {
                BuyerTabs.budget(order);
                markets.publish();
            }
            return journal.locks()
                    .map(locks -> new MarketClient(session.client(), locks.market()))
                    .or(markets::existing)
                    .orElseGet(markets::create);
        });
        var tabs = new BuyerTabs(session, market, order, progress);
        boolean ownTab = work.function().isPresent() && order.budget().isPresent();
        List<MarketProvider> providers = markets.providers(market);
        if (journal.hasPurchases()) {
            progress.accept("continuing: " + journal.rows() + " of " + Report.count(rows.count(), "row")
                    + " are bought already");
        } else if (work.function().isEmpty()) {
            requireAffordable(providers, work.round(), market, rows, tabs.open());
        }
        progress.accept("note: the providers read the rows that they compute");
        noteSmallStakes(markets.withinLimit(providers), rows);
        warnOfFewJurors(work, market);
        boolean continued = journal.locks().isPresent();
        boolean refill = order.budget().isPresent()
                && journal.tab().filter(BatchJournal.Tab::spent).isPresent();
        BuyerTabs.Funds funds = ownTab || refill ? tabs.lockFor(journal) : tabs.reuseOrLock();
        try {
            journal.setTab(new BatchJournal.Tab(funds.tab(), false));
            progress.accept("until the result is complete, paid answers are kept in " + path);
            buy(work, rows, journal, market, funds);
        } finally {
            if (ownTab) {
                // An earlier run's lock may have arrived only after this run began.
                closeQuietly(market, continued ? () -> tabs.closeAll(journal) : () -> tabs.close(funds.tab()));
            }
        }
        if (!journal.unresolved().isEmpty()) {
            progress.accept("note: part of the budget stays reserved for "
                    + Report.count(journal.unresolved().size(), "unanswered request")
                    + "; only an answer before the deadline is charged");
        }
        int maxListed = functionMarket ? MAX_LISTED_REQUESTS : Integer.MAX_VALUE;
        new PurchaseReport(journal, order.share())
                .addTo(report.with("market", market.id()), detailed ? maxListed : MAX_PRINTED_REQUESTS);
        return journal.results();
    }

    private void buy(SoldWork work, RowSpool rows, BatchJournal journal, MarketClient market, BuyerTabs.Funds funds) {
        BatchPolicy policy = order.policy(work, funds.available());
        try (var local = new LocalPieces(rows, work.format(), work.local());
                var sellers = new TabMarket(
                        market, order.payer().key(), funds.tab(), work.round(), order.providers(), policy)) {
            if (order.share() > 0) {
                var unused = local.load();
            }
            var job = new PieceBuyer.Job(
                    rows,
                    work.format(),
                    local,
                    journal,
                    policy,
                    session.client().timer()::millis,
                    progress);
            var buyer = new PieceBuyer(job, sellers, new SecureRandom());
            try {
                buyer.run();
            } finally {
                fault = buyer.fault();
            }
        } catch (RefusedException e) {
            if (e.is(Code.INSUFFICIENT_FUNDS)) {
                journal.setTab(new BatchJournal.Tab(funds.tab(), true));
            }
            throw withStatus(fault.filter(found -> work.function().isEmpty())
                    .map(found -> e.is(Code.INSUFFICIENT_FUNDS) ? unaffordable(found, e) : found)
                    .orElse(e));
        }
    }

    /** BATCH-06: keeps the false answer's code, and adds why its rows were not bought again. */
    private static RefusedException unaffordable(RefusedException fault, RefusedException funds) {
        return new RefusedException(
                fault.code(), fault.detail() + ", and " + funds.detail(), funds.remedy() + "; " + fault.remedy());
    }

    private static RuntimeException withStatus(RefusedException e) {
        return e.code().equals("ANSWER_FALSE") ? CliException.ours(e.code(), e.detail(), e.remedy()) : e;
    }

    /** BATCH-06: scripts that give {@code --check} at a project's market learn of a false answer from the exit status. */
    void requireNoFault() {
        if (fault.isPresent() && order.check().orElse(0) > 0 && !order.keepGoing()) {
            progress.accept("the result is complete, and has no answer of that provider");
            throw withStatus(fault.get());
        }
    }

    /** A failure here must hide neither the results nor the job's own error. */
    private void closeQuietly(MarketClient market, Runnable closeTabs) {
        try {
            closeTabs.run();
            tabsClosed = true;
        } catch (RuntimeException e) {
            progress.accept("warning: the tab is still open (" + e.getMessage() + "); run market close "
                    + market.id().brief());
        }
    }

    private void warnOfFewJurors(SoldWork work, MarketClient market) {
        MarketTerms terms = market.terms();
        ProcessId court = terms.court();
        session.await(session.client().at(Freshness.RECENT).state(court, CourtState.Founded.class))
                .filter(state -> order.policy(work, Amount.ZERO).challenges(terms)
                        && state.jurors().size() < state.terms().seats())
                .ifPresent(state -> progress.accept(
                        "warning: " + court.brief() + " has too few jurors now, so a false answer may go unpunished"));
    }

    /** CLI-15: refuses rows that cannot all be bought, even at the lowest price. At a function's market, cheaper providers may still come. */
    private void requireAffordable(
            List<MarketProvider> providers,
            int round,
            MarketClient market,
            RowSpool rows,
            Optional<BuyerTabs.Funds> tab) {
        if (providers.isEmpty()) {
            throw CliException.users(
                    "NO_PROVIDER",
                    "no active provider offers round " + round,
                    "see the offers with market show " + market.id().brief());
        }
        Amount price = providers.get(0).offer().price();
        requireCovered(
                order.maxPrice(),
                price,
                "the lowest price is " + price.briefUp() + " ATN, and --max-price is ",
                "raise it");
        Amount cost = price.share(rows.count(), 1);
        String need =
                "the cost of " + Report.count(rows.count(), "input") + " is at least " + cost.briefUp() + " ATN, and ";
        requireCovered(
                tab.map(BuyerTabs.Funds::available),
                cost,
                need + "your open tab has ",
                "run market close and give a larger --budget, or send fewer inputs");
        requireCovered(order.budget(), cost, need + "--budget is ", "raise it, or send fewer inputs");
    }

    private void noteSmallStakes(List<MarketProvider> usable, RowSpool rows) {
        long covered = JobMarkets.coveredUnits(usable);
        if (!usable.isEmpty() && covered < rows.units(rows.all())) {
            progress.accept("note: the providers' stakes cover " + covered + " of up to " + rows.units(rows.all())
                    + " units at a time, so the job may wait for settlements");
        }
    }

    private static void requireCovered(Optional<Amount> limit, Amount needed, String problem, String remedy) {
        if (limit.isPresent() && !limit.get().covers(needed)) {
            throw CliException.users("INSUFFICIENT_FUNDS", problem + limit.get(), remedy);
        }
    }

    /** After a failure: the results up to the first missing one. */
    Iterator<RowResult> firstResults() {
        return folder == null ? Collections.emptyIterator() : folder.journal().results();
    }

    long checkedRows() {
        return folder == null ? 0 : folder.journal().checkedRows();
    }

    void delivered() {
        delivered = true;
    }

    @Override
    public void close() {
        if (folder != null) {
            BatchJournal journal = folder.journal();
            boolean needed = !delivered && journal.hasPurchases();
            boolean mayHaveTab = journal.locks().isPresent() && !tabsClosed;
            boolean remembered =
                    functionMarket && (mayHaveTab || !journal.banned().isEmpty());
            folder.close(delivered || !(needed || remembered));
            if (needed) {
                progress.accept("the journal has " + Report.count(journal.rows(), "row")
                        + "; the same command continues, and does not pay for them again");
            }
        }
    }
}
