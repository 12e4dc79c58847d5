package computer.autonet.protocol.draw;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A draw whose chance is SHA-256 in counter mode over the seed (DRAW-01 to DRAW-08).
 *
 * <p>Implementation note: the weights sit in a binary indexed tree (Fenwick, 1994), so that a place costs O(log n), here
 * and in a contract.
 */
public final class SeededDraw implements Draw {
    private static final String TAG = "autonet/draw/1";
    private static final BigInteger WORDS = BigInteger.ONE.shiftLeft(256);

    @Override
    public List<Identity> draw(Hash seed, Roster roster, Predicate<Identity> able, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("cannot draw " + count + " participants; ask for none or more");
        }
        var candidates = new ArrayList<Candidate>();
        var indices = new HashMap<Hash, List<Integer>>();
        roster.places().forEach((identity, place) -> {
            if (!place.weight().isZero()) {
                indices.computeIfAbsent(place.owner(), owner -> new ArrayList<>())
                        .add(candidates.size());
                candidates.add(
                        new Candidate(identity, place.owner(), place.weight().units()));
            }
        });
        var tree = new WeightTree(candidates.size());
        BigInteger total = BigInteger.ZERO;
        for (int i = 0; i < candidates.size(); i++) {
            tree.add(i, candidates.get(i).weight());
            total = total.add(candidates.get(i).weight());
        }

        var drawn = new ArrayList<Identity>();
        var words = new Words(seed);
        while (drawn.size() < count && total.signum() > 0) {
            Candidate next = candidates.get(tree.find(below(total, words))); // DRAW-04
            if (able.test(next.identity())) { // DRAW-07
                drawn.add(next.identity());
            }
            for (int index : Tables.at(indices, next.owner())) { // DRAW-05
                BigInteger weight = candidates.get(index).weight();
                tree.add(index, weight.negate());
                total = total.subtract(weight);
            }
        }
        return List.copyOf(drawn);
    }

    /** DRAW-08. */
    @Override
    public SortedMap<Identity, Amount> poll(Hash seed, Roster roster, int bound) {
        var stakes = new TreeMap<Identity, Amount>();
        roster.places().forEach((identity, place) -> stakes.put(identity, place.weight()));
        stakes.values().removeIf(Amount::isZero);
        if (stakes.size() <= bound) {
            return stakes;
        }
        List<Identity> candidates = List.copyOf(stakes.keySet());
        var tree = new WeightTree(candidates.size());
        BigInteger total = BigInteger.ZERO;
        for (int i = 0; i < candidates.size(); i++) {
            BigInteger weight = Tables.at(stakes, candidates.get(i)).units();
            tree.add(i, weight);
            total = total.add(weight);
        }
        var lots = new TreeMap<Identity, Amount>();
        var words = new Words(seed);
        for (int lot = 0; lot < bound; lot++) {
            lots.merge(candidates.get(tree.find(below(total, words))), Amount.ofTokens(1), Amount::plus);
        }
        return lots;
    }

    private record Candidate(Identity identity, Hash owner, BigInteger weight) {}

    /** An unbiased number below {@code bound}: words in the last, incomplete run of residues are rejected (DRAW-03). */
    static BigInteger below(BigInteger bound, Supplier<BigInteger> words) {
        BigInteger limit = WORDS.subtract(WORDS.mod(bound));
        BigInteger word = words.get();
        while (word.compareTo(limit) >= 0) {
            word = words.get();
        }
        return word.mod(bound);
    }

    /** The 256-bit words of a seed, each used once (DRAW-02). */
    private static final class Words implements Supplier<BigInteger> {
        private final Hash seed;
        private long counter;

        Words(Hash seed) {
            this.seed = seed;
        }

        @Override
        public BigInteger get() {
            Hash hash = Commitment.tagged(TAG).with(seed).with(counter++).hash();
            return new BigInteger(1, hash.toArray());
        }
    }

    /** Sums of weight over prefixes of the candidates. */
    private static final class WeightTree {
        private final BigInteger[] sums;

        WeightTree(int size) {
            sums = new BigInteger[size + 1];
            Arrays.fill(sums, BigInteger.ZERO);
        }

        void add(int index, BigInteger stake) {
            for (int i = index + 1; i < sums.length; i += i & -i) {
                sums[i] = sums[i].add(stake);
            }
        }

        /** The first index up to which the weights sum to more than {@code point}. */
        int find(BigInteger point) {
            int index = 0;
            BigInteger rest = point;
            for (int step = Integer.highestOneBit(sums.length - 1); step > 0; step >>= 1) {
                int next = index + step;
                if (next < sums.length && sums[next].compareTo(rest) <= 0) {
                    index = next;
                    rest = rest.subtract(sums[next]);
                }
            }
            return index;
        }
    }
}
