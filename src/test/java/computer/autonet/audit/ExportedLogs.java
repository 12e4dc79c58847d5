package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What an export holds, as a node would tell it. */
public record ExportedLogs(ExportFolder folder) implements LogSource {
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
        var entries = new ArrayList<Bytes>();
        if (!Files.exists(folder.log(process))) {
            return entries;
        }
        try (var log = folder.read(process)) {
            for (List<Bytes> part = log.next(); !part.isEmpty(); part = log.next()) {
                entries.addAll(part);
            }
        }
        return entries.stream().skip(fromSlot).toList();
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return folder.blob(id).map(Bytes::toArray);
    }
}
