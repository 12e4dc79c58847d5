package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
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
        var checks = new PieceChecks(WINDOW_MILLIS, share);
        var sampler = new PieceSampler(share, random);
        for (; scheduler.doneRows() < count; now += STEP_MILLIS) {
            if (now > 10 * WINDOW_MILLIS) {
                throw new AssertionError("the job stalls after " + scheduler.doneRows() + " rows");
            }
            while (!events.isEmpty() && events.peek().millis <= now) {
                events.remove().action.run();
            }
            if (now % 1_000 == 0) {
                scheduler.quote(sellers.stream()
                        .filter(seller -> seller.joinMillis <= now)
                        .map(seller -> new ProviderQuote(
                                seller.address, seller.price, 4, seller.room, budget, budget, seller.convicted))
                        .sorted(Comparator.comparing(ProviderQuote::price))
                        .toList());
                scheduler.forecastMillis(now).ifPresent(left -> forecasts.put(now, left));
            }
            Stream.generate(() -> checks.areBehind(scheduler.meanRate())
                            ? Optional.<PieceScheduler.Piece>empty()
                            : scheduler.next(now, checks.held()))
                    .takeWhile(Optional::isPresent)
                    .forEach(piece -> send(scheduler, piece.orElseThrow(), sampler, checks));
        }
        assertThat((long) answered.cardinality()).isEqualTo(count);
        return Math.max(now, checkedMillis);
    }

    private void send(PieceScheduler scheduler, PieceScheduler.Piece piece, PieceSampler sampler, PieceChecks checks) {
        Seller seller = sellers.stream()
                .filter(each -> each.address.equals(piece.provider()))
                .findFirst()
                .orElseThrow();
        PieceChecks.Check open = checks.open(seller.address, piece.units());
        if (checks.mayPause(scheduler.meanRate())) {
            sampler.restart();
        }
        if (seller.rows == 0 || sampler.choose()) {
            check(piece, checks);
        }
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
                checks.end(open);
                scheduler.answered(piece, piece.units(), now);
            }));
        }
    }

    private void check(PieceScheduler.Piece piece, PieceChecks checks) {
        PieceChecks.Check check = checks.begin(piece.provider(), piece.units());
        checkedRows += piece.units();
        checkedMillis = Math.max(checkedMillis, now) + piece.units() * ROW_MILLIS;
        longestCheckMillis = Math.max(longestCheckMillis, checkedMillis - now);
        events.add(new Due(checkedMillis, () -> {
            checks.computed(piece.units(), piece.askedMillis(), now);
            checks.end(check);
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
