package computer.autonet.app.bench;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.evaluation.CommitteeSelection;
import computer.autonet.ml.model.BatchSampler;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Trains with the arithmetic of a project's rounds, on one thread and without any protocol, to compare recipes. */
record LocalRounds(ModelManifest manifest, TrainableModel model, EncodedExamples training, EncodedExamples validation) {
    /**
     * A round's published model.
     *
     * @param losses on each validation example
     * @param averaged how many updates it includes
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Published(byte[] model, double[] losses, int averaged) {
        Parameters parameters() {
            return Parameters.decode(model);
        }

        Trainer.Measured measured() {
            return new Trainer.Measured(losses, 0, new byte[0], 0);
        }
    }

    /** Deals the training examples out in turn. */
    private EncodedExamples shard(int slot, int solvers) {
        return training.select(shardIndices(slot, solvers));
    }

    private int[] shardIndices(int slot, int solvers) {
        return IntStream.iterate(slot, i -> i < training.count(), i -> i + solvers)
                .toArray();
    }

    /** The indices of the training examples that a run draws. One solver stands for an uninterrupted run. */
    BitSet drawn(Hyperparameters recipe, int solvers, long seed) {
        var drawn = new BitSet();
        int perRound = recipe.steps() * recipe.batch();
        if (solvers == 1) {
            IntStream.of(new BatchSampler(seed, training.count()).batch(0, recipe.rounds() * perRound))
                    .forEach(drawn::set);
            return drawn;
        }
        var seeds = new SplittableRandom(seed);
        for (int update = 0; update < recipe.rounds() * solvers; update++) {
            int[] shard = shardIndices(update % solvers, solvers);
            IntStream.of(new BatchSampler(seeds.nextLong(), shard.length).batch(0, perRound))
                    .forEach(i -> drawn.set(shard[i]));
        }
        return drawn;
    }

    /** The last model of a project whose committee replays, and so validates harmful updates one by one. */
    float[] averaged(Hyperparameters recipe, int solvers, long seed) {
        return rounds(recipe, solvers, solvers, seed, SavedResults.NONE)
                .get(recipe.rounds() - 1)
                .parameters()
                .toArray();
    }

    /** @param groups into how many the updates are split if their average does harm (OWNED-15) */
    List<Published> rounds(Hyperparameters recipe, int solvers, int groups, long seed, SavedResults saved) {
        var seeds = new SplittableRandom(seed);
        List<Published> models = new ArrayList<>();
        models.add(saved.get("0", Published.class, () -> validate(Parameters.of(model.initial(seed)), 0)));
        for (int round = 0; round < recipe.rounds(); round++) {
            List<TrainingPlan> plans = new ArrayList<>();
            for (int slot = 0; slot < solvers; slot++) {
                plans.add(plan(recipe, round, recipe.steps(), seeds.nextLong()));
            }
            Published base = models.get(round);
            Parameters start = OuterMomentum.start(
                    base.parameters(),
                    models.get(Math.max(0, round - 1)).parameters(),
                    recipe.optimization().momentumMicros());
            models.add(saved.get(
                    Integer.toString(round + 1),
                    Published.class,
                    () -> select(base, start, updates(plans, start), groups)));
        }
        return models.subList(1, models.size());
    }

    /** In the order of slots. */
    private Map<Identity, Parameters> updates(List<TrainingPlan> plans, Parameters start) {
        Map<Identity, Parameters> updates = new LinkedHashMap<>();
        for (int slot = 0; slot < plans.size(); slot++) {
            Optimization format = plans.get(slot).optimization();
            TrainingPoint end = model.advance(
                            plans.get(slot), TrainingPoint.start(start.toArray()), shard(slot, plans.size()))
                    .end();
            byte[] sent = format.encodeUpdate(start, Parameters.of(end.parameters()));
            updates.put(Identity.ofOwner(new byte[] {(byte) slot}), format.decodeUpdate(start, sent));
        }
        return updates;
    }

    float[] uninterrupted(Hyperparameters recipe, long seed) {
        return uninterrupted(recipe, seed, SavedResults.NONE);
    }

    /** One machine's result, with its optimiser state and data order kept throughout. Rounds only lower the learning rate. */
    float[] uninterrupted(Hyperparameters recipe, long seed, SavedResults saved) {
        TrainingPoint point = TrainingPoint.start(model.initial(seed));
        for (int round = 0; round < recipe.rounds(); round++) {
            TrainingPlan plan = plan(recipe, round, recipe.rounds() * recipe.steps(), seed);
            TrainingPoint from = point;
            byte[] end = saved.get(
                    Integer.toString(round + 1),
                    byte[].class,
                    () -> model.advance(plan, from, training).end().toBytes());
            point = TrainingPoint.read(ByteBuffer.wrap(end), manifest.parameterCount());
        }
        return point.parameters();
    }

    private TrainingPlan plan(Hyperparameters recipe, int round, int steps, long seed) {
        long rate = (long) recipe.learningRateMicros() * (recipe.rounds() - round) / recipe.rounds();
        return new TrainingPlan(
                manifest,
                seed,
                steps,
                recipe.batch(),
                (int) Math.max(1, rate),
                recipe.steps(),
                recipe.optimization(),
                List.of());
    }

    private Published select(Published base, Parameters start, Map<Identity, Parameters> updates, int groups) {
        Map<List<Identity>, Published> validated = new HashMap<>();
        validated.put(List.of(), new Published(base.model(), base.losses(), 0));
        Function<List<Identity>, Published> average = solvers -> validated.computeIfAbsent(solvers, absent -> {
            var chosen = new TreeMap<>(updates);
            chosen.keySet().retainAll(solvers);
            return validate(new FedAvg().aggregate(start, chosen), solvers.size());
        });
        return average.apply(
                CommitteeSelection.of(List.copyOf(updates.keySet()), groups, average.andThen(Published::measured)));
    }

    private Published validate(Parameters parameters, int averaged) {
        return new Published(
                parameters.encode(),
                model.evaluate(parameters.toArray(), validation).losses(),
                averaged);
    }
}
