package computer.autonet.protocol.scoring;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a round's updates are worth.
 *
 * @param shares per solver, how much of the pay for one update it has earned, in millionths (SCORE-09)
 * @param harmless solvers whose update does no harm by itself (SCORE-02), ascending
 */
public record Usefulness(SortedMap<Identity, Long> shares, List<Identity> harmless) {
    /**
     * The losses that show an update's worth, per set, per example.
     *
     * @param diluted of the base moved by its part of an average
     * @param own the same without the free directions
     */
    public record Shown(List<double[]> diluted, List<double[]> own) {
        public Shown {
            diluted = List.copyOf(diluted);
            own = List.copyOf(own);
        }
    }

    public Usefulness {
        shares = Tables.copyOf(shares);
        harmless = List.copyOf(harmless);
    }

    /** Judges updates by what their models gain. */
    public static Usefulness of(Law law, Gains gains, SortedMap<Identity, Shown> updates) {
        var harmless = new ArrayList<Identity>();
        var scores = new TreeMap<Identity, Double>();
        Tables.copyOf(updates).forEach((solver, shown) -> {
            boolean accepted = gains.isHarmless(shown.diluted());
            if (accepted) {
                harmless.add(solver);
            }
            double sure = gains.of(shown.own()) - law.get(Parameter.SCORE_ERRORS) * gains.error(shown.own());
            scores.put(solver, accepted ? Math.max(0, sure) : 0);
        });
        // Never the sum: whoever has the smallest positive number would take a pool that is divided by it.
        double full = Math.max(upperMedian(scores), Gains.nats(law, Parameter.FULL_SCORE));
        var shares = new TreeMap<Identity, Long>();
        scores.forEach((solver, score) -> shares.put(solver, (long) (Math.min(1, score / full) * Law.WHOLE)));
        return new Usefulness(shares, harmless);
    }

    /** SCORE-10: whose updates may be averaged, in the order in which their averages are tried. */
    public List<List<Identity>> candidates() {
        List<Identity> earning = harmless.stream()
                .filter(solver -> Tables.at(shares, solver) > 0)
                .toList();
        return Stream.of(harmless, earning)
                .filter(solvers -> !solvers.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * SCORE-10: the scores of the accepted updates. Whether an average does harm depends on what others hand in, and late in training
     * on chance, so a harmless update that is left out is still accepted, and its work paid for.
     */
    public SortedMap<Identity, Long> accepted(List<Identity> averaged) {
        var scores = new TreeMap<Identity, Long>();
        harmless.forEach(solver -> scores.put(solver, 0L));
        averaged.forEach(solver -> scores.put(solver, Tables.at(shares, solver)));
        return Tables.copyOf(scores);
    }

    private static double upperMedian(SortedMap<Identity, Double> scores) {
        var rising = new ArrayList<>(scores.values());
        Collections.sort(rising);
        return rising.isEmpty() ? 0 : rising.get(rising.size() / 2);
    }
}
