package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Observed;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.court.BannedModels;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundRanking;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Reads one market and sends commands to it. Its methods block, and throw {@link RefusedException} for refusals. */
public record MarketClient(NetworkClient client, ProcessId id) {
    /** How long a message between processes, or a deadline, may be late before the outcome counts as unknown. */
    static final long PATIENCE_MILLIS = 600_000;

    private static final long POLL_MILLIS = 50;

    /** Creates a market, and waits until it exists. */
    public static MarketClient create(NetworkClient client, SigningKey founder, MarketTerms terms) {
        Law law = await(client, client.law());
        var create = new AccountCommand.Create(
                new MarketCommand.Found(founder.identity(), terms.withEconomyIfEnacted(law), Optional.empty()));
        ProcessId account = await(client, client.network())
                .owned(Kind.ACCOUNT, founder.identity().address());
        Receipt receipt = await(client, client.submit(founder, account, create));
        await(client, client.proofs().confirm(receipt));
        var market = new MarketClient(client, receipt.created().get(0));
        long end = client.timer().millis() + PATIENCE_MILLIS;
        while (!market.exists()) {
            if (client.timer().millis() > end) {
                throw unknownOutcome();
            }
            market.await(CompletableFuture.runAsync(() -> {}, client.timer().after(POLL_MILLIS)));
        }
        return market;
    }

    private boolean exists() {
        try {
            return observe(1).nextSlot() > 0;
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return false;
            }
            throw e;
        }
    }

    /** For tabs and requests in progress, which cannot wait for checkpoints. */
    private MarketClient live() {
        return new MarketClient(client.live().accept(Risk.RECEIPT), id);
    }

    /** The live state with at most {@code maxRows} of each table; 0 for a full page. Only {@link #terms} and {@link #offers} are proved. */
    public Observed<MarketState> observe(int maxRows) {
        return read(live().client, maxRows);
    }

    Observed<MarketState> read(NetworkClient view, int maxRows) {
        var seen = await(view.process(id, 0, maxRows));
        var state = (MarketState) KindCodec.of(MarketRules.KIND).stateFromProto(seen.state());
        if (state.terms().isEmpty()) {
            throw new RefusedException(Code.NO_SUCH_PROCESS.name(), "there is no " + id, "see market list");
        }
        return new Observed<>(state, seen.nextSlot());
    }

    /** All providers, tabs and pending requests, and the oldest unsettled answers. */
    public MarketState state() {
        return observe(0).state();
    }

    public MarketTerms terms() {
        return read(client.at(Freshness.FIXED), 1).state().terms().orElseThrow();
    }

    /** The terms of a live state, if a checkpoint has the same. */
    public MarketTerms confirmTerms(MarketState shown) {
        MarketTerms terms = shown.terms().orElseThrow();
        if (client.verifies() && !terms.equals(terms())) {
            throw client.lie("shows false terms for " + id.brief());
        }
        return terms;
    }

    /** The project whose models are sold, with all that it has published. */
    public ProjectState.Founded project() {
        return project(
                projectId(), sold -> List.of(sold.models(), sold.nonFinal().withdrawn(), sold.bannedBy()));
    }

    /** Whether the round's model is {@linkplain #isUsable usable}. Later rounds cause no wait for a checkpoint. */
    public boolean sells(int round) {
        return isUsable(project(projectId(), sold -> isUsable(sold, round)), round);
    }

    /** The id of {@link #project}. Both refuse with MODEL_UNSUPPORTED if the market sells a function. */
    public ProcessId projectId() {
        return terms().soldProject()
                .orElseThrow(() -> new RefusedException(
                        "MODEL_UNSUPPORTED",
                        id.brief() + " sells a function, and this needs a project's model",
                        "choose a market with a project from market list"));
    }

    private ProjectState.Founded project(ProcessId project, Function<ProjectState.Founded, Object> fact) {
        Observed<ProjectState> proved = await(ProvedFacts.current(
                client,
                view -> view.project(project),
                seen -> seen.state() instanceof ProjectState.Founded sold ? fact.apply(sold) : seen.state()));
        if (proved.state() instanceof ProjectState.Founded founded) {
            return founded;
        }
        throw new RefusedException(Code.NO_SUCH_PROCESS.name(), "there is no " + project, "use another market");
    }

    /** The active providers of models that are published and not withdrawn, cheapest first. */
    public List<Map.Entry<Hash, MarketProvider>> offers() {
        return offers(Set.of());
    }

    /** The offers of these providers; if empty, of all. */
    public List<Map.Entry<Hash, MarketProvider>> offers(Set<Hash> providers) {
        return catalogue().offersOf(providers);
    }

    /** The {@link #offers}, and the ranking of the project's rounds when they were read. A function has no ranking. */
    record Catalogue(List<Map.Entry<Hash, MarketProvider>> offers, Optional<RoundRanking> ranking) {
        List<Map.Entry<Hash, MarketProvider>> offersOf(Set<Hash> providers) {
            return offers.stream()
                    .filter(row -> providers.isEmpty() || providers.contains(row.getKey()))
                    .toList();
        }
    }

    Catalogue catalogue() {
        return catalogue(new ProvedOffers(this), certified -> false);
    }

    Catalogue catalogue(ProvedOffers proofs, Predicate<List<Map.Entry<Hash, MarketProvider>>> suffice) {
        Observed<MarketState> seen = observe(MarketRules.MAX_PROVIDERS);
        List<Map.Entry<Hash, MarketProvider>> ranking = proofs.ranking(seen, suffice);
        Optional<ProjectState.Founded> project = confirmTerms(seen.state())
                .soldProject()
                .map(sold -> project(sold, state -> List.of(state.nonFinal().withdrawn(), state.bannedBy())));
        project.ifPresent(sold -> MarketMembers.requireSame(seen.state().terms().orElseThrow(), sold));
        project.ifPresent(BannedModels::requireAllowed);
        IntPredicate usable =
                round -> project.map(sold -> isUsable(sold, round)).orElse(round == SoldFunction.ROUND);
        return new Catalogue(
                ranking.stream()
                        .filter(row -> usable.test(row.getValue().offer().round()))
                        .toList(),
                project.map(ProjectState.Founded::ranking));
    }

    /** Whether the round's model is published, and neither withdrawn nor banned. */
    public static boolean isUsable(ProjectState.Founded project, int round) {
        return round >= 1
                && round <= project.models().size()
                && !project.isWithdrawn(round)
                && project.bannedBy().isEmpty();
    }

    /** BEST-04: the best round on offer. */
    public int servedRound() {
        return servedRound(Set.of());
    }

    /** The best round that one of these providers offers; if empty, any provider. */
    public int servedRound(Set<Hash> providers) {
        Catalogue catalogue = catalogue();
        return bestRound(catalogue, catalogue.offersOf(providers));
    }

    /** The same, or if they offer none, the project's result, which a provider that joins would offer. */
    public int expectedRound(Set<Hash> providers) {
        Catalogue catalogue = catalogue();
        List<Map.Entry<Hash, MarketProvider>> offers = catalogue.offersOf(providers);
        int result = offers.isEmpty() ? project().servedRound() : 0;
        return result == 0 ? bestRound(catalogue, offers) : result;
    }

    int bestRound(Catalogue catalogue, List<Map.Entry<Hash, MarketProvider>> offers) {
        IntPredicate offered =
                round -> offers.stream().anyMatch(row -> row.getValue().offer().round() == round);
        int best = catalogue
                .ranking()
                .map(ranking -> ranking.best(offered))
                .orElse(offers.isEmpty() ? 0 : SoldFunction.ROUND);
        if (best == 0) {
            throw noProvider();
        }
        return best;
    }

    RefusedException noProvider() {
        return new RefusedException(
                "NO_PROVIDER",
                "no active provider offers the model on these terms",
                "see the offers with market show " + id.brief());
    }

    public Receipt submit(SigningKey key, MarketCommand command) {
        return await(client.submit(key, id, command));
    }

    /** Sends a lock to an owner's account, and returns the slot at which the market accepted it. */
    public long lock(SigningKey key, Hash owner, AccountCommand lock) {
        long from = observe(1).nextSlot();
        Receipt locked = await(client.submit(key, await(client.network()).owned(Kind.ACCOUNT, owner), lock));
        Draft entry = awaitLock(from, locked.process(), locked.slot());
        requireNone(entry.bounced());
        return entry.slot();
    }

    /** Waits for the entry in which the market accepts or bounces the lock that an account made at a slot. */
    public Draft awaitLock(long fromSlot, ProcessId account, long slot) {
        return live().awaitEntry(
                        fromSlot,
                        PATIENCE_MILLIS,
                        draft -> draft.input() instanceof Input.FromProcess message
                                && message.source().equals(account)
                                && message.slot() == slot);
    }

    /** The error for an answer that cannot be read, which says how to be refunded. */
    public RefusedException malformed(Hash provider, long request) {
        return new RefusedException(
                "ANSWER_INVALID",
                "the answer of " + provider.brief() + " is malformed or missing",
                "get a refund with market challenge " + id.brief() + " " + request);
    }

    /** Closes a tab, and returns the unspent budget. */
    public Amount closeTab(SigningKey key, long tab) {
        return event(
                        live().entry(submit(key, new MarketCommand.CloseTab(tab))
                                        .slot())
                                .orElseThrow(),
                        MarketEvent.TabRefunded.class)
                .orElseThrow()
                .amount();
    }

    /** The royalties that wait in the market's account. */
    public Amount collectedRoyalty() {
        return await(client.account(id.hash())).state().balance();
    }

    /** Sends the collected royalties through the bridge, and returns them; zero if they are below a withdrawal's minimum. */
    public Amount forwardRoyalty(SigningKey key) {
        Amount collected = collectedRoyalty();
        if (collected.isZero() || !collected.covers(await(client.law()).amount(Parameter.FIRST_PAYMENT))) {
            return Amount.ZERO;
        }
        submit(key, new MarketCommand.ForwardRoyalty(collected));
        return collected;
    }

    /** The entry at a slot, if the log has it. */
    public Optional<Draft> entry(long slot) {
        return slot < 0
                ? Optional.empty()
                : await(client.stored(id, slot, 1, 0)).stream()
                        .findFirst()
                        .map(stored -> EntryCodec.read(id, stored).draft());
    }

    /** The requests with these salt hashes that the log has from a slot on. After a tab is closed, it gets no more. */
    public Map<Hash, LoggedRequest> requests(long fromSlot, Set<Hash> saltHashes) {
        Map<Hash, LoggedRequest> found = new ConcurrentHashMap<>();
        var next = new AtomicLong(fromSlot);
        await(client.entries(id, next::get, entry -> {
            next.set(entry.draft().slot() + 1);
            // Anyone can copy a logged salt hash into a later request.
            LoggedRequest.of(entry.draft())
                    .ifPresent(request -> request.state()
                            .saltHash()
                            .filter(saltHashes::contains)
                            .ifPresent(hash -> found.putIfAbsent(hash, request)));
        }));
        return found;
    }

    /** Waits for the first matching entry from a slot on. */
    public Draft awaitEntry(long fromSlot, long timeoutMillis, Predicate<Draft> wanted) {
        var found = new CompletableFuture<Draft>();
        try (Subscription watch = client.watch(id, fromSlot, entry -> {
            if (wanted.test(entry.draft())) {
                found.complete(entry.draft());
            }
        })) {
            var unused = watch.ended().exceptionally(failure -> {
                found.completeExceptionally(failure);
                return null;
            });
            return await(client.timer().within(timeoutMillis, found));
        }
    }

    /** An entry's first event of a type. */
    public static <E extends MarketEvent> Optional<E> event(Draft entry, Class<E> type) {
        return entry.events().stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Throws the refusal, if there is one. */
    public static void requireNone(Optional<Refusal> refusal) {
        refusal.ifPresent(why -> {
            throw new RefusedException(why.code().name(), why.detail(), why.remedy());
        });
    }

    public <T> T await(CompletionStage<T> stage) {
        return await(client, stage);
    }

    static <T> T await(NetworkClient client, CompletionStage<T> stage) {
        try {
            return client.timer().await(stage.toCompletableFuture());
        } catch (CompletionException e) {
            Throwable cause = Causes.of(e);
            if (cause instanceof TimeoutException) {
                throw unknownOutcome();
            }
            throw cause instanceof RuntimeException known ? known : e;
        }
    }

    private static RefusedException unknownOutcome() {
        return new RefusedException(
                "OUTCOME_UNKNOWN",
                "the market has not logged an outcome yet",
                "check with market show before you retry");
    }
}
