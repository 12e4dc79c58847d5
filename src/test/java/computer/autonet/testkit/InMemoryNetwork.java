package computer.autonet.testkit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateProof;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.v1.AggregatorState;
import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.FindIdentityResponse;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetAggregatorResponse;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetAnswerResponse;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetConstitutionRequest;
import computer.autonet.v1.GetConstitutionResponse;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetCoordinatorResponse;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetModelResponse;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetProjectResponse;
import computer.autonet.v1.GetProofRequest;
import computer.autonet.v1.GetProofResponse;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetSolverResponse;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.GetTaskResponse;
import computer.autonet.v1.Head;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.InferResponse;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.ListMembersRequest;
import computer.autonet.v1.ListMembersResponse;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListModelsResponse;
import computer.autonet.v1.ListParticipantsRequest;
import computer.autonet.v1.ListParticipantsResponse;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.Model;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.ReleaseBlobResponse;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.RepairBlobResponse;
import computer.autonet.v1.RouteKeyRequest;
import computer.autonet.v1.RouteKeyResponse;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.StatBlobResponse;
import computer.autonet.v1.SubmitAllRequest;
import computer.autonet.v1.SubmitAllResponse;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import computer.autonet.v1.TaskState;
import computer.autonet.v1.TryMessageRequest;
import computer.autonet.v1.TryMessageResponse;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A {@link ManualLedger} behind the gateway's service interface, for clients on any thread. Everything that follows from a command has
 * happened when its receipt arrives.
 */
public final class InMemoryNetwork implements GatewayService {
    private final ManualLedger ledger;
    private final GatewayApi gateway;
    private final MemoryWatches watches;
    private final MemoryBlobs blobs;
    private final MemoryModels models = new MemoryModels();
    private volatile Runnable onEntry = () -> {};
    private long entries;

    public InMemoryNetwork(Genesis genesis, Materializer materializer) {
        this(new ManualLedger(genesis), materializer);
    }

    InMemoryNetwork(ManualLedger ledger, Materializer materializer) {
        this.ledger = ledger;
        // MemoryBlobs serves the blobs.
        gateway = new SettlingGateway(ledger, Map.of()).api();
        blobs = new MemoryBlobs(ledger.blobs, materializer);
        watches = new MemoryWatches(ledger);
        ledger.onEntry(entry -> {
            entries++;
            var unused = CompletableFuture.runAsync(onEntry);
            watches.logged(entry);
        });
    }

    private <T> T locked(Supplier<T> action) {
        synchronized (ledger) {
            return action.get();
        }
    }

    /** Runs at once, on a thread of its own, whenever an entry has been logged. */
    public void onEntry(Runnable action) {
        onEntry = action;
    }

    /** How many entries all logs have. */
    public long entries() {
        return locked(() -> entries);
    }

    public List<SealedEntry> log(ProcessId id) {
        return locked(() -> ledger.log(id));
    }

    public Object state(ProcessId id) {
        return locked(() -> ledger.process(id).domain());
    }

    public List<ProcessId> processes() {
        return locked(ledger::processes);
    }

    /** Moves the clock to the next deadline of any process and lets it act; false if there is none. */
    public boolean tickNext() {
        return locked(ledger::tickNext);
    }

    /** Moves the clock on. */
    public void pass(long millis) {
        synchronized (ledger) {
            ledger.skip(millis);
        }
    }

    /** How many watches are open. */
    public int watches() {
        return watches.count();
    }

    /** Whether all who follow a log have taken every entry of it. */
    public boolean allCaughtUp() {
        return watches.allCaughtUp();
    }

    public byte[] blob(Hash id) {
        return blobs.at(id);
    }

    public void forget(Hash blob) {
        blobs.forget(blob);
    }

    /** How many bytes of blobs readers took. */
    public long sent() {
        return blobs.sent();
    }

    /** Called with each blob that a client uploads, before it is there. */
    public void onUpload(Consumer<Hash> told) {
        blobs.onUpload(told);
    }

    /** What the models' questions are answered with. */
    public void publish(Model model, byte[] parameters) {
        models.publish(model);
        blobs.keep(Ids.hash(model.getId()), parameters);
    }

    @Override
    public CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest in) {
        ByteString lua = Ids.bytes(Evaluators.library("lua").orElseThrow().hash());
        return gateway.getNetwork(in)
                .thenApply(network -> network.toBuilder().setLuaModule(lua).build());
    }

    @Override
    public CompletionStage<SubmitResponse> submit(SubmitRequest in) {
        return gateway.submit(in);
    }

    @Override
    public Source<SubmitAllResponse, NotUsed> submitAll(Source<SubmitAllRequest, NotUsed> in) {
        throw new UnsupportedOperationException("its clients are in the same JVM");
    }

    @Override
    public CompletionStage<GetNonceResponse> getNonce(GetNonceRequest in) {
        return gateway.getNonce(in);
    }

    /** It has no nodes. */
    @Override
    public CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest in) {
        return CompletableFuture.completedFuture(FindIdentityResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest in) {
        return locked(() -> new MemoryPrograms(ledger).getAnswer(in));
    }

    @Override
    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest in) {
        return locked(() -> new MemoryPrograms(ledger).listAnswers(in));
    }

    @Override
    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest in) {
        return locked(() -> new MemoryPrograms(ledger).tryMessage(in));
    }

    @Override
    public CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return gateway.getCertifiedState(request);
    }

    @Override
    public CompletionStage<GetProofResponse> getProof(GetProofRequest in) {
        ProcessState<?> state = locked(() -> ledger.process(Ids.fromProto(in.getProcess())));
        StateProof proof = in.getTable().isEmpty()
                ? StateProof.of(state)
                : StateProof.of(state, in.getTable(), Ids.bytes(in.getKey())).orElseThrow();
        return CompletableFuture.completedFuture(GetProofResponse.newBuilder()
                .setProof(Ids.bytes(proof.encode()))
                .build());
    }

    private static Head head(ProcessState<?> state) {
        return Head.newBuilder()
                .setProcess(Ids.toProto(state.id()))
                .setNextSlot(state.nextSlot())
                .setEntryHash(Ids.bytes(state.head()))
                .build();
    }

    private static Message domain(ProcessState<?> state) {
        return KindCodec.of(state.id().kind()).stateToProto(state.domain());
    }

    @Override
    public CompletionStage<GetProcessResponse> getProcess(GetProcessRequest in) {
        return gateway.getProcess(in);
    }

    @Override
    public CompletionStage<GetAccountResponse> getAccount(GetAccountRequest in) {
        return gateway.getAccount(in);
    }

    @Override
    public CompletionStage<GetProjectResponse> getProject(GetProjectRequest in) {
        return gateway.getProject(in);
    }

    @Override
    public CompletionStage<GetTaskResponse> getTask(GetTaskRequest in) {
        ProcessState<?> state = locked(() -> ledger.process(Ids.fromProto(in.getTask())));
        return CompletableFuture.completedFuture(GetTaskResponse.newBuilder()
                .setHead(head(state))
                .setTask((TaskState) domain(state))
                .build());
    }

    @Override
    public CompletionStage<GetSolverResponse> getSolver(GetSolverRequest in) {
        return gateway.getSolver(in);
    }

    @Override
    public CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest in) {
        return gateway.getCoordinator(in);
    }

    @Override
    public CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest in) {
        ProcessState<?> state = locked(() -> ledger.process(
                ledger.owned(Kind.AGGREGATOR, Ids.hash(in.getProject().getHash()))));
        return CompletableFuture.completedFuture(GetAggregatorResponse.newBuilder()
                .setHead(head(state))
                .setAggregator((AggregatorState) domain(state))
                .build());
    }

    @Override
    public Source<WatchResponse, NotUsed> watch(WatchRequest in) {
        return watches.watch(in);
    }

    @Override
    public CompletionStage<PutBlobResponse> putBlob(Source<PutBlobRequest, NotUsed> in) {
        return blobs.put(in);
    }

    @Override
    public Source<GetBlobResponse, NotUsed> getBlob(GetBlobRequest in) {
        return blobs.get(in);
    }

    /** None is spread over nodes. */
    @Override
    public CompletionStage<StatBlobResponse> statBlob(StatBlobRequest in) {
        return CompletableFuture.completedFuture(StatBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest in) {
        return CompletableFuture.completedFuture(blobs.outline(in));
    }

    @Override
    public CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<ListMembersResponse> listMembers(ListMembersRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest in) {
        return gateway.getOverlay(in);
    }

    @Override
    public CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest in) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("no participant asks for this");
    }

    @Override
    public CompletionStage<GetModelResponse> getModel(GetModelRequest in) {
        return models.get(in);
    }

    @Override
    public CompletionStage<ListModelsResponse> listModels(ListModelsRequest in) {
        return models.list(in);
    }

    @Override
    public CompletionStage<ListParticipantsResponse> listParticipants(ListParticipantsRequest in) {
        throw unused();
    }

    @Override
    public CompletionStage<GetConstitutionResponse> getConstitution(GetConstitutionRequest in) {
        throw unused();
    }

    @Override
    public Source<ReadEntriesResponse, NotUsed> readEntries(ReadEntriesRequest in) {
        return JavaFlowSupport.Source.fromPublisher(gateway.readEntries(in));
    }

    @Override
    public Source<ListProcessesResponse, NotUsed> listProcesses(ListProcessesRequest in) {
        return JavaFlowSupport.Source.fromPublisher(locked(() -> gateway.listProcesses(in)));
    }

    /** Only the ids, the newest first, and without filters. */
    @Override
    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        List<ProcessId> all = processes().stream()
                .filter(id -> id.kind().equals(Kind.PROJECT) && state(id) instanceof ProjectState.Founded)
                .sorted(Comparator.comparingLong(id -> -log(id).get(0).draft().timestampMillis()))
                .toList();
        var page = ListProjectsResponse.newBuilder().setRows(all.size());
        all.stream()
                .skip(request.getFromRow())
                .limit(request.getMaxRows())
                .forEach(id -> page.addProjectsBuilder().setProject(Ids.toProto(id)));
        return CompletableFuture.completedFuture(page.build());
    }

    @Override
    public CompletionStage<InferResponse> infer(InferRequest in) {
        return models.infer(in);
    }
}
