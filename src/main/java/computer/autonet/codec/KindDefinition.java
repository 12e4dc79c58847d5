package computer.autonet.codec;

import computer.autonet.base.BlobId;
import computer.autonet.base.DeclaredKind;
import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.List;
import java.util.Optional;

/**
 * The complete definition of a kind of process; hosts, gateway, clients and audit need nothing else. The program finds it by a
 * line in {@code META-INF/services/computer.autonet.base.DeclaredKind} (docs/internals/extending.md, "How to add a kind of process").
 *
 * @param <S> state; immutable
 * @param <C> what it answers
 * @param <E> what happens to it
 */
public interface KindDefinition<S, C extends Command, E extends Event> extends DeclaredKind {
    Existence existence();

    /** How signed messages are applied once. */
    default Admission admission() {
        return new Admission.ByNonce();
    }

    ByVersion<Rules<S, C, E>> rules();

    StateForm<S> states();

    Vocabulary<C> commands();

    Vocabulary<E> events();

    /** The blobs that an event names and that whoever replays the log, or goes on from it, needs (AUDIT-06). */
    default List<BlobId> blobs(E event) {
        return List.of();
    }

    /** Further blobs that those who act next have to read, and that nobody needs afterwards (AUDIT-06). */
    default List<BlobId> blobsInUse(S state) {
        return List.of();
    }

    /** The digest of the content that an accepted vote or approval refers to (MSG-30); empty for other commands. */
    default Optional<Hash> votedDigest(S state, C command) {
        return Optional.empty();
    }
}
