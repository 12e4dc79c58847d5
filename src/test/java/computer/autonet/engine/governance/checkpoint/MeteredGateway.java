package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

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
import computer.autonet.testkit.ManualGateway;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;

/** A gateway and clock over a {@link KernelNetwork} that answer on the caller's thread, and count what they return. */
class MeteredGateway extends ManualGateway implements Timer {
    long bytes;

    /** Listed processes and requests for entries. */
    long rows;

    long committeeEntries;

    MeteredGateway(KernelNetwork network, Map<Hash, byte[]> blobs) {
        super(network, blobs);
    }

    NetworkClient client() {
        return new NetworkClient(api(), Witness.NONE, this);
    }

    @Override
    protected void answered(Message answer) {
        bytes += answer.getSerializedSize();
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            rows++;
            super.stream(watched, items).subscribe(subscriber);
        };
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        Optional<Bytes> entry = super.entry(process, slot);
        committeeEntries += entry.isPresent() && process.kind() == Kind.COMMITTEE ? 1 : 0;
        return entry;
    }

    @Override
    protected Changes changes(Bytes cursor) {
        Changes changes = super.changes(cursor);
        rows += changes.revisions().size();
        return changes;
    }

    @Override
    public long millis() {
        return nowMillis();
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
