package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.node.RepeatCommand;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Participant;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Owner-supplied data with a real model family, a work folder on disk, and the commands that audit the result. */
@Tag("integration")
class OwnerDataProjectTest {
    private static final int SOLVERS = 3;
    private static final int STEPS = 96;
    private static final SigningKey OWNER = Town.key(0);
    private static final ExampleSchema.Features INPUT = new ExampleSchema.Features(4, List.of());
    private static final ExampleSchema CLASSES = new ExampleSchema(INPUT, new ExampleSchema.Classes(2));

    private final ActorSystem system = TestSystems.classic("owner-data");
    private final Materializer materializer = Materializer.createMaterializer(system);
    private final InMemoryNetwork network = new InMemoryNetwork(genesis(), materializer);
    private final NodeGateway gateway = new NodeGateway(network, materializer);
    private final NetworkClient client = new NetworkClient(gateway);
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private final Trainer trainer = DispatchingTrainer.withThreads(1);

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        executor.shutdownNow();
        system.terminate();
    }

    private static Genesis genesis() {
        var grants = new TreeMap<Identity, Amount>();
        IntStream.range(0, 8).forEach(person -> grants.put(Town.key(person).identity(), Amount.ofTokens(10_000)));
        return new Genesis(
                "owner-data",
                KnownVersions.latest(),
                1,
                grants,
                Tables.empty(),
                Town.key(8).identity(),
                List.of());
    }

    /** The target is 1 if the first two features have the same sign, which no linear model learns. */
    private static EncodedExamples rows(ExampleSchema schema, long seed, int count, float scale) {
        var random = new SplittableRandom(seed);
        EncodedExamples.Builder rows = EncodedExamples.builder(schema);
        for (int row = 0; row < count; row++) {
            float[] features = new float[INPUT.numeric()];
            for (int i = 0; i < features.length; i++) {
                features[i] = scale * random.nextFloat(-1, 1);
            }
            rows.addFeatures(features, new int[0], features[0] * features[1] > 0 ? 1 : 0);
        }
        return rows.build();
    }

    private static TrainingPlan plan(EncodedExamples data) {
        var request = new ModelFamily.Request(Map.of(), data, data.count(), Optional.empty(), 0);
        return new TrainingPlan(
                ModelFamily.named("mlp").design(request).manifest(), 1, STEPS, 32, 5_000, Sampling.segmentSteps(STEPS));
    }

    private ProjectState.Founded train(EncodedExamples data, Examples validation, int rounds) throws Exception {
        TrainingPlan plan = plan(data);
        ProcessId project = create(plan, trainer.initial(plan.model(), 1), data, validation, rounds);
        work(project);
        return (ProjectState.Founded) network.state(project);
    }

    private ProcessId create(
            TrainingPlan plan, float[] parameters, EncodedExamples data, Examples validation, int rounds) {
        IntFunction<Examples> shard = index -> data.select(IntStream.range(0, data.count())
                .filter(row -> row % SOLVERS == index)
                .toArray());
        OwnerData uploaded =
                Town.get(new DatasetUpload(client, OWNER, executor).upload(SOLVERS, shard, validation, List.of()));
        BlobId initial =
                Town.get(client.putBlob(OWNER, Parameters.of(parameters).encode()));
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "signs",
                plan.toRecipe(),
                initial,
                rounds,
                Amount.ofTokens(30),
                SOLVERS,
                3,
                3,
                PhaseTimes.each(3_600_000),
                Sampling.defaultSamples(plan.toRecipe()),
                uploaded.withSchedule(true, true));
        ProcessId account =
                Town.get(client.network()).owned(Kind.ACCOUNT, OWNER.identity().address());
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(OWNER.identity(), terms), Amount.ofTokens(1_000), Asset.ATN);
        return ProcessId.created(
                Kind.PROJECT,
                account,
                Town.get(client.submit(OWNER, account, create)).slot(),
                0);
    }

    private void work(ProcessId project) throws Exception {
        var trouble = new CompletableFuture<Void>();
        WorkListener listener = (who, role, event) -> {
            if (event instanceof WorkEvent.Troubled troubled) {
                trouble.completeExceptionally(new AssertionError(role + ": " + troubled.what()));
            }
        };
        try (var engine = new WorkEngine(
                client, trainer, new WorkFolder(folder.resolve("work")), executor, () -> true, listener)) {
            var workers = new ArrayList<>(List.of(engine.aggregator(Town.key(7), project, Stake.USUAL, Duties.OWED)));
            for (int person = 1; person <= SOLVERS; person++) {
                workers.add(engine.solver(Town.key(person), project, Stake.USUAL, Duties.OWED));
                workers.add(engine.coordinator(Town.key(SOLVERS + person), project, Stake.USUAL, Duties.OWED));
            }
            for (Participant worker : workers) {
                CompletableFuture.anyOf(trouble, worker.finished().toCompletableFuture())
                        .get(3, TimeUnit.MINUTES);
            }
        }
    }

    @Test
    void seam05WorkersDeclineAModelThatDeclaresTooManyWeights() throws Exception {
        Map<String, BlobRef> frozen = new TreeMap<>();
        IntStream.range(0, 100).forEach(i -> frozen.put("part" + i, new BlobRef(BlobId.of(new byte[i]), 1 << 30)));
        assertDeclinedAtNoCost(new ModelManifest("bert", CLASSES, Map.of(), frozen, Map.of(), 8, 1));
    }

    @Test
    void seam05WorkersDeclineASmallGraphThatComputesTooManyValues() throws Exception {
        var graph = new OnnxGraphBuilder();
        String logits = graph.node("MatMul", graph.input("x", 4), graph.weight("w", 4, 2));
        String large = graph.node("Expand", "w", graph.integers(1 << 25, 4, 2));
        for (int i = 0; i < 500; i++) {
            large = graph.node("Relu", large);
        }
        byte[] file = graph.finish(graph.node("Add", logits, graph.node("ReduceSum", large)), 2);
        Town.get(client.putBlob(OWNER, file));
        assertDeclinedAtNoCost(new ModelManifest(
                "onnx", CLASSES, Map.of("trainable", "01"), Map.of("graph", BlobRef.of(file)), Map.of(), 8, 1));
    }

    private void assertDeclinedAtNoCost(ModelManifest model) throws Exception {
        EncodedExamples data = rows(CLASSES, 1, 30, 1);
        ProcessId project = create(
                new TrainingPlan(model, 1, STEPS, 32, 5_000, STEPS), new float[model.parameterCount()], data, data, 1);
        for (int person = 1; person <= 2; person++) {
            var reason = new CompletableFuture<String>();
            WorkListener listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Troubled troubled) {
                    reason.complete(troubled.what());
                }
            };
            SigningKey key = Town.key(person);
            try (var engine = new WorkEngine(
                    client, trainer, new WorkFolder(folder.resolve("work" + person)), executor, () -> true, listener)) {
                var unused = person == 1
                        ? engine.solver(key, project, Stake.USUAL, Duties.OWED)
                        : engine.coordinator(key, project, Stake.USUAL, Duties.OWED);
                assertThat(reason.get(2, TimeUnit.MINUTES)).contains("MiB of memory", "AUTONET_HEAP");
            }
            // A coordinator still locks its stake for the network's committee.
            AccountState account =
                    Town.get(client.account(key.identity().address())).state();
            assertThat(account.locks().values()).noneMatch(lock -> lock.holder().equals(project));
            assertThat(account.locks().values().stream()
                            .map(lock -> lock.amount())
                            .reduce(account.balance(), Amount::plus))
                    .isEqualTo(Amount.ofTokens(10_000));
        }
        assertThat(((ProjectState.Founded) network.state(project)).roster()).isEmpty();
    }

    @Test
    void owned18TheModelMatchesCentralTrainingAndCanBeAudited() throws Exception {
        int rounds = 4;
        EncodedExamples data = rows(CLASSES, 1, 3_000, 2);
        ProjectState.Founded project = train(data, rows(CLASSES, 2, 300, 2), rounds);

        TrainingPlan plan = plan(data).withSteps(rounds * SOLVERS * STEPS);
        float[] central = Town.get(trainer.train(plan, trainer.initial(plan.model(), 1), data))
                .parameters();
        float[] federated =
                Parameters.decode(network.blob(project.base().hash())).toArray();
        Examples test = rows(CLASSES, 3, 4_000, 2);
        List<Double> accuracies = Stream.of(central, federated)
                .map(model ->
                        Town.get(trainer.measure(plan.model(), model, test)).accuracy())
                .toList();
        System.out.println("central and federated accuracy: " + accuracies);
        assertThat(accuracies.get(1)).isGreaterThan(0.95).isGreaterThan(accuracies.get(0) - 0.01);

        assertThat(taskRepeat(project.summaries().get(rounds - 1))).contains("\"repeats\":true", "\"agrees\":true");
        assertVerifyCovers(project.terms().ownerData().orElseThrow().shards().get(0));
    }

    @ParameterizedTest
    @CsvSource({"true,3e38,3e38", "false,3e38,1", "false,1,3e38", "false,1e6,1e6"})
    void owned10HugeValuesInTheOwnersDataCostNobodyStakeOrPay(boolean classes, float training, float validation)
            throws Exception {
        ExampleSchema schema = classes ? CLASSES : new ExampleSchema(INPUT, new ExampleSchema.Regression(0, 1e300));
        ProjectState.Founded project = train(rows(schema, 1, 90, training), rows(schema, 2, 30, validation), 1);

        assertThat(project.roster().values())
                .hasSize(7)
                .allMatch(
                        member -> member.charged().isZero() && !member.earned().isZero());
    }

    private String taskRepeat(RoundSummary round) {
        int port = Town.get(Http.get(system)
                        .newServerAt("127.0.0.1", 0)
                        .bind(GatewayServiceHandlerFactory.create(network, system)))
                .localAddress()
                .getPort();
        var out = new StringWriter();
        int exit = ClientCommands.shape(new CommandLine(new RepeatCommand()))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(
                        round.task().orElseThrow().toString(),
                        "--solver=" + round.accepted().get(0),
                        "--gateway=127.0.0.1:" + port,
                        "--json");
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }

    private void assertVerifyCovers(BlobId shard) throws IOException {
        Path export = new Exporter(GatewayLogSource.of(gateway), line -> {})
                .write(folder.resolve("export"))
                .path();
        assertThat(new Verifier(new ExportFolder(export)).verify().problem()).isEmpty();
        try (Stream<Path> files = Files.walk(export)) {
            Files.write(
                    files.filter(file -> file.toString().contains(shard.toString()))
                            .findFirst()
                            .orElseThrow(),
                    new byte[1]);
        }
        assertThat(new Verifier(new ExportFolder(export))
                        .verify()
                        .problem()
                        .orElseThrow()
                        .what())
                .contains(shard.toString());
    }
}
