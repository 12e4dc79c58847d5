package computer.autonet.service.batch;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.JobProofs;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.JournalPlan;
import computer.autonet.engine.batch.RowFailedException;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.support.InterruptOnExit;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a job: its journal, the rows that it has to buy, and its results. The journal remains unless they are {@link #delivered}. */
final class BatchJob implements AutoCloseable {
    private static final String PLAN = "plan";

    private final BatchPurchase purchase;
    private final JobSupervisor supervisor;
    private final BatchOrder order;
    private final Consumer<String> progress;
    private final InterruptOnExit stopping = new InterruptOnExit();
    private @Nullable JournalFolder folder;
    private @Nullable AnswerCache cache;
    private @Nullable RowPlan plan;
    private @Nullable TabPurchase tab;
    private boolean delivered;
    private boolean sampled;

    BatchJob(BatchPurchase purchase) {
        this(purchase, JobSupervisor.NONE);
    }

    BatchJob(BatchPurchase purchase, JobSupervisor supervisor) {
        this.supervisor = supervisor;
        this.purchase = purchase;
        order = purchase.order();
        progress = purchase.progress();
    }

    /** BATCH-16: its answers are choices, so one answer for all rows is suspicious. Call it before {@link #run}. */
    void expectVariedAnswers() {
        sampled = !order.consent().sameAnswer();
    }

    /** Buys what the cache and the journal lack, and returns the results of all rows. */
    Iterator<RowResult> run(SoldWork work, RowSpool rows, Optional<RowIdentity> reuse) {
        if (rows.count() == 0) {

            return Collections.emptyIterator();
        }
        var markets = new JobMarkets(purchase.session(), order, work);
        BatchPolicy policy = order.policy(work);
        folder = JournalFolder.open(order.journals(), id(markets, rows), policy.hasOneJournal(), progress);
        tab = new TabPurchase(purchase, markets, folder, supervisor);
        cache = BoughtAnswers.open(purchase, markets, reuse);
        if (purchase.receipts() == FileReceipts.Mode.REQUIRED) {
            cache.requireProofs();
        }
        folder.excludeFalse(cache, progress);
        // A provider that this run catches may also have supplied reused answers, whose rows are then bought too.
        do {
            replan(rows);
            try {
                tab.buy(plan(), cache);
            } catch (RowFailedException e) {
                throw plan().original(e);
            }
        } while (plan().isTainted());
        BatchJournal journal = folder.journal();
        return plan().results(
                        supervisor.wantsStop() ? journal.results(plan().wanted().count()) : journal.results());
    }

    /** After {@link #run}. It lists more requests for JSON. */
    PurchaseSummary summary(boolean json) {
        if (tab == null || folder == null) {
            return PurchaseSummary.NOTHING;
        }
        return new PurchaseTally(folder.journal(), order.share(), RowReuse.of(plan()))
                .summarize(tab.market().map(MarketClient::id), tab.policy().maxListedRequests(json));
    }

    /** BATCH-07: it depends on all rows, and not on what the cache has, so the same command always finds its journal. */
    static Hash id(JobMarkets markets, RowSpool rows) {
        SoldWork work = markets.work();
        ProcessId place = markets.named().map(MarketClient::id).orElseGet(markets::court);
        return Hash.digest(String.join(
                " ",
                "autonet/batch/1",
                place.toString(),
                markets.order().payer().key().identity().address().toHex(),
                work.sold().map(sold -> sold.description().toString()).orElse("round " + work.round()),
                rows.digest().toHex()));
    }

    /** Once {@link #run} has given a result. */
    JobProofs proofs() {
        return new JobProofs(Objects.requireNonNull(folder).journal(), Objects.requireNonNull(cache), plan());
    }

    private RowPlan plan() {
        return Objects.requireNonNull(plan);
    }

    private void replan(RowSpool rows) {
        if (plan != null) {
            plan.close();
            plan = null;
        }
        AnswerCache answers = Objects.requireNonNull(cache);
        JournalFolder own = Objects.requireNonNull(folder);
        plan = JournalPlan.update(rows, own.journal(), own.path().resolve(PLAN), answers, sampled);
        RowReuse.describe(plan, rows, answers).ifPresent(progress);
    }

    /** BATCH-06: scripts that give {@code --check} at a project's market learn of a false answer from the exit status. */
    void requireNoFault() {
        if (tab != null) {
            tab.requireNoFault();
        }
    }

    /** After a failure: the results up to the first missing one, if the job's policy saves them. */
    Iterator<RowResult> resultsToBackUp() {
        return tab == null || folder == null || plan == null || !tab.policy().backsUpAnswers() || plan.isTainted()
                ? Collections.emptyIterator()
                : plan.results(folder.journal().results());
    }

    long checkedRows() {
        return folder == null ? 0 : folder.journal().checkedRows();
    }

    void delivered() {
        delivered = true;
    }

    @Override
    public void close() {
        Interruptibly.deferring(this::release);
    }

    private void release() {
        RowPlan last = plan;
        AnswerCache answers = cache;
        try (stopping;
                answers;
                last) {
            if (folder != null) {
                closeJournal(folder);
            }
        }
    }

    private void closeJournal(JournalFolder own) {
        BatchJournal journal = own.journal();
        boolean needed = !delivered && journal.hasPurchases();
        boolean remembered = tab == null
                || (tab.policy().hasOneJournal()
                        && (tab.mayHaveTab() || !journal.banned().isEmpty()));
        own.close(delivered || !(needed || remembered));
        if (needed) {
            progress.accept("the journal has " + Plural.count(journal.rows(), "row")
                    + "; the same command continues, and does not pay for them again");
        }
        if (needed && !journal.unresolved().isEmpty()) {
            progress.accept("note: only the same input collects the answers to "
                    + Plural.count(journal.unresolved().size(), "open request")
                    + "; a changed file buys those rows again");
        }
    }
}
