package computer.autonet.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.CertifiedEntries.Mark;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.CertifiedAnswers.State;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.ModelMessages;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Existence;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.AggregatorState;
import computer.autonet.v1.CoordinatorState;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetAggregatorResponse;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetCoordinatorResponse;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetModelResponse;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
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
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListModelsResponse;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import computer.autonet.v1.Model;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.ProofQuery;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.SolverState;
import computer.autonet.v1.TaskState;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers reads from proofs against a genuine checkpoint (PROOF-01). The gateway's live answer only says how new that checkpoint must
 * be. These reads retry the transport themselves, may wait minutes, and fail with {@link RefusedException} or {@link
 * UnreachableException}.
 */
final class VerifyingGateway extends UnprovedCalls {
    /** Of each table in an answer to GetProcess (GATE-21). */
    private static final int PAGE_ROWS = 1_000;

    /** The gateway's live answer; without a state if it denies that the process exists. */
    private record Claim(Head head, @Nullable Message state) {}

    private final NetworkClient live;
    private final Verification verification;
    private final ProofReader proofs;
    private final Freshness freshness;

    VerifyingGateway(NetworkClient live, Verification verification, ProofReader proofs, Freshness freshness) {
        super(live.gateway());
        this.live = live;
        this.verification = verification;
        this.proofs = proofs;
        this.freshness = freshness;
    }

    /** PROOF-06: the batch has the law of its own time, and the constitution those that have come into force since. */
    @Override
    public CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest request) {
        return live.description.describe().thenCompose(shown -> {
            long aheadMillis = shown.getNowMillis() - live.timer().millis();
            Law claimed = verification.check("law", () -> LawCodec.fromProto(shown.getLaw()));
            return proofs.checkpoint(freshness).thenCompose(checkpoint -> {
                if (checkpoint.law().equals(claimed)) {
                    return CompletableFuture.completedFuture(shown);
                }
                verification.requireCurrentClock(aheadMillis);
                return requireEnacted(claimed, shown, checkpoint);
            });
        });
    }

    private CompletionStage<GetNetworkResponse> requireEnacted(
            Law claimed, GetNetworkResponse shown, VerifiedCheckpoint checkpoint) {
        Hash network = Ids.hash(shown.getNetworkId());
        return fact(
                        ProcessId.owned(Kind.CONSTITUTION, network, network),
                        state -> ((ConstitutionState)
                                        KindCodec.of(Kind.CONSTITUTION).stateFromProto(state))
                                .laws())
                .thenApply(laws -> {
                    if (!laws.at(shown.getNowMillis()).equals(claimed)) {
                        throw verification.lie("shows protocol parameters that the constitution does not set");
                    }
                    return shown.getNowMillis() >= checkpoint.atMillis()
                            ? shown
                            : shown.toBuilder()
                                    .setLaw(LawCodec.toProto(checkpoint.law()))
                                    .build();
                });
    }

    @Override
    public CompletionStage<GetProcessResponse> getProcess(GetProcessRequest request) {
        int rows = request.getMaxRows() == 0 ? PAGE_ROWS : Math.min(PAGE_ROWS, request.getMaxRows());
        ProofQuery query = ProofReader.page(Ids.fromProto(request.getProcess()), request.getFromRow(), rows);
        return claim(query)
                .thenCompose(claim -> existing(query, claim, freshness))
                .thenApply(state -> GetProcessResponse.newBuilder()
                        .setHead(state.head())
                        .setType(state.domain().getDescriptorForType().getFullName())
                        .setState(state.domain().toByteString())
                        .setRows(state.rows())
                        .build());
    }

    @Override
    public CompletionStage<GetAccountResponse> getAccount(GetAccountRequest request) {
        return whole(
                        owned(Kind.ACCOUNT, request.getOwner()),
                        () -> raw.getAccount(request)
                                .thenApply(shown -> new Claim(shown.getHead(), shown.getAccount())))
                .thenApply(state -> GetAccountResponse.newBuilder()
                        .setHead(state.head())
                        .setAccount((AccountState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetProjectResponse> getProject(GetProjectRequest request) {
        return whole(
                        named(request.getProject()),
                        () -> raw.getProject(request)
                                .thenApply(shown -> new Claim(shown.getHead(), shown.getProject())))
                .thenApply(state -> GetProjectResponse.newBuilder()
                        .setHead(state.head())
                        .setProject((ProjectState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetTaskResponse> getTask(GetTaskRequest request) {
        return whole(
                        named(request.getTask()),
                        () -> raw.getTask(request).thenApply(shown -> new Claim(shown.getHead(), shown.getTask())))
                .thenApply(state -> GetTaskResponse.newBuilder()
                        .setHead(state.head())
                        .setTask((TaskState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetSolverResponse> getSolver(GetSolverRequest request) {
        return whole(
                        owned(Kind.SOLVER, request.getOwner()),
                        () -> raw.getSolver(request).thenApply(shown -> new Claim(shown.getHead(), shown.getSolver())))
                .thenApply(state -> GetSolverResponse.newBuilder()
                        .setHead(state.head())
                        .setSolver((SolverState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest request) {
        return whole(
                        owned(Kind.COORDINATOR, request.getOwner()),
                        () -> raw.getCoordinator(request)
                                .thenApply(shown -> new Claim(shown.getHead(), shown.getCoordinator())))
                .thenApply(state -> GetCoordinatorResponse.newBuilder()
                        .setHead(state.head())
                        .setCoordinator((CoordinatorState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest request) {
        return whole(
                        owned(
                                Kind.AGGREGATOR,
                                Ids.bytes(Ids.fromProto(request.getProject()).hash())),
                        () -> raw.getAggregator(request)
                                .thenApply(shown -> new Claim(shown.getHead(), shown.getAggregator())))
                .thenApply(state -> GetAggregatorResponse.newBuilder()
                        .setHead(state.head())
                        .setAggregator((AggregatorState) state.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetProofResponse> getProof(GetProofRequest request) {
        ProcessId process = Ids.fromProto(request.getProcess());
        ProofQuery query = ProofReader.head(process).toBuilder()
                .setTable(request.getTable())
                .setKey(request.getKey())
                .build();
        return claim(query)
                .thenCompose(claim -> certified(query, claim, freshness))
                .thenApply(state -> {
                    if (!request.getTable().isEmpty() && state.proof().asked().isEmpty()) {
                        throw new RefusedException(
                                Code.INVALID_ARGUMENT.name(),
                                "the state of " + process.brief() + " has no table '" + request.getTable() + "'",
                                "name one of its fields that are tables, such as nonces or domain.locks");
                    }
                    return GetProofResponse.newBuilder()
                            .setProof(Ids.bytes(state.proof().encode()))
                            .build();
                });
    }

    @Override
    public CompletionStage<GetModelResponse> getModel(GetModelRequest request) {
        Predicate<Model> wanted =
                model -> request.getRound() == 0 ? !model.hasWithdrawnBy() : model.getRound() == request.getRound();
        return retried(() -> raw.getModel(request))
                .thenCompose(shown -> models(
                        request.getProject(), all -> all.stream().filter(wanted).reduce((earlier, later) -> later)))
                .thenApply(found -> GetModelResponse.newBuilder()
                        .setModel(found.orElseThrow(
                                () -> verification.lie("shows a model that the project does not have")))
                        .build());
    }

    @Override
    public CompletionStage<ListModelsResponse> listModels(ListModelsRequest request) {
        return retried(() -> raw.listModels(request))
                .thenCompose(shown -> models(
                        request.getProject(),
                        all -> ListModelsResponse.newBuilder().addAllModels(all).build()));
    }

    private <F> CompletionStage<F> models(computer.autonet.v1.ProcessId project, Function<List<Model>, F> selection) {
        ProcessId id = Ids.fromProto(project);
        return fact(id, state -> selection.apply(ModelMessages.of(id, (ProjectState) state)));
    }

    @Override
    public Publisher<ReadEntriesResponse> readEntries(ReadEntriesRequest request) {
        long end = request.getFromSlot() + request.getMaxEntries();
        long endSlot = end > request.getFromSlot() ? end : Long.MAX_VALUE;
        long maxBytes = request.getMaxBytes() > 0 ? request.getMaxBytes() : Long.MAX_VALUE;
        return entries(
                Ids.fromProto(request.getProcess()),
                request.getFromSlot(),
                cursor -> cursor.read(endSlot, maxBytes),
                entry -> ReadEntriesResponse.newBuilder()
                        .setEntry(Ids.bytes(entry))
                        .build());
    }

    @Override
    public Publisher<WatchResponse> watch(WatchRequest request) {
        return entries(
                Ids.fromProto(request.getProcess()),
                request.getFromSlot(),
                CertifiedCursor::follow,
                entry -> WatchResponse.newBuilder().setEntry(Ids.bytes(entry)).build());
    }

    private <T> Publisher<T> entries(
            ProcessId process,
            long fromSlot,
            Function<CertifiedCursor, CompletionStage<List<Bytes>>> next,
            Function<Bytes, T> response) {
        return subscriber -> {
            var cursor = new CertifiedCursor(this, live, process, fromSlot);
            subscriber.onSubscribe(new PagedStream<T>(
                    subscriber,
                    () -> next.apply(cursor)
                            .thenApply(page -> page.stream().map(response).toList()),
                    cursor::close));
        };
    }

    /** Whether a listing asks only for the completions of a short id. */
    static boolean isProved(ListProcessesRequest request) {
        return CertifiedAnswers.isProvable(request.getIdPrefix())
                && request.toBuilder()
                        .clearKinds()
                        .clearIdPrefix()
                        .clearMaxRows()
                        .build()
                        .equals(ListProcessesRequest.getDefaultInstance());
    }

    @Override
    public Publisher<ListProcessesResponse> listProcesses(ListProcessesRequest request) {
        if (!isProved(request)) {
            return raw.listProcesses(request);
        }
        return subscriber -> {
            var sent = new AtomicBoolean();
            subscriber.onSubscribe(new PagedStream<ListProcessesResponse>(
                    subscriber,
                    () -> sent.getAndSet(true) ? CompletableFuture.completedFuture(List.of()) : completions(request),
                    () -> {}));
        };
    }

    private CompletionStage<List<ListProcessesResponse>> completions(ListProcessesRequest request) {
        ProofQuery query = ProofQuery.newBuilder()
                .setIdPrefix(request.getIdPrefix())
                .addAllKinds(
                        request.getKindsCount() > 0
                                ? request.getKindsList()
                                : Kind.all().stream().map(Kind::number).toList())
                .build();
        return ListingReader.read(raw, live.timer(), Retries.CALL, request)
                .thenCompose(listed -> proofs.ids(query, listed.revisions().keySet(), freshness))
                .thenApply(ids -> ids.stream()
                        .limit(request.getMaxRows() > 0 ? request.getMaxRows() : Long.MAX_VALUE)
                        .map(id -> ListProcessesResponse.newBuilder()
                                .setProcess(Ids.toProto(id))
                                .build())
                        .toList());
    }

    /** A function of the certified state. It waits for a checkpoint only if the live state gives another value. */
    <F> CompletionStage<F> fact(ProcessId process, Function<Message, F> fact) {
        ProofQuery query = ProofReader.page(process, 0, PAGE_ROWS);
        return claim(query)
                .thenCompose(claim -> existing(
                                query, claim, freshness == Freshness.FIXED ? freshness : Freshness.RECENT)
                        .thenCompose(recent -> {
                            F proved = fact.apply(recent.domain());
                            Message claimed = claim.state();
                            return claimed == null
                                            || recent.head().getNextSlot()
                                                    >= claim.head().getNextSlot()
                                            || agrees(proved, () -> fact.apply(claimed))
                                    ? CompletableFuture.completedFuture(proved)
                                    : existing(query, claim, Freshness.NEXT)
                                            .thenApply(next -> fact.apply(next.domain()));
                        }));
    }

    private static <F> boolean agrees(F proved, Supplier<F> claimed) {
        try {
            return proved.equals(claimed.get());
        } catch (RuntimeException e) {
            // A forged state may break any code. The next checkpoint decides.
            return false;
        }
    }

    /** A certified head for a read that ends at this slot, or with the log. */
    CompletionStage<Mark> head(ProcessId process, long endSlot) {
        ProofQuery query = ProofReader.head(process);
        return knownOr(
                process,
                endSlot,
                () -> claim(query)
                        .thenCompose(claim -> proofs.state(
                                query, Math.min(endSlot, claim.head().getNextSlot()), attainable(process, freshness))));
    }

    /** Waits for a certified head with at least this many entries. They never change, so a checkpoint of any age will do. */
    CompletionStage<Mark> covering(ProcessId process, long entries) {
        ProofQuery query = ProofReader.head(process);
        return knownOr(
                process,
                entries,
                () -> proofs.state(query, entries, Freshness.FIXED)
                        .thenCompose(state -> state.head().getNextSlot() >= entries
                                ? CompletableFuture.completedFuture(state)
                                : proofs.state(query, entries, Freshness.NEXT)));
    }

    private CompletionStage<Mark> knownOr(ProcessId process, long entries, Supplier<CompletionStage<State>> proof) {
        return live.proofContext
                .entries
                .covering(process, entries)
                .<CompletionStage<Mark>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> proof.get().thenApply(state -> Mark.of(state.head())));
    }

    private CompletionStage<ProcessId> owned(Kind kind, ByteString owner) {
        return live.network().thenApply(network -> network.owned(kind, Ids.hash(owner)));
    }

    private static CompletionStage<ProcessId> named(computer.autonet.v1.ProcessId process) {
        return CompletableFuture.completedFuture(process).thenApply(Ids::fromProto);
    }

    private CompletionStage<State> whole(CompletionStage<ProcessId> id, Supplier<CompletionStage<Claim>> call) {
        return id.thenCompose(process -> orAbsent(call)
                .thenCompose(
                        claim -> existing(ProofReader.page(process, 0, CertifiedAnswers.MAX_ROWS), claim, freshness))
                .thenApply(state -> {
                    if (state.rows() > CertifiedAnswers.MAX_ROWS) {
                        throw verification.unavailable(
                                "cannot prove all " + state.rows() + " rows of " + process.brief());
                    }
                    return state;
                }));
    }

    private CompletionStage<Claim> claim(ProofQuery query) {
        Kind kind = Ids.fromProto(query.getProcess()).kind();
        var request = GetProcessRequest.newBuilder()
                .setProcess(query.getProcess())
                .setFromRow(query.getFromRow())
                .setMaxRows(query.getMaxRows())
                .build();
        return orAbsent(() -> raw.getProcess(request)
                .thenApply(shown -> new Claim(
                        shown.getHead(),
                        verification.check("state", () -> StateCodec.domain(kind, Ids.bytes(shown.getState()))))));
    }

    private CompletionStage<Claim> orAbsent(Supplier<CompletionStage<Claim>> call) {
        return retried(call)
                .exceptionallyCompose(failure ->
                        Causes.of(failure) instanceof RefusedException refused && refused.is(Code.NO_SUCH_PROCESS)
                                ? CompletableFuture.completedFuture(new Claim(Head.getDefaultInstance(), null))
                                : CompletableFuture.failedFuture(failure));
    }

    private <T> CompletionStage<T> retried(Supplier<CompletionStage<T>> call) {
        return Retries.CALL.run(live.timer(), "asking for a state", call);
    }

    /** Passes NO_SUCH_PROCESS on only if it is true. */
    private CompletionStage<State> existing(ProofQuery query, Claim claim, Freshness wanted) {
        ProcessId process = Ids.fromProto(query.getProcess());
        return certified(query, claim, wanted).thenApply(state -> {
            if (claim.state() == null
                    && state.head().getNextSlot() == 0
                    && KindCodec.of(process.kind()).existence() instanceof Existence.CreatedBy) {
                throw new RefusedException(
                        Code.NO_SUCH_PROCESS.name(),
                        "nobody created " + process,
                        "check the id against a receipt or list; a new process takes a moment to appear");
            }
            return state;
        });
    }

    private CompletionStage<State> certified(ProofQuery query, Claim claim, Freshness wanted) {
        ProcessId process = Ids.fromProto(query.getProcess());
        return proofs.state(query, claim.head().getNextSlot(), attainable(process, wanted))
                .thenApply(state -> {
                    if (contradicts(claim, state, query)) {
                        throw verification.lie(
                                "shows a state of " + process.brief() + " that differs from the checkpoint");
                    }
                    return state;
                });
    }

    /** The committee's log is always ahead of its last checkpoint, and its growth causes no other. */
    private static Freshness attainable(ProcessId process, Freshness wanted) {
        return process.kind() == Kind.COMMITTEE && wanted == Freshness.NEXT ? Freshness.RECENT : wanted;
    }

    /** The claim is never used, so this only exposes a liar. */
    private static boolean contradicts(Claim claim, State state, ProofQuery query) {
        Message claimed = claim.state();
        if (claimed == null || claim.head().getNextSlot() != state.head().getNextSlot()) {
            return false;
        }
        boolean whole = query.getFromRow() == 0 && state.rows() <= query.getMaxRows();
        return !claim.head().getEntryHash().equals(state.head().getEntryHash())
                || (whole && !claimed.equals(state.domain()));
    }
}
