package computer.autonet.support;

/** How much of a machine a computation takes by default. */
public final class Cores {
    /** An owner sets deadlines with these threads, so workers, providers and jurors start with the same. */
    public static final int DEFAULT_THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

    private Cores() {}
}
