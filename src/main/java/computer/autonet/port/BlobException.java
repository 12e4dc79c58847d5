package computer.autonet.port;

import java.io.IOException;

/** Why a blob was not stored or not read, and what to do about it. */
public final class BlobException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The stable code of a refusal. */
    public enum Reason {
        /** More bytes than the store takes for one blob. */
        TOO_LARGE,
        /** No such blob here. */
        ABSENT,
        /** Not here, and a node that may have it did not answer. */
        UNANSWERED,
        /** The stored bytes are not those of the id; they were set aside. */
        DAMAGED,
        /** Too many requests wait for the disk. */
        BUSY,
        /** Stored here, and on no second disk although the network has more than one node. */
        ONE_COPY,
        /** Fewer shards are left than it takes to give the bytes back. */
        TOO_FEW_SHARDS,
        /** No node has room for it. */
        NO_ROOM,
        /** Its owner has nothing at stake here, or has had enough kept for today. */
        NO_QUOTA,
        /** The bytes are not those that their owner signed for. */
        NOT_AS_CLAIMED,
        /** The disk, or the giver of the bytes, failed. */
        FAILED,
        /** No node is in one of the zones to which the blob is to be confined. */
        UNKNOWN_ZONE,
        /** The blob's zones lack a node for each fragment. */
        ZONES_TOO_SMALL,
        /** The disk is down to its reserve. */
        DISK_FULL
    }

    private final Reason reason;
    private final String detail;

    public BlobException(Reason reason, String detail) {
        super(reason + ": " + detail);
        this.reason = reason;
        this.detail = detail;
    }

    public BlobException(Reason reason, String detail, Throwable cause) {
        super(reason + ": " + detail, cause);
        this.reason = reason;
        this.detail = detail;
    }

    public Reason reason() {
        return reason;
    }

    /** What was found, without the reason. */
    public String detail() {
        return detail;
    }
}
