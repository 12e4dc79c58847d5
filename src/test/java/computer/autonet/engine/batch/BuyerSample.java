package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/** The batch client's sample and lag for one provider, for simulations. */
public final class BuyerSample {
    private static final Hash PROVIDER = Hash.digest("provider");

    /** A row that is drawn after this many pieces have been answered. */
    public record Draw(int piece, int row, int answered) {}

    /** Ways to falsify one row in a hundred. */
    public enum Cheat {
        SCATTERED_ROWS,
        WHOLE_PIECES,
        ONE_ROW_OF_EVERY_PIECE,
        LAST_ROWS;

        /** Of a piece. */
        public static final int ROWS = 100;

        /** The false rows of a job whose number of pieces is a multiple of a hundred. */
        public BitSet rows(int pieces, long seed) {
            var random = new SplittableRandom(seed);
            var rows = new BitSet();
            for (int piece = 0; rows.cardinality() < pieces; piece++) {
                int start = random.nextInt(pieces) * ROWS;
                switch (this) {
                    case SCATTERED_ROWS -> rows.set(start + random.nextInt(ROWS));
                    case WHOLE_PIECES -> rows.set(start, start + ROWS);
                    case ONE_ROW_OF_EVERY_PIECE -> rows.set(piece * ROWS + random.nextInt(ROWS));
                    case LAST_ROWS -> rows.set(pieces * ROWS - 1 - piece);
                }
            }
            return rows;
        }
    }

    private BuyerSample() {}

    /** The default sample of a buyer that has time for all of it, in the order of its draws. The rows cost nothing. */
    public static List<Draw> draws(int pieces, int rows, long seed) {
        var sample = new JobSample(Hash.digest("secret " + seed), true);
        List<Draw> draws = new ArrayList<>();
        for (int piece = 0; piece < pieces; piece++) {
            int answered = piece + 1;
            sample.of(PROVIDER).add(piece, rows, row -> 0, new BitSet());
            sample.further((double) answered / pieces, RowSampler.FULL)
                    .forEach((request, drawn) ->
                            drawn.stream().forEach(row -> draws.add(new Draw(request.intValue(), row, answered))));
        }
        return draws;
    }

    /**
     * The first false row that is drawn for its cost alone, as in a job so large that the fixed sample does not count. Its check is
     * so slow that the provider sells until it is held. All pieces have the same costs.
     */
    public static Optional<Draw> deterrent(
            int pieces, List<Amount> rowCosts, Amount maxPiece, IntFunction<BitSet> falsified, long seed) {
        var sampler = new RowSampler(Hash.digest("secret " + seed));
        var checks = new PieceChecks(Long.MAX_VALUE, 0);
        checks.quote(List.of(new ProviderQuote(PROVIDER, Amount.ZERO, 1, maxPiece, maxPiece, maxPiece, false)));
        Amount cost = rowCosts.stream().reduce(Amount.ZERO, Amount::plus);
        for (int piece = 0; piece < pieces; piece++) {
            BitSet drawn = sampler.add(
                    piece, rowCosts.size(), row -> checks.deterrent(PROVIDER, rowCosts.get(row)), new BitSet());
            drawn.and(falsified.apply(piece));
            if (!drawn.isEmpty()) {
                checks.begin(piece, 1);
                int answered = piece;
                while (answered < pieces && checks.held().isEmpty()) {
                    checks.answered(PROVIDER, answered++, cost);
                }
                return Optional.of(new Draw(piece, drawn.nextSetBit(0), answered));
            }
        }
        return Optional.empty();
    }
}
