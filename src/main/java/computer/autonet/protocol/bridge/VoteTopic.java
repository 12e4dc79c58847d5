package computer.autonet.protocol.bridge;

/** The type of an {@link Attestation}. */
public enum VoteTopic {
    EVENTS,
    ROUNDS,
    CHECKPOINT,
    ROTATION,
    RULING
}
