package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.client.market.MarketDirectory.Listed;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.batch.DefaultPrice;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;

/** Serves the funded markets of one court with one key, and leaves them again (SELL-02, SELL-05). It stores nothing. Its methods block. */
final class AutoSeller implements AutoCloseable {
    /** More would only divide the same processor. */
    private static final int MAX_MARKETS = 2;

    /** What one buyer needs in flight for 50,000 rows a second at a round trip of 40 ms. A slow machine gets two from each buyer. */
    private static final int CAPACITY = 16;

    /** A busy market changes all the time, so a known one is read only this often. */
    private static final long REVIEW_MILLIS = 10_000;

    /** To spare a busy gateway, the pause after a search for markets is this multiple of its time, or ends at the next review. */
    private static final int PAUSE_PER_SEARCH = 10;

    private static final long PAUSE_MILLIS = 60_000;
    private static final long LONGEST_PAUSE_MILLIS = 6 * 3_600_000;
    private static final int MAX_REMEMBERED = 4_096;

    /** What keeps this machine out of a market. */
    private static final class Hold {
        long untilMillis;
        long pauseMillis = REVIEW_MILLIS;

        /** Tabs up to this one had no work for it. */
        long idleTab;

        String said = "";
    }

    private final NetworkClient client;
    private final MachineStakes stakes;
    private final SigningKey key;
    private final Hash address;
    private final SellerPolicy policy;
    private final ModelPool models;
    private final Executor executor;
    private final Console console;
    private final MarketDirectory directory;
    private final Map<ProcessId, ServedMarket> served = new ConcurrentSkipListMap<>();
    private final Map<ProcessId, Hold> holds = new LruMap<>(MAX_REMEMBERED);

    private volatile boolean stopped;
    private volatile boolean sawJob;

    /** When to look for a stake without a running provider, as a restart or a failed start may leave. */
    private long nextResumeMillis;

    private boolean contended;
    private long nextReviewMillis;
    private long nextSearchMillis;
    private long pausedUntilMillis;

    AutoSeller(
            NetworkClient client,
            MachineStakes stakes,
            SellerPolicy policy,
            ModelPool models,
            Executor executor,
            Console console) {
        this.client = client;
        this.stakes = stakes;
        this.key = stakes.seller();
        this.address = key.identity().address();
        this.policy = policy;
        this.models = models;
        this.executor = executor;
        this.console = console;
        this.directory = new MarketDirectory(client, policy.court());
    }

    /** Whether a market on acceptable terms has been funded since the start. */
    boolean sawJob() {
        return sawJob;
    }

    /** Whether requests were pending at the last review. Any thread may call it. */
    boolean isBusy() {
        return served.values().stream().anyMatch(ServedMarket::isBusy);
    }

    /** Does what is due. */
    void turn() {
        long now = nowMillis();
        if (now >= nextResumeMillis) {
            AccountState account =
                    await(client.live().accept(Risk.RECEIPT).account(address)).state();
            resume(account);
            nextResumeMillis = now + AutoJoiner.IDLE.toMillis();
        }
        if (models.takeJurorsRequest()) {
            pause(2 * PAUSE_MILLIS, "a trial needs the memory");
        }
        if (now >= nextReviewMillis) {
            nextReviewMillis = now + REVIEW_MILLIS;
            served.forEach(this::review);
            served.forEach(this::raiseStake);
            contended = false;
        } else if (!stopped && (isBusy() || now < nextSearchMillis)) {
            // A machine with work need not hurry to find more.
            return;
        }
        if (!stopped && now >= pausedUntilMillis) {
            Set<ProcessId> skipped = new HashSet<>(served.keySet());
            holds.forEach((id, hold) -> {
                if (hold.untilMillis > now) {
                    skipped.add(id);
                }
            });
            long began = client.timer().millis();
            List<Listed> funded = directory.funded(skipped);
            nextSearchMillis = now + PAUSE_PER_SEARCH * (client.timer().millis() - began);
            funded.stream()
                    .sorted(Comparator.comparing(
                            (Listed listed) ->
                                    policy.budget(listed.state(), now).orElse(Amount.ZERO),
                            Comparator.reverseOrder()))
                    .forEach(this::consider);
        }
        // A provider may have been starting when the stop came.
        if (stopped) {
            leaveAll();
        }
    }

    /** A stake from before a restart gets requests, so it needs a provider or must leave. Other courts' and confidential markets are left alone. */
    private void resume(AccountState account) {
        account.locks().values().stream()
                .filter(StakeBudget::isProviderStake)
                .map(Lock::holder)
                .distinct()
                .filter(id -> !served.containsKey(id))
                .map(id -> new MarketClient(client, id))
                .toList()
                .forEach(market -> resume(new Listed(market, market.state())));
    }

    private void resume(Listed listed) {
        ProcessId id = listed.market().id();
        MarketProvider own = listed.state().providers().get(address);
        if (own == null
                || own.status() == ProviderStatus.LEAVING
                || !listed.terms().court().equals(policy.court())
                || !listed.terms().members().isEmpty()) {
            return;
        }
        if (hold(id).untilMillis <= nowMillis()) {
            consider(listed);
        }
        if (!served.containsKey(id)) {
            listed.market().submit(key, new MarketCommand.Leave());
            say("left", id, "this machine no longer serves it");
        }
    }

    private void consider(Listed listed) {
        ProcessId id = listed.market().id();
        Law law = await(client.law());
        long now = nowMillis();
        Hold hold = hold(id);
        hold.untilMillis = now + REVIEW_MILLIS;
        Optional<String> objection = policy.objection(listed.terms(), law);
        if (objection.isPresent()) {
            hold.untilMillis = now + LONGEST_PAUSE_MILLIS;
            say("skips", id, objection.get());
            return;
        }
        if (stopped || ServedMarket.newestTab(listed.state(), now) <= hold.idleTab) {
            return;
        }
        boolean pays = policy.budget(listed.state(), now).isPresent();
        if (pays) {
            sawJob = true;
        }
        Amount stake = listed.terms().requiredStake(law);
        if (!pays) {
            say("skips", id, "its budget is too small at this --min-price");
        } else if (served.size() >= MAX_MARKETS) {
            contended = true;
            say("skips", id, "this machine is serving " + MAX_MARKETS + " other markets");
        } else if (listed.state().providers().containsKey(address)) {
            join(listed, stake);
        } else if (!stakes.ifGranted(id, key, stake, () -> join(listed, stake))) {
            contended = true;
            say(
                    "skips",
                    id,
                    "--max-stake or the balance leaves no " + stake.briefUp() + " ATN beside the stake for training");
        }
    }

    /** The model is loaded before anything is staked, so a broken function costs only time. */
    private void join(Listed listed, Amount stake) {
        MarketClient market = listed.market();
        ModelPool.Lease lease = null;
        InferenceProvider provider = null;
        try {
            listed.confirmTerms();
            lease = models.open(market);
            Amount price = policy.price(listed.terms(), DefaultPrice.at(market));
            var listing = new InferenceProvider.Listing(price, stake, CAPACITY, 0);
            provider = new InferenceProvider(
                    market, key, listing, lease.models(), executor, line -> print("in", market.id(), line));
            provider.start();
            nextResumeMillis = 0;
            served.put(market.id(), new ServedMarket(market, listed.state(), address, provider, lease, nowMillis()));
            hold(market.id()).said = "";
        } catch (RuntimeException | LinkageError e) {
            if (provider != null) {
                provider.close();
                nextResumeMillis = 0;
            }
            if (lease != null) {
                lease.close();
            }
            if (lease == null && e instanceof RefusedException refused && refused.is(Code.FULL)) {
                contended = true;
            } else {
                backOff(market.id());
            }
            say("skips", market.id(), String.valueOf(Causes.of(e).getMessage()));
        }
    }

    private void review(ProcessId id, ServedMarket market) {
        Optional<ServedMarket.Ending> ending;
        try {
            ending = market.review(contended, nowMillis());
        } catch (UnreachableException e) {
            throw e;
        } catch (RuntimeException e) {
            leave(id, market, String.valueOf(Causes.of(e).getMessage()));
            backOff(id);
            return;
        }
        if (ending.isPresent()) {
            leave(id, market, ending.get().reason);
            switch (ending.get()) {
                case OVER, IDLE -> hold(id).idleTab = market.newestTab();
                case DISPLACED -> hold(id).untilMillis = nowMillis() + PAUSE_MILLIS;
                case MISSED -> hold(id).untilMillis = nowMillis() + 60 * PAUSE_MILLIS;
            }
        }
    }

    private void leave(ProcessId id, ServedMarket market, String why) {
        market.leave();
        if (served.remove(id, market)) {
            market.close();
        }
        contended = false;
        print("left", id, why + "; the stake returns after the last challenge window");
    }

    /** SELL-10. */
    private void raiseStake(ProcessId id, ServedMarket market) {
        List<Amount> wanted = market.provider().wantedRaises();
        if (wanted.isEmpty() || stopped || !RulesFeature.FAST_SALES.isEnacted(await(client.law()))) {
            return;
        }
        // Under the market's own id, the budget would take the present stake for the new one.
        ProcessId grant = ProcessId.created(id.kind(), id, 0, 0);
        try {
            for (Amount amount : wanted) {
                if (stakes.ifGranted(grant, key, amount, () -> market.provider().raise(amount))) {
                    print("in", id, "added " + amount.brief() + " ATN to the stake, to sell faster");
                    return;
                }
            }
            say(
                    "in",
                    id,
                    "the stake limits sales, and --max-stake or the balance allows no more until answers are paid");
        } catch (RefusedException e) {
            say("in", id, "the stake was not raised: " + e.getMessage());
        }
    }

    private void pause(long millis, String why) {
        pausedUntilMillis = Math.max(pausedUntilMillis, nowMillis() + millis);
        served.forEach((id, market) -> leave(id, market, why));
    }

    private void backOff(ProcessId id) {
        Hold hold = hold(id);
        hold.untilMillis = nowMillis() + hold.pauseMillis;
        hold.pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 4 * hold.pauseMillis);
    }

    /** Makes the next turn leave every market. Any thread may call it. */
    void stop() {
        stopped = true;
    }

    /** Declines what is pending, leaves every market, and joins no other. Any thread may call it. */
    void leaveAll() {
        stopped = true;
        served.forEach((id, market) -> leave(id, market, "this machine has stopped selling"));
    }

    private Hold hold(ProcessId id) {
        return holds.computeIfAbsent(id, absent -> new Hold());
    }

    private void say(String word, ProcessId id, String why) {
        if (!why.equals(hold(id).said)) {
            hold(id).said = why;
            print(word, id, why);
        }
    }

    private void print(String word, ProcessId id, String text) {
        console.say(
                "market",
                word + " " + id.brief() + ": " + text,
                event -> event.with("market", id).with("action", word).with("what", text));
    }

    private long nowMillis() {
        return await(client.network()).nowMillis();
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    /** Stops answering without telling the markets. */
    @Override
    public void close() {
        stopped = true;
        served.forEach((id, market) -> {
            if (served.remove(id, market)) {
                market.close();
            }
        });
    }
}
