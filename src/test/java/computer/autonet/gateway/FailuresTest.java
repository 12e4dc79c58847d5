package computer.autonet.gateway;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Answers.refusal;
import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.BOB;
import static computer.autonet.gateway.Settlers.account;
import static computer.autonet.gateway.Settlers.sign;
import static computer.autonet.gateway.Settlers.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.protocol.project.Escrow;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.testkit.LoneStorage;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GatewayServiceClient;
import computer.autonet.v1.GetConstitutionRequest;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.ListIdentitiesRequest;
import computer.autonet.v1.ListMembersResponse;
import computer.autonet.v1.OperatorServiceClient;
import computer.autonet.v1.Sample;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import grpc.reflection.v1alpha.reflection.ServerReflectionClient;
import grpc.reflection.v1alpha.reflection.ServerReflectionRequest;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the gateway makes of processes that refuse, fail, are slow, or cannot be reached; and the services around it. */
class FailuresTest {
    private static final InstantSource CLOCK = InstantSource.system();
    private static final ModelSpec SPEC = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10);

    @TempDir
    static Path directory;

    private static ActorSystem<Void> system;
    private static DiskBlobs blobs;
    private static Trainer trainer;
    private static GatewayEndpoint endpoint;
    private static GrpcBinding binding;
    private static GatewayServiceClient client;
    private static final ScriptedLog LOG = new ScriptedLog();
    private static final AtomicBoolean SERVING = new AtomicBoolean(true);
    private static final Set<String> OUTCOMES = ConcurrentHashMap.newKeySet();

    private static <T> CompletionStage<T> failed(Throwable failure) {
        return CompletableFuture.failedFuture(failure);
    }

    @BeforeAll
    static void start() throws IOException {
        system = TestSystems.typed(Behaviors.empty(), "edge", ConfigFactory.load());
        blobs = DiskBlobs.open(directory.resolve("blobs"), 1 << 20, 2);
        trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());
        var storage = LoneStorage.start(system, directory, blobs, Settlers.GENESIS.networkId(), LOG, CLOCK);
        endpoint = new GatewayEndpoint(
                system,
                Settlers.GENESIS,
                LiveNode.LAWS,
                CLOCK,
                LOG,
                storage.access(),
                trainer,
                address -> CompletableFuture.completedFuture(Optional.empty()),
                () -> CompletableFuture.completedFuture(ListMembersResponse.getDefaultInstance()));
        endpoint.observeSubmissions(OUTCOMES::add);
        binding = await(GrpcBinding.bind(system, "127.0.0.1", 0, endpoint, storage.overlay(), SERVING::get));
        client = GatewayServiceClient.create(LiveNode.settings(system, binding), system);
    }

    /** A node has a series for each of them from its start. */
    @AfterEach
    void eachOutcomeWasNamedBeforehand() {
        assertThat(OUTCOMES).isSubsetOf(GatewayEndpoint.submissionOutcomes());
    }

    @AfterAll
    static void stop() {
        await(client.close());
        await(binding.unbind(Duration.ofSeconds(5)));
        system.terminate();
        await(system.getWhenTerminated());
        blobs.close();
    }

    private static CompletionStage<SubmitResponse> submit(long nonce) {
        return submit(ADA, nonce);
    }

    private static CompletionStage<SubmitResponse> submit(SigningKey signer, long nonce) {
        Bytes message = sign(signer, account(signer), transfer(BOB, "1"), nonce, CLOCK.millis() + 60_000);
        return client.submit(
                SubmitRequest.newBuilder().setMessage(Ids.bytes(message)).build());
    }

    @Test
    void gate03EveryCodeHasTheStatusOfItsSort() {
        for (Code code : Code.values()) {
            LOG.submit = message -> failed(Problem.of(code, "found…\nthis", "do that"));
            var no = refusal(submit(1));
            assertThat(no.reason()).isEqualTo(code.name());
            assertThat(no.detail()).isEqualTo("found…\nthis");
            assertThat(no.remedy()).isEqualTo("do that");
            assertThat(no.status())
                    .isEqualTo(
                            switch (code.sort()) {
                                case INVALID -> Status.Code.INVALID_ARGUMENT;
                                case UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
                                case FORBIDDEN -> Status.Code.PERMISSION_DENIED;
                                case MISSING -> Status.Code.NOT_FOUND;
                                case EXISTS -> Status.Code.ALREADY_EXISTS;
                                case PRECONDITION -> Status.Code.FAILED_PRECONDITION;
                                case EXHAUSTED -> Status.Code.RESOURCE_EXHAUSTED;
                                case FAULT -> Status.Code.INTERNAL;
                            });
        }
    }

    @Test
    void onlySubmissionsThatReachAProcessAreTimedAlsoIfTheyFail() {
        List<Long> durations = new CopyOnWriteArrayList<>();
        endpoint.timeSubmissions(durations::add);
        LOG.submit = message -> failed(Problem.unavailable("nobody answers", "repeat it"));

        refusal(client.submit(SubmitRequest.getDefaultInstance()));
        assertThat(durations).isEmpty();
        refusal(submit(1));
        assertThat(durations).singleElement().matches(nanos -> nanos > 0);
    }

    @Test
    void gate05WhatNobodyForesawIsAnIncidentWithoutAnyInside() {
        LOG.query = id -> failed(new IllegalStateException("a secret inside"));
        var no = refusal(client.getConstitution(GetConstitutionRequest.getDefaultInstance()));
        assertThat(no.status()).isEqualTo(Status.Code.INTERNAL);
        assertThat(no.detail()).matches("incident [0-9a-f-]{36}");
        assertThat(no.description() + no.remedy()).doesNotContain("secret", "IllegalState", "at computer");
    }

    @Test
    void gate05AClusterThatDoesNotAnswerIsUnavailableWithARemedy() {
        LOG.query = id -> failed(Problem.unavailable("nobody answers", "repeat it"));
        var no = refusal(client.getConstitution(GetConstitutionRequest.getDefaultInstance()));
        assertThat(no.status()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(no.remedy()).isEqualTo("repeat it");
    }

    @Test
    void gate25WhoHasTooMuchRecordedIsRefusedAndWhoOnlyClaimsToBeItUsesUpNothing() {
        endpoint.limitSigners(1);
        try {
            LOG.submit = message -> failed(Problem.of(Code.BAD_SIGNATURE, "another's", "sign it"));
            for (int i = 0; i < 20; i++) {
                assertThat(refusal(submit(i)).reason()).isEqualTo("BAD_SIGNATURE");
            }
            LOG.submit = message ->
                    CompletableFuture.completedFuture(new Receipt(account(ADA), 0, 1, Hash.digest("entry"), List.of()));
            for (int i = 0; i < 10; i++) {
                await(submit(i));
            }
            // However long each takes, there is not one for each.
            List<CompletionStage<SubmitResponse>> more =
                    LongStream.range(10, 200).mapToObj(FailuresTest::submit).toList();
            var no = more.stream()
                    .filter(call -> call.toCompletableFuture()
                            .handle((done, failure) -> failure != null)
                            .join())
                    // Waits for all, so that none is still in flight in the next test.
                    .toList()
                    .stream()
                    .findFirst()
                    .map(Answers::refusal)
                    .orElseThrow();
            assertThat(no.status()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(no.reason()).isEqualTo("TOO_MANY_REQUESTS");
            assertThat(no.remedy()).contains("autonet.gateway.messages-per-signer");
            await(submit(BOB, 0));
        } finally {
            endpoint.limitSigners(0);
        }
    }

    @Test
    void gate02MoreThanTheBoundAreRefusedAtOnceAndTheRestIsAnswered() throws InterruptedException {
        var hold = new CompletableFuture<Receipt>();
        var arrived = new CountDownLatch(Submissions.MAX_IN_FLIGHT);
        LOG.submit = message -> {
            arrived.countDown();
            return hold;
        };
        // One HTTP/2 connection carries 256 calls at a time.
        List<GatewayServiceClient> clients = new ArrayList<>();
        List<CompletionStage<SubmitResponse>> calls = new ArrayList<>();
        Bytes message = sign(ADA, account(ADA), transfer(BOB, "1"), 1, CLOCK.millis() + 60_000);
        var request = SubmitRequest.newBuilder().setMessage(Ids.bytes(message)).build();
        for (int c = 0; c < 4; c++) {
            var each = GatewayServiceClient.create(LiveNode.settings(system, binding), system);
            clients.add(each);
            for (int i = 0; i < Submissions.MAX_IN_FLIGHT / 4; i++) {
                calls.add(each.submit(request));
            }
        }
        assertThat(arrived.await(40, TimeUnit.SECONDS)).isTrue();
        var no = refusal(client.submit(request));
        assertThat(no.status()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(no.reason()).isEqualTo("FULL");
        hold.complete(new Receipt(account(ADA), 0, 1, Hash.digest("entry"), List.of()));
        for (var call : calls) {
            assertThat(await(call).getReceipt().getTimestampMillis()).isEqualTo(1);
        }
        assertThat(await(client.submit(request)).getReceipt().getSlot()).isZero();
        clients.forEach(each -> await(each.close()));
    }

    @Test
    void gate12HealthTellsWhetherTheNodeAnswersAndWhenThatChanges() {
        var health = HealthClient.create(LiveNode.settings(system, binding), system);
        var named =
                HealthCheckRequest.newBuilder().setService(GatewayService.name).build();
        assertThat(await(health.check(HealthCheckRequest.getDefaultInstance())).getStatus())
                .isEqualTo(ServingStatus.SERVING);
        assertThat(await(health.check(named)).getStatus()).isEqualTo(ServingStatus.SERVING);
        var unknown = HealthCheckRequest.newBuilder().setService("no.Such").build();
        assertThat(refusal(health.check(unknown)).status()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(await(health.watch(unknown).runWith(Sink.head(), system)).getStatus())
                .isEqualTo(ServingStatus.SERVICE_UNKNOWN);
        var changes = health.watch(named)
                .map(response -> {
                    SERVING.set(response.getStatus() != ServingStatus.SERVING);
                    return response.getStatus();
                })
                .take(3)
                .runWith(Sink.seq(), system);
        assertThat(await(changes))
                .containsExactly(ServingStatus.SERVING, ServingStatus.NOT_SERVING, ServingStatus.SERVING);
        SERVING.set(true);
        await(health.close());
    }

    @Test
    void gate12ReflectionListsTheServices() {
        var reflection = ServerReflectionClient.apply(LiveNode.settings(system, binding), system);
        var request = ServerReflectionRequest.defaultInstance().withListServices("");
        var names = await(reflection
                .serverReflectionInfo(org.apache.pekko.stream.scaladsl.Source.single(request))
                .asJava()
                .map(response -> String.valueOf(response.messageResponse()))
                .runWith(Sink.head(), system));
        assertThat(names).contains(GatewayService.name, "grpc.health.v1.Health");
        Answers.await(scala.jdk.javaapi.FutureConverters.asJava(reflection.close()));
    }

    @Test
    void gate08AReflectionRequestIsLimitedToAKibibyte() {
        var reflection = ServerReflectionClient.apply(LiveNode.settings(system, binding), system);
        var request = ServerReflectionRequest.defaultInstance().withListServices("x".repeat(1_024));
        var no = refusal(reflection
                .serverReflectionInfo(org.apache.pekko.stream.scaladsl.Source.single(request))
                .asJava()
                .runWith(Sink.head(), system));
        assertThat(no.reason()).isEqualTo("TOO_LARGE");
        await(scala.jdk.javaapi.FutureConverters.asJava(reflection.close()));
    }

    @Test
    void gate25AWatchSurvivesWhenItsClientCancelsHundredsOfOthersAtOnce() {
        var health = HealthClient.create(LiveNode.settings(system, binding), system);
        var request = HealthCheckRequest.getDefaultInstance();
        var watches = LongStream.range(0, 250)
                .mapToObj(i -> health.watch(request).runWith(Sink.queue(), system))
                .toList();
        watches.forEach(watch -> await(watch.pull()));
        try {
            watches.stream().skip(1).forEach(watch -> watch.cancel());
            await(health.check(request));
            SERVING.set(false);

            assertThat(await(watches.get(0).pull()).orElseThrow().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
        } finally {
            SERVING.set(true);
            watches.get(0).cancel();
            await(health.close());
        }
    }

    @Test
    void gate12AMethodThatIsNoneIsUnimplemented() {
        var no = Problems.of(new UnsupportedOperationException("Not implemented: Mint"));
        assertThat(no.status()).isEqualTo(Status.Code.UNIMPLEMENTED);
        assertThat(no.reason()).isEqualTo("UNKNOWN_METHOD");
    }

    @Test
    void gate03AServiceThatIsNotOfferedHereIsUnimplementedWithARemedy() {
        var elsewhere = OperatorServiceClient.create(LiveNode.settings(system, binding), system);
        var no = refusal(elsewhere.listIdentities(ListIdentitiesRequest.getDefaultInstance()));
        assertThat(no.status()).isEqualTo(Status.Code.UNIMPLEMENTED);
        assertThat(no.reason()).isEqualTo("UNKNOWN_METHOD");
        assertThat(no.remedy()).isEqualTo("call a method that server reflection lists");
        await(elsewhere.close());
    }

    /** A project that published two models, of which the first is no blob here. */
    private static ProcessId project(BlobId latest) {
        ProcessId id = new ProcessId(Kind.PROJECT, latest.hash());
        var founded = new ProjectState.Founded(
                new Identity(Hash.digest("owner")),
                Settlers.terms("published"),
                new Escrow(Amount.ZERO, 1, 0),
                Tables.empty(),
                Tables.empty(),
                List.of(),
                3,
                1,
                0,
                Stage.Gathering.MEMBERS,
                List.of(),
                List.of(BlobId.of(new byte[] {7}), latest),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
        var state = new ProcessState<>(
                id, Law.FIRST, 9, 1, 1, id.hash(), Nonces.NONE, Receipts.NONE, Tables.empty(), Tables.empty(), founded);
        LOG.query = asked -> CompletableFuture.completedFuture(ProcessView.of(state, Question.STATE));
        return id;
    }

    private static InferRequest.Builder infer(ProcessId project, int inputs, int values) {
        var request = InferRequest.newBuilder().setProject(Ids.toProto(project));
        for (int i = 0; i < inputs; i++) {
            var sample = Sample.newBuilder();
            for (int k = 0; k < values; k++) {
                sample.addValues((i + k) % 17 / 16f);
            }
            request.addInputs(sample);
        }
        return request;
    }

    private static BlobId put(byte[] content) {
        return await(blobs.put(new ByteArrayInputStream(content)));
    }

    @Test
    void gate10AndGate11TheLatestModelAnswersABatchAsTheTrainerDoes() {
        float[] parameters = trainer.initial(SPEC, 3);
        ProcessId project = project(put(Parameters.of(parameters).encode()));
        var request = infer(project, 5, 64);
        for (int repeat = 0; repeat < 2; repeat++) {
            var answer = await(client.infer(request.build()));
            assertThat(answer.getModel().getRound()).isEqualTo(2);
            assertThat(Ids.hash(answer.getModel().getId()))
                    .isEqualTo(Parameters.of(parameters).id().hash());
            float[][] inputs = new float[5][64];
            for (int i = 0; i < 5; i++) {
                for (int k = 0; k < 64; k++) {
                    inputs[i][k] = request.getInputs(i).getValues(k);
                }
            }
            var expected = await(trainer.predict(SPEC, parameters, inputs));
            for (int i = 0; i < 5; i++) {
                assertThat(answer.getPredictions(i).getLabel()).isEqualTo(expected.classes()[i]);
                assertThat(answer.getPredictions(i).getProbabilitiesList()).hasSize(10);
                assertThat(answer.getPredictions(i).getProbabilities(0)).isEqualTo(expected.probabilities()[i][0]);
            }
        }
        assertThat(refusal(client.infer(infer(project, 1, 64).setRound(1).build()))
                        .reason())
                .isEqualTo("NO_SUCH_BLOB");
        assertThat(refusal(client.infer(infer(project, 1, 64).setRound(3).build()))
                        .reason())
                .isEqualTo("NO_SUCH_MODEL");
    }

    @Test
    void gate11InputsThatAreNoneAndBatchesTooLargeAreRefused() {
        ProcessId project = project(put(Parameters.of(trainer.initial(SPEC, 4)).encode()));
        for (var bad : List.of(
                infer(project, 0, 64),
                infer(project, Inference.MAX_BATCH + 1, 1),
                infer(project, 1, 63),
                infer(project, 1, 64)
                        .setInputs(
                                0,
                                infer(project, 1, 63).getInputs(0).toBuilder().addValues(Float.NaN)),
                infer(project, 1, 64)
                        .setInputs(
                                0,
                                infer(project, 1, 63).getInputs(0).toBuilder().addValues(2)))) {
            var no = refusal(client.infer(bad.build()));
            assertThat(no.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(no.reason()).isEqualTo("INVALID_ARGUMENT");
        }
    }

    @Test
    void gate11ABlobThatIsNoModelIsUnusable() {
        var no = refusal(client.infer(infer(project(put(new byte[] {1, 2, 3})), 1, 64)
                .build()));
        assertThat(no.status()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(no.reason()).isEqualTo("MODEL_UNUSABLE");
    }
}
