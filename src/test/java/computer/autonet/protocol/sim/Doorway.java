package computer.autonet.protocol.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * What a machine's client reaches of a simulated network. Each call takes some time, and a few get lost on their way there or back; a
 * message may arrive twice.
 */
final class Doorway {
    private static final long POLL_MILLIS = 50;

    /** Whoever follows a log in which nothing happens looks less and less often, or three days would take an hour. */
    private static final long LONGEST_POLL_MILLIS = 5_000;

    private final World world;
    private final Map<Hash, byte[]> blobs;
    private final Machine.Run machine;

    private Doorway(World world, Map<Hash, byte[]> blobs, Machine.Run machine) {
        this.world = world;
        this.blobs = blobs;
        this.machine = machine;
    }

    static GatewayApi of(World world, Map<Hash, byte[]> blobs, Machine.Run machine) {
        var doorway = new Doorway(world, blobs, machine);
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> doorway.answer(method.getName(), arguments[0]));
    }

    private Object answer(String method, Object request) {
        return switch (method) {
            case "getNetwork" -> call(() -> Optional.of(network()));
            case "submit" -> call(() -> submit((SubmitRequest) request));
            case "getNonce" -> call(() -> nonce((GetNonceRequest) request));
            case "getProject" ->
                call(() -> ask(
                        Ids.fromProto(((GetProjectRequest) request).getProject()),
                        (head, state) -> GetProjectResponse.newBuilder()
                                .setHead(head)
                                .setProject((ProjectState) state)
                                .build()));
            case "getProcess" ->
                call(() -> ask(
                        Ids.fromProto(((GetProcessRequest) request).getProcess()),
                        (head, state) -> GetProcessResponse.newBuilder()
                                .setHead(head)
                                .setState(state.toByteString())
                                .build()));
            case "getAccount" ->
                call(() -> ask(
                        owned(Kind.ACCOUNT, ((GetAccountRequest) request).getOwner()),
                        (head, state) -> GetAccountResponse.newBuilder()
                                .setHead(head)
                                .setAccount((AccountState) state)
                                .build()));
            case "getSolver" ->
                call(() -> ask(
                        owned(Kind.SOLVER, ((GetSolverRequest) request).getOwner()),
                        (head, state) -> GetSolverResponse.newBuilder()
                                .setHead(head)
                                .setSolver((SolverState) state)
                                .build()));
            case "getCoordinator" ->
                call(() -> ask(
                        owned(Kind.COORDINATOR, ((GetCoordinatorRequest) request).getOwner()),
                        (head, state) -> GetCoordinatorResponse.newBuilder()
                                .setHead(head)
                                .setCoordinator((CoordinatorState) state)
                                .build()));
            case "readEntries" -> {
                var read = (ReadEntriesRequest) request;
                ProcessId process = Ids.fromProto(read.getProcess());
                yield stream(
                        false,
                        i -> entry(process, read.getFromSlot() + i)
                                .map(bytes -> ReadEntriesResponse.newBuilder()
                                        .setEntry(bytes)
                                        .build()));
            }
            case "watch" -> {
                var watch = (WatchRequest) request;
                ProcessId process = Ids.fromProto(watch.getProcess());
                yield stream(
                        true,
                        i -> entry(process, watch.getFromSlot() + i)
                                .map(bytes -> WatchResponse.newBuilder()
                                        .setEntry(bytes)
                                        .build()));
            }
            case "listProcesses" -> {
                List<ProcessId> all = world.hosts.values().stream()
                        .filter(host -> !host.journal.isEmpty())
                        .map(host -> host.id)
                        .toList();
                yield stream(
                        false,
                        i -> i < all.size()
                                ? Optional.of(ListProcessesResponse.newBuilder()
                                        .setProcess(Ids.toProto(all.get(i)))
                                        .build())
                                : Optional.empty());
            }
            case "putBlob" -> call(() -> Optional.of(put((Iterable<?>) request)));
            case "getBlob" ->
                stream(false, i -> i == 0 ? Optional.of(blob((GetBlobRequest) request)) : Optional.empty());
            default -> throw new UnsupportedOperationException("no participant asks for " + method);
        };
    }

    private long way() {
        return 1 + world.random.nextLong(40);
    }

    private static Problem unavailable() {
        return Problem.unavailable("the connection broke", "try again");
    }

    /** @param act what happens at the node; nothing if it cannot answer */
    private <T> CompletionStage<T> call(Supplier<Optional<T>> act) {
        var answer = new CompletableFuture<T>();
        machine.after(way()).execute(() -> {
            if (world.loses()) {
                if (world.chance(50)) {
                    answer.completeExceptionally(unavailable());
                }
                return;
            }
            try {
                act.get()
                        .filter(value -> !world.loses())
                        .ifPresent(value -> machine.after(way()).execute(() -> answer.complete(value)));
            } catch (Problem refusal) {
                machine.after(way()).execute(() -> answer.completeExceptionally(refusal));
            }
        });
        return answer;
    }

    private GetNetworkResponse network() {
        return GetNetworkResponse.newBuilder()
                .setNetworkId(Ids.bytes(world.genesis.networkId()))
                .setName(world.genesis.name())
                .setTimeDivisor(world.genesis.timeDivisor())
                .setLaw(LawCodec.toProto(world.genesis.law()))
                .setTreasury(Ids.bytes(world.genesis.treasury().address()))
                .setNowMillis(world.nowMillis())
                .setGenesis(ByteString.copyFromUtf8(GenesisCodec.toJson(world.genesis)))
                .build();
    }

    private Optional<SubmitResponse> submit(SubmitRequest in) {
        Bytes raw = Ids.bytes(in.getMessage());
        MessageCodec.Parsed parsed = MessageCodec.parse(raw, world.genesis.networkId());
        if (parsed instanceof MessageCodec.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        var message = (MessageCodec.Accepted) parsed;
        ProcessId target = message.target(world.genesis.networkId());
        if (world.loses()) {
            world.after(way(), () -> world.offer(target, message.input()));
        }
        return world.offer(target, message.input()).flatMap(outcome -> receipt(target, outcome));
    }

    private Optional<SubmitResponse> receipt(ProcessId target, Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        if (outcome instanceof Outcome.Record) {
            var journal = world.host(target).journal;
            Host.Stored last = journal.get(journal.size() - 1);
            return Optional.of(told(Receipt.of(target, last.draft(), last.hash())));
        }
        return outcome instanceof Outcome.Known known ? Optional.of(told(known.receipt())) : Optional.empty();
    }

    private static SubmitResponse told(Receipt receipt) {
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

    private boolean isDown(ProcessId process) {
        return world.nowMillis() < world.host(process).downUntilMillis;
    }

    private Optional<GetNonceResponse> nonce(GetNonceRequest in) {
        ProcessId process = Ids.fromProto(in.getProcess());
        long last = Kernel.lastNonce(world.host(process).state(), new Identity(Ids.hash(in.getSender())));
        return isDown(process)
                ? Optional.empty()
                : Optional.of(
                        GetNonceResponse.newBuilder().setNextNonce(last + 1).build());
    }

    private ProcessId owned(Kind kind, ByteString owner) {
        return world.owned(kind, Ids.hash(owner));
    }

    private <T> Optional<T> ask(ProcessId process, BiFunction<Head, Message, T> answer) {
        if (isDown(process)) {
            return Optional.empty();
        }
        ProcessState<?> state = world.host(process).state();
        Head head = Head.newBuilder()
                .setProcess(Ids.toProto(process))
                .setNextSlot(state.nextSlot())
                .setEntryHash(Ids.bytes(state.head()))
                .build();
        return Optional.of(answer.apply(head, KindCodec.of(process.kind()).stateToProto(state.domain())));
    }

    /** Of the journal, which answers also while nobody hosts the process. */
    private Optional<ByteString> entry(ProcessId process, long slot) {
        var journal = world.host(process).journal;
        return slot < journal.size()
                ? Optional.of(Ids.bytes(journal.get((int) slot).bytes()))
                : Optional.empty();
    }

    private PutBlobResponse put(Iterable<?> chunks) {
        ByteString all = ByteString.EMPTY;
        for (Object chunk : chunks) {
            all = all.concat(((PutBlobRequest) chunk).getChunk());
        }
        Hash id = Hash.digest(all.toByteArray());
        blobs.put(id, all.toByteArray());
        return PutBlobResponse.newBuilder()
                .setId(Ids.bytes(id))
                .setSize(all.size())
                .build();
    }

    private GetBlobResponse blob(GetBlobRequest in) {
        byte[] content = blobs.get(Ids.hash(in.getId()));
        if (content == null) {
            throw Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_BLOB", "no node has it", "check the id");
        }
        int most = in.getMaxBytes() == 0 ? content.length : (int) Math.min(content.length, in.getMaxBytes());
        return GetBlobResponse.newBuilder()
                .setChunk(ByteString.copyFrom(content, 0, most))
                .build();
    }

    /** @param live whether it goes on when there is nothing more yet */
    private <T> Flow.Publisher<T> stream(boolean live, IntFunction<Optional<T>> items) {
        return subscriber -> new Feed<T>(subscriber, live, items).begin();
    }

    /** A stream to one subscriber, which gets no more than it asks for. */
    private final class Feed<T> implements Flow.Subscription {
        private final Flow.Subscriber<? super T> subscriber;
        private final boolean live;
        private final IntFunction<Optional<T>> items;
        private long asked;
        private int next;
        private long lastMillis = world.nowMillis();
        private boolean looking;
        private boolean over;

        Feed(Flow.Subscriber<? super T> subscriber, boolean live, IntFunction<Optional<T>> items) {
            this.subscriber = subscriber;
            this.live = live;
            this.items = items;
        }

        void begin() {
            subscriber.onSubscribe(this);
        }

        @Override
        public void request(long more) {
            asked = asked + more < 0 ? Long.MAX_VALUE : asked + more;
            look(way());
        }

        @Override
        public void cancel() {
            over = true;
        }

        private void look(long millis) {
            if (!looking && !over) {
                looking = true;
                machine.after(millis).execute(this::send);
            }
        }

        private void send() {
            // What a subscriber asks for while it gets something is sent by this same loop.
            try {
                if (!over && world.loses() && (next == 0 || world.chance(2))) {
                    end(unavailable());
                }
                while (!over && asked > 0) {
                    Optional<T> item = items.apply(next);
                    if (item.isEmpty()) {
                        if (live) {
                            break;
                        }
                        over = true;
                        subscriber.onComplete();
                        return;
                    }
                    next++;
                    asked--;
                    lastMillis = world.nowMillis();
                    subscriber.onNext(item.get());
                }
            } catch (Problem refusal) {
                end(refusal);
            }
            looking = false;
            if (live && asked > 0) {
                long idleMillis = world.nowMillis() - lastMillis;
                look(Math.max(POLL_MILLIS, Math.min(LONGEST_POLL_MILLIS, idleMillis / 20)));
            }
        }

        private void end(Problem why) {
            over = true;
            subscriber.onError(why);
        }
    }
}
