package computer.autonet.app.aging;

import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.port.training.WorkStore;
import computer.autonet.testkit.MemorySnapshot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What a worker keeps across restarts. */
record WorkerDisk(WorkStore work, SnapshotStore snapshots) {
    static WorkerDisk empty() {
        return new WorkerDisk(new RecentFiles(), new MemorySnapshot());
    }

    /** Evicts the oldest files, as a work folder does. */
    private static final class RecentFiles implements WorkStore {
        private static final int MAX_FILES = 256;

        private final Map<String, byte[]> files = new LinkedHashMap<>();

        @Override
        public Optional<byte[]> load(String key) {
            return Optional.ofNullable(files.get(key)).map(byte[]::clone);
        }

        @Override
        public void save(String key, byte[] content) {
            files.putIfAbsent(key, content.clone());
            if (files.size() > MAX_FILES) {
                remove(files.keySet().iterator().next());
            }
        }

        @Override
        public void remove(String key) {
            files.remove(key);
        }
    }
}
