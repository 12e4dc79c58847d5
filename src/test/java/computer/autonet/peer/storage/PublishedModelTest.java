package computer.autonet.peer.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.StorageCodec;
import computer.autonet.engine.work.Participant;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.StatBlobResponse;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DURABLE-01, DURABLE-04: a round on the rules in memory, whose gateway hands erasure-coded uploads to five storage nodes with real disks. */
@Tag("faults")
class PublishedModelTest {
    private static final SigningKey OWNER = Town.key(0);

    private final Trainer trainer = DispatchingTrainer.withThreads(1);
    private final CompletableFuture<StoredBlob> initialSpread = new CompletableFuture<>();
    private final CompletableFuture<StoredBlob> spread = new CompletableFuture<>();

    @TempDir
    Path folder;

    /** The second model is as large as a LoRA adapter, and its sampled trace of 140 MB goes to disk. */
    @ParameterizedTest
    @CsvSource({"16384, 441, 2, 0, 8000000", "8192, 8, 24, 2, 460000"})
    void aTrainedModelIsPublishedAsFourPlusOneAndSurvivesTheLossOfAnyNode(
            int features, int classes, int steps, int samples, int parameters) throws Exception {
        EncodedExamples data = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Features(features, List.of()), new ExampleSchema.Classes(classes)),
                2,
                1);
        ModelManifest model = ModelFamily.named("mlp")
                .design(new ModelFamily.Request(Map.of(), data, 1_000, Optional.empty(), 0))
                .manifest();
        assertThat(model.parameterCount()).isGreaterThan(parameters);
        try (var nodes = new Storers(folder, 5)) {
            ProjectState.Founded project =
                    train(client(nodes), new TrainingPlan(model, 1, steps, 2, 10, 1), data, samples);

            assertThat(project.base()).isNotEqualTo(project.terms().initialModel());
            assertThat(folder.resolve("work")).isDirectoryNotContaining("glob:**/" + WorkStore.TRACE_PREFIX + "*");
            assertThat(Town.get(spread).manifest().layout().policy()).isEqualTo(new Policy(4, 1));
            assertCutAtTensorBorders(model, Town.get(spread).manifest().alignment());
            for (int turn = 0; turn < 5; turn++) {
                Storers.Storer lost = nodes.all.get(0);
                nodes.kill(lost);
                assertThat(BlobId.of(nodes.get(0, project.base()))).isEqualTo(project.base());
                nodes.start(lost.number());
                nodes.awaitAllKnown();
            }
        }
    }

    private static void assertCutAtTensorBorders(ModelManifest model, Alignment alignment) {
        List<Long> borders = new ArrayList<>();
        int values = 0;
        for (var tensor : ModelFamily.named("mlp").open(model, Map.of(), 1).tensors()) {
            borders.add(Parameters.size(values));
            values += tensor.size();
        }
        assertThat(alignment.cuts()).isNotEmpty().isSubsetOf(borders);
    }

    private NetworkClient client(Storers nodes) {
        var grants = new TreeMap<Identity, Amount>();
        IntStream.range(0, 6).forEach(person -> grants.put(Town.key(person).identity(), Amount.ofTokens(100_000)));
        var genesis = new Genesis(
                "models",
                KnownVersions.latest(),
                1,
                grants,
                Tables.empty(),
                Town.key(6).identity(),
                List.of());
        var materializer = Materializer.createMaterializer(nodes.kit.system());
        var rules = new NodeGateway(new InMemoryNetwork(genesis, materializer), materializer);
        return new NetworkClient((GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getOverlay")) {
                        return CompletableFuture.completedFuture(GetOverlayResponse.newBuilder()
                                .addAllNodes(Collections.nCopies(
                                        nodes.all.get(0).overlay().neighbours().size(),
                                        OverlayNode.getDefaultInstance()))
                                .build());
                    }
                    if (method.getName().equals("statBlob")) {
                        var found = StatBlobResponse.newBuilder();
                        nodes.stat(0, new BlobId(Ids.hash(((StatBlobRequest) arguments[0]).getId())))
                                .forEach(blob -> found.addBlobsBuilder()
                                        .setSize(blob.manifest().size())
                                        .addAllCuts(blob.manifest().cuts()));
                        return CompletableFuture.completedFuture(found.build());
                    }
                    if (method.getName().equals("putBlob")) {
                        List<PutBlobRequest> chunks = ((List<?>) arguments[0])
                                .stream().map(PutBlobRequest.class::cast).toList();
                        Claim claim = ((StorageCodec.Read.Valid<Claim>) StorageCodec.claim(
                                        Ids.bytes(chunks.get(0).getKeep()), genesis.networkId()))
                                .value();
                        if (claim.policy().isPresent()) {
                            return store(nodes, claim, chunks);
                        }
                    }
                    return method.invoke(rules, arguments);
                }));
    }

    /** Signs the claim again, because the storage nodes have another network id. */
    private CompletionStage<PutBlobResponse> store(Storers nodes, Claim claim, List<PutBlobRequest> chunks) {
        byte[] content = ByteString.copyFrom(
                        chunks.stream().map(PutBlobRequest::getChunk).toList())
                .toByteArray();
        return nodes.sending(
                        0,
                        Storers.claim(
                                Storers.ADA,
                                content,
                                claim.policy().orElseThrow().toString(),
                                claim.untilMillis(),
                                claim.cuts()),
                        content,
                        () -> {})
                .thenApply(stored -> {
                    if (!initialSpread.complete(stored)) {
                        spread.complete(stored);
                    }
                    return PutBlobResponse.newBuilder()
                            .setId(Ids.bytes(claim.blob().hash()))
                            .build();
                });
    }

    private ProjectState.Founded train(NetworkClient client, TrainingPlan plan, EncodedExamples data, int samples)
            throws Exception {
        Executor executor = ForkJoinPool.commonPool();
        OwnerData uploaded = Town.get(new DatasetUpload(client, OWNER, executor)
                .upload(1, index -> data, data.select(new int[] {0}), List.of()));
        var model = new SavedModel(
                (ModelManifest) plan.model(), Map.of(), Map.of(), Parameters.of(trainer.initial(plan.model(), 1)));
        byte[] vector = model.parameters().encode();
        BlobId initial = Town.get(client.putBlob(OWNER, vector));
        client.dispersal()
                .spread(OWNER, OWNER.identity().address(), vector, () -> model.tensorSizes(vector), Assertions::fail)
                .toCompletableFuture()
                .get(4, TimeUnit.MINUTES);
        var terms = ProjectTerms.withOwnerData(
                "large",
                plan.toRecipe(),
                initial,
                1,
                Amount.ofTokens(10),
                1,
                3,
                3,
                PhaseTimes.each(3_600_000),
                samples,
                uploaded);
        ProcessId account =
                Town.get(client.network()).owned(Kind.ACCOUNT, OWNER.identity().address());
        ProcessId project = Town.get(client.submit(
                        OWNER,
                        account,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(OWNER.identity(), terms), Amount.ofTokens(1_000), Asset.ATN)))
                .created()
                .get(0);
        WorkListener listener = (who, role, event) -> {
            if (event instanceof WorkEvent.Troubled trouble) {
                spread.completeExceptionally(new AssertionError(trouble.what()));
            }
        };
        try (var engine = new WorkEngine(
                client, trainer, new WorkFolder(folder.resolve("work")), executor, () -> true, listener)) {
            Participant solver = engine.solver(Town.key(1), project, Stake.USUAL, Duties.OWED);
            engine.aggregator(Town.key(2), project, Stake.USUAL, Duties.OWED);
            IntStream.range(3, 6)
                    .forEach(person -> engine.coordinator(Town.key(person), project, Stake.USUAL, Duties.OWED));
            spread.thenCompose(stored -> solver.finished()).get(4, TimeUnit.MINUTES);
        }
        return (ProjectState.Founded) Town.get(client.project(project)).state();
    }
}
