package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.AvoidedProviders;
import computer.autonet.client.market.MarketPayload;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Buys the rows that a job's journal lacks. All decisions and all progress reports happen on the calling thread. */
public final class PieceBuyer {
    /** How long a function's market may be without a usable provider, in piece times. Workers first download the model. */
    private static final int PATIENCE = 60;

    /** One run of a job. {@code clock} gives milliseconds. */
    public record Job(
            RowSpool rows,
            PieceFormat format,
            LocalPieces local,
            BatchJournal journal,
            BatchPolicy policy,
            LongSupplier clock,
            Consumer<String> progress) {}

    private final Job job;
    private final PieceMarket market;
    private final BatchJournal journal;
    private final BatchLoop loop = new BatchLoop();
    private final PieceScheduler scheduler;
    private final PieceAudit audit;
    private final BatchStatus status;
    private PieceMarket.Quotes quotes = new PieceMarket.Quotes(List.of(), 0);
    private long quotedMillis;
    private boolean quoting;
    private boolean quotesStale;
    private Optional<EarlySample> sample = Optional.empty();
    private Function<Bytes, String> choice = Bytes::toString;
    private JobSupervisor supervisor = JobSupervisor.NONE;
    private long activeMillis;
    private Optional<RefusedException> lastFailure = Optional.empty();
    private Optional<RefusedException> tabSpent = Optional.empty();

    /** The node's last refusal for lack of space, until a piece is answered. */
    private Optional<RefusedException> diskFull = Optional.empty();

    private long pausedUntilMillis = Long.MIN_VALUE;

    /** {@code random} draws the secret sample. */
    public PieceBuyer(Job job, PieceMarket market, RandomGenerator random) {
        this.job = job;
        this.market = market;
        journal = job.journal;
        scheduler = new PieceScheduler(
                job.rows, job.format.sizes(), job.policy, market.terms().answerMillis(), job.clock.getAsLong());
        audit = new PieceAudit(job, market, loop, scheduler, random);
        status = new BatchStatus(job, market.terms(), scheduler);
    }

    /**
     * BATCH-16: buys no other row until this sample has shown two answers. Call it before {@link #run}.
     *
     * @param choiceOf reads the choice from a row's output
     */
    public void startWith(EarlySample first, Function<Bytes, String> choiceOf) {
        choice = choiceOf;
        sample = Optional.of(first);
        scheduler.limitTo(first.positions());
    }

    /** Call it before {@link #run}, which then also returns when the job has been stopped. */
    public void supervise(JobSupervisor given) {
        supervisor = given;
    }

    /** Returns when every row has a result and the sample is checked. {@code afterStep} runs whenever the journal may have changed. */
    public void run(Runnable afterStep) {
        try (loop;
                status) {
            PieceMarket.Quotes first = market.quotes();
            audit.checks().quote(first.providers());
            resume();
            accept(first);
            activeMillis = now();
            while (true) {
                journal.banned().forEach(supervisor::foundFalse);
                if (audit.isIdle() && audit.failedRow().isPresent()) {
                    throw audit.failedRow().get();
                }
                sample.ifPresent(this::judge);
                supervisor.advanced(scheduler.doneRows(), job.rows.count());
                boolean stopped = supervisor.wantsStop();
                if (!stopped) {
                    dispatch();
                }
                audit.extend();
                if (scheduler.doneRows() == job.rows.count() && audit.isIdle()) {
                    return;
                }
                boolean idle = scheduler.openPieces().isEmpty() && audit.isIdle();
                if (idle && stopped) {
                    return;
                }
                if (idle) {
                    requireHope();
                }
                refreshQuotes(idle);
                status.show(quotes.providers(), now());
                loop.step(Math.max(1, job.policy.pieceMillis() / 50));
                afterStep.run();
            }
        }
    }

    /** A refusal waits for the open checks, because one answer for all rows may be a provider's lie. */
    private void judge(EarlySample first) {
        Set<String> answers = first.answers(journal, choice);
        boolean complete = first.isAnswered(journal);
        if (answers.size() > 1 || (complete && answers.isEmpty())) {
            sample = Optional.empty();
            scheduler.limitTo(job.rows.count());
        } else if (complete && audit.isIdle()) {
            throw EarlySample.refusal(answers.iterator().next());
        }
    }

    /** BATCH-05: whether the rows that were drawn from an answer, and from its provider's earlier ones, have their verdicts. */
    public boolean isCleared(long request) {
        return audit.checks().isCleared(request);
    }

    /** The latest false or unreadable answer. */
    public Optional<RefusedException> fault() {
        return audit.fault();
    }

    private long now() {
        return job.clock.getAsLong();
    }

    /** BATCH-07: collects the answers to an earlier run's open requests from the log. */
    private void resume() {
        scheduler.restart(journal.banned(), journal.ranges());
        audit.resume();
        List<BatchJournal.Sent> unresolved = journal.unresolved();
        if (unresolved.isEmpty()) {
            return;
        }
        Map<Hash, Supplier<RequestOutcome>> logged = market.recover(
                unresolved.stream().mapToLong(BatchJournal.Sent::slot).min().orElseThrow(),
                unresolved.stream().map(BatchJournal.Sent::saltHash).collect(Collectors.toSet()));
        for (BatchJournal.Sent sent : unresolved) {
            Supplier<RequestOutcome> outcome = logged.get(sent.saltHash());
            if (outcome == null) {
                journal.addUnpaid(sent.saltHash());
            } else {
                PieceScheduler.Piece piece = scheduler.adopt(sent.provider(), sent.rows(), now());
                audit.checks().open(piece);
                loop.start(
                        () -> unlessExpired(outcome.get()),
                        ended -> settle(piece, Optional.of(sent.saltHash()), ended));
            }
        }
    }

    /** A payload that is missing after its challenge window may have been pruned, which is no fault of the provider. */
    private RequestOutcome unlessExpired(RequestOutcome outcome) {
        return outcome instanceof RequestOutcome.Unreadable lost
                        && market.isSettled(lost.challenge().request())
                ? new RequestOutcome.Unpaid(new RefusedException(
                        Code.EXPIRED.name(), "an earlier run's answer is no longer stored", "buy it again"))
                : outcome;
    }

    private void refreshQuotes(boolean idle) {
        long interval = job.policy.pieceMillis() / (idle || quotesStale ? 40 : 8);
        if (!quoting && now() - quotedMillis >= interval) {
            quoting = true;
            loop.start(market::quotes, this::accept);
        }
    }

    private void accept(PieceMarket.Quotes current) {
        // Providers tend to join together, and one without room may have it again soon.
        quotesStale = current.providers().size() > quotes.providers().size()
                || current.providers().stream().anyMatch(quote -> quote.room().isZero());
        quotes = current;
        quoting = false;
        quotedMillis = now();
        scheduler.quote(current.providers().stream()
                .filter(quote -> !supervisor.isFalse(quote.provider()))
                .toList());
        audit.checks().quote(current.providers());
        status.showConvicted(current.providers());
    }

    private void dispatch() {
        while (tabSpent.isEmpty()
                && now() >= pausedUntilMillis
                && audit.failedRow().isEmpty()
                && !audit.checks().areBehind(scheduler.meanRate())) {
            Optional<PieceScheduler.Piece> next =
                    scheduler.next(now(), audit.checks().held());
            if (next.isEmpty()) {
                return;
            }
            send(next.get());
        }
    }

    private void send(PieceScheduler.Piece piece) {
        audit.checks().open(piece);
        long slot = quotes.nextSlot();
        var recorded = new AtomicReference<Optional<Hash>>(Optional.empty());
        Consumer<Hash> writeAhead = hash -> {
            journal.addSent(new BatchJournal.Sent(hash, piece.provider(), piece.rows(), slot));
            recorded.set(Optional.of(hash));
        };
        loop.start(
                () -> market.buy(
                        piece.provider(),
                        piece.price(),
                        job.rows.request(piece.rows(), job.format),
                        piece.units(),
                        writeAhead),
                outcome -> settle(piece, Objects.requireNonNull(recorded.get()), outcome));
    }

    private void settle(PieceScheduler.Piece piece, Optional<Hash> saltHash, RequestOutcome outcome) {
        audit.checks().close(piece);
        if (outcome instanceof RequestOutcome.Unpaid unpaid) {
            saltHash.ifPresent(journal::addUnpaid);
            unpaid(piece, unpaid.reason());
            return;
        }
        if (now() >= pausedUntilMillis) {
            diskFull = Optional.empty();
        }
        PaidAnswer answer = paid(piece, outcome);
        boolean readable = outcome instanceof RequestOutcome.Answered;
        Optional<List<Pieces.Row>> results = readable
                ? job.format.results(answer.output(), (int) piece.rows().size())
                : Optional.empty();
        if (results.isEmpty()) {
            String code = readable && job.policy.check().orElse(0) > 0 ? "ANSWER_FALSE" : "ANSWER_INVALID";
            audit.reject(
                    piece.provider(),
                    answer.request(),
                    code,
                    new RowComputer.Fault(
                            job.format.malformedRow(
                                    answer.output(), (int) piece.rows().size()),
                            readable ? "the answer is malformed" : "the answer cannot be read"));
        }
        BatchJournal.Bought bought = journal.addBought(saltHash.orElseThrow(), answer, results.orElse(List.of()));
        activeMillis = now();
        scheduler.answered(piece, Math.min(piece.units(), answer.units()), activeMillis);
        audit.review(bought);
    }

    private static PaidAnswer paid(PieceScheduler.Piece piece, RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Unreadable lost) {
            return new PaidAnswer(
                    lost.challenge().request(),
                    piece.provider(),
                    0,
                    piece.units(),
                    lost.cost(),
                    Bytes.EMPTY,
                    Optional.empty());
        }
        return ((RequestOutcome.Answered) outcome).answer();
    }

    private void unpaid(PieceScheduler.Piece piece, RefusedException reason) {
        if (reason.is(Code.INSUFFICIENT_FUNDS)) {
            // Another command has spent from the same tab.
            tabSpent = Optional.of(reason);
            scheduler.refused(piece);
        } else if (reason.code().equals(MarketPayload.DISK_FULL)) {
            diskFull = Optional.of(reason);
            pausedUntilMillis = now() + job.policy.pieceMillis();
            status.waitForDisk(reason);
            scheduler.refused(piece);
        } else if (reason.is(Code.NO_CAPACITY) || reason.is(Code.EXPIRED)) {
            scheduler.refused(piece);
        } else {
            lastFailure = Optional.of(reason);
            boolean blamesInput = AnswerExaminer.REQUEST_FAULTS.contains(reason.code());
            Runnable failed =
                    () -> scheduler.failed(piece, blamesInput || reason.code().equals("TIMEOUT"), now());
            if (blamesInput && piece.rows().size() == 1) {
                audit.confirmInvalid(piece, failed);
            } else {
                failed.run();
            }
        }
    }

    /** Nothing is under way. Throws unless waiting can help. */
    private void requireHope() {
        PieceScheduler.Obstacle obstacle = scheduler.obstacle(now());
        if (tabSpent.isPresent() || obstacle == PieceScheduler.Obstacle.BUDGET) {
            throw new RefusedException(
                    Code.INSUFFICIENT_FUNDS.name(),
                    "the budget covers no further row after " + scheduler.doneRows() + " of " + job.rows.count(),
                    "run the command again, with a --budget for the rest");
        }
        MarketTerms terms = market.terms();
        if (diskFull.isPresent()) {
            // BLOB-21: by then the node has deleted all that this job has bought.
            if (now() - activeMillis > terms.lockMillis()) {
                throw diskFull.get();
            }
            return;
        }
        boolean busy = obstacle == PieceScheduler.Obstacle.BUSY;
        // Once providers have come and are of no use, others are less likely to follow.
        long arrival = job.policy.startMillis()
                * (quotes.providers().isEmpty() && audit.fault().isEmpty() ? PATIENCE : PATIENCE / 10);
        long patience = busy ? terms.lockMillis() : job.policy.waitsForProviders() ? arrival : -1;
        if (now() - activeMillis > patience) {
            throw audit.fault().filter(fault -> !busy).orElseGet(() -> refusal(obstacle));
        }
        if (obstacle == PieceScheduler.Obstacle.PRICE) {
            status.waitForLowerPrice(priceRefusal());
        } else {
            status.waitFor(busy, quotes.busySellers());
        }
    }

    private RefusedException refusal(PieceScheduler.Obstacle obstacle) {
        return switch (obstacle) {
            case NO_PROVIDER -> lastFailure.orElseGet(this::noProvider);
            case PRICE, BUDGET -> lastFailure.orElseGet(this::priceRefusal);
            case SMALL_STAKES, BUSY ->
                new RefusedException(
                        Code.NO_CAPACITY.name(),
                        "the providers are busy, or their stakes do not cover a row",
                        "retry later, or ask for less");
        };
    }

    private RefusedException noProvider() {
        if (quotes.providers().stream().anyMatch(ProviderQuote::convicted)) {
            return AvoidedProviders.onlyConvicted();
        }
        return new RefusedException(
                "NO_PROVIDER",
                "no active provider offers the model on these terms"
                        + (quotes.busySellers() > 0 ? ", and " + BusySellers.describe(quotes.busySellers()) : ""),
                (quotes.busySellers() > 0 ? "retry later, " : "") + "start workers with --auto that accept "
                        + market.terms().court().brief() + ", or see the offers with market show");
    }

    private RefusedException priceRefusal() {
        Optional<Amount> lowest = scheduler.lowestPrice(now());
        if (job.policy.maxPrice().isEmpty() && job.policy.usualPrice().isPresent() && lowest.isPresent()) {
            return new RefusedException(
                    "PRICE_TOO_HIGH",
                    "the lowest price is " + lowest.get() + " ATN per unit, over " + BatchPolicy.USUAL_PRICE_FACTOR
                            + " times the usual " + job.policy.usualPrice().get(),
                    "accept it with --max-price " + lowest.get());
        }
        return new RefusedException(
                Code.INSUFFICIENT_FUNDS.name(),
                "every remaining provider asks more than --max-price",
                lowest.map(price -> "raise it to " + price).orElse("raise it"));
    }
}
