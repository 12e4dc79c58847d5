package computer.autonet.ml.selection;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.evaluation.BountyEvaluator;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.learning.WeightedSteps;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.terminal.BountyText;
import computer.autonet.testkit.TinyBounty;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays bounties on one data set with the product's recipe, learner and evaluator, without a network. Equal trainings run once. */
final class BountyTrial {
    private static final int PLACES = 8;
    private static final Amount BOUNTY = Amount.ofTokens(1_000);

    private static final List<Identity> SOLVERS =
            IntStream.range(0, PLACES).mapToObj(i -> Town.key(i).identity()).toList();

    /**
     * @param pay by round and party, as a share of the bounty
     * @param losses on independent rows, at the start and after each round; only of the honest play
     * @param removed by round, the share of the loss that the committee finds removed
     */
    record Outcome(List<double[]> pay, List<Double> losses, List<Long> removed) {
        /** The share of the bounty that the same rounds would pay under another floor. */
        double totalFrom(double floor) {
            return Math.max(0, (measured() - floor) / (1 - floor));
        }

        /** The share of the initial loss that the committees find removed. */
        double measured() {
            return 1
                    - removed.stream()
                            .mapToDouble(micros -> 1 - (double) micros / Law.WHOLE)
                            .reduce(1, (a, b) -> a * b);
        }

        double of(int party) {
            return pay.stream().mapToDouble(round -> round[party]).sum();
        }

        double total() {
            return pay.stream().flatMapToDouble(Arrays::stream).sum();
        }

        double finalLoss() {
            return losses.get(losses.size() - 1);
        }
    }

    /** @param values each holder's Shapley value, from training on the pooled rows of every subset of holders */
    record Reference(List<Double> values, double pooledLoss) {}

    /**
     * The owner's side.
     *
     * @param alone the share of the loss that its rows remove by cross-validation
     * @param loss of its own model on independent rows
     */
    record Owner(double alone, BountyBaseline.Bound bound, BountyFloor floor, double loss) {}

    private record Training(Parameters base, EncodedExamples rows, int round, int twin) {}

    /** @param largest the largest holder's model in the round before, which it trained from {@code previous} */
    private record Round(int index, Parameters base, Parameters previous, Parameters largest) {}

    private final TinyBounty.DirectTrainer trainer = new TinyBounty.DirectTrainer();
    private final Map<Training, Parameters> trainings = new HashMap<>();
    private final BountyData data;
    private final BountyRecipe recipe;
    private final ModelManifest model;
    private final Aggregation aggregation;
    private final List<EncodedExamples> heldOut;
    private final Owner owner;

    BountyTrial(BountyData data) {
        this.data = data;
        recipe = BountyRecipe.of(
                data.created(),
                false,
                data.test(),
                PLACES,
                BountyRecipe.ROUNDS,
                OptionalInt.empty(),
                OptionalInt.empty(),
                data.seed());
        model = recipe.initial().manifest();
        aggregation = BoostedFamily.shapeOf(model).isPresent() ? Aggregation.APPEND : Aggregation.FEDAVG;
        int rounds = SlicedHoldout.usefulRounds(data.test().count());
        SlicedHoldout sets = SlicedHoldout.forBounty(data.test(), rounds, true);
        heldOut = IntStream.rangeClosed(1, rounds)
                .mapToObj(round -> (EncodedExamples) sets.truth(round, round, List.of()))
                .toList();
        var baseline = new BountyBaseline(trainer, recipe.initial(), () -> true);
        int rows = data.test().count();
        BountyBaseline.Score alone =
                baseline.crossValidate(data.test(), heldOut.get(0).count());
        BountyBaseline.Bound bound = baseline.bound(heldOut.get(0), rows);
        SavedModel own = baseline.train(data.test(), alone.stages());
        owner = new Owner(
                alone.removed(),
                bound,
                bound.floor(alone.removed(), rows),
                Town.get(trainer.measure(own.manifest(), own.parameters().toArray(), data.scored()))
                        .loss());
    }

    Owner owner() {
        return owner;
    }

    Outcome play(BountyStrategy strategy) {
        Parameters start = recipe.initial().parameters();
        var outcome = new Outcome(
                new ArrayList<>(),
                new ArrayList<>(strategy == BountyStrategy.HONEST ? List.of(score(start)) : List.of()),
                new ArrayList<>());
        long floor = owner.floor().removedMicros();
        var round = new Round(0, start, start, start);
        for (EncodedExamples rows : heldOut) {
            var updates = new TreeMap<Identity, Parameters>();
            List<Integer> parties = new ArrayList<>();
            for (int party = 0; party <= BountyData.HOLDERS; party++) {
                for (Parameters update : updates(party, strategy, round)) {
                    updates.put(SOLVERS.get(parties.size()), update);
                    parties.add(party);
                }
            }
            BountyFit fit = Town.get(new BountyEvaluator(Law.FIRST, aggregation, trainer, model, rows, Runnable::run)
                            .evaluate(round.base(), updates))
                    .fit();
            double awarded = (1 - outcome.total())
                    * BountyText.share(BountyRound.pool(BOUNTY, fit.removedMicros(), floor), BOUNTY);
            floor = BountyRound.floorAfter(fit.removedMicros(), floor);
            outcome.removed().add(fit.removedMicros());
            double[] pay = new double[BountyData.HOLDERS + 1];
            fit.shares()
                    .forEach((solver, share) ->
                            pay[parties.get(SOLVERS.indexOf(solver))] += awarded * share / Law.WHOLE);
            outcome.pay().add(pay);
            Parameters next =
                    WeightedSteps.apply(aggregation, round.base(), fit.weights(), solver -> Tables.at(updates, solver));
            if (strategy == BountyStrategy.HONEST) {
                outcome.losses().add(score(next));
            }
            // BOUNTY-13. After a pause, the owner resumes.
            if (fit.removedMicros() == 0 && outcome.measured() > 0) {
                break;
            }
            round = new Round(round.index() + 1, next, round.base(), Tables.at(updates, SOLVERS.get(0)));
        }
        return outcome;
    }

    private List<Parameters> updates(int party, BountyStrategy strategy, Round round) {
        Parameters base = round.base();
        boolean first = round.index() == 0;
        EncodedExamples own = party < BountyData.HOLDERS ? data.holders().get(party) : data.few();
        Function<EncodedExamples, Parameters> on = rows -> train(base, rows, round.index(), 0);
        return switch (party == strategy.party() ? strategy : BountyStrategy.HONEST) {
            case HONEST -> party < BountyData.HOLDERS ? List.of(on.apply(own)) : List.of();
            case ZERO -> List.of(base);
            case RANDOM ->
                List.of(randomStep(
                        base, on.apply(data.holders().get(1)), new Random(10L * data.seed() + round.index())));
            case REPLAY -> List.of(repeat(base, round.previous(), base, 1));
            case COPY -> List.of(repeat(base, round.previous(), round.largest(), 1));
            case REVEALED -> List.of(first ? base : on.apply(BountyData.union(heldOut.subList(0, round.index()))));
            case FEW -> List.of(on.apply(own));
            case TRIPLED -> List.of(repeat(base, base, on.apply(own), 3));
            case HALVED -> List.of(repeat(base, base, on.apply(own), 0.5));
            case SPLIT ->
                Stream.of(0, 1, 2)
                        .map(part -> on.apply(BountyData.every(own, 3, part)))
                        .toList();
            case CLONES ->
                Stream.of(0, 1, 2)
                        .map(twin -> train(base, own, round.index(), twin))
                        .toList();
            case NOISY -> List.of(on.apply(BountyData.withNoisyLabels(own, data.seed())));
            case LATE -> List.of(on.apply(first ? BountyData.every(own, 5, 0) : own));
            case LEAVE -> first ? List.of(on.apply(own)) : List.of();
        };
    }

    /** The base plus a multiple of the step between two other models. */
    private Parameters repeat(Parameters base, Parameters from, Parameters to, double factor) {
        if (aggregation.appendsTrees()) {
            List<Tree> added = trees(to).trees().stream()
                    .skip(trees(from).trees().size())
                    .map(tree -> tree.times(factor))
                    .toList();
            return Parameters.of(trees(base).append(added).toArray());
        }
        return base.moved(
                IntStream.range(0, base.count())
                        .mapToDouble(i -> factor * (to.at(i) - from.at(i)))
                        .toArray(),
                1);
    }

    /** Trees with random splits and leaves, or noise as long as an honest step. */
    private Parameters randomStep(Parameters base, Parameters honest, Random random) {
        if (aggregation.appendsTrees()) {
            TreeEnsemble ensemble = trees(base);
            List<Tree> added = Stream.generate(() -> randomTree(ensemble.shape(), random))
                    .limit((long) recipe.plan().steps() * ensemble.shape().outputs())
                    .toList();
            return Parameters.of(ensemble.append(added).toArray());
        }
        double deviation = Math.sqrt(IntStream.range(0, base.count())
                        .mapToDouble(i -> Math.pow(honest.at(i) - base.at(i), 2))
                        .sum()
                / base.count());
        return base.moved(
                IntStream.range(0, base.count())
                        .mapToDouble(i -> deviation * random.nextGaussian())
                        .toArray(),
                1);
    }

    private static Tree randomTree(TreeEnsemble.Shape shape, Random random) {
        var tree = new Tree.Builder(shape.leaves());
        float[] values = new float[shape.leaves()];
        for (int leaf = 1; leaf < values.length; leaf++) {
            tree.split(random.nextInt(leaf), random.nextInt(shape.inputs()), (float) random.nextGaussian(), false);
            values[leaf] = (float) random.nextGaussian() / 10;
        }
        return tree.build(values);
    }

    private static TreeEnsemble trees(Parameters parameters) {
        return TreeEnsemble.parse(parameters.toArray());
    }

    private Parameters train(Parameters base, EncodedExamples rows, int round, int twin) {
        if (aggregation.appendsTrees() && rows.count() < BoostedFamily.MIN_PRIVATE_LEAF_ROWS) {
            return base;
        }
        TrainingPlan plan = recipe.plan().withSeed(100L * rows.count() + 10L * twin + round);
        return trainings.computeIfAbsent(
                new Training(base, rows, round, twin),
                absent -> trainer.trained(BoostedFamily.forPrivateRows(plan), base, rows));
    }

    private double score(Parameters parameters) {
        return Town.get(trainer.measure(model, parameters.toArray(), data.scored()))
                .loss();
    }

    Reference reference() {
        double[] losses = new double[1 << BountyData.HOLDERS];
        Arrays.setAll(
                losses,
                subset -> subset == 0
                        ? score(recipe.initial().parameters())
                        : bestLoss(BountyData.union(BitSet.valueOf(new long[] {subset}).stream()
                                .mapToObj(data.holders()::get)
                                .toList())));
        // By the number of earlier holders: the chance that exactly these come first in a random order of four.
        double[] chances = {1 / 4.0, 1 / 12.0, 1 / 12.0, 1 / 4.0};
        List<Double> values = IntStream.range(0, BountyData.HOLDERS)
                .mapToObj(holder -> IntStream.range(0, losses.length)
                        .filter(others -> (others & (1 << holder)) == 0)
                        .mapToDouble(others ->
                                chances[Integer.bitCount(others)] * (losses[others] - losses[others | (1 << holder)]))
                        .sum())
                .toList();
        return new Reference(values, losses[losses.length - 1]);
    }

    /** The length of training is chosen on the scored rows, which favours the reference. */
    private double bestLoss(EncodedExamples rows) {
        Parameters parameters = recipe.initial().parameters();
        double least = score(parameters);
        for (int round = 0; round < BountyRecipe.ROUNDS; round++) {
            parameters = train(parameters, rows, round, 0);
            double loss = score(parameters);
            if (loss > least) {
                break;
            }
            least = loss;
        }
        return least;
    }
}
