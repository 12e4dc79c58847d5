package computer.autonet.engine.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.court.BannedModels;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketPayload;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.market.RowSubject;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.ProjectState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers a market's requests (MARKET-13). It follows the log, so it needs no open port and stores nothing. */
public final class InferenceProvider implements AutoCloseable {
    /** Three bytes each still fit in a decline. */
    private static final int MAX_REASON_CHARS = 320;

    private static final String UNREADABLE = "UNAVAILABLE: the input is missing or does not decrypt; send it again";

    /** The operator's choices. Round 0 follows the project's result. */
    public record Listing(Amount price, Amount stake, int capacity, int round) {}

    private final MarketClient market;
    private final SigningKey key;
    private final Hash address;
    private final HybridKey decryption;
    private final Listing listing;
    private final PublishedModels models;
    private final Executor executor;
    private final Consumer<String> log;
    private final long answerMillis;
    private final MarketTerms terms;
    private final Optional<SoldFunction> function;
    private final BannedFunctions bans;
    private final ReplySender sender;

    /** Whether the log has changed this provider's status since it was read. A read carries every provider's key. */
    private final AtomicBoolean stale = new AtomicBoolean(true);

    private volatile @Nullable MarketProvider position;

    /** Completing one sends the reply, so a request gets either its answer or the decline for lack of time. */
    private final Map<Long, CompletableFuture<MarketCommand>> replies = new ConcurrentHashMap<>();

    private final AtomicReference<CompletableFuture<?>> lastWork = new AtomicReference<>(CompletableFuture.allOf());

    /** The same for every round of a project. */
    private volatile boolean batches;

    private final StakeNeed need;
    private @Nullable Subscription watch;

    /** Models run on {@code executor}; each request in a language model's batch takes one of its threads. Nothing happens before {@link #start}. */
    public InferenceProvider(
            MarketClient market,
            SigningKey key,
            Listing listing,
            PublishedModels models,
            Executor executor,
            Consumer<String> log) {
        this.market = new MarketClient(market.client().live().accept(Risk.ROUND_PHASE), market.id());
        this.key = key;
        this.address = key.identity().address();
        this.need = new StakeNeed(address);
        this.decryption = LoggedRequest.providerKey(key, market.id());
        this.listing = listing;
        this.models = models;
        this.executor = executor;
        this.log = log;
        this.terms = market.terms();
        this.answerMillis = terms.answerMillis();
        this.function = terms.function();
        this.bans = new BannedFunctions(market.client());
        this.sender = new ReplySender(this.market, key);
    }

    /**
     * Loads the model, takes up requests that are still pending, and stakes unless this key has a stake already. A key with a stake
     * gets requests during a download, so it first follows the log, and declines those that it cannot answer in time.
     */
    public InferenceProvider start() {
        int round = allowedRound();
        boolean staked = isStaked();
        if (staked) {
            follow();
        }
        MarketOffer offer = offer(round);
        if (!staked) {
            follow();
        }
        if (staked && isStaked()) {
            market.submit(key, new MarketCommand.Offer(offer));
        } else {
            market.lock(key, address, MarketCommand.Join.lock(market.id(), listing.stake(), offer));
        }
        announce(offer);
        return this;
    }

    private boolean isStaked() {
        return market.observe(MarketRules.MAX_PROVIDERS).state().providers().containsKey(address);
    }

    private void follow() {
        Observed<MarketState> now = market.observe(0);
        NetworkInfo network = market.await(market.client().network());
        now.state().pending().forEach((number, request) -> {
            if (request.provider().equals(address)) {
                accept(
                        LoggedRequest.read(market, number),
                        request.dueMillis() + now.state().outageMillis() - network.nowMillis());
            }
        });
        watch = market.client().watch(market.id(), now.nextSlot(), entry -> observe(entry.draft(), network));
        var unused = watch.ended().whenComplete((done, failure) -> sender.endAll());
    }

    private int projectRound() {
        ProjectState.Founded project = market.project();
        BannedModels.requireAllowed(project);
        int round = listing.round() == 0 ? project.servedRound() : listing.round();
        if (!MarketClient.isUsable(project, round)) {
            throw new RefusedException(
                    "NO_SUCH_MODEL",
                    round == 0
                            ? "the project has no published model"
                            : "round " + round + " is withdrawn or not published",
                    "see model list");
        }
        return round;
    }

    private int allowedRound() {
        function.ifPresent(bans::requireAllowed);
        return function.isPresent() ? SoldFunction.ROUND : projectRound();
    }

    private MarketOffer offer(int round) {
        var offer = new MarketOffer(listing.price(), listing.capacity(), round, decryption.publicKey());
        MarketClient.requireNone(offer.unfit());
        batches = models.use(market, round, model -> {
            model.prepare();
            return model.batches();
        });
        return offer;
    }

    private void announce(MarketOffer offer) {
        log.accept("serving " + (function.isPresent() ? "the function" : "round " + offer.round()) + " at "
                + offer.price() + " ATN per unit");
    }

    /**
     * Moves to a new round, and returns after a miss. Call it every few seconds.
     *
     * @throws RefusedException if the provider must stop
     */
    public void refresh() {
        MarketProvider own = position();
        if (own == null
                || own.status() == ProviderStatus.LEAVING
                || watch == null
                || watch.ended().toCompletableFuture().isDone()) {
            throw new RefusedException(
                    Code.NOT_A_MEMBER.name(), "this provider has left the market or lost its log", "start it again");
        }
        if (own.status() == ProviderStatus.AWAY && own.history().convicted() > 0) {
            throw new RefusedException(
                    "CONVICTED",
                    "the court found an answer of this provider false",
                    "check the machine and the court before you serve again");
        }
        MarketOffer offer = offer(allowedRound());
        if (own.status() == ProviderStatus.AWAY ? own.pending() == 0 : !offer.equals(own.offer())) {
            market.submit(key, new MarketCommand.Offer(offer));
            stale.set(true);
            announce(offer);
        }
    }

    /** Whether it has requests for a function, and its log shows nothing that {@link #refresh} must act on. */
    public boolean isWorkingNormally() {
        MarketProvider known = position;
        return function.isPresent()
                && !replies.isEmpty()
                && !stale.get()
                && known != null
                && known.status() == ProviderStatus.ACTIVE
                && watch != null
                && !watch.ended().toCompletableFuture().isDone();
    }

    private @Nullable MarketProvider position() {
        MarketProvider known = position;
        if (stale.getAndSet(false) || known == null || known.status() != ProviderStatus.ACTIVE) {
            // Cleared first, so that a failed read is repeated.
            position = null;
            known = market.observe(MarketRules.MAX_PROVIDERS)
                    .state()
                    .providers()
                    .get(address);
            position = known;
        }
        return known;
    }

    private void observe(Draft entry, NetworkInfo network) {
        LoggedRequest.of(entry)
                .filter(request -> request.state().provider().equals(address))
                .ifPresent(request -> accept(request, request.askedMillis() + answerMillis - network.nowMillis()));
        for (Event event : entry.events()) {
            need.observe(event);
            sender.ended(LoggedRequest.endedBy(event));
            if (event instanceof MarketEvent.Adjudged
                    || (event instanceof MarketEvent.Offered offered
                            && offered.provider().equals(address))) {
                stale.set(true);
            }
            if (event instanceof MarketEvent.Missed missed && missed.provider().equals(address)) {
                stale.set(true);
                log.accept("missed request " + missed.request() + "; charged "
                        + missed.charge().brief() + " ATN");
            }
        }
    }

    private void accept(LoggedRequest request, long leftMillis) {
        long number = request.number();
        sender.asked(number);
        Optional<RequestSecret> secret =
                request.ask().map(ask -> RequestSecret.of(decryption.decapsulate(ask.envelope()), ask.tab()));
        // With the hash of another salt, a buyer could later show jurors that a correct answer does not decrypt.
        if (!secret.map(known -> known.salt().hash()).equals(request.state().saltHash())) {
            send(number, new MarketCommand.Decline(number, Bytes.EMPTY));
            return;
        }
        var reply = new CompletableFuture<MarketCommand>();
        replies.put(number, reply);
        // A fifth of the time is kept for delivering the decline, which is free, while a miss is not.
        var unused = market.client()
                .timer()
                .within(Math.max(1, leftMillis - answerMillis / 5), reply)
                .exceptionally(failure -> decline(number, secret, failure))
                .thenAccept(command -> send(number, command));
        // Transfers are outside the queue, so the model computes one request while others arrive and leave.
        failWith(
                reply,
                sender.transfer(number, reply::isDone, () -> request.payload().fetch(market.client()))
                        .thenAccept(found -> found.flatMap(encrypted -> secret.isPresent()
                                        ? secret.get().open(RequestSecret.Part.INPUT, encrypted)
                                        : found)
                                .ifPresentOrElse(
                                        input -> enqueue(() -> compute(request, input, secret, reply)),
                                        () -> reply.complete(decline(number, secret, UNREADABLE)))));
    }

    private static void failWith(CompletableFuture<MarketCommand> reply, CompletionStage<?> step) {
        var unused = step.whenComplete((done, failure) -> {
            if (failure != null) {
                reply.completeExceptionally(failure);
            }
        });
    }

    private void compute(
            LoggedRequest request,
            Bytes input,
            Optional<RequestSecret> secret,
            CompletableFuture<MarketCommand> reply) {
        try {
            if (!reply.isDone()) {
                failWith(reply, answer(request, input, secret, reply::isDone).thenAccept(reply::complete));
            }
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
        }
    }

    /** Unless the model batches, requests wait here for their turn, and so do not block threads that the model may need. */
    private void enqueue(Runnable work) {
        if (batches) {
            var unused = CompletableFuture.runAsync(work, executor);
            return;
        }
        var done = new CompletableFuture<@Nullable Void>();
        var unused = lastWork.getAndSet(done)
                .thenRunAsync(work, executor)
                .whenComplete((nothing, failure) -> done.complete(null));
    }

    private CompletionStage<MarketCommand> answer(
            LoggedRequest request, Bytes input, Optional<RequestSecret> secret, BooleanSupplier cancelled) {
        PublishedModels.requireKnownFormat(request.state(), input);
        // A tab has one buyer, and its number is never used again.
        String buyer = Long.toString(request.state().tab());
        MarketModel.Output output = models.use(
                market,
                request.state().round(),
                model -> model.forBuyer(buyer).answer(input, request.state().units(), cancelled));
        if (cancelled.getAsBoolean()) {
            // No entry would name the blob, so its upload would waste quota.
            throw new CancellationException("the request is already declined");
        }
        Bytes encrypted = seal(secret, RequestSecret.Part.OUTPUT, output.bytes());
        Optional<RowRoot> rows = secret.filter(known -> request.state().commitsRows())
                .map(known -> AnswerRows.root(AnswerRows.tree(AnswerRows.of(
                        RowSubject.of(terms, request.state().round()), known.rowSeed(), input, output.bytes()))));
        boolean blobs = request.state().acceptsBlob();
        return sender.transfer(
                        request.number(),
                        cancelled,
                        () -> MarketPayload.store(market.client(), key, address, encrypted, blobs))
                .thenApply(stored -> new MarketCommand.Answer(
                        request.number(), output.units(), stored.inline(), stored.blob(), rows));
    }

    private MarketCommand decline(long number, Optional<RequestSecret> secret, Throwable failure) {
        Throwable cause = Causes.of(failure);
        String reason;
        if (cause instanceof MarketModel.InvalidRequestException
                || (cause instanceof RefusedException refused && refused.is(Code.TOO_LARGE))) {
            reason = String.valueOf(cause.getMessage());
        } else if (cause instanceof TimeoutException) {
            reason = "TIMEOUT: the answer was not ready in time; retry, or ask for less";
        } else if (cause instanceof RefusedException refused && refused.code().equals(MarketPayload.DISK_FULL)) {
            log.accept("declined request " + number + ": " + cause.getMessage());
            reason = "UNAVAILABLE: the node's disk is too full for the answer; retry later";
        } else {
            log.accept("declined request " + number + ": " + cause.getMessage());
            reason = "UNAVAILABLE: the model could not run; retry later";
        }
        if (reason.length() > MAX_REASON_CHARS) {
            reason = reason.substring(0, MAX_REASON_CHARS / 2) + "..."
                    + reason.substring(reason.length() - MAX_REASON_CHARS / 2);
        }
        return decline(number, secret, reason);
    }

    private static MarketCommand decline(long number, Optional<RequestSecret> secret, String reason) {
        return new MarketCommand.Decline(
                number, seal(secret, RequestSecret.Part.REASON, Bytes.of(reason.getBytes(UTF_8))));
    }

    private static Bytes seal(Optional<RequestSecret> secret, RequestSecret.Part part, Bytes plain) {
        return secret.map(known -> known.seal(part, plain)).orElse(plain);
    }

    private void send(long number, MarketCommand reply) {
        var unused = sender.send(number, reply).whenComplete((receipt, failure) -> {
            replies.remove(number);
            if (failure != null) {
                log.accept("the reply to request " + number + " was not accepted: "
                        + Causes.of(failure).getMessage());
            }
        });
    }

    /** See {@link StakeNeed#raises}. */
    public List<Amount> wantedRaises() {
        return need.raises();
    }

    /** Adds this amount to the stake (MARKET-38). */
    public void raise(Amount amount) {
        market.lock(key, address, MarketCommand.Raise.lock(market.id(), amount));
    }

    /** Declines what is pending and leaves the market, so that stopping costs nothing. */
    public void leave() {
        replies.values()
                .forEach(reply -> reply.completeExceptionally(new CancellationException("the provider is leaving")));
        try {
            market.submit(key, new MarketCommand.Leave());
        } catch (RefusedException e) {
            if (!e.is(Code.NOT_A_MEMBER)) {
                throw e;
            }
        }
    }

    /** Stops answering without telling the market. */
    @Override
    public void close() {
        sender.endAll();
        if (watch != null) {
            watch.close();
        }
    }
}
