package computer.autonet.protocol.market;

/** How a provider's requests have ended since it joined. */
public record ProviderHistory(long answered, long declined, long missed, long convicted) {
    static final ProviderHistory NONE = new ProviderHistory(0, 0, 0, 0);
    static final ProviderHistory ANSWER = new ProviderHistory(1, 0, 0, 0);
    static final ProviderHistory DECLINE = new ProviderHistory(0, 1, 0, 0);
    static final ProviderHistory MISS = new ProviderHistory(0, 0, 1, 0);
    static final ProviderHistory CONVICTION = new ProviderHistory(0, 0, 0, 1);

    ProviderHistory plus(ProviderHistory more) {
        return new ProviderHistory(
                answered + more.answered, declined + more.declined, missed + more.missed, convicted + more.convicted);
    }
}
