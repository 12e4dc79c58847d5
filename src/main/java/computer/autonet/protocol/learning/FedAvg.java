package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The base moved by the mean of all steps, each weighing the same and none longer than half of them (McMahan et al., 2017,
 * without weights by samples, which a solver could only claim) (LEARN-03).
 */
public final class FedAvg implements AggregationRule {
    public static final String NAME = "fedavg";

    private final double part;

    /** For updates that others can repeat. */
    public FedAvg() {
        this(1);
    }

    private FedAvg(double part) {
        this.part = part;
    }

    /** LEARN-07: one that keeps so many millionths of its step, since what nobody can repeat counts for less. */
    public static FedAvg of(long weight) {
        return new FedAvg((double) weight / Law.WHOLE);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
        return aggregate(base, updates, updates.keySet().stream().sorted().toList());
    }

    /** The average of the updates of the solvers in {@code order}, summed in that order (OWNED-04). */
    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates, List<Identity> order) {
        return aggregate(base, order, solver -> Tables.at(updates, solver));
    }

    @Override
    public Parameters aggregate(Parameters base, List<Identity> order, Function<Identity, Parameters> load) {
        return new ClippedSteps(base, order, load).mean(part, order);
    }
}
