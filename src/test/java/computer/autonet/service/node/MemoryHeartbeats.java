package computer.autonet.service.node;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import computer.autonet.adapter.journal.JournalHeartbeats;
import computer.autonet.adapter.journal.JournalLabel;
import computer.autonet.adapter.journal.JournalPosition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A database's heartbeats and logs in memory, which a test can copy, put back and take away. */
final class MemoryHeartbeats {
    private Set<String> rows = new HashSet<>();
    private Map<String, String> header = new HashMap<>();
    private long sequence;

    /** What every request fails with, if anything. */
    Optional<RuntimeException> outage = Optional.empty();

    /** Runs before each request. */
    Runnable beforeRequest = () -> {};

    /** Returns what puts this state back. */
    Runnable snapshot() {
        Set<String> savedRows = Set.copyOf(rows);
        Map<String, String> savedHeader = Map.copyOf(header);
        return () -> {
            rows = new HashSet<>(savedRows);
            header = new HashMap<>(savedHeader);
        };
    }

    /** Loses the events, and keeps the heartbeats. */
    void truncateLogs() {
        rows.removeIf(row -> row.startsWith("LastWrite"));
    }

    private <T> CompletionStage<T> answer(Supplier<T> answer) {
        beforeRequest.run();
        return outage.isPresent() ? failedFuture(outage.get()) : completedFuture(answer.get());
    }

    private CompletionStage<Void> done(Runnable change) {
        return answer(() -> {
                    change.run();
                    return change;
                })
                .thenAccept(changed -> {});
    }

    /** The connection of one run of a node. */
    final class Connection implements JournalHeartbeats {
        private Optional<JournalPosition.LastWrite> lastWrite = Optional.empty();

        void pay() {
            var write = new JournalPosition.LastWrite("account|0", ++sequence, "writer");
            rows.add(write.toString());
            lastWrite = Optional.of(write);
        }

        @Override
        public CompletionStage<Header> header() {
            return answer(() -> new Header(
                    Optional.ofNullable(header.get("label")).map(MemoryHeartbeats::label),
                    Stream.ofNullable(header.get("shards"))
                            .mapToInt(Integer::parseInt)
                            .findAny(),
                    Optional.ofNullable(header.get("lost " + header.get("label")))
                            .map(JournalPosition::parse)));
        }

        @Override
        public CompletionStage<JournalLabel> label(JournalLabel proposed) {
            return answer(() -> MemoryHeartbeats.label(header.computeIfAbsent("label", absent -> text(proposed))));
        }

        @Override
        public CompletionStage<Void> recordShards(int shards) {
            return done(() -> header.putIfAbsent("shards", shards + ""));
        }

        @Override
        public CompletionStage<Void> relabel(JournalLabel label, int shards) {
            return done(() -> header.putAll(Map.of("label", text(label), "shards", shards + "")));
        }

        @Override
        public CompletionStage<JournalPosition> begin(String run) {
            var first = new JournalPosition(run, 1, Optional.empty());
            return beat(first, 0).thenApply(written -> first);
        }

        @Override
        public CompletionStage<Void> beat(JournalPosition position, long saved) {
            return done(() -> {
                rows.add(position.run() + " " + position.beat());
                LongStream.range(0, saved).forEach(beat -> rows.add("outdated " + position.run() + " " + beat));
            });
        }

        @Override
        public CompletionStage<Boolean> contains(JournalPosition position) {
            return answer(() -> rows.contains(position.run() + " " + position.beat())
                    && position.write().stream().allMatch(write -> rows.contains(write.toString())));
        }

        @Override
        public Optional<JournalPosition.LastWrite> lastWrite() {
            return lastWrite;
        }

        @Override
        public CompletionStage<Void> reportLost(JournalLabel label, JournalPosition position) {
            return done(() -> header.put("lost " + text(label), position.text()));
        }

        @Override
        public CompletionStage<Void> supersede(String run) {
            return done(() -> rows.add("outdated " + run));
        }

        @Override
        public CompletionStage<Boolean> isOutdated(JournalPosition position) {
            return answer(() -> rows.contains("outdated " + position.run())
                    || rows.contains("outdated " + position.run() + " " + position.beat()));
        }

        @Override
        public CompletionStage<Boolean> isAlive(String run) {
            return answer(() -> rows.contains(run + " 1"));
        }
    }

    /** Adds the rows of this moment to a later state, as a repair does. */
    Runnable replica() {
        Set<String> saved = Set.copyOf(rows);
        return () -> rows.addAll(saved);
    }

    private static String text(JournalLabel label) {
        return label.id() + "/" + label.restoredMillis();
    }

    private static JournalLabel label(String text) {
        String[] parts = text.split("/", -1);
        return new JournalLabel(parts[0], Long.parseLong(parts[1]));
    }
}
