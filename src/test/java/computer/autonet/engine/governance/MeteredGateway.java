package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.service.local.DirectGateway;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** A gateway and clock over a {@link KernelNetwork} that answer on the caller's thread, and count what they return. */
class MeteredGateway extends DirectGateway implements Timer {
    long bytes;

    /** Listed processes and requests for entries. */
    long rows;

    long committeeEntries;

    private final KernelNetwork network;
    private final Map<Hash, ByteString> blobs;
    private final List<Runnable> watches = new ArrayList<>();

    MeteredGateway(KernelNetwork network, Map<Hash, ByteString> blobs) {
        super(network.genesis);
        this.network = network;
        this.blobs = blobs;
    }

    NetworkClient client() {
        return new NetworkClient(api(), Witness.NONE, this);
    }

    /** Sends new entries to the open watches. */
    void deliver() {
        List.copyOf(watches).forEach(Runnable::run);
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        T answer = act.get().orElseThrow();
        bytes += answer.getSerializedSize();
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            rows++;
            var feed = new Feed<T>(subscriber, items);
            subscriber.onSubscribe(feed);
            if (watched.isPresent()) {
                watches.add(feed::send);
                return;
            }
            try {
                feed.send();
                subscriber.onComplete();
            } catch (Problem refusal) {
                subscriber.onError(refusal);
            }
        };
    }

    private final class Feed<T extends Message> implements Flow.Subscription {
        private final Flow.Subscriber<? super T> subscriber;
        private final IntFunction<Optional<T>> items;
        private int next;
        private boolean cancelled;

        Feed(Flow.Subscriber<? super T> subscriber, IntFunction<Optional<T>> items) {
            this.subscriber = subscriber;
            this.items = items;
        }

        void send() {
            for (var item = items.apply(next); item.isPresent() && !cancelled; item = items.apply(++next)) {
                bytes += item.get().getSerializedSize();
                subscriber.onNext(item.get());
            }
        }

        @Override
        public void request(long more) {}

        @Override
        public void cancel() {
            cancelled = true;
        }
    }

    @Override
    protected long nowMillis() {
        return network.nowMillis;
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        return Optional.of(network.offer(target, input));
    }

    @Override
    protected Optional<ProcessState<?>> state(ProcessId process) {
        return Optional.of(network.process(process));
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        List<SealedEntry> log = network.log(process);
        if (slot >= log.size()) {
            return Optional.empty();
        }
        committeeEntries += process.kind() == Kind.COMMITTEE ? 1 : 0;
        return Optional.of(log.get((int) slot).stored());
    }

    @Override
    protected Hash entryHash(ProcessId process, long slot) {
        return network.log(process).get((int) slot).hash();
    }

    @Override
    protected Changes changes(Bytes cursor) {
        Changes changes = network.changes(cursor);
        rows += changes.revisions().size();
        return changes;
    }

    @Override
    protected Hash store(ByteString blob) {
        Hash id = Hash.digest(blob.toByteArray());
        blobs.put(id, blob);
        return id;
    }

    @Override
    protected Optional<GetBlobResponse> chunk(GetBlobRequest request, int index) {
        ByteString blob =
                Optional.ofNullable(blobs.get(Ids.hash(request.getId()))).orElseThrow(() -> noSuchBlob());
        return index > 0
                ? Optional.empty()
                : Optional.of(GetBlobResponse.newBuilder()
                        .setSize(blob.size())
                        .setChunk(blob)
                        .build());
    }

    @Override
    public long millis() {
        return network.nowMillis;
    }

    /** Nothing here times out or is retried. */
    @Override
    public Executor after(long millis) {
        return task -> {};
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        return answer;
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        assertThat(answer).as("an answer without a retry").isDone();
        return answer.join();
    }
}
