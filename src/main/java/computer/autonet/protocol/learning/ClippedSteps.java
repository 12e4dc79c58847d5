package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The steps from a base to its updates, none longer than the lower median of their lengths, so that no update counts for
 * more by being far away (LEARN-05).
 */
public final class ClippedSteps {
    private final Parameters base;
    private final Function<Identity, Parameters> updates;

    /** How much is kept of each step. */
    private final SortedMap<Identity, Double> kept = new TreeMap<>();

    /** @throws IllegalArgumentException if an update has another number of parameters than the base */
    public ClippedSteps(Parameters base, SortedMap<Identity, Parameters> updates) {
        this(base, updates.keySet(), lookup(Tables.copyOf(updates)));
    }

    /** Keeps no update in memory, and asks {@code updates} whenever it needs one. */
    ClippedSteps(Parameters base, Collection<Identity> solvers, Function<Identity, Parameters> updates) {
        this.base = base;
        this.updates = updates;
        for (Identity solver : solvers) {
            Parameters update = updates.apply(solver);
            requireSameSize(base, solver, update);
            kept.put(solver, length(update));
        }
        List<Double> lengths = new ArrayList<>(kept.values());
        Collections.sort(lengths);
        kept.replaceAll((solver, length) -> {
            double longest = lengths.get((lengths.size() - 1) / 2);
            return length > longest ? longest / length : 1;
        });
    }

    private static Function<Identity, Parameters> lookup(SortedMap<Identity, Parameters> updates) {
        return solver -> Tables.at(updates, solver);
    }

    static void requireSameSize(Parameters base, SortedMap<Identity, Parameters> updates) {
        updates.forEach((solver, update) -> requireSameSize(base, solver, update));
    }

    private static void requireSameSize(Parameters base, Identity solver, Parameters update) {
        if (update.count() != base.count()) {
            throw new IllegalArgumentException("the update of " + solver + " has " + update.count()
                    + " parameters, the model " + base.count() + "; train the recipe's model");
        }
    }

    private double length(Parameters update) {
        double squares = 0;
        for (int i = 0; i < base.count(); i++) {
            double change = (double) update.at(i) - base.at(i);
            squares += change * change;
        }
        return Math.sqrt(squares);
    }

    /** One solver's step, in binary64. */
    public double[] of(Identity solver) {
        double[] step = new double[base.count()];
        add(solver, updates.apply(solver), step);
        return step;
    }

    /**
     * The base moved by the mean of all steps; the base itself if there is none.
     *
     * @param part that is kept of the mean
     * @param order all solvers, in the order of summation: binary64 addition is not associative
     */
    Parameters mean(double part, Collection<Identity> order) {
        if (kept.isEmpty()) {
            return base;
        }
        double[] sum = new double[base.count()];
        order.forEach(solver -> add(solver, updates.apply(solver), sum));
        for (int i = 0; i < sum.length; i++) {
            sum[i] *= part;
        }
        return base.moved(sum, kept.size());
    }

    private void add(Identity solver, Parameters update, double[] sum) {
        double part = Tables.at(kept, solver);
        for (int i = 0; i < sum.length; i++) {
            sum[i] += part * ((double) update.at(i) - base.at(i));
        }
    }
}
