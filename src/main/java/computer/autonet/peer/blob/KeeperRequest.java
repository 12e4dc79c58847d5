package computer.autonet.peer.blob;

import computer.autonet.wire.WireMessage;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to a {@link BlobKeeper}. Blob ids are hexadecimal digits. */
sealed interface KeeperRequest {
    /** Open a blob for reading; answered with {@link Opened}. */
    record Open(String id, ActorRef<Opened> replyTo) implements KeeperRequest, WireMessage {}

    /**
     * Have this blob of {@code from} on your disk, too; answered with {@link Held}. With the receiver itself as {@code from},
     * it only asks whether the blob is there, in a form that nodes of every release understand.
     */
    record Hold(String id, ActorRef<KeeperRequest> from, ActorRef<Held> replyTo)
            implements KeeperRequest, WireMessage {}

    /** The keepers of all nodes, this one's included, as the receptionist knows them. */
    record Keepers(Set<ActorRef<KeeperRequest>> all) implements KeeperRequest {}

    /**
     * A blob as a stream between nodes.
     *
     * @param source a reference to the stream in Pekko's text form; empty if the blob is not there
     */
    record Opened(String source) implements WireMessage {}

    /** Whether the blob is on the disk of the node that is asked, and that node is not stopping. */
    record Held(boolean held) implements WireMessage {}

    /** Add this encoded {@link UploadRecord} to yours; answered with {@link Merged}. */
    record Merge(String id, String uploads, ActorRef<Merged> replyTo) implements KeeperRequest, WireMessage {}

    /** The receiver's record after the merge. */
    record Merged(String uploads) implements WireMessage {}

    /** Asks whether such a project has expired by the receiver's retention time and clock; answered with {@link Expired}. */
    record CheckExpiry(long createdMillis, long settledMillis, ActorRef<Expired> replyTo)
            implements KeeperRequest, WireMessage {}

    /** Whether the receiver agrees to the deletion. */
    record Expired(boolean expired) implements WireMessage {}
}
