package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A way to make one model of many updates: a pure function with the same bits on every machine, so that coordinators can
 * certify what an aggregator publishes. Each strategy is one file.
 */
public interface AggregationRule {
    /** What a project's settings call it. */
    String name();

    /**
     * The model that the updates make of {@code base}. An update is a whole model as its solver trained it; without any
     * the model stays {@code base} (LEARN-04).
     *
     * @throws IllegalArgumentException if an update has another number of parameters than the base
     */
    Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates);

    /** The same of the solvers in {@code order}. A rule whose result depends on an order of summation uses this one. */
    default Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates, List<Identity> order) {
        var chosen = new TreeMap<>(updates);
        chosen.keySet().retainAll(order);
        return aggregate(base, chosen);
    }

    /** The same, with updates loaded on demand, possibly twice. Only rules that compare updates hold more than one in memory. */
    default Parameters aggregate(Parameters base, List<Identity> order, Function<Identity, Parameters> load) {
        var updates = new TreeMap<Identity, Parameters>();
        order.forEach(solver -> updates.put(solver, load.apply(solver)));
        return aggregate(base, updates, order);
    }
}
