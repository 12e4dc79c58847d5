package computer.autonet.support;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Turns Ctrl-C, or any other orderly end of the JVM, into an interrupt of the creating thread, and waits until this is closed. */
public final class InterruptOnExit implements AutoCloseable {
    /** Enough to close a tab over a slow link, and less than the 30 s after which Kubernetes kills a pod. */
    private static final long WAIT_SECONDS = 20;

    private final Thread owner = Thread.currentThread();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::stop, "autonet-job-stopping");

    public InterruptOnExit() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void stop() {
        owner.interrupt();
        try {
            boolean unused = closed.await(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            // The hook is running, and now ends.
        }
    }
}
