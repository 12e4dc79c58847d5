package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the logs of an export folder as if a node served them. Thread-safe. */
public final class ExportSource implements LogSource {
    private final ExportFolder folder;

    public ExportSource(ExportFolder folder) {
        this.folder = folder;
    }

    @Override
    public String genesisJson() {
        return folder.genesis();
    }

    @Override
    public List<ProcessId> processes() {
        return folder.processes();
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        List<Bytes> entries = new ArrayList<>();
        if (Files.notExists(folder.log(process))) {
            return entries;
        }
        long slot = 0;
        long bytes = 0;
        try (ExportFolder.LogReader reader = folder.read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                for (Bytes entry : part) {
                    if (slot++ >= fromSlot) {
                        entries.add(entry);
                        bytes += entry.size();
                    }
                    if (entries.size() == PART || bytes >= PART_BYTES) {
                        return entries;
                    }
                }
            }
        }
        return entries;
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return folder.blob(id).map(Bytes::toArray);
    }
}
