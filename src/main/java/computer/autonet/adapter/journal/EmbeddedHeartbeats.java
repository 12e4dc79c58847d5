package computer.autonet.adapter.journal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The label and heartbeat of an embedded journal, as a file in its directory. Every call opens it by its path, and so notices a
 * directory that was replaced while RocksDB keeps the old files open. Calls block. Heartbeats are numbered across runs.
 */
public final class EmbeddedHeartbeats implements JournalHeartbeats {
    private static final String FILE = "heartbeat";
    private static final String LABEL = "label";
    private static final String SHARDS = "shards";
    private static final String BEAT = "beat";

    private final SectorFile file;

    /** @param directory of the journal, whose lock must be held */
    public EmbeddedHeartbeats(Path directory) {
        this.file = new SectorFile(directory.resolve(FILE));
    }

    /** Whether an earlier release, and no later one, has used this directory for the network whose id begins so. */
    public static boolean isOfEarlierRelease(Path directory, String network) throws IOException {
        return NetworkMark.read(directory).filter(id -> id.startsWith(network)).isPresent()
                && !Files.exists(directory.resolve(FILE));
    }

    private interface Access<T> {
        T apply(Map<String, String> values) throws IOException;
    }

    /** Writes what the access has changed. A damaged file counts as missing, so that a restore can replace it. */
    private synchronized <T> CompletionStage<T> access(Access<T> access) {
        try {
            Map<String, String> before;
            try {
                before = file.read().orElse(Map.of());
            } catch (SectorFile.DamagedException damaged) {
                before = Map.of();
            }
            Map<String, String> values = new HashMap<>(before);
            T result = access.apply(values);
            if (before.isEmpty() && !values.isEmpty()) {
                file.create(values);
            } else if (!values.equals(before)) {
                file.overwrite(values);
            }
            return completedFuture(result);
        } catch (IOException e) {
            return failedFuture(e);
        }
    }

    private CompletionStage<Void> change(Consumer<Map<String, String>> change) {
        return access(values -> {
                    change.accept(values);
                    return values;
                })
                .thenAccept(changed -> {});
    }

    private static long beat(Map<String, String> values) {
        return Long.parseLong(values.getOrDefault(BEAT, "0"));
    }

    @Override
    public CompletionStage<Header> header() {
        return access(values -> new Header(
                Optional.ofNullable(values.get(LABEL)).map(JournalLabel::parse),
                Stream.ofNullable(values.get(SHARDS))
                        .mapToInt(Integer::parseInt)
                        .findAny(),
                Optional.empty()));
    }

    @Override
    public CompletionStage<JournalLabel> label(JournalLabel proposed) {
        return access(values -> JournalLabel.parse(values.computeIfAbsent(LABEL, absent -> proposed.text())));
    }

    @Override
    public CompletionStage<Void> recordShards(int shards) {
        return change(values -> values.putIfAbsent(SHARDS, String.valueOf(shards)));
    }

    @Override
    public CompletionStage<Void> relabel(JournalLabel label, int shards) {
        return change(values -> values.putAll(Map.of(LABEL, label.text(), SHARDS, String.valueOf(shards))));
    }

    @Override
    public CompletionStage<JournalPosition> begin(String run) {
        return access(values -> {
            values.put(BEAT, String.valueOf(beat(values) + 1));
            return new JournalPosition(run, beat(values), Optional.empty());
        });
    }

    @Override
    public CompletionStage<Void> beat(JournalPosition position, long saved) {
        return change(values -> {
            if (beat(values) == position.beat() - 1) {
                values.put(BEAT, String.valueOf(position.beat()));
            }
        });
    }

    @Override
    public CompletionStage<Boolean> contains(JournalPosition position) {
        return access(values -> beat(values) >= position.beat());
    }

    @Override
    public Optional<JournalPosition.LastWrite> lastWrite() {
        return Optional.empty();
    }

    /** No other node uses this journal. */
    @Override
    public CompletionStage<Void> reportLost(JournalLabel label, JournalPosition position) {
        return completedFuture(null);
    }

    /** The journal goes back together with its data folder, so it cannot tell that folder's age. */
    @Override
    public CompletionStage<Void> supersede(String run) {
        return completedFuture(null);
    }

    @Override
    public CompletionStage<Boolean> isOutdated(JournalPosition position) {
        return completedFuture(false);
    }

    @Override
    public CompletionStage<Boolean> isAlive(String run) {
        return completedFuture(false);
    }
}
