package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.port.market.Pieces;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler alone on virtual time, with vectors of 384 numbers and a round trip of 40 ms. */
class FastProvidersTest implements RowSizes {
    private static final long ROWS = 5_000_000;
    private static final int ROW_BYTES = 1_548;
    private static final long ROUND_TRIP_MILLIS = 40;

    /** Two uploads, two commands, their events and two downloads, with two to spare. */
    private static final int ROUND_TRIPS = 10;

    /** What a gateway lets one upload send in a round trip. */
    private static final int UPLOAD_WINDOW = 512_000;

    private record Answer(long millis, PieceScheduler.Piece piece) {}

    @ParameterizedTest
    @CsvSource({"1,55000", "8,7000", "100,560"})
    void batch01ProvidersTogetherSell50000RowsASecondWithinTheOpenBytes(int providers, int rowsPerSecond) {
        Amount plenty = Amount.ofTokens(1_000);
        var policy = new BatchPolicy(
                plenty,
                Optional.empty(),
                BatchPolicy.Market.FUNCTION,
                Optional.of(SimulatedJob.PRICE),
                OptionalLong.of(0),
                false,
                10_000,
                0);
        var sizes = new PieceFormat.Sizes(4, 1, Pieces.MAX_ROWS, Pieces.MAX_ROWS, FramedPieces.MAX_EXACT_BYTES);
        var scheduler = new PieceScheduler(this, sizes, policy, 180_000, 0);
        List<ProviderQuote> quotes = IntStream.range(0, providers)
                .mapToObj(i -> new ProviderQuote(
                        Hash.digest("seller " + i), SimulatedJob.PRICE, 16, plenty, plenty, plenty, false))
                .toList();
        scheduler.quote(quotes);
        var answers = new PriorityQueue<>(Comparator.comparingLong(Answer::millis));
        Map<Hash, Long> busyUntil = new HashMap<>();
        long now = 0;
        long paid = 0;

        while (scheduler.doneRows() < ROWS) {
            long sent = now;
            Stream.generate(() -> scheduler.next(sent, Set.of()))
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .forEach(piece -> {
                        long oneWay = ROUND_TRIPS / 2 * ROUND_TRIP_MILLIS;
                        long computed = Math.max(busyUntil.getOrDefault(piece.provider(), 0L), sent + oneWay)
                                + 1_000L * piece.units() / rowsPerSecond;
                        busyUntil.put(piece.provider(), computed);
                        long upload = bytes(piece.rows()) / UPLOAD_WINDOW * ROUND_TRIP_MILLIS;
                        answers.add(new Answer(computed + upload + oneWay, piece));
                    });
            assertThat(answers.stream()
                            .mapToLong(each -> bytes(each.piece.rows()))
                            .sum())
                    .isLessThan((128 << 20) + FramedPieces.MAX_EXACT_BYTES);
            Answer next = answers.remove();
            now = next.millis;
            paid += next.piece.units();
            scheduler.answered(next.piece, next.piece.units(), now);
        }

        assertThat(paid).isEqualTo(ROWS);
        assertThat(1_000 * ROWS / now).isGreaterThanOrEqualTo(50_000);
    }

    @Override
    public long count() {
        return ROWS;
    }

    @Override
    public long units(RowRange range) {
        return range.size();
    }

    @Override
    public long bytes(RowRange range) {
        return range.size() * ROW_BYTES;
    }
}
