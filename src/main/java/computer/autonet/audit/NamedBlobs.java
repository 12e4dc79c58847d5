package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.Creation;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectCommand;
import java.util.List;
import java.util.stream.Stream;

/** The blobs that a log names: what an export carries beside the logs (AUDIT-06). */
final class NamedBlobs {
    private NamedBlobs() {}

    static Stream<BlobId> of(SealedEntry entry) {
        Stream<BlobId> initial = entry.draft().input() instanceof Input.Signed signed
                        && signed.command() instanceof Creation creation
                        && creation.founding() instanceof ProjectCommand.Found found
                ? Stream.concat(
                        Stream.of(found.terms().initialModel()),
                        found.terms().recipe().manifest().stream().flatMap(model -> model.blobs().stream()))
                : Stream.empty();
        KindCodec<?, ?, ?> kind = KindCodec.of(entry.process().kind());
        Stream<BlobId> events = entry.draft().events().stream().flatMap(event -> kind.blobs(event).stream());
        return Stream.concat(initial, events);
    }

    /** What a round or a certificate that is under way at the end of a log cannot go on without. */
    static List<BlobId> inUse(ProcessId process, ProcessState<?> end) {
        return KindCodec.of(process.kind()).blobsInUse(end.domain());
    }
}
