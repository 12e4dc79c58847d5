package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.AnswerAcknowledger;
import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.AnswerFolder;
import computer.autonet.engine.batch.AnswerKeeper;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.LocalPieces;
import computer.autonet.engine.batch.PatientMarket;
import computer.autonet.engine.batch.PieceBuyer;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.batch.TabMarket;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.process.Code;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** The part of a run that handles money: it finds the market, locks the budget, buys rows into the journal, and returns the rest. */
final class TabPurchase {
    /** Java decrypts a large answer without its optimising compiler. From about this size on, loading the native cipher pays. */
    private static final long NATIVE_CIPHER_BYTES = 16 << 20;

    private final Session session;
    private final Consumer<String> progress;
    private final SoldWork work;
    private final BatchPolicy policy;
    private final BatchJournal journal;
    private final Amount earlierCost;
    private final JobSupervisor supervisor;
    private BatchOrder order;
    private Amount committed = Amount.ZERO;
    private JobMarkets markets;
    private Optional<MarketClient> market;
    private Optional<RefusedException> fault = Optional.empty();
    private boolean tabsClosed;

    TabPurchase(BatchPurchase purchase, JobMarkets markets, JournalFolder folder, JobSupervisor supervisor) {
        this.supervisor = supervisor;
        session = purchase.session();
        order = purchase.order();
        progress = purchase.progress();
        this.markets = markets;
        work = markets.work();
        policy = order.policy(work);
        journal = folder.journal();
        earlierCost = journal.cost();
        market = markets.named()
                .or(() -> journal.locks().map(locks -> new MarketClient(session.client(), locks.market())));
    }

    BatchPolicy policy() {
        return policy;
    }

    /** Empty only if nothing was bought, and no market sells the work. */
    Optional<MarketClient> market() {
        return market.or(markets::existing);
    }

    /** Whether a tab of this job, perhaps of an earlier run, may be open. */
    boolean mayHaveTab() {
        return journal.locks().isPresent() && !tabsClosed;
    }

    /** Returns when the journal has a result for each row. All calls together spend at most the budget. */
    void buy(RowPlan plan, AnswerCache cache) {
        RowSpool rows = plan.wanted();
        // A stopped job locks money only to collect and check what an earlier run has ordered.
        boolean canCollect =
                journal.hasPurchases() && order.budget().filter(Amount::isZero).isEmpty();
        if (rows.count() == 0 || (supervisor.wantsStop() && !canCollect)) {
            if (mayHaveTab()) {
                BuyerTabs tabs = tabs(market.orElseThrow());
                closeQuietly(() -> tabs.closeAll(journal));
            }
            return;
        }
        if (rows.bytes(rows.all()) > NATIVE_CIPHER_BYTES) {
            DaemonThreads.start("autonet-cipher", NativeBulk::useForSealing);
        }
        markets = markets.forUnits(rows.units(rows.all()));
        BuyerTabs tabs = tabs(findOrCreateMarket());
        if (!policy.waitsForProviders()) {
            tabs.attractProviders(work.round());
        }
        announce(rows, tabs, cache);
        try (var local = new LocalPieces(rows, work.format(), work.local())) {
            if (order.share() > 0 && policy.loadsFirst()) {
                JobModel.requireLoaded(local.load());
            }
            lockAndBuy(plan, cache, local, tabs);
        }
    }

    private void lockAndBuy(RowPlan plan, AnswerCache cache, LocalPieces local, BuyerTabs tabs) {
        boolean ownTab = policy.ownsTab() && order.budget().isPresent();
        boolean continued = journal.locks().isPresent();
        boolean refill = order.budget().isPresent()
                && journal.tab().filter(BatchJournal.Tab::spent).isPresent();
        tabsClosed = false;
        BuyerTabs.Funds funds = ownTab || refill ? tabs.lockFor(journal) : tabs.reuseOrLock();
        Amount before = journal.cost();
        commit(committed.plus(funds.available()));
        Consumer<Amount> refunded = left -> {
            Amount paid = journal.cost().minus(before).min(funds.available());
            commit(committed.minus(left.min(funds.available().minus(paid))));
        };
        try {
            journal.setTab(new BatchJournal.Tab(funds.tab(), false));

            buy(plan, cache, local, tabs.market(), funds);
        } finally {
            if (ownTab && continued) {
                // An earlier run's lock may have arrived only after this run began.
                closeQuietly(() -> refunded.accept(tabs.closeAll(journal)));
            } else if (ownTab || (funds.isNew() && Thread.currentThread().isInterrupted())) {
                closeQuietly(() -> refunded.accept(tabs.close(funds.tab())));
            }
        }
        if (!journal.unresolved().isEmpty()) {
            progress.accept("note: part of the budget stays reserved for "
                    + Plural.count(journal.unresolved().size(), "unanswered request")
                    + "; only an answer before the deadline is charged");
        }
    }

    private void commit(Amount total) {
        committed = total;
        supervisor.committed(total);
    }

    private BuyerTabs tabs(MarketClient at) {
        return new BuyerTabs(session, at, order, progress);
    }

    private MarketClient findOrCreateMarket() {
        if (order.market().isEmpty() && !journal.hasPurchases()) {
            BuyerTabs.budget(order);
            Optional<MarketClient> existing = markets.publish();
            market = market.or(() -> existing);
        } else {
            market = market();
        }
        market = Optional.of(market.orElseGet(this::createMarket));
        return market.get();
    }

    private MarketClient createMarket() {
        return markets.create(
                price -> {
                    order = order.withBudget(BuyerTabs.budget(order).minus(price));
                    commit(committed.plus(price));
                },
                progress);
    }

    private void announce(RowSpool rows, BuyerTabs tabs, AnswerCache cache) {
        var funds = new JobFunds(order, rows, markets.providers(tabs.market()));
        if (journal.hasPurchases()) {
            progress.accept("continuing: " + journal.rows() + " of " + Plural.count(rows.count(), "row")
                    + " are bought already");
        } else if (!policy.waitsForProviders()) {
            funds.requireAffordable(tabs.market().id(), work.round(), tabs.open());
        }
        String kept = "; the answers stay on this machine, encrypted, until " + AnswerFolder.RETENTION.toDays()
                + " days after their last use, unless you add --no-cache";
        progress.accept("note: the providers read the rows that they compute" + (cache.isEnabled() ? kept : ""));
        funds.notes(markets, tabs.market()).forEach(progress);
        ProcessId court = tabs.market().terms().court();
        session.await(session.client().at(Freshness.RECENT).state(court, CourtState.Founded.class))
                .filter(state -> policy.challenges()
                        && state.jurors().size() < state.terms().seats())
                .ifPresent(state -> progress.accept(
                        "warning: " + court.brief() + " has too few jurors now, so a false answer may go unpunished"));
    }

    private void buy(RowPlan plan, AnswerCache cache, LocalPieces local, MarketClient at, BuyerTabs.Funds funds) {
        RowSpool rows = plan.wanted();
        Amount spent = journal.cost().minus(earlierCost);
        BatchPolicy limited = markets.policyAt(at)
                .withBudget(order.budget()
                        .map(budget -> funds.available().min(budget.minus(budget.min(spent))))
                        .orElse(funds.available()));
        try (var keeper = new AnswerKeeper(journal, rows, cache, order.share());
                var sellers = new TabMarket(
                        at, order.payer().key(), funds.tab(), work.round(), order.providers(), limited, progress);
                var patient = new PatientMarket(sellers, session.client().timer(), progress)) {
            if (order.share() > 0) {
                var unused = local.load();
            }
            var job = new PieceBuyer.Job(
                    rows,
                    work.format(),
                    local,
                    journal,
                    limited,
                    session.client().timer()::millis,
                    progress);
            var buyer = new PieceBuyer(job, patient, new SecureRandom());
            buyer.supervise(supervisor);
            plan.sample()
                    .ifPresent(sample -> buyer.startWith(
                            sample,
                            output -> MarketJson.read(output).path("text").asText()));
            var acknowledger = new AnswerAcknowledger(at, order.payer().key(), funds.tab(), journal);
            try {
                buyer.run(() -> {
                    keeper.update(buyer::isCleared);
                    acknowledger.update();
                });
                acknowledger.finish();
            } catch (RefusedException e) {
                acknowledger.finish();
                throw e;
            } finally {
                fault = buyer.fault().or(() -> fault);
                keeper.update(buyer::isCleared);
            }
        } catch (CancellationException e) {
            throw Thread.currentThread().isInterrupted()
                    ? CliException.ours("INTERRUPTED", "the job was stopped", "run the same command to continue")
                    : e;
        } catch (RefusedException e) {
            if (e.is(Code.INSUFFICIENT_FUNDS)) {
                journal.setTab(new BatchJournal.Tab(funds.tab(), true));
            }
            throw withStatus(fault.filter(found -> policy.blamesFault())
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

    void requireNoFault() {
        if (fault.isPresent() && policy.failsOnFault()) {
            progress.accept("the result is complete, and has no answer of that provider");
            throw withStatus(fault.get());
        }
    }

    /** BATCH-08: this also runs after an interrupt. A failure here must hide neither the results nor the job's own error. */
    private void closeQuietly(Runnable closeTabs) {
        Interruptibly.deferring(() -> {
            try {
                closeTabs.run();
                tabsClosed = true;
            } catch (RuntimeException e) {
                progress.accept("warning: the tab is still open (" + e.getMessage() + "); run market close "
                        + market.orElseThrow().id().brief());
            }
        });
    }
}
