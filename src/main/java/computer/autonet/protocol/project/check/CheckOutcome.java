package computer.autonet.protocol.project.check;

/** How the check of an update ended. */
public enum CheckOutcome {
    /** A replay proved it correct. */
    APPROVED,
    /** A panel found that it does not replay. */
    FORGED,
    /** No verifier gave a result, or its solver was convicted of another update. */
    UNVERIFIED
}
