package computer.autonet.client;

/** How new the checkpoint behind a verified answer must be (PROOF-04). */
public enum Freshness {
    /** Any checkpoint that has the process: for facts that never change. */
    FIXED,
    /** At most three heartbeats old. It may lack the client's own last commands. */
    RECENT,
    /** Recent, and covering the entries that the gateway reported when the read began. This may wait for a checkpoint. */
    NEXT
}
