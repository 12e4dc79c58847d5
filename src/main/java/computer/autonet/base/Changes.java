package computer.autonet.base;

import java.util.Map;

/**
 * The logs that have grown since a cursor, and possibly others.
 *
 * @param revisions for each log a number that changes when it grows, or 0 if that is unknown
 * @param cursor for the next request; opaque, and valid on every node of the cluster and across restarts
 * @param everything whether all logs are listed, because the source could not use the given cursor
 */
public record Changes(Map<ProcessId, Long> revisions, Bytes cursor, boolean everything) {
    /** The answer of a source that does not track changes. */
    public static Changes untracked(Map<ProcessId, Long> revisions) {
        return new Changes(revisions, Bytes.EMPTY, true);
    }
}
