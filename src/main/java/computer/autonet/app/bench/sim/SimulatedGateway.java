package computer.autonet.app.bench.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Bytes;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The gateway calls that participants make, answered from a simulated ledger with one storage node. Subclasses supply the transport. */
public abstract class SimulatedGateway {
    private final SimulatedLedger<?> ledger;
    private final Map<Hash, byte[]> blobs;
    private final int chunkBytes;

    protected SimulatedGateway(SimulatedLedger<?> ledger, Map<Hash, byte[]> blobs, int chunkBytes) {
        this.ledger = ledger;
        this.blobs = blobs;
        this.chunkBytes = chunkBytes;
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

    protected Optional<Outcome> offer(ProcessId target, Input input) {
        return ledger.offer(target, input);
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
                                .map(bytes -> ReadEntriesResponse.newBuilder()
                                        .setEntry(bytes)
                                        .build()));
            }
            case "watch" -> {
                var watch = (WatchRequest) request;
                ProcessId process = Ids.fromProto(watch.getProcess());
                yield stream(
                        Optional.of(process),
                        i -> entry(process, watch.getFromSlot() + i)
                                .map(bytes -> WatchResponse.newBuilder()
                                        .setEntry(bytes)
                                        .build()));
            }
            case "listProcesses" -> {
                List<ProcessId> all = ledger.hosts.values().stream()
                        .filter(host -> !host.journal.isEmpty())
                        .map(host -> host.id)
                        .toList();
                yield stream(
                        Optional.empty(),
                        i -> i < all.size()
                                ? Optional.of(ListProcessesResponse.newBuilder()
                                        .setProcess(Ids.toProto(all.get(i)))
                                        .build())
                                : Optional.empty());
            }
            case "putBlob" -> call(request, () -> Optional.of(put((Iterable<?>) request)));
            case "getBlob" -> stream(Optional.empty(), i -> chunk((GetBlobRequest) request, i));
            default -> throw new UnsupportedOperationException("no participant asks for " + method);
        };
    }

    private GetNetworkResponse network() {
        return GetNetworkResponse.newBuilder()
                .setNetworkId(Ids.bytes(ledger.genesis.networkId()))
                .setName(ledger.genesis.name())
                .setTimeDivisor(ledger.genesis.timeDivisor())
                .setLaw(LawCodec.toProto(ledger.genesis.law()))
                .setTreasury(Ids.bytes(ledger.genesis.treasury().address()))
                .setNowMillis(ledger.nowMillis())
                .setGenesis(ByteString.copyFromUtf8(GenesisCodec.toJson(ledger.genesis)))
                .build();
    }

    private Optional<SubmitResponse> submit(SubmitRequest in) {
        Bytes raw = Ids.bytes(in.getMessage());
        MessageCodec.Parsed parsed = MessageCodec.parse(raw, ledger.genesis.networkId());
        if (parsed instanceof MessageCodec.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        var message = (MessageCodec.Accepted) parsed;
        ProcessId target = message.target(ledger.genesis.networkId());
        return offer(target, message.input()).flatMap(outcome -> receipt(target, outcome));
    }

    private Optional<SubmitResponse> receipt(ProcessId target, Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        if (outcome instanceof Outcome.Record) {
            var journal = ledger.host(target).journal;
            SimulatedProcess.Stored last = journal.get(journal.size() - 1);
            return Optional.of(response(Receipt.of(target, last.draft(), last.hash())));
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
        ProcessId process = Ids.fromProto(in.getProcess());
        long last = Kernel.lastNonce(ledger.host(process).state(), new Identity(Ids.hash(in.getSender())));
        return ledger.isDown(process)
                ? Optional.empty()
                : Optional.of(
                        GetNonceResponse.newBuilder().setNextNonce(last + 1).build());
    }

    private ProcessId owned(Kind kind, ByteString owner) {
        return ledger.owned(kind, Ids.hash(owner));
    }

    private <T> Optional<T> ask(ProcessId process, BiFunction<Head, Message, T> answer) {
        if (ledger.isDown(process)) {
            return Optional.empty();
        }
        ProcessState<?> state = ledger.host(process).state();
        Head head = Head.newBuilder()
                .setProcess(Ids.toProto(process))
                .setNextSlot(state.nextSlot())
                .setEntryHash(Ids.bytes(state.head()))
                .build();
        return Optional.of(answer.apply(head, KindCodec.of(process.kind()).stateToProto(state.domain())));
    }

    /** The journal answers even while the process is down. */
    private Optional<ByteString> entry(ProcessId process, long slot) {
        var journal = ledger.host(process).journal;
        return slot < journal.size()
                ? Optional.of(Ids.bytes(journal.get((int) slot).bytes()))
                : Optional.empty();
    }

    private PutBlobResponse put(Iterable<?> chunks) {
        ByteString all = ByteString.EMPTY;
        for (Object chunk : chunks) {
            all = all.concat(((PutBlobRequest) chunk).getChunk());
        }
        byte[] content = all.toByteArray();
        Hash id = Hash.digest(content);
        blobs.put(id, content);
        return PutBlobResponse.newBuilder()
                .setId(Ids.bytes(id))
                .setSize(all.size())
                .build();
    }

    private Optional<GetBlobResponse> chunk(GetBlobRequest in, int index) {
        byte[] content = blobs.get(Ids.hash(in.getId()));
        if (content == null) {
            throw Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_BLOB", "no node has it", "check the id");
        }
        long end = in.getMaxBytes() == 0 ? content.length : Math.min(content.length, in.getMaxBytes());
        long from = (long) index * chunkBytes;
        return index > 0 && from >= end
                ? Optional.empty()
                : Optional.of(GetBlobResponse.newBuilder()
                        .setSize(content.length)
                        .setChunk(UnsafeByteOperations.unsafeWrap(
                                content, (int) from, (int) Math.min(chunkBytes, end - from)))
                        .build());
    }
}
