package computer.autonet.port.training;

/**
 * Where a model's blobs come from. Cached weights are found by hashes that any manifest can name, so each origin has its own
 * (LLAMA-11). A provider could otherwise sell a private model's answers, or stake on a local file that changed after it was hashed.
 */
public enum BlobOrigin {
    /** Public, and checked against their hashes. */
    NETWORK,

    /** Opened for this user's own requests. */
    LOCAL,

    /** Possibly confidential, so nothing is cached. */
    UNKNOWN
}
