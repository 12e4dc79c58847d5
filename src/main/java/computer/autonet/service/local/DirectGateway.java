package computer.autonet.service.local;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.CoordinatorState;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetCoordinatorResponse;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetProjectResponse;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetSolverResponse;
import computer.autonet.v1.Head;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.SolverState;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import io.grpc.Status;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The gateway calls that participants make, for a network inside this JVM whose law never changes. It checks no signatures or
 * quotas, so it must not serve outsiders. Subclasses supply the processes, the blobs and the transport.
 */
public abstract class DirectGateway {
    private final Genesis genesis;
    private Optional<Function<GetCertifiedStateRequest, GetCertifiedStateResponse>> states = Optional.empty();
    private final DirectListing listing = new DirectListing(this::changes, this::state);

    protected DirectGateway(Genesis genesis) {
        this.genesis = genesis;
    }

    /**
     * Carries a request to the node and its answer back.
     *
     * @param request a message, or the messages of an upload
     * @param act runs at the node; it is empty if the node cannot answer, and refuses by throwing a {@link Problem}
     */
    protected abstract <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act);

    /**
     * Streams items by index.
     *
     * @param watched the process whose new entries extend the stream; without one, it ends at the first missing item
     */
    protected abstract <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items);

    protected abstract long nowMillis();

    /** Has the process decide on an input, and record it if accepted; empty if the process is down. */
    protected abstract Optional<Outcome> offer(ProcessId target, Input input);

    /** Empty if the process is down. */
    protected abstract Optional<ProcessState<?>> state(ProcessId process);

    /** The stored bytes of an entry; empty beyond the end of the log. */
    protected abstract Optional<Bytes> entry(ProcessId process, long slot);

    protected abstract Hash entryHash(ProcessId process, long slot);

    /** The logs that have grown since a cursor. */
    protected abstract Changes changes(Bytes cursor);

    protected abstract Hash store(ByteString blob);

    /** Empty beyond the last chunk. An empty blob has one chunk. */
    protected abstract Optional<GetBlobResponse> chunk(GetBlobRequest request, int index);

    protected static Problem noSuchBlob() {
        return Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_BLOB", "no node has it", "check the id");
    }

    /** Sets the sources of certified states. Without any, participants replay the logs. */
    public final void serveStates(Function<GetCertifiedStateRequest, GetCertifiedStateResponse> sources) {
        states = Optional.of(sources);
    }

    public final GatewayApi api() {
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> answer(method.getName(), arguments[0]));
    }

    private Object answer(String method, Object request) {
        return switch (method) {
            case "getNetwork" -> call(request, () -> Optional.of(network()));
            case "getOverlay" -> call(request, () -> Optional.of(GetOverlayResponse.getDefaultInstance()));
            case "submit" -> call(request, () -> submit((SubmitRequest) request));
            case "getCertifiedState" ->
                states.isEmpty()
                        ? CompletableFuture.completedFuture(GetCertifiedStateResponse.getDefaultInstance())
                        : call(request, () -> states.map(sources -> sources.apply((GetCertifiedStateRequest) request)));
            case "getNonce" -> call(request, () -> nonce((GetNonceRequest) request));
            case "getProject" ->
                call(
                        request,
                        () -> ask(
                                Ids.fromProto(((GetProjectRequest) request).getProject()),
                                (head, state) -> GetProjectResponse.newBuilder()
                                        .setHead(head)
                                        .setProject((ProjectState) state)
                                        .build()));
            case "getProcess" ->
                call(
                        request,
                        () -> ask(
                                Ids.fromProto(((GetProcessRequest) request).getProcess()),
                                (head, state) -> GetProcessResponse.newBuilder()
                                        .setHead(head)
                                        .setState(state.toByteString())
                                        .build()));
            case "getAccount" ->
                call(
                        request,
                        () -> ask(
                                owned(Kind.ACCOUNT, ((GetAccountRequest) request).getOwner()),
                                (head, state) -> GetAccountResponse.newBuilder()
                                        .setHead(head)
                                        .setAccount((AccountState) state)
                                        .build()));
            case "getSolver" ->
                call(
                        request,
                        () -> ask(
                                owned(Kind.SOLVER, ((GetSolverRequest) request).getOwner()),
                                (head, state) -> GetSolverResponse.newBuilder()
                                        .setHead(head)
                                        .setSolver((SolverState) state)
                                        .build()));
            case "getCoordinator" ->
                call(
                        request,
                        () -> ask(
                                owned(Kind.COORDINATOR, ((GetCoordinatorRequest) request).getOwner()),
                                (head, state) -> GetCoordinatorResponse.newBuilder()
                                        .setHead(head)
                                        .setCoordinator((CoordinatorState) state)
                                        .build()));
            case "readEntries" -> {
                var read = (ReadEntriesRequest) request;
                ProcessId process = Ids.fromProto(read.getProcess());
                yield stream(
                        Optional.empty(),
                        i -> entry(process, read.getFromSlot() + i)
                                .filter(bytes -> read.getMaxEntries() == 0 || i < read.getMaxEntries())
                                .map(bytes -> ReadEntriesResponse.newBuilder()
                                        .setEntry(Ids.bytes(bytes))
                                        .build()));
            }
            case "watch" -> {
                var watch = (WatchRequest) request;
                ProcessId process = Ids.fromProto(watch.getProcess());
                yield stream(
                        Optional.of(process),
                        i -> entry(process, watch.getFromSlot() + i)
                                .map(bytes -> WatchResponse.newBuilder()
                                        .setEntry(Ids.bytes(bytes))
                                        .build()));
            }
            case "listProcesses" -> {
                List<ListProcessesResponse> rows = listing.answer((ListProcessesRequest) request);
                yield stream(Optional.empty(), i -> i < rows.size() ? Optional.of(rows.get(i)) : Optional.empty());
            }
            case "putBlob" -> call(request, () -> Optional.of(put((Iterable<?>) request)));
            case "getBlob" -> stream(Optional.empty(), i -> chunk((GetBlobRequest) request, i));
            default -> throw new UnsupportedOperationException("no participant asks for " + method);
        };
    }

    private GetNetworkResponse network() {
        return GetNetworkResponse.newBuilder()
                .setNetworkId(Ids.bytes(genesis.networkId()))
                .setName(genesis.name())
                .setTimeDivisor(genesis.timeDivisor())
                .setLaw(LawCodec.toProto(genesis.law()))
                .setTreasury(Ids.bytes(genesis.treasury().address()))
                .setNowMillis(nowMillis())
                .setGenesis(ByteString.copyFromUtf8(GenesisCodec.toJson(genesis)))
                .build();
    }

    private Optional<SubmitResponse> submit(SubmitRequest in) {
        Bytes raw = Ids.bytes(in.getMessage());
        MessageCodec.Parsed parsed = MessageCodec.parse(raw, genesis.networkId());
        if (parsed instanceof MessageCodec.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        var message = (MessageCodec.Accepted) parsed;
        ProcessId target = message.target(genesis.networkId());
        return offer(target, message.input()).flatMap(outcome -> receipt(target, outcome));
    }

    private Optional<SubmitResponse> receipt(ProcessId target, Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        if (outcome instanceof Outcome.Record own) {
            return Optional.of(response(Receipt.of(
                    target, own.draft(), entryHash(target, own.draft().slot()))));
        }
        return outcome instanceof Outcome.Known known ? Optional.of(response(known.receipt())) : Optional.empty();
    }

    private static SubmitResponse response(Receipt receipt) {
        return SubmitResponse.newBuilder()
                .setReceipt(computer.autonet.v1.Receipt.newBuilder()
                        .setProcess(Ids.toProto(receipt.process()))
                        .setSlot(receipt.slot())
                        .setTimestampMillis(receipt.timestampMillis())
                        .setEntryHash(Ids.bytes(receipt.entryHash()))
                        .addAllCreated(
                                receipt.created().stream().map(Ids::toProto).toList()))
                .build();
    }

    private Optional<GetNonceResponse> nonce(GetNonceRequest in) {
        var sender = new Identity(Ids.hash(in.getSender()));
        return state(Ids.fromProto(in.getProcess()))
                .map(state -> GetNonceResponse.newBuilder()
                        .setNextNonce(Kernel.lastNonce(state, sender) + 1)
                        .build());
    }

    private ProcessId owned(Kind kind, ByteString owner) {
        return ProcessId.owned(kind, genesis.networkId(), Ids.hash(owner));
    }

    private <T> Optional<T> ask(ProcessId process, BiFunction<Head, Message, T> answer) {
        return state(process).map(state -> {
            Head head = Head.newBuilder()
                    .setProcess(Ids.toProto(process))
                    .setNextSlot(state.nextSlot())
                    .setEntryHash(Ids.bytes(state.head()))
                    .build();
            return answer.apply(head, KindCodec.of(process.kind()).stateToProto(state.domain()));
        });
    }

    private PutBlobResponse put(Iterable<?> chunks) {
        ByteString all = ByteString.EMPTY;
        for (Object chunk : chunks) {
            all = all.concat(((PutBlobRequest) chunk).getChunk());
        }
        return PutBlobResponse.newBuilder()
                .setId(Ids.bytes(store(all)))
                .setSize(all.size())
                .build();
    }
}
