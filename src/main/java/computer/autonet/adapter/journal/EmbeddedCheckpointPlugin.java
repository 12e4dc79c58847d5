package computer.autonet.adapter.journal;

import com.typesafe.config.Config;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.ProcessSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The states of processes in the embedded journal's own database, with which they share its syncs. */
public final class EmbeddedCheckpointPlugin extends CheckpointPlugin implements CheckpointStore {
    private static final int NUMBERS = 2 * Long.BYTES;

    private final EventLog log;
    private final Executor disk;

    /** Pekko creates it with the plugin's own settings. */
    public EmbeddedCheckpointPlugin(Config plugin) throws IOException {
        log = EmbeddedJournal.open(context().system());
        disk = context().system().dispatchers().lookup(plugin.getString("disk-dispatcher"));
    }

    @Override
    CheckpointStore store() {
        return this;
    }

    @Override
    public CompletionStage<Optional<Head>> head(String id) {
        return read(() -> log.stateHead(id).map(EmbeddedCheckpointPlugin::head));
    }

    @Override
    public CompletionStage<List<ProcessSnapshot.Row>> rows(String id) {
        return read(() -> log.stateRows(id));
    }

    @Override
    public CompletionStage<Void> write(String id, List<Change> changes, @Nullable Head head) {
        return log.keep(id, changes, head == null ? null : bytes(head), false);
    }

    @Override
    public CompletionStage<Void> clear(String id) {
        return log.keep(id, List.of(), null, true);
    }

    private static byte[] bytes(Head head) {
        return ByteBuffer.allocate(NUMBERS + head.rest().size())
                .putLong(head.number())
                .putLong(head.timestampMillis())
                .put(head.rest().toArray())
                .array();
    }

    private static Head head(byte[] bytes) {
        ByteBuffer read = ByteBuffer.wrap(bytes);
        long number = read.getLong();
        long timestampMillis = read.getLong();
        byte[] rest = new byte[read.remaining()];
        read.get(rest);
        return new Head(number, timestampMillis, Bytes.of(rest));
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    private <T> CompletionStage<T> read(Read<T> read) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return read.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                disk);
    }
}
