package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.codec.GenesisCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The network's logs through a gateway, for threads that may wait. */
final class NetworkLogs implements LogSource {
    private static final long PATIENCE_MILLIS = 60_000;

    /** So many answers are under way or wait to be read. Most logs have grown by little, so what counts is how long one takes. */
    private static final int AHEAD = 32;

    /** Each of them ends with the entry that makes it so many bytes. */
    private static final int AHEAD_BYTES = 128 << 10;

    private final NetworkClient network;
    private final Deque<Place> expected = new ArrayDeque<>();
    private final Map<Place, CompletionStage<List<Bytes>>> ahead = new HashMap<>();

    NetworkLogs(NetworkClient network) {
        this.network = network;
    }

    /** @throws CompletionException with the cause if it fails or takes too long */
    static <T> T await(NetworkClient network, CompletionStage<T> stage) {
        Timer timer = network.timer();
        try {
            return timer.await(timer.within(PATIENCE_MILLIS, stage.toCompletableFuture()));
        } catch (CompletionException e) {
            throw e.getCause() instanceof TimeoutException
                    ? new CompletionException("no answer within " + PATIENCE_MILLIS / 1_000 + " s", e.getCause())
                    : e;
        }
    }

    @Override
    public String genesisJson() {
        return GenesisCodec.toJson(await(network, network.genesis()));
    }

    @Override
    public List<ProcessId> processes() {
        return await(network, network.processes());
    }

    @Override
    public Map<ProcessId, Long> revisions() {
        return await(network, network.revisions());
    }

    @Override
    public Changes changes(Bytes cursor) {
        return await(network, network.changes(cursor));
    }

    @Override
    public synchronized void expect(List<Place> places) {
        ahead.clear();
        expected.clear();
        expected.addAll(places);
        fetch();
    }

    private void fetch() {
        while (ahead.size() < AHEAD && !expected.isEmpty()) {
            Place next = expected.remove();
            ahead.put(next, network.stored(next.process(), next.fromSlot(), PART, AHEAD_BYTES));
        }
    }

    private synchronized @Nullable CompletionStage<List<Bytes>> expected(Place place) {
        CompletionStage<List<Bytes>> answer = ahead.remove(place);
        if (answer != null) {
            fetch();
        }
        return answer;
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        CompletionStage<List<Bytes>> known = expected(new Place(process, fromSlot));
        if (known == null) {
            return await(network, network.stored(process, fromSlot, PART, PART_BYTES));
        }
        List<Bytes> begin = await(network, known);
        if (begin.size() == PART || begin.stream().mapToLong(Bytes::size).sum() < AHEAD_BYTES) {
            return begin;
        }
        List<Bytes> all = new ArrayList<>(begin);
        all.addAll(await(network, network.stored(process, fromSlot + begin.size(), PART - begin.size(), PART_BYTES)));
        return all;
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return await(network, network.findBlob(id));
    }
}
