package computer.autonet.client.internal;

import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import java.time.Duration;
import java.util.Map;

/**
 * The functions whose files this process has claimed or uploaded lately (BATCH-17). A gateway reads and hashes each claimed file, which
 * costs far more than a few rows do. Thread-safe.
 */
public final class RecentClaims {
    /** Far below any retention time. A copy that has been damaged since is replaced after this time. */
    public static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final int MAX_CLAIMS = 256;
    private static final Map<Key, Long> CLAIMED_MILLIS = new LruMap<>(MAX_CLAIMS);

    /** @param function the hash of its description, which names all its files */
    public record Key(Hash network, Hash signer, Hash function) {}

    private RecentClaims() {}

    /** Times are the network's. */
    public static synchronized void add(Key key, long nowMillis) {
        CLAIMED_MILLIS.put(key, nowMillis);
    }

    public static synchronized boolean has(Key key, long nowMillis) {
        Long claimed = CLAIMED_MILLIS.get(key);
        return claimed != null && nowMillis >= claimed && nowMillis - claimed < LIFETIME.toMillis();
    }
}
