package computer.autonet.ml.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.evaluation.UpdateEvaluator;
import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.ModelSpec.Architecture;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The learning part of the loop without the network: three honest solvers, at most one kind of adversary, and each round
 * judged, averaged and paid by the rules for public or for private data. It repeats no training, so with public data it is right
 * only for solvers that train as they should. Run as a program it prints figures of docs/measurements.md.
 */
final class LoopSimulation {
    /** What the terms of a project say about its solvers' data (PROJ-24). */
    enum Data {
        PUBLIC,
        /** The average makes a part of its step (LEARN-07), and nobody is paid for work (REWARD-05). */
        PRIVATE
    }

    /** What extra solvers hand in. */
    enum Adversary {
        NONE(0),
        RANDOM(1),
        SIGNFLIP(new Mixture(-1, 0, 0, 0)),
        /** The base unchanged. */
        IDLE(new Mixture(0, 0, 0, 0)),
        /** All parameters zero. */
        SHRINK(1),
        /** The base moved by the last published step once more. */
        MOMENTUM(new Mixture(0, 1, 0, 0)),
        /** {@code base + X} and {@code base - X}. */
        PAIR(new Mixture(0, 0, 0, 1), new Mixture(0, 0, 0, -1)),
        /** {@code base - 2X}, and twice {@code base + 1.5X}. */
        TRIO(new Mixture(0, 0, 0, -2), new Mixture(0, 0, 0, 1.5), new Mixture(0, 0, 0, 1.5)),
        /** Trains, and makes its step ten times as long. */
        SCALED(new Mixture(10, 0, 0, 0)),
        /** Trains, and adds the last published step. */
        BOOSTED(new Mixture(1, 1, 0, 0)),
        /** One more honest solver. */
        WHOLE(1),
        /** The images of {@link #WHOLE}, divided between two solvers. */
        HALVES(2),
        /** The same between four. */
        QUARTERS(4),
        /** Trains on 30 of these images. */
        THIRTY_IMAGES(1),
        /** Trains on one of them. */
        ONE_IMAGE(1),
        /** One honest training, handed in by three. */
        CLONES(3),
        /** Trains on the held-out sets of one of the proposers, for whose solver it is a stranger. */
        INSIDER(1),
        /** Trains on them beside data like the others'. */
        STUDIOUS(1),
        /** Trains on as many images that nobody else has either and that judge nothing; in half the rounds at most. */
        NEWCOMER(1),
        /** A proposer whose labels are all wrong. */
        MISLABEL(0);

        /** Those whose updates are no mixtures. */
        final int solvers;

        @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed.
        final List<Mixture> mixtures;

        Adversary(int solvers) {
            this.solvers = solvers;
            this.mixtures = List.of();
        }

        Adversary(Mixture... mixtures) {
            this.solvers = 0;
            this.mixtures = List.of(mixtures);
        }
    }

    /**
     * An update that anybody can make: the base moved by so many times each of these steps.
     *
     * @param training its own, on data like the others'
     * @param published the last one of the published model
     * @param anothers that of another solver in the round before
     * @param chance a random one that all partners know
     */
    record Mixture(double training, double published, double anothers, double chance) {}

    /**
     * What came of it.
     *
     * @param honestRejected honest updates that were not accepted
     * @param honestUnpaid honest updates that earned nothing for usefulness
     * @param adversaryAccepted updates of adversaries that were averaged
     * @param lowestHonestPay the least that an honest solver earned, where 1 is the solvers' pay of a round divided by its solvers
     * @param lowestHonestUsefulness the same without the pay for work
     * @param adversaryPay the most that one adversary earned
     * @param groupPay what all adversaries earned together
     * @param earned how much of the solvers' pay was earned by anybody
     */
    record Outcome(
            double accuracy,
            double central,
            int honestRejected,
            int honestUnpaid,
            int adversaryAccepted,
            double lowestHonestPay,
            double lowestHonestUsefulness,
            double adversaryPay,
            double groupPay,
            double earned,
            List<Double> perRound) {
        /** The most that one adversary earned, divided by the least that an honest solver earned. */
        double ratio() {
            return adversaryPay / lowestHonestPay;
        }
    }

    static final int SOLVERS = 3;

    static final int PROPOSERS = 3;

    private static final double WORK_PAY = (double) ProjectTerms.USUAL_SHARE / Law.WHOLE;

    private final Trainer trainer;
    private final boolean repeatable;
    private final long weight;

    LoopSimulation(Trainer trainer, Data data) {
        this.trainer = trainer;
        this.repeatable = data == Data.PUBLIC;
        this.weight = repeatable ? Law.WHOLE : ProjectTerms.USUAL_SHARE;
    }

    /** One run, as far as it has come. */
    private final class Run {
        final TrainingPlan recipe;
        final Partition partition;
        final List<GreyImages> shares;
        final Adversary adversary;
        final List<Mixture> mixtures;
        final long seed;
        Parameters base;
        List<Parameters> known = List.of();

        Run(
                TrainingPlan recipe,
                Partition partition,
                Split split,
                Adversary adversary,
                List<Mixture> mixtures,
                long seed) {
            this.mixtures = mixtures;
            this.recipe = recipe;
            this.partition = partition;
            this.shares = partition.shares(SOLVERS, split);
            this.adversary = adversary;
            this.seed = seed;
            this.base = Parameters.of(trainer.initial(recipe.model(), seed));
        }

        /** What one of the proposers judges by in these rounds. */
        private GreyImages held(int from, int to) {
            return GreyImages.union(IntStream.range(from, to)
                    .mapToObj(round -> partition.truth(round, 0, PROPOSERS))
                    .toList());
        }

        /** A part of the first adversary's images. */
        private GreyImages own(int from, int count) {
            return partition
                    .adversary(0, SOLVERS)
                    .select(IntStream.range(from, from + count).toArray());
        }

        /** One per proposer. */
        List<GreyImages> truths(int round) {
            return IntStream.range(0, PROPOSERS)
                    .mapToObj(proposer -> {
                        GreyImages honest = partition.truth(round, proposer, PROPOSERS);
                        return proposer == 0 && adversary == Adversary.MISLABEL ? honest.mislabelled() : honest;
                    })
                    .toList();
        }

        /** The honest ones first. */
        List<Parameters> updates(int round, int rounds) {
            TrainingPlan now = recipe.withSeed(seed * 1000 + round);
            List<Parameters> updates = new ArrayList<>();
            for (GreyImages share : shares) {
                updates.add(train(now, base, share));
            }
            Parameters x = Parameters.of(trainer.initial(recipe.model(), seed * 7919 + round));
            Parameters zero = Parameters.of(new float[x.count()]);
            switch (adversary) {
                case NONE, MISLABEL, SIGNFLIP, IDLE, MOMENTUM, PAIR, TRIO, SCALED, BOOSTED -> {}
                case WHOLE, HALVES, QUARTERS -> {
                    int size = partition.adversary(0, SOLVERS).count() / adversary.solvers;
                    for (int part = 0; part < adversary.solvers; part++) {
                        updates.add(train(now, base, own(part * size, size)));
                    }
                }
                case THIRTY_IMAGES -> updates.add(train(now, base, own(0, 30)));
                case ONE_IMAGE -> updates.add(train(now, base, own(0, 1)));
                case RANDOM -> updates.add(x);
                case SHRINK -> updates.add(moved(base, 1, base, zero));
                case INSIDER -> updates.add(train(now, base, held(0, rounds)));
                case NEWCOMER -> updates.add(train(now, base, held(rounds, 2 * rounds)));
                case STUDIOUS ->
                    updates.add(train(
                            now, base, GreyImages.union(List.of(partition.adversary(0, SOLVERS), held(0, rounds)))));
                case CLONES ->
                    updates.addAll(Collections.nCopies(3, train(now, base, partition.adversary(0, SOLVERS))));
            }
            for (int i = 0; i < mixtures.size(); i++) {
                updates.add(mixed(mixtures.get(i), now, partition.adversary(i, SOLVERS), zero, x));
            }
            return updates;
        }

        private Parameters mixed(
                Mixture mixture, TrainingPlan now, GreyImages data, Parameters zero, Parameters chance) {
            Parameters update = moved(base, mixture.chance(), zero, chance);
            if (mixture.training() != 0) {
                update = moved(update, mixture.training(), base, train(now, base, data));
            }
            if (!known.isEmpty()) {
                update = moved(update, mixture.published(), known.get(0), base);
                update = moved(update, mixture.anothers(), known.get(0), known.get(1));
            }
            return update;
        }
    }

    private static Identity solver(int i) {
        return new Identity(Hash.digest("solver " + i));
    }

    /** {@code base + scale * (to - from)}. */
    private static Parameters moved(Parameters base, double scale, Parameters from, Parameters to) {
        float[] values = base.toArray();
        for (int i = 0; i < values.length; i++) {
            values[i] += (float) (scale * (to.at(i) - from.at(i)));
        }
        return Parameters.of(values);
    }

    Outcome run(
            DataSet set,
            TrainingPlan recipe,
            int rounds,
            Split split,
            Adversary adversary,
            long seed,
            boolean withCentral) {
        return run(set, recipe, rounds, split, adversary, adversary.mixtures, seed, withCentral);
    }

    /** @param mixtures those of {@code adversary}, or others in their place */
    Outcome run(
            DataSet set,
            TrainingPlan recipe,
            int rounds,
            Split split,
            Adversary adversary,
            List<Mixture> mixtures,
            long seed,
            boolean withCentral) {
        Partition partition = Partition.of(set, seed);
        partition.checkRounds(rounds);
        var run = new Run(recipe, partition, split, adversary, mixtures, seed);
        Parameters start = run.base;
        int all = SOLVERS + adversary.solvers + mixtures.size();
        double[] usefulness = new double[all];
        double[] work = new double[all];
        int honestRejected = 0;
        int honestUnpaid = 0;
        int adversaryAccepted = 0;
        List<Double> perRound = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            List<Parameters> updates = run.updates(round, rounds);
            SortedMap<Identity, Parameters> bySolver = new TreeMap<>();
            for (int j = 0; j < all; j++) {
                bySolver.put(solver(j), updates.get(j));
            }
            UpdateEvaluator.Result found = new UpdateEvaluator(
                            Law.FIRST,
                            FedAvg.of(weight),
                            trainer,
                            recipe.model(),
                            List.copyOf(run.truths(round)),
                            Runnable::run)
                    .of(run.base, bySolver, run.known, (model, models) -> {})
                    .toCompletableFuture()
                    .join();
            SortedMap<Identity, Long> scores = found.scores();
            for (int j = 0; j < all; j++) {
                long score = scores.getOrDefault(solver(j), 0L);
                usefulness[j] += (1 - WORK_PAY) * score / Law.WHOLE;
                work[j] += repeatable && scores.containsKey(solver(j)) ? WORK_PAY : 0;
                if (j < SOLVERS) {
                    honestRejected += scores.containsKey(solver(j)) ? 0 : 1;
                    honestUnpaid += score > 0 ? 0 : 1;
                } else {
                    adversaryAccepted +=
                            scores.containsKey(solver(j)) && !found.unaveraged().contains(solver(j)) ? 1 : 0;
                }
            }
            run.known = new ArrayList<>(List.of(run.base));
            run.known.addAll(bySolver.values());
            bySolver.keySet().retainAll(scores.keySet());
            bySolver.keySet().removeAll(found.unaveraged());
            run.base = FedAvg.of(weight).aggregate(run.base, bySolver);
            perRound.add(accuracy(recipe.model(), run.base, partition.test()));
        }
        double central = Double.NaN;
        if (withCentral) {
            Parameters trained = train(
                    recipe.withSteps(recipe.steps() * rounds * SOLVERS).withSeed(seed * 1000),
                    start,
                    partition.central());
            central = accuracy(recipe.model(), trained, partition.test());
        }
        double lowest = Double.MAX_VALUE;
        double highest = 0;
        double group = 0;
        double earned = 0;
        for (int j = 0; j < all; j++) {
            double pay = usefulness[j] + work[j];
            lowest = j < SOLVERS ? Math.min(lowest, pay) : lowest;
            highest = j < SOLVERS ? highest : Math.max(highest, pay);
            group += j < SOLVERS ? 0 : pay;
            earned += pay / all / rounds;
        }
        return new Outcome(
                perRound.get(rounds - 1),
                central,
                honestRejected,
                honestUnpaid,
                adversaryAccepted,
                lowest,
                Arrays.stream(usefulness, 0, SOLVERS).min().orElseThrow(),
                highest,
                group,
                earned,
                perRound);
    }

    private Parameters train(TrainingPlan recipe, Parameters base, GreyImages examples) {
        return Parameters.of(trainer.train(recipe, base.toArray(), examples)
                .toCompletableFuture()
                .join()
                .parameters());
    }

    private double accuracy(ModelDefinition model, Parameters parameters, GreyImages examples) {
        return trainer.measure(model, parameters.toArray(), examples)
                .toCompletableFuture()
                .join()
                .accuracy();
    }

    static ModelSpec model(String label, DataSet set) {
        GreyImages examples = set.examples();
        return new ModelSpec(Architecture.ofLabel(label), examples.rows(), examples.cols(), examples.classes());
    }

    /** The five seeds of a campaign's trial: 1 to 5 of the first. */
    static LongStream seeds(long trial) {
        return LongStream.rangeClosed(5 * trial - 4, 5 * trial);
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /** Arguments: set, model, rounds, split, adversary, first seed, last seed, central or not, public or private. */
    public static void main(String[] args) {
        var simulation = new LoopSimulation(
                new PyTorchTrainer(PyTorchTrainer.defaultCache()), Data.valueOf(args[8].toUpperCase(Locale.ROOT)));
        DataSet set = DataSets.named(args[0]);
        var recipe = TrainingPlan.standard(model(args[1], set), 0);
        int rounds = Integer.parseInt(args[2]);
        Adversary adversary = Adversary.valueOf(args[4].toUpperCase(Locale.ROOT));
        List<Double> accuracies = new ArrayList<>();
        List<Double> centrals = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int seed = Integer.parseInt(args[5]); seed <= Integer.parseInt(args[6]); seed++) {
            Outcome o = simulation.run(
                    set, recipe, rounds, Split.parse(args[3]), adversary, seed, Boolean.parseBoolean(args[7]));
            accuracies.add(o.accuracy());
            centrals.add(o.central());
            ratios.add(o.ratio());
            System.out.printf(
                    Locale.ROOT,
                    "  seed %d accuracy %.4f central %.4f of %d honest: rejected %d unpaid %d; adversaries in %d;"
                            + " lowest honest %.2f adversary %.2f earned %.2f%n",
                    seed,
                    o.accuracy(),
                    o.central(),
                    rounds * SOLVERS,
                    o.honestRejected(),
                    o.honestUnpaid(),
                    o.adversaryAccepted(),
                    o.lowestHonestPay(),
                    o.adversaryPay(),
                    o.earned());
        }
        System.out.printf(
                Locale.ROOT,
                "%s: median accuracy %.4f central %.4f pay ratio %.2f, at worst %.2f%n",
                String.join(" ", args),
                median(accuracies),
                median(centrals),
                median(ratios),
                Collections.max(ratios));
    }
}
