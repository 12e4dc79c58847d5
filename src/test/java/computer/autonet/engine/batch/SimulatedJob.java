package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A job on virtual time. A row is one unit, and takes a normal machine 50 ms. The buyer checks on one such machine. */
final class SimulatedJob implements RowSizes {
    static final long ROW_MILLIS = 50;
    static final long WINDOW_MILLIS = 600_000;
    static final Amount PRICE = Amount.parseTokens("0.00001");
    static final Amount MAX_PIECE = Amount.parseTokens("2.5");
    private static final long TRANSFER_MILLIS = 300;
    private static final long STEP_MILLIS = 100;

    static final class Seller {
        final Hash address;
        double slowness = 1;
        long joinMillis;
        long deathMillis = Long.MAX_VALUE;
        Amount price = PRICE;
        Amount room = Amount.ofTokens(50);
        boolean convicted;
        long rows;
        long largestPiece;
        private long freeMillis;

        Seller(int number) {
            address = Hash.digest("seller " + number);
        }
    }

    private record Due(long millis, Runnable action) {}

    final List<Seller> sellers;
    Amount budget = Amount.ofTokens(100);
    Optional<Amount> maxPrice = Optional.empty();
    BatchPolicy.Market market = BatchPolicy.Market.FUNCTION;
    long share = BatchPolicy.DEFAULT_CHECK;
    int batchRows = 1;
    long longestCheckMillis;
    long checkedRows;

    /** How long a seller loads the model before its first piece. */
    long loadMillis;

    /** The time left that the buyer showed, by the time at which it did. */
    final Map<Long, Double> forecasts = new TreeMap<>();

    private final long count;
    private final Random random;
    private final PriorityQueue<Due> events = new PriorityQueue<>(Comparator.comparingLong(Due::millis));
    private final BitSet answered = new BitSet();
    private final Map<Long, Hash> providers = new TreeMap<>();

    private long now;
    private long checkedMillis;

    SimulatedJob(long rows, int providers, long seed) {
        count = rows;
        sellers = IntStream.range(0, providers).mapToObj(Seller::new).toList();
        random = new Random(seed);
    }

    /** The time until every row is answered and the sample is checked. */
    long run() {
        var policy =
                new BatchPolicy(budget, maxPrice, market, Optional.of(PRICE), OptionalLong.of(share), false, 10_000, 0);
        var scheduler =
                new PieceScheduler(this, new PieceFormat.Sizes(8, batchRows, 4_096, 4_096, 4_096), policy, 180_000, 0);
        var checks = new PieceChecks(WINDOW_MILLIS, (double) share / Law.WHOLE);
        var sample = new JobSample(Hash.digest("secret"), share == BatchPolicy.DEFAULT_CHECK);
        for (; scheduler.doneRows() < count || checkedMillis >= now - STEP_MILLIS; now += STEP_MILLIS) {
            if (now > 10 * WINDOW_MILLIS) {
                throw new AssertionError("the job stalls after " + scheduler.doneRows() + " rows");
            }
            while (!events.isEmpty() && events.peek().millis <= now) {
                events.remove().action.run();
            }
            if (now % 1_000 == 0) {
                List<ProviderQuote> quotes = sellers.stream()
                        .filter(seller -> seller.joinMillis <= now)
                        .map(seller -> new ProviderQuote(
                                seller.address, seller.price, 4, seller.room, budget, MAX_PIECE, seller.convicted))
                        .sorted(Comparator.comparing(ProviderQuote::price))
                        .toList();
                scheduler.quote(quotes);
                checks.quote(quotes);
                scheduler.forecastMillis(now).ifPresent(left -> forecasts.put(now, left));
            }
            Stream.generate(() -> checks.areBehind(scheduler.meanRate())
                            ? Optional.<PieceScheduler.Piece>empty()
                            : scheduler.next(now, checks.held()))
                    .takeWhile(Optional::isPresent)
                    .forEach(piece -> send(scheduler, piece.orElseThrow(), sample, checks));
            if (checkedMillis <= now
                    && (scheduler.doneRows() < count || checks.busyMillis() < JobSample.GRACE_MILLIS)) {
                sample.further(progress(scheduler), (int) checks.unitsPerSecond())
                        .forEach((request, rows) -> check(request, rows, checks));
            }
        }
        assertThat((long) answered.cardinality()).isEqualTo(count);
        return Math.max(now, checkedMillis);
    }

    private void send(PieceScheduler scheduler, PieceScheduler.Piece piece, JobSample sample, PieceChecks checks) {
        Seller seller = sellers.stream()
                .filter(each -> each.address.equals(piece.provider()))
                .findFirst()
                .orElseThrow();
        checks.open(piece);
        // An amount cannot be negative, so this fails if the piece exceeds the room.
        seller.room = seller.room.minus(piece.reserved());
        events.add(new Due(now + WINDOW_MILLIS, () -> seller.room = seller.room.plus(piece.reserved())));
        seller.freeMillis = Math.max(seller.freeMillis, now + TRANSFER_MILLIS)
                + (seller.rows == 0 ? loadMillis : 0)
                + (long) (piece.units() * ROW_MILLIS * seller.slowness * random.nextDouble(0.85, 1.15));
        if (seller.freeMillis < seller.deathMillis) {
            seller.rows += piece.units();
            seller.largestPiece = Math.max(seller.largestPiece, piece.units());
            events.add(new Due(seller.freeMillis + TRANSFER_MILLIS, () -> {
                answered.set((int) piece.rows().from(), (int) piece.rows().to());
                checks.close(piece);
                scheduler.answered(piece, piece.units(), now);
                providers.put(piece.id(), seller.address);
                double probability =
                        Math.max((double) share / Law.WHOLE, checks.deterrent(seller.address, seller.price));
                check(
                        piece.id(),
                        sample.of(seller.address).add(piece.id(), piece.units(), row -> probability, new BitSet()),
                        checks);
                checks.answered(seller.address, piece.id(), piece.reserved());
                sample.required(progress(scheduler)).forEach((request, rows) -> check(request, rows, checks));
            }));
        }
    }

    private double progress(PieceScheduler scheduler) {
        return (double) scheduler.doneRows() / count;
    }

    private void check(long request, BitSet drawn, PieceChecks checks) {
        int rows = drawn.cardinality();
        if (rows == 0) {
            return;
        }
        long begun = now;
        checks.begin(request, rows);
        checkedRows += rows;
        checkedMillis = Math.max(checkedMillis, now) + rows * ROW_MILLIS;
        longestCheckMillis = Math.max(longestCheckMillis, checkedMillis - now);
        events.add(new Due(checkedMillis, () -> {
            checks.computed(rows, begun, now);
            checks.end(Tables.at(providers, request), request, rows);
        }));
    }

    long paidRows() {
        return sellers.stream().mapToLong(seller -> seller.rows).sum();
    }

    @Override
    public long count() {
        return count;
    }

    @Override
    public long units(RowRange range) {
        return range.size();
    }

    @Override
    public long bytes(RowRange range) {
        return range.size();
    }
}
