package computer.autonet.protocol.autoid;

/** What an issuer says that the holder of an Auto ID is. */
public enum HolderKind {
    HUMAN,
    ORGANISATION,
    AGENT
}
