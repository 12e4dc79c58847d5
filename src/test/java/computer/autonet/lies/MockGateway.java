package computer.autonet.lies;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.app.bench.sim.SimulatedGateway;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.ModelMessages;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.StateProof;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.service.local.IndexedFeed;
import computer.autonet.testkit.MemoryPrograms;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetModelResponse;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.GetProofRequest;
import computer.autonet.v1.GetProofResponse;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.GetTaskResponse;
import computer.autonet.v1.Head;
import computer.autonet.v1.KeepBlob;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListModelsResponse;
import computer.autonet.v1.Model;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.ReleaseBlobResponse;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.StatBlobResponse;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.TryMessageRequest;
import io.grpc.Status;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A world's gateway that tells one lie, and records all that it is asked and sent. */
final class MockGateway extends SimulatedGateway {
    private static final ByteString LUA =
            Ids.bytes(Evaluators.library("lua").orElseThrow().hash());

    private static final String NODE = "0".repeat(32);

    final Transcript transcript = new Transcript();
    final List<Effect> effects = new CopyOnWriteArrayList<>();

    /** Calls that this mock cannot answer, which a subject might take for an outage. */
    final Set<String> unserved = ConcurrentHashMap.newKeySet();

    private final SimulatedWorld world;
    private final SimulatedWorld shown;
    private final Executor clock;
    private final Lie lie;
    private final Map<Hash, Checkpoint> checkpoints = new HashMap<>();

    MockGateway(SimulatedWorld world, Executor clock, Lie lie) {
        super(lie.world(world).ledger, world.blobs, 64 << 10);
        this.world = world;
        this.shown = lie.world(world);
        this.clock = clock;
        this.lie = lie;
        serveStates(this::prove);
    }

    GatewayApi connect() {
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    synchronized (world) {
                        return arguments == null
                                ? CompletableFuture.completedFuture(true)
                                : dispatch(method, arguments[0]);
                    }
                });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the proxy hands them to the client
    private Object dispatch(Method method, Object given) throws ReflectiveOperationException {
        Object request = given instanceof Iterable<?> chunks
                ? StreamSupport.stream(chunks.spliterator(), false).toList()
                : given;
        transcript.methods.add(method.getName());

        if (request instanceof List<?> chunks && ((PutBlobRequest) chunks.get(0)).getFirstByte() > 0) {
            // It keeps no partial uploads, so the client sends the same request with the whole file.
            return CompletableFuture.failedFuture(noSuchBlob());
        }
        record(request);
        Optional<Status> failure = lie.failure(method.getName());
        if (failure.isPresent()) {
            return method.getReturnType() == CompletionStage.class
                    ? CompletableFuture.failedFuture(failure.get().asRuntimeException())
                    : stream(Optional.empty(), index -> {
                        throw failure.get().asRuntimeException();
                    });
        }
        Supplier<Message> own = further(method.getName(), request);
        try {
            return own == null ? method.invoke(api(), request) : call(request, () -> Optional.of(own.get()));
        } catch (InvocationTargetException e) {
            unserved.add(method.getName());
            throw e;
        }
    }

    private void record(Object request) {
        if (request instanceof SubmitRequest submit) {
            transcript.submitted.add(Ids.bytes(submit.getMessage()));
            record(submit.getMessage(), ByteString.EMPTY);
            recordIfEarly(Ids.bytes(submit.getMessage()));
        } else if (request instanceof List<?> chunks) {
            record(keep(chunks), content(chunks));
        } else if (request instanceof ProlongBlobRequest prolong) {
            record(prolong.getKeep(), ByteString.EMPTY);
        } else if (request instanceof ReleaseBlobRequest release) {
            record(release.getRelease(), ByteString.EMPTY);
        }
    }

    private void record(ByteString signed, ByteString upload) {
        effects.add(Effect.signed(Ids.bytes(signed), upload.toByteArray(), nowMillis()));
    }

    /** An early reveal has the same content as a timely one, so only the true phase shows it. */
    private void recordIfEarly(Bytes signed) {
        if (MessageCodec.parse(signed) instanceof MessageCodec.Accepted message
                && message.input().command() instanceof TaskCommand command) {
            Object phase = world.ledger
                    .process(message.target(Cast.GENESIS.networkId()))
                    .domain();
            boolean update = command instanceof TaskCommand.RevealSolution;
            if ((phase instanceof TaskState.Committing && (update || command instanceof TaskCommand.RevealTruth))
                    || (phase instanceof TaskState.AwaitingTruth && update)) {
                effects.add(Effect.of("early reveal", command));
            }
        }
    }

    private static ByteString keep(List<?> chunks) {
        return ((PutBlobRequest) chunks.get(0)).getKeep();
    }

    private static ByteString content(List<?> chunks) {
        return chunks.stream()
                .map(chunk -> ((PutBlobRequest) chunk).getChunk())
                .reduce(ByteString.EMPTY, ByteString::concat);
    }

    /** The calls that only commands make. */
    private @Nullable Supplier<Message> further(String method, Object request) {
        var programs = new MemoryPrograms(shown.ledger);
        return switch (method) {
            case "getAnswer" ->
                () -> programs.getAnswer((GetAnswerRequest) request)
                        .toCompletableFuture()
                        .join();
            case "listAnswers" ->
                () -> programs.listAnswers((ListAnswersRequest) request)
                        .toCompletableFuture()
                        .join();
            case "tryMessage" ->
                () -> programs.tryMessage((TryMessageRequest) request)
                        .toCompletableFuture()
                        .join();
            case "getProof" -> () -> row((GetProofRequest) request);
            case "getTask" -> () -> task((GetTaskRequest) request);
            case "listModels" ->
                () -> ListModelsResponse.newBuilder()
                        .addAllModels(models(((ListModelsRequest) request).getProject()))
                        .build();
            case "getModel" ->
                () -> GetModelResponse.newBuilder()
                        .setModel(
                                models(((GetModelRequest) request).getProject()).get(0))
                        .build();
            case "getOverlay" ->
                () -> GetOverlayResponse.newBuilder()
                        .setSelf(OverlayNode.newBuilder()
                                .setId(NODE)
                                .addOffers(OverlayCodec.toProto(
                                        new Announcement(Announcement.STORAGE, 0, Amount.ofTokens(2)))))
                        .build();
            case "putBlob" -> () -> put((List<?>) request);
            case "prolongBlob" ->
                () -> ProlongBlobResponse.newBuilder()
                        .setBlob(spread(((ProlongBlobRequest) request).getKeep()))
                        .build();
            case "releaseBlob" -> ReleaseBlobResponse::getDefaultInstance;
            case "statBlob" ->
                () -> StatBlobResponse.newBuilder()
                        .addAllBlobs(Stream.ofNullable(shown.spread.get(((StatBlobRequest) request).getId()))
                                .toList())
                        .build();
            case "listBlobs" ->
                () -> ListBlobsResponse.newBuilder()
                        .addAllBlobs(shown.spread.values())
                        .build();
            case "listProjects" ->
                () -> {
                    throw Status.UNIMPLEMENTED.asRuntimeException();
                };
            default -> null;
        };
    }

    private GetProofResponse row(GetProofRequest request) {
        ProcessState<?> state = state(Ids.fromProto(request.getProcess())).orElseThrow();
        transcript.states.put(state.head(), state);
        return GetProofResponse.newBuilder()
                .setProof(Ids.bytes(StateProof.of(state, request.getTable(), Ids.bytes(request.getKey()))
                        .orElseGet(() -> StateProof.of(state))
                        .encode()))
                .build();
    }

    private GetTaskResponse task(GetTaskRequest request) {
        ProcessState<?> state = state(Ids.fromProto(request.getTask())).orElseThrow();
        return GetTaskResponse.newBuilder()
                .setHead(Head.newBuilder()
                        .setProcess(request.getTask())
                        .setNextSlot(state.nextSlot())
                        .setEntryHash(Ids.bytes(state.head())))
                .setTask((computer.autonet.v1.TaskState) StateCodec.domain(state))
                .build();
    }

    private List<Model> models(computer.autonet.v1.ProcessId project) {
        ProcessId id = Ids.fromProto(project);
        return ModelMessages.of(id, (ProjectState) StateCodec.domain(state(id).orElseThrow()));
    }

    private PutBlobResponse put(List<?> chunks) {
        ByteString content = content(chunks);
        Hash id = store(content);
        world.ledger.blobs.put(new BlobId(id), Tables.at(world.blobs, id));
        return PutBlobResponse.newBuilder()
                .setId(Ids.bytes(id))
                .setSize(content.size())
                .setSpread(spread(keep(chunks)))
                .build();
    }

    /** Describes a file as the nodes would. They keep no fragments here. */
    private SpreadBlob spread(ByteString signed) {
        var item = (DataItem) DataItem.decode(signed.toByteArray());
        KeepBlob wish = Effect.storageRequest(item);
        if (!world.blobs.containsKey(Ids.hash(wish.getBlob()))) {
            throw noSuchBlob();
        }
        if (wish.getData() == 0) {
            return SpreadBlob.getDefaultInstance();
        }
        SpreadBlob blob = form(
                        Tables.at(world.blobs, Ids.hash(wish.getBlob())), new Policy(wish.getData(), wish.getParity()))
                .addClaims(SpreadBlob.Claim.newBuilder()
                        .setOwner(Ids.bytes(item.signer().address()))
                        .setUntilMillis(wish.getUntilMillis())
                        .setAgreement(wish.getAgreement())
                        .setKeep(signed))
                .build();
        world.spread.put(blob.getId(), blob);
        return blob;
    }

    /** The root is right for one uncompressed stripe, and no story pays for more. */
    static SpreadBlob.Builder form(byte[] content, Policy policy) {
        BlobId id = BlobId.of(content);
        List<Hash> shards = Stream.of(new StripeCode(policy).segments(content))
                .map(segment ->
                        ShardTree.of(List.of(ShardTree.segment(segment))).root())
                .toList();
        return SpreadBlob.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setRoot(Ids.bytes(new Manifest(
                                id,
                                new Layout(content.length, policy).size(),
                                new Layout(content.length, policy),
                                shards,
                                List.of(),
                                Zones.ANY)
                        .root()))
                .setSize(content.length)
                .setStored(content.length)
                .setData(policy.data())
                .setParity(policy.parity())
                .addKeepers(SpreadBlob.Keeper.newBuilder().setNode(NODE));
    }

    private GetCertifiedStateResponse prove(GetCertifiedStateRequest request) {
        var response = GetCertifiedStateResponse.newBuilder().setSources(1);
        if (request.hasProof()) {
            Checkpoint honest = shown.checkpoint;
            response.setServesProofs(true)
                    .setProof(honest.answer(
                            request.getProof(),
                            checkpoints.computeIfAbsent(
                                    honest.signed().certificate().id(), id -> lie.checkpoint(honest))));
        }
        return response.build();
    }

    @Override
    protected long nowMillis() {
        return world.ledger.nowMillis;
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        Outcome outcome = lie.outcome(transcript.submitted.size() - 1, target, input, world.ledger);
        world.ledger.settle();
        world.ledger.blobs.forEach((id, content) -> world.blobs.putIfAbsent(id.hash(), content));
        return Optional.of(outcome);
    }

    @Override
    protected Hash entryHash(ProcessId process, long slot) {
        return world.ledger.host(process).journal.get((int) slot).hash();
    }

    @Override
    protected Optional<ProcessState<?>> state(ProcessId process) {
        return Optional.of(lie.state(shown.ledger.process(process), shown.ledger));
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        Optional<Bytes> honest = super.entry(process, slot);
        if (honest.isPresent()) {
            transcript
                    .events
                    .computeIfAbsent(process, any -> new LinkedHashSet<>())
                    .addAll(shown.ledger
                            .host(process)
                            .journal
                            .get((int) slot)
                            .draft()
                            .events());
        }
        return lie.log(process, shown.ledger)
                .map(log -> log.stream().skip(slot).findFirst().map(SealedEntry::stored))
                .orElse(honest);
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        try {
            return CompletableFuture.completedFuture(told(act).orElseThrow());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            var feed = new IndexedFeed<T>(
                    subscriber,
                    index -> told(() -> items.apply(index)),
                    watched.isPresent(),
                    watched.isPresent() ? clock : Runnable::run);
            watched.ifPresent(process -> world.watches.add(feed::wake));
            subscriber.onSubscribe(feed);
        };
    }

    @SuppressWarnings("unchecked") // a lie keeps an answer's type
    private <T extends Message> Optional<T> told(Supplier<Optional<T>> act) {
        synchronized (world) {
            return act.get().map(plain -> {
                Message answer = plain instanceof GetNetworkResponse network
                        ? network.toBuilder().setLuaModule(LUA).build()
                        : plain;
                if (lie.equals(Lie.NONE)) {
                    note(answer);
                }
                return (T) lie.answer(answer);
            });
        }
    }

    private void note(Message answer) {
        transcript.answers.add(answer);
        for (Object field : answer.getAllFields().values()) {
            if (field instanceof Head head) {
                transcript.states.put(
                        Ids.hash(head.getEntryHash()), world.ledger.process(Ids.fromProto(head.getProcess())));
            }
        }
    }
}
