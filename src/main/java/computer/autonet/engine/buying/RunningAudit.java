package computer.autonet.engine.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.Timer;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.PieceMarket;
import computer.autonet.engine.batch.ProviderQuote;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.engine.batch.RowSampler;
import computer.autonet.port.market.AnswerUnits;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.law.Law;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Recomputes a sample of a server's rows in the background, and challenges false answers (BUY-05). Thread-safe. */
final class RunningAudit {
    /** Without {@code --check}, each row has at least this chance. */
    private static final double DEFAULT_SHARE = 0.01;

    /** Without {@code --check}, a row is also recomputed if its mark is among this number of its provider's lowest. */
    private static final int LOWEST_MARKS = 10;

    /** Unfinished checks hold their rows in memory. */
    private static final int MAX_RUNNING = 64;

    private record Answer(Amount cost, CompletableFuture<?> verdict) {}

    private record Work(CompletableFuture<?> end, long begunMillis) {}

    private final class Account {
        final RowSampler sampler = new RowSampler(secret);

        /** The answers since the oldest one whose check is running. */
        final Deque<Answer> uncleared = new ArrayDeque<>();

        Amount unclearedCost = Amount.ZERO;
    }

    private final PieceMarket market;
    private final RowComputer computer;
    private final BatchPolicy policy;
    private final BuyerHost host;
    private final Timer timer;
    private final Consumer<Hash> ban;
    private final Hash secret = Hash.digest(new SecureRandom().generateSeed(Hash.SIZE));
    private final Map<Hash, Account> accounts = new HashMap<>();

    /** Checks and filings. */
    private final Set<Work> running = ConcurrentHashMap.newKeySet();

    /** The providers with a challenge that the court has not refused. A second one would cost fees, and deter no more. */
    private final Set<Hash> accused = ConcurrentHashMap.newKeySet();

    /** {@code ban} is called without this object's lock. */
    RunningAudit(
            PieceMarket market,
            RowComputer computer,
            BatchPolicy policy,
            BuyerHost host,
            Timer timer,
            Consumer<Hash> ban) {
        this.market = market;
        this.computer = computer;
        this.policy = policy;
        this.host = host;
        this.timer = timer;
        this.ban = ban;
    }

    private Account account(Hash provider) {
        return accounts.computeIfAbsent(provider, key -> new Account());
    }

    /** MARKET-22: whether a provider with open pieces of this cost must wait for the checks. */
    synchronized boolean holds(ProviderQuote quote, Amount openCost, long now) {
        Account account = account(quote.provider());
        while (!account.uncleared.isEmpty()
                && account.uncleared.getFirst().verdict.isDone()) {
            account.unclearedCost = account.unclearedCost.minus(account.uncleared.removeFirst().cost);
        }
        Amount exposed = account.unclearedCost.plus(openCost);
        return (!quote.maxPiece().isZero() && exposed.covers(quote.maxPiece()))
                || running.size() >= MAX_RUNNING
                || running.stream()
                        .anyMatch(
                                work -> now - work.begunMillis > market.terms().windowMillis() / 4);
    }

    /** Draws from an answer. Completes when it may be used unless its provider is banned: at once, unless it has an error. */
    CompletableFuture<?> review(SentPiece piece, PaidAnswer answer, List<Pieces.Row> results) {
        long[] units = results.stream()
                .mapToLong(row -> piece.format().unit() == PieceFormat.Unit.TOKEN ? AnswerUnits.count(row) : 1)
                .toArray();
        long due = LongStream.of(units).sum();
        if (answer.units() > due) {
            reject(piece.provider(), answer.request(), RowComputer.Fault.charging(answer.units(), due));
        }
        if (answer.units() > due || policy.share() == 0) {
            return CompletableFuture.allOf();
        }
        List<Integer> drawn = draw(piece.quote, answer.request(), results, units);
        CompletableFuture<?> verdict =
                drawn.isEmpty() ? CompletableFuture.allOf() : track(check(piece, answer.request(), results, drawn));
        synchronized (this) {
            Account account = account(piece.provider());
            account.uncleared.add(new Answer(answer.cost(), verdict));
            account.unclearedCost = account.unclearedCost.plus(answer.cost());
        }
        return results.stream().anyMatch(Pieces.Row::failed) ? verdict : CompletableFuture.allOf();
    }

    private synchronized List<Integer> draw(ProviderQuote quote, long request, List<Pieces.Row> results, long[] units) {
        boolean usual = policy.share() == BatchPolicy.DEFAULT_CHECK;
        double share = usual ? DEFAULT_SHARE : (double) policy.share() / Law.WHOLE;
        double perUnit = quote.maxPiece().isZero()
                ? 0
                : quote.price().units().doubleValue() / quote.maxPiece().units().doubleValue();
        RowSampler sampler = account(quote.provider()).sampler;
        // An error is always drawn, or any provider could fail a request.
        BitSet drawn = sampler.add(
                request,
                results.size(),
                row -> results.get(row).failed() ? 1 : Math.max(share, perUnit * units[row]),
                new BitSet());
        int lowest = usual ? LOWEST_MARKS : 1;
        sampler.fill(lowest, lowest).forEach(row -> drawn.set(row.index()));
        return drawn.stream().boxed().toList();
    }

    private CompletableFuture<?> check(SentPiece piece, long request, List<Pieces.Row> results, List<Integer> drawn) {
        return computer.check(
                        piece.format(),
                        drawn,
                        drawn.stream().map(row -> piece.rows.get(row).input).toList(),
                        drawn.stream().map(results::get).toList())
                .thenAccept(found -> found.ifPresent(fault -> reject(piece.provider(), request, fault)))
                .exceptionally(failure -> {
                    host.report("warning: request " + request + " could not be checked: "
                            + Causes.of(failure).getMessage());
                    return null;
                });
    }

    private CompletableFuture<?> track(CompletableFuture<?> work) {
        var tracked = new Work(work, timer.millis());
        running.add(tracked);
        var unused = work.whenComplete((done, failure) -> running.remove(tracked));
        return work;
    }

    /** Bans the provider, and challenges this answer. */
    void reject(Hash provider, long request, RowComputer.Fault fault) {
        ban.accept(provider);
        if (accused.add(provider)) {
            host.foundFalse(provider);
            host.report("warning: ANSWER_FALSE: request " + request + " to " + provider.brief() + ": " + fault.problem()
                    + "; this provider gets no more requests, and its earlier answers may be false too");
            var unused = track(CompletableFuture.runAsync(
                    () -> host.report("request " + request + ": " + challenge(provider, request, fault.row())),
                    timer.blocking()));
        }
    }

    private String challenge(Hash provider, long request, OptionalInt row) {
        String manual = "get a refund with " + market.challengeCommand(request);
        if (!policy.challenges()) {
            return manual;
        }
        try {
            return "it is challenged in " + market.challenge(request, row) + "; follow it with jury show";
        } catch (RuntimeException e) {
            accused.remove(provider);
            return "its challenge failed (" + e.getMessage() + "); " + manual;
        }
    }

    /** Completes when no check or filing is running. */
    CompletableFuture<?> idle() {
        CompletableFuture<?>[] open =
                running.stream().map(Work::end).filter(work -> !work.isDone()).toArray(CompletableFuture<?>[]::new);
        return open.length == 0
                ? CompletableFuture.allOf()
                : CompletableFuture.allOf(open).thenCompose(done -> idle());
    }
}
