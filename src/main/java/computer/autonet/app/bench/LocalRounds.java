package computer.autonet.app.bench;

import computer.autonet.base.Identity;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.scoring.Gains;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Trains with the arithmetic of a project's rounds, on one thread and without any protocol, to compare recipes. */
record LocalRounds(ModelManifest manifest, TrainableModel model, EncodedExamples training, EncodedExamples validation) {
    /** A model with its loss on each validation example. */
    private record Validated(Parameters parameters, double[] losses) {
        boolean isHarmlessAfter(Validated base) {
            return new Gains(Law.FIRST, List.of(base.losses)).isHarmless(List.of(losses));
        }
    }

    /** Deals the training examples out in turn. */
    List<EncodedExamples> shards(int solvers) {
        return IntStream.range(0, solvers)
                .mapToObj(slot -> training.select(IntStream.iterate(slot, i -> i < training.count(), i -> i + solvers)
                        .toArray()))
                .toList();
    }

    /** The last model of a project with this recipe. */
    float[] averaged(Hyperparameters recipe, int solvers, long seed) {
        List<EncodedExamples> shards = shards(solvers);
        Optimization optimization = recipe.optimization();
        var seeds = new SplittableRandom(seed);
        Validated base = validate(Parameters.of(model.initial(seed)));
        Parameters previous = base.parameters();
        for (int round = 0; round < recipe.rounds(); round++) {
            Parameters start = OuterMomentum.start(base.parameters(), previous, optimization.momentumMicros());
            var updates = new TreeMap<Identity, Parameters>();
            for (int slot = 0; slot < solvers; slot++) {
                TrainingPlan plan = plan(recipe, round, recipe.steps(), seeds.nextLong());
                TrainingPoint end = model.advance(plan, TrainingPoint.start(start.toArray()), shards.get(slot))
                        .end();
                byte[] sent = optimization.encodeUpdate(start, Parameters.of(end.parameters()));
                updates.put(Identity.ofOwner(new byte[] {(byte) slot}), optimization.decodeUpdate(start, sent));
            }
            previous = base.parameters();
            base = select(base, start, updates);
        }
        return base.parameters().toArray();
    }

    /** One machine's result, with its optimiser state and data order kept throughout. Rounds only lower the learning rate. */
    float[] uninterrupted(Hyperparameters recipe, long seed) {
        TrainingPoint point = TrainingPoint.start(model.initial(seed));
        for (int round = 0; round < recipe.rounds(); round++) {
            point = model.advance(plan(recipe, round, recipe.rounds() * recipe.steps(), seed), point, training)
                    .end();
        }
        return point.parameters();
    }

    private TrainingPlan plan(Hyperparameters recipe, int round, int steps, long seed) {
        long rate = (long) recipe.learningRateMicros() * (recipe.rounds() - round) / recipe.rounds();
        return new TrainingPlan(
                manifest, seed, steps, recipe.batch(), (int) Math.max(1, rate), recipe.steps(), recipe.optimization());
    }

    /** As a committee that replays does (OWNED-15): the average of all updates, else that of the harmless ones, else the base. */
    private Validated select(Validated base, Parameters start, SortedMap<Identity, Parameters> updates) {
        Validated all = validate(new FedAvg().aggregate(start, updates));
        if (all.isHarmlessAfter(base)) {
            return all;
        }
        var harmless = new TreeMap<>(updates);
        harmless.values().removeIf(update -> !validate(update).isHarmlessAfter(base));
        Validated rest = harmless.isEmpty() ? base : validate(new FedAvg().aggregate(start, harmless));
        return rest.isHarmlessAfter(base) ? rest : base;
    }

    private Validated validate(Parameters parameters) {
        return new Validated(
                parameters, model.evaluate(parameters.toArray(), validation).losses());
    }
}
