package computer.autonet.engine.batch;

import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.process.Code;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Recomputes a job's sample, challenges false answers and bans their providers (BATCH-05, BATCH-06). Runs on the job's loop. */
final class PieceAudit {
    /**
     * A recomputation. It starts when its piece is sent, so that little is left to check after the last answer. One that takes a
     * single pass over the {@code claimed} results waits for them.
     */
    record Started(
            PieceChecks.Check check,
            CompletableFuture<Supplier<List<Pieces.Row>>> claimed,
            CompletableFuture<LocalPieces.Expected> expected) {}

    private final PieceBuyer.Job job;
    private final PieceMarket market;
    private final BatchLoop loop;
    private final PieceScheduler scheduler;
    private final PieceSampler sampler;
    private final PieceChecks checks;

    /** The providers of which a sampled piece has been answered. */
    private final Set<Hash> known = new HashSet<>();

    private final boolean enabled;
    private int awaited;
    private Optional<RefusedException> fault = Optional.empty();
    private Optional<RowFailedException> failedRow;

    PieceAudit(
            PieceBuyer.Job job, PieceMarket market, BatchLoop loop, PieceScheduler scheduler, RandomGenerator random) {
        this.job = job;
        this.market = market;
        this.loop = loop;
        this.scheduler = scheduler;
        sampler = new PieceSampler(job.policy().share(), random);
        checks = new PieceChecks(market.terms().windowMillis(), job.policy().share());
        enabled = job.policy().share() > 0;
        failedRow = job.journal().firstInvalid();
    }

    /** Decides on a piece that is about to be sent. */
    Optional<Started> sample(PieceScheduler.Piece piece) {
        if (checks.mayPause(scheduler.meanRate())) {
            // A pause shows that an earlier piece was sampled, which would give away the rest of its block.
            sampler.restart();
        }
        return enabled && (!known.contains(piece.provider()) || sampler.choose())
                ? Optional.of(start(piece.provider(), piece.rows()))
                : Optional.empty();
    }

    /** Keeps an earlier run's decision, unless that run checked a smaller share. */
    Optional<Started> resample(BatchJournal.Sent sent) {
        boolean chosen = sent.sampled()
                || (sent.share() < job.policy().share() && (!known.contains(sent.provider()) || sampler.choose()));
        return enabled && chosen ? Optional.of(start(sent.provider(), sent.rows())) : Optional.empty();
    }

    private Started start(Hash provider, RowRange rows) {
        var claimed = new CompletableFuture<Supplier<List<Pieces.Row>>>();
        long sent = job.clock().getAsLong();
        CompletableFuture<Long> answered =
                claimed.thenApply(results -> job.clock().getAsLong());
        var started = new Started(
                checks.begin(provider, job.rows().units(rows)),
                claimed,
                job.local().expect(rows, claimed));
        loop.when(
                started.expected,
                result -> checks.computed(
                        started.check.units(),
                        job.local().checksInOnePass() ? answered.getNow(sent) : sent,
                        job.clock().getAsLong()),
                failure -> {});
        return started;
    }

    void cancel(Started started) {
        started.expected.cancel(false);
        checks.end(started.check);
    }

    void resume(BatchJournal.Bought piece) {
        if (job.journal().isChecked(piece)) {
            known.add(piece.sent().provider());
            accept(piece);
        } else {
            review(piece, resample(piece.sent()));
        }
    }

    /** An error that would end the job is always recomputed, or any provider could end it. */
    void review(BatchJournal.Bought piece, Optional<Started> sampled) {
        Hash provider = piece.sent().provider();
        if (job.journal().banned().contains(provider)) {
            sampled.ifPresent(this::cancel);
            return;
        }
        if (sampled.isEmpty() && !(enabled && piece.hasErrors() && !job.policy().keepGoing())) {
            accept(piece);
            return;
        }
        known.add(provider);
        await(
                sampled.orElseGet(() -> start(provider, piece.sent().rows())),
                () -> job.journal().answeredRows(piece),
                expected -> expected.fault(piece)
                        .ifPresentOrElse(found -> reject(provider, piece.request(), "ANSWER_FALSE", found), () -> {
                            job.journal().addChecked(piece.request());
                            accept(piece);
                        }));
    }

    private void accept(BatchJournal.Bought piece) {
        if (piece.hasErrors() && !job.policy().keepGoing()) {
            long row = piece.sent().rows().from();
            for (RowResult result : job.journal().results(piece)) {
                if (result.error().isPresent()) {
                    fail(row, result.error().get());
                }
                row++;
            }
        }
    }

    private void fail(long row, CodedException error) {
        if (failedRow.isEmpty() || row < failedRow.get().row()) {
            failedRow = Optional.of(new RowFailedException(row, error));
        }
    }

    /** A provider has declined one row as invalid. Runs {@code otherwise} unless this machine agrees. */
    void confirmInvalid(PieceScheduler.Piece piece, Runnable otherwise) {
        if (!enabled && !job.policy().keepGoing()) {
            otherwise.run();
            return;
        }
        await(
                start(piece.provider(), piece.rows()),
                List::of,
                expected -> expected.invalid()
                        .ifPresentOrElse(
                                error -> {
                                    job.journal().addInvalid(piece.rows().from(), error);
                                    scheduler.invalid(piece);
                                    fail(piece.rows().from(), error);
                                },
                                otherwise));
    }

    private void await(Started started, Supplier<List<Pieces.Row>> claimed, Consumer<LocalPieces.Expected> verdict) {
        started.claimed.complete(claimed);
        awaited++;
        loop.when(
                started.expected,
                expected -> {
                    awaited--;
                    checks.end(started.check);
                    verdict.accept(expected);
                },
                BatchLoop::rethrow);
    }

    /** Discards all of a provider's answers, and challenges this one. */
    void reject(Hash provider, long request, String code, String problem) {
        job.journal().addBanned(provider, request);
        // Otherwise the provider's other keys would know that the rest of this block is not checked.
        sampler.restart();
        scheduler.restart(job.journal().banned(), job.journal().ranges());
        String cause = "request " + request + " to " + provider.brief() + ": " + problem;
        job.progress().accept("warning: " + code + ": " + cause + "; this provider's rows are bought again");
        file(request, outcome -> fault = Optional.of(new RefusedException(code, cause, outcome)));
    }

    void file(long request, Consumer<String> then) {
        awaited++;
        loop.start(() -> challenge(request), outcome -> {
            awaited--;
            job.journal().addChallenged(request);
            then.accept(outcome);
            job.progress().accept("request " + request + ": " + outcome);
        });
    }

    private String challenge(long request) {
        String manual = "get a refund with " + market.challengeCommand(request);
        if (!job.policy().challenges()) {
            return manual;
        }
        try {
            return "it is challenged in " + market.challenge(request, OptionalInt.empty())
                    + "; follow it with jury show";
        } catch (RefusedException e) {
            return "its challenge was refused (" + e.getMessage() + ")"
                    + (e.is(Code.INSUFFICIENT_FUNDS) ? "; " + manual : "");
        }
    }

    PieceChecks checks() {
        return checks;
    }

    /** Whether no answer awaits its verdict or its challenge. */
    boolean isIdle() {
        return awaited == 0;
    }

    /** The latest false or unreadable answer. */
    Optional<RefusedException> fault() {
        return fault;
    }

    /** The row that ends the job, if there is one. */
    Optional<RowFailedException> failedRow() {
        return failedRow.filter(row -> !job.policy().keepGoing());
    }
}
