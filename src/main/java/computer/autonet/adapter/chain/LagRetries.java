package computer.autonet.adapter.chain;

/** BRIDGE-20: the pauses of one wait for an endpoint that is a few blocks behind. They total 51 s, or 0.75 s on the local chain. */
public final class LagRetries {
    private static final long FIRST_PAUSE_MILLIS = 50;

    private final int limit;
    private int retries;

    public LagRetries(BridgeConnection link) {
        this.limit = link.isLocal() ? 4 : 10;
    }

    /** Pauses before the next try; false if none is left, or the thread is interrupted. */
    public boolean pause() {
        if (retries == limit) {
            return false;
        }
        try {
            Thread.sleep(FIRST_PAUSE_MILLIS << retries++);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
