package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelEvaluator;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.WeightedSteps;
import computer.autonet.protocol.scoring.FittedWeights;
import computer.autonet.protocol.task.BountyFit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fits the weights of a bounty round's updates, and measures the model that they give (FIT-06). */
public record BountyEvaluator(
        Law law,
        Aggregation aggregation,
        ModelEvaluator trainer,
        ModelManifest model,
        Examples heldOut,
        Executor executor) {
    /** A network's steps do not add up as their outputs do. Below this share of the fitted gain, other combinations are tried. */
    private static final double EXPECTED_SHARE = 0.9;

    /** @param after the measurement of the next model, which is the base if the fit has no weights */
    public record Result(BountyFit fit, Trainer.Measured before, Trainer.Measured after) {}

    private record Candidate(List<Identity> solvers, FittedWeights fitted, Trainer.Measured measured) {
        double expectedLoss() {
            return measured.loss() + fitted.optimism();
        }
    }

    /** The most models that a round evaluates, which PROJ-29 allows for. */
    public static int maxModels(int solvers) {
        return 2 * solvers + 4;
    }

    /** Whether the committee would admit this update. A holder asks before it discloses the update. */
    public CompletionStage<Boolean> admits(Parameters base, Parameters update) {
        if (!update.isTrainable() || heldOut.count() < Parameter.TRUTH_EXAMPLES.least()) {
            return CompletableFuture.completedFuture(false);
        }
        return Sequentially.each(List.of(base, update), this::outputs)
                .thenApplyAsync(
                        found -> fit(found.get(0), found.subList(1, 2))
                                .admitted()
                                .get(0),
                        executor);
    }

    /** @param updates each solver's whole trained model */
    public CompletionStage<Result> evaluate(Parameters base, SortedMap<Identity, Parameters> updates) {
        List<Identity> solvers = updates.keySet().stream()
                .filter(solver -> Tables.at(updates, solver).isTrainable())
                .toList();
        List<Parameters> models = Stream.concat(
                        Stream.of(base), solvers.stream().map(solver -> Tables.at(updates, solver)))
                .toList();
        return Sequentially.each(models, this::outputs)
                .thenCompose(outputs -> measure(base)
                        .thenComposeAsync(
                                before -> new Search(this, base, updates, solvers, outputs, before).run(), executor));
    }

    private CompletionStage<RawOutputs> outputs(Parameters parameters) {
        return trainer.outputs(model, parameters.toArray(), heldOut);
    }

    private CompletionStage<Trainer.Measured> measure(Parameters parameters) {
        return trainer.measure(model, parameters.toArray(), heldOut);
    }

    private FittedWeights fit(RawOutputs base, List<RawOutputs> updates) {
        return FittedWeights.fit(
                base.loss(),
                base.values(),
                updates.stream().map(RawOutputs::values).toList(),
                (double) law.get(Parameter.SCORE_ERRORS));
    }

    /** Those of {@code values} whose solver has a positive weight. */
    private static SortedMap<Identity, Long> ofWeighted(
            List<Identity> solvers, FittedWeights fitted, List<Long> values) {
        var table = new TreeMap<Identity, Long>();
        for (int i = 0; i < solvers.size(); i++) {
            if (fitted.weights().get(i) > 0) {
                table.put(solvers.get(i), values.get(i));
            }
        }
        return table;
    }

    /**
     * Looks for the best combination of one round's updates.
     *
     * @param outputs the base's, then each solver's
     */
    private record Search(
            BountyEvaluator evaluator,
            Parameters base,
            SortedMap<Identity, Parameters> updates,
            List<Identity> solvers,
            List<RawOutputs> outputs,
            Trainer.Measured before) {
        CompletionStage<Result> run() {
            return combine(solvers)
                    .thenCompose(all -> alternatives(all)
                            .thenApply(others -> result(
                                    all,
                                    others.stream()
                                            .reduce(
                                                    all,
                                                    (best, next) ->
                                                            next.expectedLoss() < best.expectedLoss() ? next : best))));
        }

        /** Without these, one incompatible update could spoil the round for everybody. */
        private CompletionStage<List<Candidate>> alternatives(Candidate all) {
            List<Identity> weighted = List.copyOf(
                    ofWeighted(solvers, all.fitted(), all.fitted().weights()).keySet());
            double promised = before.loss() - all.fitted().loss();
            if (weighted.isEmpty() || before.loss() - all.measured().loss() >= EXPECTED_SHARE * promised) {
                return CompletableFuture.completedFuture(List.of());
            }
            return Sequentially.each(
                            weighted,
                            omitted -> combine(solvers.stream()
                                    .filter(solver -> !solver.equals(omitted))
                                    .toList()))
                    .thenCompose(smaller -> bestAlone(weighted)
                            .thenApply(alone -> Stream.concat(smaller.stream(), Stream.of(alone))
                                    .toList()));
        }

        private CompletionStage<Candidate> combine(List<Identity> some) {
            return measure(some, () -> fit(some));
        }

        private FittedWeights fit(List<Identity> some) {
            return evaluator.fit(
                    outputs.get(0), some.stream().map(this::outputsOf).toList());
        }

        /** At the weight 1, an update's outputs are exactly those that were evaluated. */
        private CompletionStage<Candidate> bestAlone(List<Identity> some) {
            Identity best = Collections.min(some, Comparator.comparingDouble(this::lossOf));
            List<Long> whole = List.of((long) Law.WHOLE);
            return measure(
                    List.of(best),
                    () -> new FittedWeights(
                            List.of(true),
                            whole,
                            whole,
                            lossOf(best),
                            fit(List.of(best)).optimism()));
        }

        private CompletionStage<Candidate> measure(List<Identity> some, Supplier<FittedWeights> fit) {
            return CompletableFuture.supplyAsync(fit, evaluator.executor()).thenCompose(fitted -> {
                Parameters next = WeightedSteps.apply(
                        evaluator.aggregation(),
                        base,
                        ofWeighted(some, fitted, fitted.weights()),
                        solver -> Tables.at(updates, solver));
                return evaluator.measure(next).thenApply(measured -> new Candidate(some, fitted, measured));
            });
        }

        private RawOutputs outputsOf(Identity solver) {
            return outputs.get(1 + solvers.indexOf(solver));
        }

        private double lossOf(Identity solver) {
            RawOutputs own = outputsOf(solver);
            return own.loss().total(own.values()) / own.values().length;
        }

        private Result result(Candidate all, Candidate best) {
            List<Identity> admitted = IntStream.range(0, solvers.size())
                    .filter(all.fitted().admitted()::get)
                    .mapToObj(solvers::get)
                    .toList();
            long removed =
                    best.fitted().removedMicros(before.loss(), best.measured().loss());
            if (removed == 0) {
                return new Result(new BountyFit(0, Tables.empty(), Tables.empty(), admitted), before, before);
            }
            SortedMap<Identity, Long> weights =
                    ofWeighted(best.solvers(), best.fitted(), best.fitted().weights());
            var fit = new BountyFit(
                    removed,
                    weights,
                    ofWeighted(best.solvers(), best.fitted(), best.fitted().shares()),
                    admitted.stream()
                            .filter(solver -> !weights.containsKey(solver))
                            .toList());
            return new Result(fit, before, best.measured());
        }
    }
}
