package computer.autonet.client;

/** What a lying gateway can still do to a client that verifies. The table in docs/security.md has the same rows. */
public enum Risk {
    /** A proved fact can be three heartbeats old. */
    STALE,
    /** Commands can be dropped, and rows, entries or blobs withheld. */
    OMISSION,
    /** A worker acts on the live progress of a round, session or request. Its stake bounds the loss. */
    ROUND_PHASE,
    /** Receipts, refusals and balances are not confirmed. The balance or budget bounds the loss. */
    RECEIPT,
    /** The answer is only shown. */
    DISPLAY
}
