package computer.autonet.service.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.engine.buying.SpendingLimit;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.JobMarkets;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobModels;
import computer.autonet.service.batch.ModelFormats;
import computer.autonet.service.serve.BoughtEndpoints;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.ServedTexts;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** Buys the answers of all models of one server, within one budget (BUY-01). Thread-safe once it is open. */
public final class ServerPurchase implements AutoCloseable {
    /** The number of concurrent checks, which a language model computes as one batch. */
    private static final int CHECKING_THREADS = 4;

    /**
     * A model to buy.
     *
     * @param source as {@link JobModels#find} takes it; empty for the model of the order's market
     * @param round 0 for the best on offer
     * @param consent to the upload of its files
     */
    public record Wanted(
            String name,
            Optional<String> source,
            int round,
            Quantization quantization,
            boolean embed,
            BatchOrder.Consent consent) {}

    private record Prepared(Wanted wanted, JobModel model, RowComputer computer, ServerTabs.Tab tab) {}

    private final BatchPurchase purchase;
    private final JobModels finder;
    private final long patienceMillis;
    private final SpendingLimit budget;
    private final ServerTabs tabs;
    private final Map<String, BoughtModel> models = new ConcurrentHashMap<>();
    private final Set<Hash> banned = ConcurrentHashMap.newKeySet();

    /**
     * @param purchase whose order has a budget
     * @param threads for the checks
     * @param patience how long a request waits for a provider
     */
    public ServerPurchase(BatchPurchase purchase, int threads, Duration patience) {
        this.purchase = purchase;
        finder = new JobModels(purchase, threads, () -> DispatchingTrainer.withThreads(1));
        patienceMillis = patience.toMillis();
        budget = new SpendingLimit(purchase.order().budget().orElseThrow());
        tabs = new ServerTabs(purchase, budget);
    }

    /** Finds or creates the markets, and locks the budget. Call {@link #close} afterwards, also if this fails. */
    public List<ServedModel> open(List<Wanted> wanted, ServedTexts texts) {
        DaemonThreads.start("autonet-cipher", NativeBulk::useForSealing);
        tabs.closeAbandoned();
        List<JobModel> found =
                wanted.stream().map(each -> find(each, each.round)).toList();
        List<Prepared> prepared = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            JobModel model = found.get(i);
            RowComputer computer = computer(model);
            prepared.add(new Prepared(wanted.get(i), model, computer, tabs.add(market(model, wanted.get(i).consent))));
        }
        tabs.open();
        purchase.progress().accept("note: the providers read the requests that they answer");
        return prepared.stream().map(each -> serve(each, texts)).toList();
    }

    private JobModel find(Wanted wanted, int round) {
        JobModel model = finder.find(
                wanted.source,
                round,
                wanted.quantization,
                new EncoderUse(wanted.embed, Optional.empty(), Optional.empty()));
        BoughtEndpoints.requireServed(wanted.name, model.definition());
        if (model.definition() instanceof ModelManifest) {
            // A confidential model is refused here, before anything is locked.
            var unused = model.preprocessing().get();
        }
        // One market answers all requests, so its providers load the model once.
        return model.generates() && purchase.order().market().isEmpty() ? model.extended() : model;
    }

    /** A server that cannot check its answers ends before it pays. */
    RowComputer computer(JobModel model) {
        var computer = new RowComputer(CHECKING_THREADS, model.local());
        if (purchase.order().share() > 0) {
            JobModel.requireLoaded(computer.load());
        }
        return computer;
    }

    JobMarkets markets(JobModel model) {
        return markets(model, purchase.order());
    }

    private JobMarkets markets(JobModel model, BatchOrder order) {
        return new JobMarkets(purchase.session(), order, model.work(ModelFormats.embeddings()));
    }

    private MarketClient market(JobModel model, BatchOrder.Consent consent) {
        JobMarkets markets =
                markets(model, purchase.order().withBudget(budget.free()).withConsent(consent));
        Optional<MarketClient> existing = purchase.order().market().isEmpty() ? markets.publish() : markets.existing();
        return existing.orElseGet(() -> markets.create(budget::take, purchase.progress()));
    }

    private ServedModel serve(Prepared each, ServedTexts texts) {
        Wanted wanted = each.wanted;
        Optional<IntFunction<JobModel>> rounds =
                wanted.round == 0 ? Optional.of(round -> find(wanted, round)) : Optional.empty();
        var bought = new BoughtModel(this, each.model, each.computer, each.tab, rounds);
        models.put(wanted.name, bought);
        return BoughtEndpoints.of(
                wanted.name, each.model.definition(), each.model.preprocessing(), each.model.training(), texts, bought);
    }

    /** The session, the buyer and the limits. Its budget is the whole one; see {@link #lend}. */
    public BatchPurchase purchase() {
        return purchase;
    }

    /** The model that is served under a name. */
    public JobModel model(String name) {
        return Tables.at(models, name).model();
    }

    /** What is neither spent, nor reserved, nor lent. */
    public Amount left() {
        return budget.free();
    }

    /** Takes up to this amount out of the budget and off the tabs, for a job with a tab of its own. It blocks. */
    public Amount lend(Amount most) {
        Amount lent = budget.take(most);
        try {
            tabs.divide();
        } catch (RuntimeException e) {
            repay(lent);
            throw e;
        }
        return lent;
    }

    /** Returns what a job has not spent. The tabs get it when they need it. */
    public void repay(Amount unspent) {
        budget.giveBack(unspent);
    }

    /** BUY-05: bans a provider from all of this server's markets and batches. */
    public void foundFalse(Hash provider) {
        if (banned.add(provider)) {
            purchase.markFalse(provider);
        }
    }

    public boolean isFalse(Hash provider) {
        return banned.contains(provider);
    }

    SpendingLimit budget() {
        return budget;
    }

    long patienceMillis() {
        return patienceMillis;
    }

    /** Returns the rest of the budget first, because the last checks and challenges may take a while. */
    @Override
    public synchronized void close() {
        tabs.close();
        models.values().forEach(BoughtModel::close);
        models.clear();
    }
}
