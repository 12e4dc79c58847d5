package computer.autonet.protocol.market;

/** Whether a provider takes requests. */
public enum ProviderStatus {
    ACTIVE,
    AWAY,
    LEAVING
}
