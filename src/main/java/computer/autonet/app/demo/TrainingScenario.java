package computer.autonet.app.demo;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.service.node.Node;
import computer.autonet.service.work.PartitionedHoldout;
import computer.autonet.support.UserError;
import java.math.BigInteger;
import java.util.List;

/**
 * The model, data and project of a demo.
 *
 * @param data a name that other images do not have
 */
record TrainingScenario(
        String data,
        Partition partition,
        List<GreyImages> shares,
        ModelSpec model,
        TrainingPlan recipe,
        int rounds,
        long seed) {
    private static final Amount REWARD = Amount.ofTokens(1_000);
    private static final int ATTEMPTS = 20;

    TrainingScenario {
        shares = List.copyOf(shares);
    }

    static TrainingScenario of(String dataset, String architecture, String split, int solvers, int rounds, long seed) {
        try {
            DataSet set = DataSets.named(dataset);
            Partition partition = Partition.of(set, seed);
            partition.checkRounds(rounds);
            GreyImages test = partition.test();
            var model = new ModelSpec(
                    ModelSpec.Architecture.ofLabel(architecture), test.rows(), test.cols(), test.classes());
            List<GreyImages> shares = partition.shares(solvers, Split.parse(split));
            if (shares.stream().map(GreyImages::root).distinct().count() < solvers) {
                throw new UserError(
                        "DATASET_TOO_SMALL",
                        dataset + " has only " + set.examples().canonical().count()
                                + " different images, so two solvers would hold the same data",
                        "use more varied images, or the train command");
            }
            return new TrainingScenario(
                    DataSets.distinctName(dataset, set),
                    partition,
                    shares,
                    model,
                    TrainingPlan.standard(model, seed),
                    rounds,
                    seed);
        } catch (DataException e) {
            throw new UserError(e);
        } catch (TrainingException e) {
            throw new UserError(e);
        }
    }

    /** The same with so many times the steps in each training. */
    TrainingScenario stretched(int times) {
        return new TrainingScenario(
                data, partition, shares, model, recipe.withSteps(recipe.steps() * times), rounds, seed);
    }

    /** The centralised baseline processes as many examples as all honest solvers together, in larger batches only if it runs out of steps. */
    TrainingPlan centralPlan() {
        long examples = (long) shares.size() * rounds * recipe.steps() * recipe.batch();
        int batch = (int) Math.max(recipe.batch(), (examples + TrainingPlan.MAX_STEPS - 1) / TrainingPlan.MAX_STEPS);
        return new TrainingPlan(
                model, seed, (int) ((examples + batch - 1) / batch), batch, recipe.learningRateMicros());
    }

    /** The project of the cast's owner, with what its rounds cost. */
    ProcessId found(Node node, DemoParticipants cast, PhaseTimes phases, boolean privateData) {
        var client = node.client();
        byte[] initial = Parameters.of(node.trainer().initial(model, seed)).encode();
        BlobId blob =
                client.putBlob(cast.owner(), initial).toCompletableFuture().join();
        var terms = new ProjectTerms(
                        "demo",
                        Recipes.toProject(recipe),
                        blob,
                        rounds,
                        REWARD,
                        cast.ready(Role.SOLVER),
                        cast.ready(Role.COORDINATOR),
                        DemoParticipants.PROPOSERS,
                        List.of(),
                        ATTEMPTS,
                        phases,
                        privateData)
                .with(Safeguards.usual(node.genesis().law(), privateData));
        var founding = new ProjectCommand.Found(cast.owner().identity(), terms);
        Amount budget = new Amount(REWARD.units().multiply(BigInteger.valueOf(rounds)));
        ProcessId account = ProcessId.owned(
                Kind.ACCOUNT,
                node.genesis().networkId(),
                cast.owner().identity().address());
        // The first acts meet a cluster that is still forming; the same signed bytes are sent until they are answered.
        return client.submit(cast.owner(), account, new AccountCommand.Create(founding, budget, Asset.ATN))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
    }

    /** Has everybody take part in the project. */
    void start(WorkEngine engine, ProcessId project, DemoParticipants cast) {
        for (DemoParticipants.Player player : cast.players()) {
            Stake stake = Stake.fixed(player.stake());
            switch (player.role()) {
                case PROPOSER ->
                    engine.proposer(player.key(), project, stake, truth(player.index(), cast), player.duties());
                case SOLVER -> engine.solver(player.key(), project, stake, dataOf(player, cast), player.duties());
                case COORDINATOR -> engine.coordinator(player.key(), project, stake, player.duties());
                case AGGREGATOR -> engine.aggregator(player.key(), project, stake, player.duties());
            }
        }
    }

    private PartitionedHoldout truth(int proposer, DemoParticipants cast) {
        return new PartitionedHoldout(partition, rounds, proposer, cast.count(Role.PROPOSER));
    }

    private Examples dataOf(DemoParticipants.Player player, DemoParticipants cast) {
        if (player.informant() >= 0) {
            return truth(player.informant(), cast).all();
        }
        return player.behaviour() == Behaviour.HONEST
                ? shares.get(player.index())
                : player.behaviour().taught(partition.adversary(player.index(), shares.size()));
    }

    /** On images that no party of the protocol has seen. */
    Trainer.Measured measured(Trainer trainer, Parameters trained) {
        return trainer.measure(model, trained.toArray(), partition.test())
                .toCompletableFuture()
                .join();
    }
}
