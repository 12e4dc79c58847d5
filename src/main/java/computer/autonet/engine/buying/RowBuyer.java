package computer.autonet.engine.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Durations;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.market.CommittedRows;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.PieceMarket;
import computer.autonet.engine.batch.ProviderQuote;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.process.Code;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Buys rows at one market for many concurrent callers (BUY-03, BUY-04). A row leaves at once if a provider has a place for it. Rows
 * that have to wait share the next piece. Thread-safe.
 */
public final class RowBuyer implements AutoCloseable {
    /** Runs only while there are rows. Answers do not wait for it. */
    private static final long TICK_MILLIS = 250;

    private static final long QUOTE_MILLIS = 5_000;
    private static final long LACKING_MILLIS = 1_000;

    /** A model that does not batch computes one piece while the next one travels. */
    private static final int SERIAL_PIECES = 2;

    /** A smaller second piece would only wait at the provider, and costs as much to send as a full one. */
    private static final int MIN_PIPELINED_ROWS = 16;

    private static final int MAX_UNFUNDED_ATTEMPTS = 5;
    private static final long CLOSING_MILLIS = 10_000;

    /** The tab is too small, closed, or about to expire. */
    private static final Set<String> UNFUNDED =
            Set.of(Code.INSUFFICIENT_FUNDS.name(), Code.NO_SUCH_LOCK.name(), Code.WRONG_PHASE.name());

    /** Declines that blame the input. */
    private static final Set<String> INVALID =
            Set.of("INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED", "TOO_LARGE");

    private final PieceMarket market;
    private final SpendingLimit budget;
    private final BuyerHost host;
    private final Timer timer;
    private final long patienceMillis;
    private final SellerBook sellers;
    private final RunningAudit audit;
    private final RowQueue queue = new RowQueue();
    private final Chore reading = new Chore("the offers could not be read");
    private final Chore funding = new Chore("the tab could not be renewed");

    /** What the tab has refused to pay. Nothing is sent until an answer or a refill has freed money. */
    private Optional<Amount> unfunded = Optional.empty();

    /** Of the best provider. It outlasts the offers, because workers leave a market whose budget is spent. */
    private Amount price = Amount.ZERO;

    private long answeredMillis;
    private boolean quoted;
    private boolean ticking;
    private boolean closed;

    /** @param patienceMillis how long a row waits for a provider */
    public RowBuyer(
            PieceMarket market,
            RowComputer computer,
            BatchPolicy policy,
            SpendingLimit budget,
            BuyerHost host,
            Timer timer,
            long patienceMillis) {
        this.market = market;
        this.budget = budget;
        this.host = host;
        this.timer = timer;
        this.patienceMillis = patienceMillis;
        sellers = new SellerBook(policy, market.terms().answerMillis(), host::isFalse);
        audit = new RunningAudit(market, computer, policy, host, timer, this::ban);
    }

    /**
     * Blocks until every row has an output.
     *
     * @param cancelled stops the rows that no provider has yet, with a {@link CancellationException}
     * @throws RefusedException with INSUFFICIENT_FUNDS, NO_PROVIDER, NO_CAPACITY, or the code of an invalid row
     */
    public List<BoughtRow> buy(PieceFormat format, List<BatchRow> rows, BooleanSupplier cancelled) {
        if (rows.isEmpty()) {
            return List.of();
        }
        var call = new WantedRow.Call(format, rows, cancelled, timer.millis());
        synchronized (this) {
            queue.add(call);
            advance();
        }
        try {
            return timer.await(call.result);
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RuntimeException cause ? cause : e;
        }
    }

    private synchronized void ban(Hash provider) {
        sellers.ban(provider);
    }

    /** Does all that is due. Every event ends with it. */
    private synchronized void advance() {
        long now = timer.millis();
        for (SentPiece piece : sellers.open().toList()) {
            if (!piece.late && sellers.isOverdue(piece, now)) {
                piece.late = true;
                queue.putBack(piece.rows, now);
            }
        }
        boolean wasWorking = isWorking();
        List<ProviderQuote> usable = sellers.usable(now);
        price = usable.isEmpty() ? price : usable.get(0).price();
        queue.waiting().forEach(row -> hopeless(row, usable, wasWorking, now).ifPresent(row::fail));
        if (closed) {
            return;
        }
        boolean sending = unfunded.isEmpty();
        while (sending) {
            sending = sendNext(now);
        }
        boolean working = isWorking();
        boolean waiting = !queue.waiting().isEmpty();
        if (waiting || working) {
            reading.start(now, waiting && !working ? TICK_MILLIS : QUOTE_MILLIS, this::readOffers);
        }
        if (waiting && !working && unfunded.isPresent()) {
            Amount needed = unfunded.get();
            funding.start(now, 0, () -> refill(needed));
        } else if (waiting && quoted && usable.stream().allMatch(quote -> sellers.isSuspect(quote.provider(), now))) {
            funding.start(now, LACKING_MILLIS, host::attractProviders);
        }
        if (!ticking && (waiting || working)) {
            ticking = true;
            timer.after(TICK_MILLIS).execute(this::tick);
        }
    }

    private boolean isWorking() {
        return sellers.open().anyMatch(piece -> !piece.late);
    }

    private synchronized void tick() {
        ticking = false;
        advance();
    }

    private void readOffers() {
        List<ProviderQuote> current = market.quotes().providers();
        Set<Hash> listed = current.stream().map(ProviderQuote::provider).collect(Collectors.toSet());
        synchronized (this) {
            quoted = true;
            sellers.update(current);
            // A provider that has left may try again when it returns.
            queue.waiting().stream().filter(row -> row.openPieces == 0).forEach(row -> row.tried.retainAll(listed));
        }
    }

    private void refill(Amount needed) {
        try {
            host.refillTab(needed);
        } finally {
            synchronized (this) {
                unfunded = Optional.empty();
            }
        }
    }

    /** Why a waiting row is given up, if it is. */
    private Optional<RuntimeException> hopeless(WantedRow row, List<ProviderQuote> usable, boolean working, long now) {
        if (closed || row.call.cancelled.getAsBoolean()) {
            return Optional.of(new CancellationException());
        }
        if (row.openPieces > 0) {
            return Optional.empty();
        }
        // A call that the budget cannot cover is refused before any of it is paid.
        long units = row.call.begun ? row.input.maxUnits() : row.call.missingUnits;
        Amount cost = price.share(units, 1);
        if (!budget.unspent().covers(cost)) {
            return Optional.of(new RefusedException(
                    Code.INSUFFICIENT_FUNDS.name(),
                    "the request can cost " + cost.briefUp() + " ATN, and "
                            + budget.unspent().brief() + " ATN of the budget are left",
                    "ask for less"));
        }
        boolean untried = usable.stream().anyMatch(quote -> !row.tried.contains(quote.provider()));
        if (!untried
                && !usable.isEmpty()
                && row.refusal.filter(RowBuyer::blamesInput).isPresent()) {
            return Optional.of(row.refusal.get());
        }
        long since = untried ? Math.max(row.queuedMillis, answeredMillis) : row.queuedMillis;
        if (now - since < patienceMillis || (untried && working)) {
            return Optional.empty();
        }
        return Optional.of(
                untried
                        ? new RefusedException(
                                Code.NO_CAPACITY.name(),
                                "the providers are full, or this server's checks are behind",
                                "try again, or ask for less")
                        : noProvider(row, usable));
    }

    private static boolean blamesInput(RefusedException reason) {
        return INVALID.contains(reason.code());
    }

    private RefusedException noProvider(WantedRow row, List<ProviderQuote> usable) {
        Optional<Amount> tooDear = sellers.lowestPrice().filter(any -> usable.isEmpty());
        return tooDear.map(lowest -> new RefusedException(
                        "NO_PROVIDER",
                        "the lowest price is " + lowest + " ATN for a row or token, which is above the limit",
                        "start the server with a higher --max-price"))
                .orElseGet(() -> new RefusedException(
                        "NO_PROVIDER",
                        "no provider has answered within " + Durations.format(patienceMillis)
                                + row.refusal
                                        .map(last -> " (" + last.detail() + ")")
                                        .orElse(""),
                        "try again when a worker has joined the network"));
    }

    private boolean sendNext(long now) {
        List<ProviderQuote> usable = sellers.usable(now);
        List<Hash> trusted = usable.stream()
                .map(ProviderQuote::provider)
                .filter(provider -> !sellers.isSuspect(provider, now))
                .toList();
        for (ProviderQuote quote : usable) {
            Hash provider = quote.provider();
            int open = sellers.openPieces(provider);
            if (open >= quote.capacity() || audit.holds(quote, sellers.openCost(provider), now)) {
                continue;
            }
            List<WantedRow> rows = queue.cut(
                    row -> (open < SERIAL_PIECES || row.call.format.unit() == PieceFormat.Unit.TOKEN)
                            && !row.tried.contains(provider)
                            && (trusted.contains(provider) || row.tried.containsAll(trusted)),
                    MarketOffer.unitsFor(sellers.room(provider).min(budget.free()), quote.price()),
                    quote.maxPiece().isZero() ? Long.MAX_VALUE : MarketOffer.unitsFor(quote.maxPiece(), quote.price()));
            var piece = new SentPiece(quote, rows, now);
            if (!rows.isEmpty() && !isPremature(piece) && budget.reserve(piece.reserved())) {
                queue.remove(rows);
                sellers.sent(piece);
                for (WantedRow row : rows) {
                    row.call.begun = true;
                    row.openPieces++;
                    row.tried.add(provider);
                }
                timer.blocking().execute(() -> exchange(piece));
                return true;
            }
        }
        return false;
    }

    private boolean isPremature(SentPiece piece) {
        return piece.format().unit() != PieceFormat.Unit.TOKEN
                && piece.rows.size() < MIN_PIPELINED_ROWS
                && sellers.open().anyMatch(open -> !open.late && open.provider().equals(piece.provider()));
    }

    private void exchange(SentPiece piece) {
        RequestOutcome outcome;
        try {
            outcome = market.buy(piece.provider(), piece.quote.price(), piece.request(), piece.units(), hash -> {});
        } catch (RuntimeException e) {
            if (!(e instanceof RefusedException refused
                    && (UNFUNDED.contains(refused.code()) || blamesInput(refused)))) {
                // It may still be paid, so it counts as spent, and is not sent again.
                end(piece, piece.reserved(), () -> piece.rows.forEach(row -> row.fail(e)));
                return;
            }
            outcome = new RequestOutcome.Unpaid(refused);
        }
        if (outcome instanceof RequestOutcome.Answered answered) {
            receive(piece, answered.answer());
        } else if (outcome instanceof RequestOutcome.Unreadable unreadable) {
            reject(piece, unreadable.challenge().request(), unreadable.cost(), OptionalInt.empty());
        } else {
            RefusedException reason = ((RequestOutcome.Unpaid) outcome).reason();
            end(piece, Amount.ZERO, () -> refused(piece, reason));
        }
    }

    private void receive(SentPiece piece, PaidAnswer answer) {
        Optional<List<Pieces.Row>> results = piece.format().results(answer.output(), piece.rows.size());
        if (results.isEmpty()) {
            reject(
                    piece,
                    answer.request(),
                    answer.cost(),
                    piece.format().malformedRow(answer.output(), piece.rows.size()));
            return;
        }
        host.received(answer.request());
        var unused = audit.review(piece, answer, results.get())
                .thenRun(() -> end(piece, answer.cost(), () -> deliver(piece, answer, results.get())));
    }

    private void reject(SentPiece piece, long request, Amount cost, OptionalInt row) {
        audit.reject(piece.provider(), request, new RowComputer.Fault(row, "the answer is malformed or missing"));
        end(piece, cost, () -> {});
    }

    /** The rows that {@code outcome} neither answers nor fails wait again. */
    private synchronized void end(SentPiece piece, Amount cost, Runnable outcome) {
        budget.settle(piece.reserved(), cost);
        sellers.ended(piece, cost);
        outcome.run();
        piece.rows.forEach(row -> row.openPieces--);
        queue.putBack(piece.rows.stream().filter(row -> row.openPieces == 0).toList(), timer.millis());
        advance();
    }

    private void deliver(SentPiece piece, PaidAnswer answer, List<Pieces.Row> results) {
        unfunded = Optional.empty();
        if (sellers.isBanned(piece.provider())) {
            return;
        }
        answeredMillis = timer.millis();
        sellers.answered(piece, answer.units(), answeredMillis);
        Optional<CommittedRows> committed = answer.rows().filter(CommittedRows::inPiece);
        for (int i = 0; i < results.size(); i++) {
            WantedRow row = piece.rows.get(i);
            if (results.get(i).failed()) {
                CodedException error = results.get(i).failure();
                row.fail(new RefusedException(
                        INVALID.contains(error.code()) ? error.code() : "INPUT_INVALID",
                        error.problem(),
                        error.remedy()));
            } else {
                row.answer(new BoughtRow(row.input.input(), results.get(i).bytes(), i, committed));
            }
        }
    }

    private void refused(SentPiece piece, RefusedException reason) {
        boolean ownFault = UNFUNDED.contains(reason.code());
        boolean divisible =
                piece.rows.size() > 1 && (blamesInput(reason) || reason.code().equals("TIMEOUT"));
        if (ownFault) {
            unfunded = Optional.of(piece.reserved());
        } else if (reason.is(Code.NO_CAPACITY)) {
            sellers.full(piece.provider());
        } else if (!blamesInput(reason)) {
            sellers.failed(piece.provider(), timer.millis());
            reading.expire();
        }
        for (WantedRow row : piece.rows) {
            row.refusal = Optional.of(reason);
            if (ownFault || divisible || reason.is(Code.NO_CAPACITY) || reason.is(Code.EXPIRED)) {
                row.tried.remove(piece.provider());
            }
            if (divisible) {
                row.pieceRows = piece.rows.size() / 2;
            }
            if (ownFault && ++row.unfundedAttempts == MAX_UNFUNDED_ATTEMPTS) {
                row.fail(new RefusedException(Code.INSUFFICIENT_FUNDS.name(), reason.detail(), reason.remedy()));
            }
        }
    }

    /** Cancels the waiting rows, and gives the running checks ten seconds to end. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            advance();
        }
        var unused = timer.await(timer.within(CLOSING_MILLIS, audit.idle()).exceptionally(failure -> {
            host.report("warning: some of the last answers were not checked");
            return null;
        }));
    }

    /** A blocking task, of which one runs at a time. The buyer's lock guards it. */
    private final class Chore {
        private final String problem;
        private boolean running;
        private boolean failing;
        private long begunMillis = Long.MIN_VALUE;

        Chore(String problem) {
            this.problem = problem;
        }

        /** Does nothing if the last one began less than {@code pauseMillis} ago. */
        void start(long now, long pauseMillis, Runnable task) {
            if (!running && now - pauseMillis >= begunMillis) {
                running = true;
                begunMillis = now;
                var unused = CompletableFuture.runAsync(task, timer.blocking())
                        .whenComplete((done, failure) -> finish(Optional.ofNullable(failure)));
            }
        }

        void expire() {
            begunMillis = Long.MIN_VALUE;
        }

        private void finish(Optional<Throwable> failure) {
            synchronized (RowBuyer.this) {
                failure.filter(first -> !failing && !closed)
                        .ifPresent(cause -> host.report(
                                "warning: " + problem + ": " + Causes.of(cause).getMessage()));
                failing = failure.isPresent();
                running = false;
                advance();
            }
        }
    }
}
