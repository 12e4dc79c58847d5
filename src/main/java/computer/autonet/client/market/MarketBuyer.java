package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.client.Intent;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.encryption.SignedKeys;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Event;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Buys answers on one tab from the cheapest provider that gives them (MARKET-11). Thread-safe; only {@link #send} does not block. */
public final class MarketBuyer implements AutoCloseable {
    private static final long REFRESH_MILLIS = 5_000;

    /** Far more than a job buys while it checks one answer. */
    private static final int MAX_REMEMBERED = 16_384;

    private record Asked(SealedEntry entry, MarketRequest request) {}

    private record Position(long slot, Hash entry) {}

    /** After these, another provider may still take the request. */
    private static final Set<String> FREE_REFUSALS =
            Set.of(SignedKeys.UNVERIFIED, Code.NO_CAPACITY.name(), Code.INSUFFICIENT_FUNDS.name());

    private final MarketClient market;
    private final SigningKey key;
    private volatile long tab;

    /** A request on the tab before may still be on its way. */
    private volatile long earlierTab;

    private final Hash account;
    private final MarketTerms terms;
    private final boolean blobs;
    private final long timeoutMillis;
    private final long windowMillis;
    private final Subscription watch;
    private final SecureRandom random = new SecureRandom();

    /** An outcome can arrive before the receipt that has the request's number. */
    private final Map<Hash, CompletableFuture<ShownOutcome>> waiting = new ConcurrentHashMap<>();

    private final Map<Long, Asked> pending = new ConcurrentHashMap<>();

    /** Where the gateway showed each request's outcome. */
    private final Map<Long, Position> outcomes = Collections.synchronizedMap(new LruMap<>(MAX_REMEMBERED));

    private final ProvedOffers proofs;
    private final AvoidedProviders avoided = new AvoidedProviders();
    private final Map<Map.Entry<Hash, MarketOffer>, Bytes> signedKeys =
            Collections.synchronizedMap(new LruMap<>(MarketRules.MAX_PROVIDERS));
    private volatile Set<Hash> providers = Set.of();
    private Optional<MarketClient.Catalogue> cached = Optional.empty();
    private volatile long refreshMillis;

    /** Uses a tab that is open already. */
    public MarketBuyer(MarketClient market, SigningKey key, long tab) {
        this.market = market;
        this.key = key;
        this.tab = tab;
        this.earlierTab = tab;
        Observed<MarketState> now = market.observe(0);
        MarketTab open = now.state().tabs().get(tab);
        account = open == null ? key.identity().address() : open.buyer();
        terms = market.confirmTerms(now.state());
        proofs = new ProvedOffers(market);
        blobs = terms.blobPayloads();
        windowMillis = terms.windowMillis();
        timeoutMillis = terms.answerMillis() + MarketClient.PATIENCE_MILLIS;
        watch = market.client()
                .live()
                .accept(Risk.OMISSION)
                .watch(
                        market.id(),
                        now.nextSlot(),
                        entry -> entry.draft().events().forEach(event -> observe(entry, event)));
        var unused = watch.ended()
                .whenComplete((done, failure) ->
                        waiting.values().forEach(outcome -> outcome.completeExceptionally(new TimeoutException())));
    }

    /** Locks a budget in the key's own account. */
    public static MarketBuyer open(MarketClient market, SigningKey key, Amount budget) {
        Hash buyer = key.identity().address();
        long now = market.await(market.client().network()).nowMillis();
        return new MarketBuyer(
                market, key, market.lock(key, buyer, MarketCommand.OpenTab.lock(market.id(), budget, buyer, now)));
    }

    public long tab() {
        return tab;
    }

    /** Pays later requests from another tab of the same account. */
    public void moveTo(long other) {
        earlierTab = tab;
        tab = other;
    }

    /** Only these providers get later requests; if empty, any that the market lists (MARKET-17). */
    public void restrictTo(Set<Hash> providers) {
        this.providers = Set.copyOf(providers);
    }

    /** The active providers of a live state whose offers are certified. It never waits: a new offer appears with the next checkpoint. */
    public List<Map.Entry<Hash, MarketProvider>> ranking(Observed<MarketState> live) {
        return proofs.ranking(live, certified -> true);
    }

    /** Prepares a challenge, which publishes the request, once a checkpoint shows the answer that this buyer got. */
    public MarketCommand.ChallengeAnswer challenge(long request) {
        Position shown = outcomes.get(request);
        if (shown != null) {
            market.await(market.client().proofs().confirm(market.id(), shown.slot() + 1, shown.entry()));
        }
        return LoggedRequest.read(market, request).challenge(market, key);
    }

    private void observe(SealedEntry entry, Event event) {
        if (event instanceof MarketEvent.Asked asked
                && (asked.state().tab() == tab || asked.state().tab() == earlierTab)) {
            pending.put(asked.request(), new Asked(entry, asked.state()));
        }
        if (event instanceof MarketEvent.Offered || event instanceof MarketEvent.Missed) {
            refreshMillis = 0;
        }
        Asked ended = pending.remove(LoggedRequest.endedBy(event));
        if (ended != null) {
            boolean first = outcomes.putIfAbsent(
                            LoggedRequest.endedBy(event),
                            new Position(entry.draft().slot(), entry.hash()))
                    == null;
            ended.request().saltHash().map(waiting::get).ifPresent(outcome -> {
                if (first) {
                    outcome.complete(new ShownOutcome(
                            ended.entry(), entry, new EndedRequest(ended.request(), entry.draft(), event)));
                } else {
                    outcome.completeExceptionally(market.client().lie("shows two requests with one number"));
                }
            });
        }
    }

    /** Asks the best model on offer, at any price that the budget covers. */
    public PaidAnswer ask(byte[] request, int maxUnits) {
        return ask(request, maxUnits, 0, Optional.empty());
    }

    /**
     * Tries the providers of a round in the order of their prices. At most one of them is paid.
     *
     * @param round 0 for the best on offer
     * @throws RefusedException with the reason of the first provider if none answers
     */
    public PaidAnswer ask(byte[] request, int maxUnits, int round, Optional<Amount> maxPrice) {
        requireFollowing();
        Map<Hash, RefusedException> failures = new LinkedHashMap<>();
        var intent = new Intent();
        for (Map.Entry<Hash, MarketProvider> provider : candidates(round, maxPrice)) {
            Optional<PaidAnswer> answer = attempt(
                    provider.getKey(),
                    provider.getValue().offer(),
                    Bytes.of(request),
                    maxUnits,
                    intent,
                    why -> failures.put(provider.getKey(), why));
            if (answer.isPresent()) {
                avoided.answeredAfter(market, failures);
                return answer.get();
            }
        }
        if (!failures.isEmpty()) {
            refreshMillis = 0;
        }
        throw failures.values().stream().findFirst().orElseGet(market::noProvider);
    }

    /** A read costs the node more than a request does, so concurrent requests share one. */
    private synchronized MarketClient.Catalogue catalogue() {
        long now = market.client().timer().millis();
        if (now >= refreshMillis) {
            // Set first, so that an offer made during the read causes another.
            refreshMillis = now + REFRESH_MILLIS;
            try {
                cached = Optional.of(market.catalogue(
                        proofs,
                        certified -> cached.isPresent()
                                && certified.stream()
                                        .anyMatch(row -> providers.isEmpty() || providers.contains(row.getKey()))));
            } catch (RuntimeException e) {
                refreshMillis = 0;
                throw e;
            }
        }
        return cached.orElseThrow();
    }

    private List<Map.Entry<Hash, MarketProvider>> candidates(int round, Optional<Amount> maxPrice) {
        MarketClient.Catalogue catalogue = catalogue();
        List<Map.Entry<Hash, MarketProvider>> offers = catalogue.offersOf(providers);
        if (offers.isEmpty()) {
            return offers;
        }
        var affordable = offers.stream()
                .filter(row -> maxPrice.map(
                                most -> most.covers(row.getValue().offer().price()))
                        .orElse(true))
                .toList();
        if (affordable.isEmpty()) {
            throw new RefusedException(
                    Code.INSUFFICIENT_FUNDS.name(),
                    "the lowest price is " + offers.get(0).getValue().offer().price() + " ATN per unit, and at most "
                            + maxPrice.orElseThrow() + " can be paid",
                    "raise the budget or the price limit");
        }
        int wanted = round == 0 ? market.bestRound(catalogue, affordable) : round;
        var ofRound = affordable.stream()
                .filter(row -> row.getValue().offer().round() == wanted)
                .toList();
        return avoided.inTurn(
                market,
                terms.court(),
                providers.isEmpty() ? avoided.unconvicted(market, terms.court(), ofRound) : ofRound);
    }

    private void requireFollowing() {
        if (watch.ended().toCompletableFuture().isDone()) {
            throw new RefusedException("UNAVAILABLE", "the buyer no longer follows the market", "connect again");
        }
    }

    private CompletionStage<Bytes> signedKey(Hash provider, MarketOffer offer) {
        var listing = Map.entry(provider, offer);
        Bytes known = signedKeys.get(listing);
        return known != null
                ? CompletableFuture.completedFuture(known)
                : SignedKeys.offered(market.client(), market.id(), provider, offer)
                        .thenApply(signed -> {
                            signedKeys.put(listing, signed);
                            return signed;
                        });
    }

    /** Asks one provider. Reports to {@code unpaid} the failures that cost nothing, and throws all others. */
    public Optional<PaidAnswer> attempt(
            Hash provider,
            MarketOffer offer,
            Bytes input,
            int units,
            Intent intent,
            Consumer<RefusedException> unpaid) {
        RequestOutcome outcome =
                market.await(buy(provider, offer, input, units, intent, (secret, encrypted) -> storeOrLog(encrypted)));
        if (outcome instanceof RequestOutcome.Answered answered) {
            return Optional.of(answered.answer());
        }
        if (outcome instanceof RequestOutcome.Unreadable unreadable) {
            throw reject(provider, unreadable.challenge().request());
        }
        unpaid.accept(((RequestOutcome.Unpaid) outcome).reason());
        return Optional.empty();
    }

    /**
     * Asks one provider without blocking. If the stage fails, the request may still be paid.
     *
     * @param journal gets the request's salt hash before anything is sent, by which {@link MarketClient#requests} finds it again
     */
    public CompletionStage<RequestOutcome> send(
            Hash provider, MarketOffer offer, Bytes input, int units, Consumer<Hash> journal) {
        var stored = new AtomicBoolean();
        return buy(provider, offer, input, units, new Intent(), (secret, encrypted) -> {
                    journal.accept(secret.salt().hash());
                    return store(encrypted).whenComplete((payload, failure) -> stored.set(failure == null));
                })
                // Only a refused upload shows that no request was sent.
                .exceptionallyCompose(failure -> !stored.get()
                                && Causes.of(failure) instanceof RefusedException refused
                                && refused.code().equals(MarketPayload.DISK_FULL)
                        ? CompletableFuture.completedFuture(new RequestOutcome.Unpaid(refused))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<MarketPayload> store(Bytes encrypted) {
        return MarketPayload.store(market.client(), key, account, encrypted, blobs);
    }

    /** An agent holds little more than the price of one answer, and so has almost no quota. */
    private CompletionStage<MarketPayload> storeOrLog(Bytes encrypted) {
        return store(encrypted)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof RefusedException
                                && MarketRules.oversized(encrypted).isEmpty()
                        ? CompletableFuture.completedFuture(new MarketPayload(encrypted, Optional.empty()))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<RequestOutcome> buy(
            Hash provider,
            MarketOffer offer,
            Bytes input,
            int units,
            Intent intent,
            BiFunction<RequestSecret, Bytes, CompletionStage<MarketPayload>> store) {
        return signedKey(provider, offer)
                .thenCompose(providerKey -> {
                    byte[] entropy = new byte[HybridKey.ENTROPY_SIZE];
                    random.nextBytes(entropy);
                    HybridKey.Encapsulated envelope =
                            HybridKey.encapsulate(providerKey, entropy).orElseThrow();
                    long paying = tab;
                    RequestSecret secret = RequestSecret.of(envelope.secret(), paying);
                    Hash saltHash = secret.salt().hash();
                    Bytes hint = Bytes.of(LoggedRequest.mask(
                            key, market.id(), saltHash, secret.salt().toArray()));
                    return store.apply(secret, secret.seal(RequestSecret.Part.INPUT, input))
                            .thenApply(payload -> new MarketCommand.Ask(
                                    paying,
                                    provider,
                                    offer.round(),
                                    offer.price(),
                                    units,
                                    envelope.ciphertext(),
                                    hint,
                                    saltHash,
                                    payload.inline(),
                                    payload.blob(),
                                    blobs))
                            .thenCompose(
                                    ask -> submit(ask, intent).thenCompose(shown -> open(shown, ask, secret, input)));
                })
                .exceptionallyCompose(failure ->
                        Causes.of(failure) instanceof RefusedException refused && FREE_REFUSALS.contains(refused.code())
                                ? CompletableFuture.completedFuture(new RequestOutcome.Unpaid(refused))
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<RequestOutcome> open(
            ShownOutcome shown, MarketCommand.Ask ask, RequestSecret secret, Bytes input) {
        return shown.request()
                .open(market.client(), terms, secret, Optional.of(input), windowMillis)
                .thenCompose(outcome ->
                        shown.check(market.client(), ask, secret, outcome).thenApply(checked -> outcome));
    }

    private CompletionStage<ShownOutcome> submit(MarketCommand.Ask ask, Intent intent) {
        requireFollowing();
        var outcome = new CompletableFuture<ShownOutcome>();
        waiting.put(ask.saltHash(), outcome);
        return market.client()
                .submit(key, market.id(), ask, intent)
                .thenCompose(receipt -> market.client().timer().within(timeoutMillis, outcome))
                .whenComplete((ended, failure) -> waiting.remove(ask.saltHash()));
    }

    /** Avoids a provider whose answer cannot be read, and returns the error that says how to be refunded. */
    public RefusedException reject(Hash provider, long request) {
        avoided.add(market, provider);
        return market.malformed(provider, request);
    }

    /** Stops following the market, and leaves the tab open for later use. */
    public void detach() {
        watch.close();
    }

    /** Closes the tab, unless that has happened already. */
    @Override
    public void close() {
        detach();
        try {
            market.submit(key, new MarketCommand.CloseTab(tab));
        } catch (RefusedException e) {
            if (!e.is(Code.NO_SUCH_LOCK)) {
                throw e;
            }
        }
    }
}
