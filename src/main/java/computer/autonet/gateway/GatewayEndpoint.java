package computer.autonet.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.CheckpointEntries;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.port.Evaluators;
import computer.autonet.port.storage.BlobAccess;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.AggregatorState;
import computer.autonet.v1.ConstitutionState;
import computer.autonet.v1.CoordinatorState;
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
import computer.autonet.v1.NumberedAnswer;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.Participant;
import computer.autonet.v1.ProgramAnswer;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.Receipt;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.ReleaseBlobResponse;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.RepairBlobResponse;
import computer.autonet.v1.RouteKeyRequest;
import computer.autonet.v1.RouteKeyResponse;
import computer.autonet.v1.SolverState;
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
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/** Every call of {@code gateway.proto}: translates between requests and the processes, blobs and models behind it. */
public final class GatewayEndpoint implements GatewayService {
    private final Genesis genesis;
    private final Supplier<LawSchedule> laws;
    private final ByteString genesisFile;
    private final InstantSource clock;
    private final ProcessAccess log;
    private final Submissions submissions;
    private final Queries queries;
    private final NodeLocator whereabouts;
    private final ConsoleApi console;
    private final Models models;
    private final Inference inference;
    private volatile Supplier<Duration> retention = () -> Duration.ZERO;
    private final BlobTransfer blobs;
    private final BlobIntake intake;
    private final SpreadBlobs spread;
    private final Outlines outlines;
    private final ProgramAnswers programs;
    private final Heights heights;
    private final Supplier<CompletionStage<ListMembersResponse>> members;
    private final OpenStreams watches = new OpenStreams();
    /** Apart from the watches, which last: those who hold all their places still read and bring blobs. */
    private final OpenStreams transfers = new OpenStreams();

    private volatile Function<GetCertifiedStateRequest, CompletionStage<GetCertifiedStateResponse>> states =
            request -> CompletableFuture.completedFuture(GetCertifiedStateResponse.getDefaultInstance());

    /**
     * @param nodes HOST:PORT of the node that runs with the key of an address, if one does
     * @param members of the cluster, as everybody may see them
     */
    public GatewayEndpoint(
            ActorSystem<?> system,
            Genesis genesis,
            Supplier<LawSchedule> laws,
            InstantSource clock,
            ProcessAccess log,
            BlobAccess blobs,
            ModelPredictor predictor,
            Function<Hash, CompletionStage<Optional<String>>> nodes,
            Supplier<CompletionStage<ListMembersResponse>> members) {
        Materializer materializer = Materializer.createMaterializer(system);
        this.genesis = genesis;
        this.laws = laws;
        this.genesisFile = ByteString.copyFromUtf8(GenesisCodec.toJson(genesis));
        this.clock = clock;
        this.log = log;
        var sent = new SentMessages();
        this.submissions = new Submissions(log, genesis.networkId(), clock, sent);
        this.queries = new Queries(log, genesis.networkId());
        this.whereabouts = new NodeLocator(nodes, genesis.networkId(), clock);
        this.members = members;
        this.models = new Models(queries);
        this.programs = new ProgramAnswers(log, sent, materializer);
        this.heights = new Heights(log, materializer, genesis.networkId());
        this.inference = new Inference(models, blobs.blobs(), predictor);
        this.console = new ConsoleApi(
                genesis,
                log,
                queries,
                blobs.blobs(),
                inference,
                () -> laws.get().at(clock.millis()),
                clock,
                materializer);
        this.spread = new SpreadBlobs(blobs.storage(), blobs.nodes(), genesis.networkId(), clock);
        this.outlines = new Outlines(blobs.blobs(), blobs.storage(), materializer);
        this.intake = new BlobIntake(blobs, spread, materializer);
        this.blobs = new BlobTransfer(blobs.blobs());
    }

    /** The process that the whole network shares: its owner is the network itself. */
    public static ProcessId constitution(Hash network) {
        return ProcessId.owned(Kind.CONSTITUTION, network, network);
    }

    @Override
    public CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest request) {
        LawSchedule known = laws.get();
        long now = clock.millis();
        var response = GetNetworkResponse.newBuilder();
        Evaluators.library("lua").ifPresent(module -> response.setLuaModule(Ids.bytes(module.hash())));
        return CompletableFuture.completedFuture(response.setNetworkId(Ids.bytes(genesis.networkId()))
                .setName(genesis.name())
                .setTimeDivisor(genesis.timeDivisor())
                .setTreasury(Ids.bytes(genesis.treasury().address()))
                .addAllPrinciples(genesis.principles())
                .setNowMillis(now)
                .setIssued(Tables.at(genesis.issued(), Asset.ATN).units().toString())
                .setGenesis(genesisFile)
                .setBlobRetentionMillis(retention.get().toMillis())
                .addAllKinds(Kind.all().stream()
                        .map(kind -> GetNetworkResponse.Kind.newBuilder()
                                .setNumber(kind.number())
                                .setLabel(kind.label())
                                .build())
                        .toList())
                .setLaw(LawCodec.toProto(known.at(now)))
                .addAllEnacted(known.enacted().tailMap(now + 1).entrySet().stream()
                        .map(next -> GetNetworkResponse.EnactedLaw.newBuilder()
                                .setFromMillis(next.getKey())
                                .setChanged(next.getValue().toString())
                                .setLacking(KnownVersions.lacking(next.getValue())
                                        .map(why -> why.found() + "; " + why.remedy())
                                        .orElse(""))
                                .build())
                        .toList())
                .build());
    }

    @Override
    public CompletionStage<SubmitResponse> submit(SubmitRequest request) {
        return submit(Ids.bytes(request.getMessage()))
                .thenApply(receipt ->
                        SubmitResponse.newBuilder().setReceipt(receipt).build());
    }

    @Override
    public Source<SubmitAllResponse, NotUsed> submitAll(Source<SubmitAllRequest, NotUsed> requests) {
        return submitAll(requests, Optional::empty);
    }

    /** @param refusal why their caller may not make one more request now, if so: each message counts as one (GATE-25) */
    public Source<SubmitAllResponse, NotUsed> submitAll(
            Source<SubmitAllRequest, NotUsed> requests, Supplier<Optional<Problem>> refusal) {
        return transfers.bounded(submissions.submitAll(transfers.arriving(requests), refusal));
    }

    /** Every outcome that a submission can have. */
    public static List<String> submissionOutcomes() {
        return Submissions.OUTCOMES;
    }

    /** @param observer called with the outcome of each submission: {@code ACCEPTED} or the code of the refusal */
    public void observeSubmissions(Consumer<String> observer) {
        submissions.observe(observer);
    }

    /** @param durations gets the nanoseconds until the receipt or failure of each submission that passes the gateway's own checks */
    public void timeSubmissions(LongConsumer durations) {
        submissions.time(durations);
    }

    /** @param messagesPerSigner how many a second one identity may submit here (GATE-25); 0 for any number */
    public void limitSigners(int messagesPerSigner) {
        submissions.limit(messagesPerSigner);
    }

    /** What submissions wait for (GATE-28). */
    public void holdBack(Backpressure backpressure) {
        submissions.hold(backpressure);
    }

    /** How long messages of others wait now before they are taken. */
    public long waitMillis() {
        return submissions.waitMillis();
    }

    /** How many submissions are under way now. */
    public int submissionsInFlight() {
        return submissions.inFlight();
    }

    /** As the operator's acts come in, too: there is one way. */
    public CompletionStage<Receipt> submit(Bytes message) {
        return submissions.submit(message);
    }

    /** The nonce that a sender must use next with a process. */
    public CompletionStage<Long> nextNonce(ProcessId process, Identity sender) {
        return queries.nextNonce(process, sender);
    }

    @Override
    public CompletionStage<GetNonceResponse> getNonce(GetNonceRequest request) {
        return nextNonce(Ids.fromProto(request.getProcess()), new Identity(Ids.hash(request.getSender())))
                .thenApply(nonce ->
                        GetNonceResponse.newBuilder().setNextNonce(nonce).build());
    }

    @Override
    public CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest request) {
        return whereabouts.find(Ids.bytes(request.getMessage()));
    }

    @Override
    public CompletionStage<GetProcessResponse> getProcess(GetProcessRequest request) {
        return queries.state(Ids.fromProto(request.getProcess()), Message.class, Queries.rows(request))
                .thenApply(found -> GetProcessResponse.newBuilder()
                        .setHead(found.head())
                        .setType(found.domain().getDescriptorForType().getFullName())
                        .setState(found.domain().toByteString())
                        .setRows(found.rows())
                        .build());
    }

    /** The hash of genesis. */
    public Hash network() {
        return genesis.networkId();
    }

    public long nowMillis() {
        return clock.millis();
    }

    /** What programs answer, for edges that speak another protocol. */
    public Heights heights() {
        return heights;
    }

    public ConsoleApi console() {
        return console;
    }

    public ProgramAnswers programs() {
        return programs;
    }

    @Override
    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest request) {
        ProcessId program = Queries.idOf(ProgramRules.KIND, request.getProgram());
        return (request.getMessage().isEmpty()
                        ? programs.answer(program, request.getNumber())
                        : programs.answer(program, Ids.hash(request.getMessage())))
                .thenApply(answer -> GetAnswerResponse.newBuilder()
                        .setAnswer(toProto(answer))
                        .build());
    }

    private static NumberedAnswer toProto(ProgramAnswers.Numbered found) {
        Answer answer = found.answer();
        return NumberedAnswer.newBuilder()
                .setNumber(found.number())
                .setSlot(found.slot())
                .setTimestampMillis(found.timestampMillis())
                .setAnswer(ProgramAnswer.newBuilder()
                        .setGas(answer.gas())
                        .setFault(answer.fault())
                        .setUndone(answer.undone())
                        .setReply(Ids.bytes(answer.reply())))
                .build();
    }

    @Override
    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest request) {
        ProcessId program = Queries.idOf(ProgramRules.KIND, request.getProgram());
        return programs.list(program, request.getFrom(), request.getLimit(), request.getNewest())
                .thenCombine(
                        programs.standing(program),
                        (answers, now) -> ListAnswersResponse.newBuilder()
                                .addAllAnswers(answers.stream()
                                        .map(GatewayEndpoint::toProto)
                                        .toList())
                                .setAnswered(now.answered())
                                .build());
    }

    @Override
    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest request) {
        return programs.attempt(
                        Queries.idOf(ProgramRules.KIND, request.getProgram()), Ids.bytes(request.getMessageBytes()))
                .thenApply(reply -> TryMessageResponse.newBuilder()
                        .setReplyBytes(Ids.bytes(reply))
                        .build());
    }

    /** Sets the sources of {@link #getCertifiedState}. */
    public void serveStates(Function<GetCertifiedStateRequest, CompletionStage<GetCertifiedStateResponse>> sources) {
        states = sources;
    }

    @Override
    public CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return Problems.told(transfers.bounded(() -> states.apply(request)));
    }

    @Override
    public CompletionStage<GetProofResponse> getProof(GetProofRequest request) {
        ProcessId id = Ids.fromProto(request.getProcess());
        return log.prove(id, request.getTable(), Ids.bytes(request.getKey())).thenApply(proof -> {
            if (proof.isEmpty()) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT,
                        "the state of " + id.brief() + " has no table '" + request.getTable() + "'",
                        "name one of its fields that are tables, such as nonces or domain.locks");
            }
            return GetProofResponse.newBuilder().setProof(Ids.bytes(proof)).build();
        });
    }

    @Override
    public CompletionStage<GetAccountResponse> getAccount(GetAccountRequest request) {
        return state(
                owned(Kind.ACCOUNT, request.getOwner()),
                AccountState.class,
                found -> GetAccountResponse.newBuilder()
                        .setHead(found.head())
                        .setAccount(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetProjectResponse> getProject(GetProjectRequest request) {
        return state(
                Queries.idOf(Kind.PROJECT, request.getProject()),
                ProjectState.class,
                found -> GetProjectResponse.newBuilder()
                        .setHead(found.head())
                        .setProject(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetTaskResponse> getTask(GetTaskRequest request) {
        return state(
                Queries.idOf(Kind.TASK, request.getTask()),
                TaskState.class,
                found -> GetTaskResponse.newBuilder()
                        .setHead(found.head())
                        .setTask(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetModelResponse> getModel(GetModelRequest request) {
        return models.find(request.getProject(), request.getRound())
                .thenApply(
                        model -> GetModelResponse.newBuilder().setModel(model).build());
    }

    @Override
    public CompletionStage<ListModelsResponse> listModels(ListModelsRequest request) {
        return models.list(request.getProject())
                .thenApply(
                        all -> ListModelsResponse.newBuilder().addAllModels(all).build());
    }

    @Override
    public CompletionStage<ListParticipantsResponse> listParticipants(ListParticipantsRequest request) {
        return state(Queries.idOf(Kind.PROJECT, request.getProject()), ProjectState.class, found -> {
            var response = ListParticipantsResponse.newBuilder();
            for (var member : found.domain().getFounded().getRosterList()) {
                response.addParticipants(
                        Participant.newBuilder().setKey(member.getKey()).setMember(member.getValue()));
            }
            return response.build();
        });
    }

    @Override
    public CompletionStage<GetSolverResponse> getSolver(GetSolverRequest request) {
        return state(
                owned(Kind.SOLVER, request.getOwner()),
                SolverState.class,
                found -> GetSolverResponse.newBuilder()
                        .setHead(found.head())
                        .setSolver(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest request) {
        return state(
                owned(Kind.COORDINATOR, request.getOwner()),
                CoordinatorState.class,
                found -> GetCoordinatorResponse.newBuilder()
                        .setHead(found.head())
                        .setCoordinator(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest request) {
        ProcessId project = Queries.idOf(Kind.PROJECT, request.getProject());
        return state(
                queries.owned(Kind.AGGREGATOR, project.hash()),
                AggregatorState.class,
                found -> GetAggregatorResponse.newBuilder()
                        .setHead(found.head())
                        .setAggregator(found.domain())
                        .build());
    }

    @Override
    public CompletionStage<GetConstitutionResponse> getConstitution(GetConstitutionRequest request) {
        return state(
                constitution(genesis.networkId()),
                ConstitutionState.class,
                found -> GetConstitutionResponse.newBuilder()
                        .setHead(found.head())
                        .setConstitution(found.domain())
                        .build());
    }

    private ProcessId owned(Kind kind, ByteString owner) {
        return queries.owned(kind, Ids.hash(owner));
    }

    private <M extends Message, R> CompletionStage<R> state(
            ProcessId id, Class<M> type, Function<Queries.Found<M>, R> response) {
        return queries.state(id, type).thenApply(response);
    }

    @Override
    public Source<WatchResponse, NotUsed> watch(WatchRequest request) {
        return watches.bounded(log.watch(Ids.fromProto(request.getProcess()), slot(request.getFromSlot()))
                .map(entry ->
                        WatchResponse.newBuilder().setEntry(Ids.bytes(entry)).build()));
    }

    @Override
    public Source<ReadEntriesResponse, NotUsed> readEntries(ReadEntriesRequest request) {
        long most = most(request.getMaxEntries(), "entries");
        long mostBytes = most(request.getMaxBytes(), "bytes");
        ProcessId process = Ids.fromProto(request.getProcess());
        return transfers.bounded(log.entries(process, slot(request.getFromSlot()))
                .take(request.getCheckpointsOnly() ? Math.min(most, CheckpointEntries.MAX_ENTRIES) : most)
                .map(entry -> request.getCheckpointsOnly() ? CheckpointEntries.filter(process, entry) : entry)
                .statefulMap(
                        () -> 0L,
                        (before, entry) -> Pair.create(before + entry.size(), Pair.create(before, entry)),
                        all -> Optional.empty())
                .takeWhile(next -> next.first() < mostBytes)
                .map(Pair::second)
                .map(entry -> ReadEntriesResponse.newBuilder()
                        .setEntry(Ids.bytes(entry))
                        .build()));
    }

    private static long most(long asked, String what) {
        if (asked < 0) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    asked + " " + what + " are asked for",
                    "request a positive number, or 0 for all");
        }
        return asked == 0 ? Long.MAX_VALUE : asked;
    }

    private static long slot(long slot) {
        if (slot < 0) {
            throw Problem.of(Code.INVALID_ARGUMENT, "there is no slot " + slot, "count slots from 0");
        }
        return slot;
    }

    @Override
    public Source<ListProcessesResponse, NotUsed> listProcesses(ListProcessesRequest request) {
        return transfers.bounded(ProcessQuery.of(request).answer(log, console));
    }

    @Override
    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return console.listProjects(request);
    }

    /** Keeps the project index in a file, so that a restart reads only what changed. Call it before the first request. */
    public void keepProjectsIn(Path file) {
        console.projects().keepIn(file);
    }

    @Override
    public CompletionStage<PutBlobResponse> putBlob(Source<PutBlobRequest, NotUsed> chunks) {
        return Problems.told(transfers.bounded(() -> intake.put(transfers.arriving(chunks))));
    }

    @Override
    public Source<GetBlobResponse, NotUsed> getBlob(GetBlobRequest request) {
        return transfers.bounded(
                blobs.get(new BlobId(Ids.hash(request.getId())), request.getFirstByte(), request.getMaxBytes()));
    }

    @Override
    public CompletionStage<StatBlobResponse> statBlob(StatBlobRequest request) {
        return Problems.told(spread.stat(request));
    }

    @Override
    public CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest request) {
        return Problems.told(transfers.bounded(() -> outlines.of(request)));
    }

    @Override
    public CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest request) {
        return Problems.told(spread.list(request));
    }

    @Override
    public CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest request) {
        return Problems.told(intake.prolong(request));
    }

    @Override
    public CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest request) {
        return Problems.told(spread.release(request));
    }

    @Override
    public CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest request) {
        return Problems.told(transfers.bounded(() -> spread.repair(request)));
    }

    @Override
    public CompletionStage<ListMembersResponse> listMembers(ListMembersRequest request) {
        return members.get();
    }

    @Override
    public CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest request) {
        return spread.overlay(request);
    }

    @Override
    public CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest request) {
        return Problems.told(spread.route(request));
    }

    /** How many bytes a blob has, for edges that tell it before they send them. */
    public CompletionStage<Long> blobSize(BlobId id) {
        return blobHeader(id).thenApply(BlobTransfer.Header::size);
    }

    /** A blob's size, and whether caches may keep it. */
    public CompletionStage<BlobTransfer.Header> blobHeader(BlobId id) {
        return transfers.bounded(() -> blobs.header(id));
    }

    @Override
    public CompletionStage<InferResponse> infer(InferRequest request) {
        return inference.infer(request);
    }

    /** RETAIN-08: the retention time that clients are told. */
    public void announceRetention(Supplier<Duration> time) {
        retention = time;
    }

    /** Whether {@link #infer} answers. */
    public void allowFreeInference(boolean allowed) {
        inference.allowFree(allowed);
    }
}
