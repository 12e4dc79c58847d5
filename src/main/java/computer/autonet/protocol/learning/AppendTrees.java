package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Appends all updates' new trees to the base, with their leaves divided by the number of updates (LEARN-12). The result's score is
 * the mean of the updates' scores.
 */
final class AppendTrees implements AggregationRule {
    @Override
    public String name() {
        return Aggregation.APPEND.label();
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
        return aggregate(base, updates, updates.keySet().stream().sorted().toList());
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates, List<Identity> order) {
        return aggregate(base, order, solver -> Tables.at(updates, solver));
    }

    @Override
    public Parameters aggregate(Parameters base, List<Identity> order, Function<Identity, Parameters> load) {
        return append(base, order, load, (solver, tree) -> tree.dividedBy(order.size()));
    }

    /** Each solver gets an equal part of the free steps. */
    static Parameters append(
            Parameters base,
            List<Identity> order,
            Function<Identity, Parameters> load,
            BiFunction<Identity, Tree, Tree> scale) {
        TreeEnsemble model = TreeEnsemble.parse(base.toArray());
        long freeSteps = model.shape().capacity() - (long) model.steps();
        List<Tree> appended = new ArrayList<>();
        for (Identity solver : order) {
            added(model, load.apply(solver)).stream()
                    .limit(freeSteps / order.size() * model.shape().outputs())
                    .forEach(tree -> appended.add(scale.apply(solver, tree)));
        }
        return Parameters.owning(model.append(appended).toArray());
    }

    /** The trees that follow those of the base; throws {@link MalformedParameters} if anything else differs. */
    private static List<Tree> added(TreeEnsemble base, Parameters trained) {
        TreeEnsemble grown = TreeEnsemble.parse(trained.toArray());
        if (!grown.startsWith(base)) {
            throw TreeEnsemble.malformed("an update does not begin with the trees of its base");
        }
        return grown.trees().subList(base.trees().size(), grown.trees().size());
    }
}
