package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/** A bounty's next model: the base plus each update's step times its weight, in the order of the solvers (FIT-05). */
public final class WeightedSteps {
    private WeightedSteps() {}

    /**
     * Every number of the result is clamped to the bound of WORK-21, so the next round can train from it.
     *
     * @param weights in millionths
     * @param load gives a solver's whole trained model
     */
    public static Parameters apply(
            Aggregation kind, Parameters base, SortedMap<Identity, Long> weights, Function<Identity, Parameters> load) {
        if (weights.isEmpty()) {
            return base;
        }
        return kind.appendsTrees() ? appendTrees(base, weights, load) : addSteps(base, weights, load);
    }

    private static Parameters appendTrees(
            Parameters base, SortedMap<Identity, Long> weights, Function<Identity, Parameters> load) {
        return AppendTrees.append(
                base,
                List.copyOf(weights.keySet()),
                load,
                (solver, tree) -> tree.times((double) Tables.at(weights, solver) / Law.WHOLE));
    }

    private static Parameters addSteps(
            Parameters base, SortedMap<Identity, Long> weights, Function<Identity, Parameters> load) {
        double[] step = new double[base.count()];
        weights.forEach((solver, millionths) -> {
            Parameters update = load.apply(solver);
            base.requireCount(update.count());
            double weight = (double) millionths / Law.WHOLE;
            for (int i = 0; i < step.length; i++) {
                step[i] += weight * ((double) update.at(i) - base.at(i));
            }
        });
        float[] moved = new float[step.length];
        for (int i = 0; i < moved.length; i++) {
            moved[i] = Parameters.clamped(base.at(i) + step[i]);
        }
        return Parameters.owning(moved);
    }
}
