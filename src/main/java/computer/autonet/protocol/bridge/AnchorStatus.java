package computer.autonet.protocol.bridge;

/** The state of a checkpoint that the contract has accepted. */
public enum AnchorStatus {
    PENDING,
    CHALLENGED,
    FINAL,
    REJECTED
}
