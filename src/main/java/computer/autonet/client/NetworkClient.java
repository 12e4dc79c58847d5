package computer.autonet.client;

import com.google.protobuf.Message;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.CourtDockets;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.StateProof;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetProofRequest;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.Head;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.SubmitRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client of a network through a gateway: within a node its own ({@link NodeGateway}), elsewhere one reached over gRPC ({@link
 * RemoteGateway}). Nothing here blocks; stages fail with {@link RefusedException} or {@link UnreachableException}.
 *
 * <p>With a {@link Verification} that has a checkpoint, reads of states, logs, short ids and the law are proved (docs/spec/proofs.md).
 * {@link #at} and {@link #live} give other views of the same connection.
 */
public final class NetworkClient {
    /** Lanes of acts that are remembered with their nonces; an idle one costs one question when it is forgotten. */
    private static final int MAX_QUEUES = 4_096;

    /** Longer than a question is repeated, and than clocks differ. */
    private static final long QUESTION_LIFE_MILLIS = 5 * 60 * 1000;

    private record QueueKey(ProcessId target, Identity sender) {}

    private final GatewayApi gateway;
    private final Witness witness;
    private final Timer timer;
    private final BlobCalls blobs;
    public final CourtDockets dockets = new CourtDockets();
    private final Map<QueueKey, ActQueue> queues = new LinkedHashMap<>(16, 0.75f, true);
    private volatile @Nullable LawInForce law;
    volatile @Nullable Consumer<computer.autonet.protocol.message.Message> beforeSending;

    /** The view without proofs. It holds the nonces of all views. */
    private final NetworkClient live;

    private final Retries reads;
    private final Map<Freshness, NetworkClient> views = new ConcurrentHashMap<>();
    final NetworkDescription description;
    final ProofContext proofContext;

    public NetworkClient(GatewayApi gateway) {
        this(gateway, Witness.NONE);
    }

    /** @param witness hears what is shown of the logs that are followed here */
    public NetworkClient(GatewayApi gateway, Witness witness) {
        this(gateway, witness, Timer.MACHINE);
    }

    /** @param timer by which it waits, and whoever works with it */
    public NetworkClient(GatewayApi gateway, Witness witness, Timer timer) {
        this(Verification.NONE, gateway, witness, timer);
    }

    /** A client of a gateway that is not trusted. With a checkpoint, it reads at {@link Freshness#NEXT}. */
    public NetworkClient(GatewayApi gateway, Witness witness, Timer timer, Verification verification) {
        this(new NetworkClient(verification, gateway, witness, timer), Freshness.NEXT);
    }

    private NetworkClient(Verification verification, GatewayApi gateway, Witness witness, Timer timer) {
        this.gateway = gateway;
        this.witness = witness;
        this.timer = timer;
        this.blobs = new BlobCalls(gateway, timer, ByteBudget.JVM);
        this.live = this;
        this.reads = Retries.CALL;
        this.description = new NetworkDescription(gateway, timer, verification);
        this.proofContext = new ProofContext(this, verification);
    }

    private NetworkClient(NetworkClient live, Freshness freshness) {
        this.witness = live.witness;
        this.timer = live.timer;
        this.blobs = live.blobs;
        this.live = live;
        this.description = live.description;
        this.proofContext = live.proofContext;
        this.gateway = proofContext.gateway(freshness);
        this.reads = verifies() ? Retries.NONE : Retries.CALL;
    }

    /** Whether it has a checkpoint to prove answers against. Without one, all views are the same and believe the gateway. */
    public boolean verifies() {
        return proofContext.verifies();
    }

    /** The view whose reads are proved with this freshness. */
    public NetworkClient at(Freshness freshness) {
        return verifies() ? live.views.computeIfAbsent(freshness, any -> new NetworkClient(live, freshness)) : this;
    }

    /** The view that returns the gateway's answers at once and unproved. */
    public Unverified<NetworkClient> live() {
        return Unverified.of(verifies() ? live : this);
    }

    /** The calls of this view. Even in a proved view, only those of PROOF-01 are checked. */
    public GatewayApi gateway() {
        return gateway;
    }

    /** Proves single facts, entries and receipts, also for a live view. */
    public Proofs proofs() {
        return new Proofs(this);
    }

    /** The error GATEWAY_LIED, for a check of the caller's own; {@code what} continues "gateway NAME". */
    public RefusedException lie(String what) {
        return proofContext.verification.lie(what);
    }

    /** With a {@link Verification}, throws CLOCK_SKEW if the gateway's time is over ten minutes ahead of this machine's; with proofs, also if it is that far behind. */
    public void requireClock(long networkMillis) {
        description.requireClock(networkMillis);
    }

    public Timer timer() {
        return timer;
    }

    /** Asked once, and again when the clocks turn out to differ. */
    public CompletionStage<NetworkInfo> network() {
        return description.network();
    }

    /**
     * The law in force (LAW-09); asked again when another may be.
     *
     * @throws computer.autonet.codec.UnknownVersionException in the stage, if this program lacks its rules or constitution
     */
    public CompletionStage<Law> law() {
        LawInForce heard = law;
        long now = timer.millis();
        return heard != null && now < heard.untilMillis()
                ? CompletableFuture.completedFuture(heard.law())
                : ask("law", () -> gateway.getNetwork(GetNetworkRequest.getDefaultInstance()))
                        .thenApply(response -> {
                            LawInForce next = LawInForce.of(response, now);
                            law = next;
                            return next.law();
                        });
    }

    /** What the network began with, from which every state follows; asked once. */
    public CompletionStage<Genesis> genesis() {
        return description.genesis();
    }

    /** The network's clock is asked for again before it is needed next. */
    public void forgetClock() {
        description.forgetClock();
    }

    /**
     * Signs a command and hands it in (WORK-01). Acts of one key for one process are sent one after the other. The same
     * signed bytes are sent again while the transport fails, and the process applies them once.
     *
     * @return where the act stands in the process's log
     */
    public CompletionStage<Receipt> submit(SigningKey key, ProcessId target, Command command) {
        return submit(key, target, command, new Intent());
    }

    /** Submits one of an intent's alternatives, after the previous one was refused. */
    public CompletionStage<Receipt> submit(SigningKey key, ProcessId target, Command command, Intent intent) {
        return NewWork.isCreatedBy(command)
                ? requireCurrentRules()
                        .thenCompose(allowed -> live.queue(key, target).submit(command, intent))
                : live.queue(key, target).submit(command, intent);
    }

    /**
     * Fails with RULES_OUTDATED if the network's rules are too old for a new project, market, court or deployment (LAW-10). {@link
     * #submit} checks this itself; call it earlier to refuse before an upload. A network inside this process is exempt, because a
     * resumed demo or training keeps the rules of its genesis.
     */
    public CompletionStage<Void> requireCurrentRules() {
        return live.gateway instanceof RemoteGateway
                ? live.law().thenAccept(NewWork::requireRules)
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Makes the key's next command for a process an alternative to messages from a {@linkplain #beforeSending write-ahead log}.
     *
     * @param attempts all that were sent with the latest nonce
     */
    public void resume(SigningKey key, ProcessId target, List<Intent.Attempt> attempts) {
        live.queue(key, target).resume(attempts);
    }

    /** From now on a payment takes another nonce only if a checkpoint, verified from this one, shows that its first was used. */
    public void trustCheckpoint(Hash id) {
        proofContext.collisionCheckpoint = id;
    }

    /** Whether a command waits for a checkpoint, or did within this period. That wait has its own limit. */
    public boolean awaitedCheckpointWithin(Duration period) {
        return proofContext.waits.anyWithin(period);
    }

    /** Passes each signed command to a write-ahead log. If that throws, the command is not sent. */
    public void beforeSending(Consumer<computer.autonet.protocol.message.Message> log) {
        live.beforeSending = log;
    }

    /** Hands in a data item of another protocol; it can be sent again, since it counts once. */
    public CompletionStage<Receipt> submit(DataItem item) {
        var request =
                SubmitRequest.newBuilder().setMessage(Ids.bytes(item.raw())).build();
        return network().thenCompose(info -> {
            MessageCodec.Parsed parsed = MessageCodec.parse(item.raw(), info.id());
            if (parsed instanceof MessageCodec.Refused refused) {
                Refusal why = refused.refusal();
                throw new RefusedException(why.code().name(), why.detail(), why.remedy());
            }
            var message = (MessageCodec.Accepted) parsed;
            ProcessId target = message.target(info.id());
            return Retries.CALL
                    .run(timer, "sending a message", () -> gateway.submit(request))
                    .thenApply(response -> proofContext.received(
                            ActQueue.receipt(response, target), message.input().id()));
        });
    }

    private synchronized ActQueue queue(SigningKey key, ProcessId target) {
        if (queues.size() >= MAX_QUEUES) {
            queues.values().removeIf(ActQueue::idle);
        }
        return queues.computeIfAbsent(
                new QueueKey(target, key.identity()), k -> new ActQueue(gateway, this, key, target));
    }

    /** The whole state of a process, if it is of that type; one that nobody has founded is of another. */
    public <S> CompletionStage<Optional<S>> state(ProcessId process, Class<S> type) {
        return process(process, 0, 0).thenApply(seen -> decode(process, type, seen.state()));
    }

    public static <S> Optional<S> decode(ProcessId process, Class<S> type, Message state) {
        return Optional.of(KindCodec.of(process.kind()).stateFromProto(state))
                .filter(type::isInstance)
                .map(type::cast);
    }

    /**
     * A process of whatever kind, as the message of its state.
     *
     * @param fromRow first row of its tables to return, and {@code maxRows} how many; 0 for as many as the node gives
     */
    public CompletionStage<Observed<Message>> process(ProcessId process, int fromRow, int maxRows) {
        var request = GetProcessRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromRow(fromRow)
                .setMaxRows(maxRows)
                .build();
        return ask(
                "process",
                () -> gateway.getProcess(request)
                        .thenApply(r -> new Observed<>(
                                StateCodec.domain(process.kind(), Ids.bytes(r.getState())),
                                r.getHead().getNextSlot())));
    }

    public CompletionStage<Observed<ProjectState>> project(ProcessId project) {
        var request =
                GetProjectRequest.newBuilder().setProject(Ids.toProto(project)).build();
        return ask(
                "project",
                () -> gateway.getProject(request)
                        .thenApply(r -> observed(ProjectState.class, Kind.PROJECT, r.getProject(), r.getHead())));
    }

    public CompletionStage<Observed<TaskState>> task(ProcessId task) {
        var request = GetTaskRequest.newBuilder().setTask(Ids.toProto(task)).build();
        return ask(
                "task",
                () -> gateway.getTask(request)
                        .thenApply(r -> observed(TaskState.class, Kind.TASK, r.getTask(), r.getHead())));
    }

    /** The account of an identity by its address, or the escrow of a process by its hash. */
    public CompletionStage<Observed<AccountState>> account(Hash owner) {
        var request = GetAccountRequest.newBuilder().setOwner(Ids.bytes(owner)).build();
        return ask(
                "account",
                () -> gateway.getAccount(request)
                        .thenApply(r -> observed(AccountState.class, Kind.ACCOUNT, r.getAccount(), r.getHead())));
    }

    /**
     * Shows a process's state to whoever knows its root, and what one table of it has under a key.
     *
     * @param table such as {@code domain.locks}; empty: none of them
     * @throws computer.autonet.codec.CodecException in the stage, if the node answers with something else
     */
    public CompletionStage<StateProof> proof(ProcessId process, String table, Bytes key) {
        var request = GetProofRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setTable(table)
                .setKey(Ids.bytes(key))
                .build();
        return ask("proof", () -> gateway.getProof(request).thenApply(r -> StateProof.decode(Ids.bytes(r.getProof()))));
    }

    /** A part of a validator's snapshot, which the caller must check against a checkpoint. */
    public CompletionStage<GetCertifiedStateResponse> certifiedState(GetCertifiedStateRequest request) {
        return live.ask("certified state", () -> gateway.getCertifiedState(request));
    }

    public CompletionStage<Observed<SolverState>> solver(Identity owner) {
        var request = GetSolverRequest.newBuilder()
                .setOwner(Ids.bytes(owner.address()))
                .build();
        return ask(
                "solver",
                () -> gateway.getSolver(request)
                        .thenApply(r -> observed(SolverState.class, Kind.SOLVER, r.getSolver(), r.getHead())));
    }

    public CompletionStage<Observed<CoordinatorState>> coordinator(Identity owner) {
        var request = GetCoordinatorRequest.newBuilder()
                .setOwner(Ids.bytes(owner.address()))
                .build();
        return ask(
                "coordinator",
                () -> gateway.getCoordinator(request)
                        .thenApply(r ->
                                observed(CoordinatorState.class, Kind.COORDINATOR, r.getCoordinator(), r.getHead())));
    }

    public CompletionStage<Observed<AggregatorState>> aggregator(ProcessId project) {
        var request = GetAggregatorRequest.newBuilder()
                .setProject(Ids.toProto(project))
                .build();
        return ask(
                "aggregator",
                () -> gateway.getAggregator(request)
                        .thenApply(
                                r -> observed(AggregatorState.class, Kind.AGGREGATOR, r.getAggregator(), r.getHead())));
    }

    public CompletionStage<Observed<CommitteeState>> committee() {
        return network()
                .thenCompose(info -> process(ProcessId.committee(info.id()), 0, 0))
                .thenApply(seen -> new Observed<>(
                        (CommitteeState) KindCodec.of(Kind.COMMITTEE).stateFromProto(seen.state()), seen.nextSlot()));
    }

    /** HOST:PORT of the node that runs with this key, if one does (GATE-22). */
    public CompletionStage<Optional<String>> node(SigningKey key) {
        return description
                .forSigning()
                .thenCompose(info -> {
                    var request = FindIdentityRequest.newBuilder()
                            .setMessage(Ids.bytes(MessageCodec.signFindIdentity(
                                    key, info.id(), info.nowMillis() + QUESTION_LIFE_MILLIS)))
                            .build();
                    return live.ask("node that has a key", () -> gateway.findIdentity(request));
                })
                .thenApply(found -> Optional.of(found.getNode()).filter(node -> !node.isEmpty()));
    }

    private <T> CompletionStage<T> ask(String what, Supplier<CompletionStage<T>> call) {
        return reads.run(timer, "asking for the " + what, call);
    }

    private static <S> Observed<S> observed(Class<S> type, Kind kind, Message state, Head head) {
        return new Observed<>(type.cast(KindCodec.of(kind).stateFromProto(state)), head.getNextSlot());
    }

    /**
     * Reads the entries of a log that stand now, in order, with their hashes checked.
     *
     * @param fromSlot the first that is missing; asked again when the connection broke in between
     * @param consumer may get an entry twice
     */
    public CompletionStage<Void> entries(ProcessId process, LongSupplier fromSlot, Consumer<SealedEntry> consumer) {
        return reads.read(
                        timer,
                        "reading the log of " + process.brief(),
                        () -> gateway.readEntries(ReadEntriesRequest.newBuilder()
                                .setProcess(Ids.toProto(process))
                                .setFromSlot(fromSlot.getAsLong())
                                .build()),
                        () -> true,
                        (all, next) -> {
                            SealedEntry entry = EntryCodec.read(process, Ids.bytes(next.getEntry()));
                            witness.shown(entry);
                            consumer.accept(entry);
                            return all;
                        })
                .thenAccept(all -> {});
    }

    /** Every process that has a log. The answer grows with the network's age, so poll {@link #changes} instead. */
    public CompletionStage<List<ProcessId>> processes() {
        return ids(ListProcessesRequest.newBuilder());
    }

    /** The processes of one kind. */
    public CompletionStage<List<ProcessId>> processes(Kind kind) {
        return processes(kind, "");
    }

    /** The processes of one kind whose hash starts with these lower-case hexadecimal digits. */
    public CompletionStage<List<ProcessId>> processes(Kind kind, String hexPrefix) {
        return ids(ListProcessesRequest.newBuilder().addKinds(kind.number()).setIdPrefix(hexPrefix));
    }

    /** The processes of any kind whose hash starts with these lower-case hexadecimal digits. */
    public CompletionStage<List<ProcessId>> processes(String hexPrefix) {
        return ids(ListProcessesRequest.newBuilder().setIdPrefix(hexPrefix));
    }

    /** Every process, with a number that changes when its log grows, or with 0 (GATE-30). */
    public CompletionStage<Map<ProcessId, Long>> revisions() {
        return list(ListProcessesRequest.newBuilder().setWithRevisions(true)).thenApply(Changes::revisions);
    }

    /**
     * The logs that have grown since a cursor (GATE-40).
     *
     * @param cursor of an earlier answer; {@link Bytes#EMPTY} lists all logs
     * @param kinds none for all
     */
    public CompletionStage<Changes> changes(Bytes cursor, Kind... kinds) {
        return list(ListProcessesRequest.newBuilder()
                .setWithRevisions(true)
                .setWithCursor(true)
                .setSince(Ids.bytes(cursor))
                .addAllKinds(Stream.of(kinds).map(Kind::number).toList()));
    }

    /** A cursor for the changes from now on. */
    public CompletionStage<Bytes> changeCursor() {
        return list(ListProcessesRequest.newBuilder().setCursorOnly(true)).thenApply(Changes::cursor);
    }

    /**
     * The projects that are not complete, and the complete ones whose roster still has one of these members (GATE-41). The answer
     * may include other projects; that of an earlier gateway has all.
     */
    public CompletionStage<List<ProcessId>> openProjects(Collection<Identity> members) {
        return ids(ListProcessesRequest.newBuilder()
                .addKinds(Kind.PROJECT.number())
                .setOpenProjects(true)
                .addAllMembers(members.stream()
                        .map(member -> Ids.bytes(member.address()))
                        .toList()));
    }

    /** The markets with a funded tab or a provider that is not away (MARKET-21). The answer may include others; that of an earlier gateway has all. */
    public CompletionStage<List<ProcessId>> openMarkets() {
        return ids(ListProcessesRequest.newBuilder()
                .addKinds(MarketRules.KIND.number())
                .setOpenMarkets(true));
    }

    private CompletionStage<List<ProcessId>> ids(ListProcessesRequest.Builder request) {
        return list(request)
                .thenApply(listed -> new ArrayList<>(listed.revisions().keySet()));
    }

    private CompletionStage<Changes> list(ListProcessesRequest.Builder request) {
        ListProcessesRequest built = request.build();
        return ListingReader.read(gateway, timer, VerifyingGateway.isProved(built) ? reads : Retries.CALL, built);
    }

    /** Entries of a log as they are stored, from a slot on: so many, or fewer if they have so many bytes or no more stand now. */
    public CompletionStage<List<Bytes>> stored(ProcessId process, long fromSlot, int most, int mostBytes) {
        return stored(process, fromSlot, most, mostBytes, false);
    }

    /** @param checkpointsOnly lets the node return an entry empty if it neither proposes nor completes a checkpoint */
    public CompletionStage<List<Bytes>> stored(
            ProcessId process, long fromSlot, int most, int mostBytes, boolean checkpointsOnly) {
        var request = ReadEntriesRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromSlot(fromSlot)
                .setMaxEntries(most)
                .setMaxBytes(mostBytes)
                .setCheckpointsOnly(checkpointsOnly)
                .build();
        return reads.read(
                timer,
                "reading the log of " + process.brief(),
                () -> gateway.readEntries(request),
                ArrayList::new,
                (all, next) -> {
                    all.add(Ids.bytes(next.getEntry()));
                    return all;
                });
    }

    /**
     * Follows a log from a slot on, each entry exactly once and in order (WORK-03).
     *
     * @param consumer called for one entry at a time; keep it short
     */
    public Subscription watch(ProcessId process, long fromSlot, Consumer<SealedEntry> consumer) {
        return watch(process, fromSlot, consumer, () -> {});
    }

    /**
     * Like {@link #watch(ProcessId, long, Consumer)}, for one who can ask as well.
     *
     * @param blind runs at every attempt to connect that failed: meanwhile entries may have been recorded unheard
     */
    public Subscription watch(ProcessId process, long fromSlot, Consumer<SealedEntry> consumer, Runnable blind) {
        var watch = new Subscription(
                gateway,
                timer,
                process,
                fromSlot,
                entry -> {
                    witness.shown(entry);
                    consumer.accept(entry);
                },
                blind);
        witness.opened(process, fromSlot);
        var unused = watch.ended().whenComplete((over, failure) -> witness.closed(process, fromSlot));
        watch.connect();
        return watch;
    }

    /**
     * Stores bytes; the stage completes when the network keeps them (WORK-04). The array must not change until then.
     *
     * @param owner for whose account they are kept (BLOB-08)
     */
    public CompletionStage<BlobId> putBlob(SigningKey owner, byte[] content) {
        return putBlob(owner, Wish.of(content), content);
    }

    /** The same under a mandate, or spread over nodes. */
    public CompletionStage<BlobId> putBlob(SigningKey signer, Wish wish, byte[] content) {
        return description
                .forSigning()
                .thenCompose(info ->
                        blobs.put(wish.blob(), StorageCodec.sign(signer, info.id(), wish, info.nowMillis()), content));
    }

    /** How long a new project's data, updates and intermediate models are kept after its settlement; empty if for ever (RETAIN-08). */
    public CompletionStage<Optional<Duration>> blobRetention() {
        return network()
                .thenApply(info -> Optional.of(description.blobRetentionMillis())
                        .filter(millis -> millis > 0)
                        .map(Duration::ofMillis));
    }

    /** Erasure coding for models and frozen bases. */
    public ModelDispersal dispersal() {
        return new ModelDispersal(this, gateway);
    }

    /** Stores bytes that somebody else should have stored: they are sent only if the network lacks them. Only an upload prevents pruning. */
    public CompletionStage<BlobId> ensureBlob(SigningKey owner, byte[] content) {
        BlobId id = BlobId.of(content);
        return blobs.has(id)
                .thenCompose(there -> there ? CompletableFuture.completedFuture(id) : putBlob(owner, content));
    }

    /** The bytes of that name, verified (WORK-04); the caller owns the array. */
    public CompletionStage<byte[]> getBlob(BlobId id) {
        return getBlob(id, BlobCalls.MAX_SIZE);
    }

    /** The same, or nothing if the network does not have it, or not whole. Fails where it is only too busy to say. */
    public CompletionStage<Optional<byte[]>> findBlob(BlobId id) {
        return getBlob(id).thenApply(Optional::of).exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            return cause instanceof RefusedException refused && !refused.is(Code.FULL)
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : CompletableFuture.failedFuture(cause);
        });
    }

    /** The same of a blob that must not have more than so many bytes; a larger one is refused with TOO_LARGE. */
    public CompletionStage<byte[]> getBlob(BlobId id, long most) {
        return readBlob(id, most, Runnable::run, content -> content);
    }

    /**
     * What the bytes of that name say. Programs that read many large blobs at once run out of memory, so they are read in turn
     * (WORK-22).
     *
     * @param most as in {@link #getBlob(BlobId, long)}
     * @param executor where {@code decode} runs
     * @param decode reads no other blob; the stage fails with what it throws
     */
    public <T> CompletionStage<T> readBlob(BlobId id, long most, Executor executor, Function<byte[], T> decode) {
        return blobs.get(id, most, executor, decode);
    }
}
