package computer.autonet.app;

import java.security.Security;

/**
 * How long Java remembers what a host's name stands for (NODE-20). By itself it keeps an address for 30 s, and that there is none for 10 s.
 * A pod that is replaced keeps its name and gets a new address, so the members would answer it at the old one for that long.
 */
final class NameCache {
    static final int SECONDS = 2;

    private NameCache() {}

    /** Java reads this once, before it looks up the first name. Where the operator has chosen a time, nothing changes. */
    static void shorten() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", String.valueOf(SECONDS));
            Security.setProperty("networkaddress.cache.negative.ttl", String.valueOf(SECONDS));
        }
    }
}
