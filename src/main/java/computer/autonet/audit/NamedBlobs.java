package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.Creation;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The blobs that a log names: what an export carries beside the logs (AUDIT-06). */
final class NamedBlobs {
    private NamedBlobs() {}

    static Stream<BlobId> of(SealedEntry entry) {
        Stream<BlobId> initial = accepted(entry.draft()).orElse(null) instanceof Creation creation
                        && creation.founding() instanceof ProjectCommand.Found found
                ? Stream.concat(
                        Stream.of(found.terms().initialModel()),
                        found.terms().recipe().manifest().stream().flatMap(model -> model.blobs().stream()))
                : Stream.empty();
        KindCodec<?, ?, ?> kind = KindCodec.of(entry.process().kind());
        Stream<BlobId> events = entry.draft().events().stream().flatMap(event -> kind.blobs(event).stream());
        return Stream.concat(initial, events);
    }

    /** An organisation creates its projects by a message to its treasury (DAO-14). */
    private static Optional<Command> accepted(Draft entry) {
        if (entry.input() instanceof Input.FromProcess message && message.payload() instanceof Payload.Ask ask) {
            return Optional.of(ask.command()).filter(command -> entry.bounced().isEmpty());
        }
        return entry.input() instanceof Input.Signed signed ? Optional.of(signed.command()) : Optional.empty();
    }

    /** What a round or a certificate that is under way at the end of a log cannot go on without. */
    static List<BlobId> inUse(ProcessId process, ProcessState<?> end) {
        return KindCodec.of(process.kind()).blobsInUse(end.domain());
    }
}
