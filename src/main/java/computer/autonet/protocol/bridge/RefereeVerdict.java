package computer.autonet.protocol.bridge;

/** The result of checking a checkpoint against the logs. */
public enum RefereeVerdict {
    /** It follows from the logs. */
    TRUE,
    /** It contradicts the logs, or they break the rules. */
    FALSE,
    /** Its logs cannot be read. */
    UNAVAILABLE
}
