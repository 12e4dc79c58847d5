package computer.autonet.engine.batch;

import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.port.market.AnswerUnits;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Recomputes a job's sample, challenges false answers and bans their providers (BATCH-05, BATCH-06). Runs on the job's loop. */
final class PieceAudit {
    private record Check(Hash provider, CompletableFuture<?> verdict) {}

    private record Filing(boolean filed, String outcome) {}

    private final PieceBuyer.Job job;
    private final BatchJournal journal;
    private final PieceMarket market;
    private final BatchLoop loop;
    private final PieceScheduler scheduler;
    private final JobSample sample;
    private final PieceChecks checks;
    private final double share;
    private final double unitsPerRow;
    private final Map<Long, BatchJournal.Bought> pieces = new HashMap<>();

    private final Set<Check> running = new HashSet<>();

    /** The providers with a challenge that the court has not refused. A second one would cost fees, and deter no more. */
    private final Set<Hash> accused = new HashSet<>();

    private int awaited;
    private Optional<RefusedException> fault = Optional.empty();
    private Optional<RowFailedException> failedRow;

    PieceAudit(
            PieceBuyer.Job job, PieceMarket market, BatchLoop loop, PieceScheduler scheduler, RandomGenerator random) {
        this.job = job;
        this.market = market;
        this.loop = loop;
        this.scheduler = scheduler;
        journal = job.journal();
        share = (double) job.policy().share() / Law.WHOLE;
        unitsPerRow = (double) job.rows().units(job.rows().all()) / job.rows().count();
        sample = new JobSample(journal.secret(random), job.policy().share() == BatchPolicy.DEFAULT_CHECK);
        checks = new PieceChecks(market.terms().windowMillis(), share);
        failedRow = journal.firstInvalid();
    }

    /** BATCH-07: files and follows an earlier run's challenges, and draws its sample again. */
    void resume() {
        journal.disputed().forEach(this::follow);
        journal.unchallenged().forEach((request, row) -> file(request, row, filing -> {}));
        journal.kept().forEach(this::add);
        checkAll(sample.required(progress()));
    }

    /** A failure costs only that trial, so the job goes on. */
    private void follow(long request) {
        awaited++;
        loop.start(
                () -> {
                    try {
                        market.followChallenge(request);
                        return Optional.<String>empty();
                    } catch (RefusedException e) {
                        return Optional.of("warning: the jurors of request " + request + " may lack the evidence ("
                                + e.getMessage() + "); see jury show, and run jury disclose");
                    }
                },
                warning -> {
                    awaited--;
                    warning.ifPresent(job.progress());
                });
    }

    /** Draws from a new answer. */
    void review(BatchJournal.Bought piece) {
        add(piece);
        checkAll(sample.required(progress()));
    }

    /** Draws about a second of further checks, if this machine has time for them. */
    void extend() {
        boolean waiting = progress() < 1 && !scheduler.openPieces().isEmpty();
        if (isIdle() && failedRow().isEmpty() && (waiting || checks.busyMillis() < JobSample.GRACE_MILLIS)) {
            checkAll(sample.further(progress(), (int) (checks.unitsPerSecond() / unitsPerRow)));
        }
    }

    private double progress() {
        return (double) scheduler.doneRows() / job.rows().count();
    }

    private void add(BatchJournal.Bought piece) {
        Hash provider = piece.sent().provider();
        if (journal.banned().contains(provider)) {
            return;
        }
        BitSet drawn = share > 0 ? draw(piece) : new BitSet();
        OptionalInt error = endingError(piece);
        if (share > 0 && error.isPresent() && !journal.checkedRows(piece).get(error.getAsInt())) {
            // Otherwise any provider could end the job.
            drawn.set(error.getAsInt());
        }
        Runnable passed = () -> error.ifPresent(row -> fail(
                piece.sent().rows().from() + row,
                journal.answeredRows(piece).get(row).failure()));
        if (journal.banned().contains(provider)) {
            return;
        }
        if (drawn.isEmpty()) {
            passed.run();
        } else {
            check(piece, drawn, passed);
        }
        checks.answered(provider, piece.request(), piece.cost());
    }

    /** The first row of a piece whose error would end the job. */
    private OptionalInt endingError(BatchJournal.Bought piece) {
        if (!piece.hasErrors() || job.policy().keepGoing()) {
            return OptionalInt.empty();
        }
        List<Pieces.Row> results = journal.answeredRows(piece);
        return IntStream.range(0, results.size())
                .filter(row -> results.get(row).failed())
                .findFirst();
    }

    /** The rows to recompute at once. An answer that charges more than its results count is rejected instead. */
    private BitSet draw(BatchJournal.Bought piece) {
        Hash provider = piece.sent().provider();
        boolean first = !sample.knows(provider);
        RowSampler sampler = sample.of(provider);
        pieces.put(piece.request(), piece);
        double deterrent = checks.deterrent(provider, piece.cost());
        if (job.format().unit() == PieceFormat.Unit.GAS) {
            // Only a whole piece shows what it may charge.
            boolean whole = first || sampler.drawsWhole(piece.request(), deterrent);
            BitSet drawn = draw(sampler, piece, row -> whole ? 1 : share);
            if (whole && !drawn.isEmpty()) {
                drawn.set(0, piece.size());
            }
            return drawn;
        }
        long[] units = units(piece);
        long counted = LongStream.of(units).sum();
        if (piece.units() > counted) {
            reject(provider, piece.request(), "ANSWER_FALSE", RowComputer.Fault.charging(piece.units(), counted));
            return new BitSet();
        }
        double perUnit = deterrent / Math.max(1, piece.units());
        BitSet drawn = draw(sampler, piece, row -> Math.max(share, perUnit * units[row]));
        if (first) {
            sampler.fill(1, 1).forEach(row -> drawn.set(row.index()));
        }
        return drawn;
    }

    private BitSet draw(RowSampler sampler, BatchJournal.Bought piece, IntToDoubleFunction probability) {
        return sampler.add(piece.request(), piece.size(), probability, journal.checkedRows(piece));
    }

    /** What each row costs, if its result is true. */
    private long[] units(BatchJournal.Bought piece) {
        return job.format().unit() == PieceFormat.Unit.TOKEN
                ? journal.answeredRows(piece).stream()
                        .mapToLong(AnswerUnits::count)
                        .toArray()
                : LongStream.generate(() -> 1).limit(piece.size()).toArray();
    }

    private void checkAll(SortedMap<Long, BitSet> drawn) {
        drawn.forEach((request, rows) -> check(Tables.at(pieces, request), rows, () -> {}));
    }

    private void check(BatchJournal.Bought piece, BitSet rows, Runnable passed) {
        Hash provider = piece.sent().provider();
        long units = Math.max(1, job.rows().units(piece.sent().rows()) * rows.cardinality() / piece.size());
        long begun = job.clock().getAsLong();
        CompletableFuture<Optional<RowComputer.Fault>> verdict =
                job.local().check(piece.sent().rows(), rows, () -> journal.answeredRows(piece), piece.units());
        var check = new Check(provider, verdict);
        running.add(check);
        checks.begin(piece.request(), units);
        Runnable end = () -> {
            running.remove(check);
            checks.end(provider, piece.request(), units);
        };
        loop.when(
                verdict,
                found -> {
                    checks.computed(units, begun, job.clock().getAsLong());
                    if (found.isEmpty()) {
                        journal.addChecked(piece.request(), rows);
                        passed.run();
                    } else if (!accused.contains(provider)) {
                        reject(provider, piece.request(), "ANSWER_FALSE", found.get());
                    }
                    end.run();
                },
                failure -> {
                    if (!verdict.isCancelled()) {
                        BatchLoop.rethrow(failure);
                    }
                    end.run();
                });
    }

    private void fail(long row, CodedException error) {
        if (failedRow.isEmpty() || row < failedRow.get().row()) {
            failedRow = Optional.of(new RowFailedException(row, error));
        }
    }

    /** A provider has declined one row as invalid. Runs {@code otherwise} unless this machine agrees. */
    void confirmInvalid(PieceScheduler.Piece piece, Runnable otherwise) {
        if (share == 0 && !job.policy().keepGoing()) {
            otherwise.run();
            return;
        }
        awaited++;
        loop.when(
                job.local().invalid(piece.rows()),
                invalid -> {
                    awaited--;
                    invalid.ifPresentOrElse(
                            error -> {
                                journal.addInvalid(piece.rows().from(), error);
                                scheduler.invalid(piece);
                                fail(piece.rows().from(), error);
                            },
                            otherwise);
                },
                BatchLoop::rethrow);
    }

    /** Discards all of a provider's answers, and challenges this one. If that fails, its other checks may find one in time. */
    void reject(Hash provider, long request, String code, RowComputer.Fault found) {
        journal.addBanned(provider, request, found.row());
        sample.forget(provider);
        accused.add(provider);
        scheduler.restart(journal.banned(), journal.ranges());
        String cause = "request " + request + " to " + provider.brief() + ": " + found.problem();
        job.progress().accept("warning: " + code + ": " + cause + "; this provider's rows are bought again");
        file(request, found.row(), filing -> {
            fault = Optional.of(new RefusedException(code, cause, filing.outcome));
            if (filing.filed) {
                running.stream()
                        .filter(check -> check.provider.equals(provider))
                        .forEach(check -> check.verdict.cancel(false));
            } else {
                accused.remove(provider);
            }
        });
    }

    private void file(long request, OptionalInt row, Consumer<Filing> then) {
        awaited++;
        loop.start(() -> challenge(request, row), filing -> {
            awaited--;
            journal.addChallenged(request);
            then.accept(filing);
            job.progress().accept("request " + request + ": " + filing.outcome);
        });
    }

    private Filing challenge(long request, OptionalInt row) {
        String manual = "get a refund with " + market.challengeCommand(request)
                + (row.isPresent() ? " --row " + row.getAsInt() : "");
        if (!job.policy().challenges()) {
            return new Filing(false, manual);
        }
        try {
            return new Filing(
                    true, "it is challenged in " + market.challenge(request, row) + "; follow it with jury show");
        } catch (RefusedException e) {
            return new Filing(
                    false,
                    "its challenge was refused (" + e.getMessage() + ")"
                            + (e.is(Code.INSUFFICIENT_FUNDS) ? "; " + manual : ""));
        }
    }

    PieceChecks checks() {
        return checks;
    }

    /** Whether no answer awaits its verdict or its challenge. */
    boolean isIdle() {
        return awaited == 0 && running.isEmpty();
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
