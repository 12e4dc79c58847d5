package computer.autonet.ml.data;

import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import org.apache.commons.io.input.ProxyInputStream;

/**
 * Ends reading when the thread is interrupted, which file and socket streams ignore. Each method throws a
 * {@link CancellationException}, and leaves the thread's interrupt set.
 */
public final class Cancellation {
    private static final ExecutorService WAITING = Executors.newCachedThreadPool(DaemonThreads.named("autonet-io"));

    /** Work with one kind of checked exception. */
    public interface Action<T, E extends Exception> {
        T run() throws E;
    }

    private Cancellation() {}

    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw cancelled();
        }
    }

    /** A stream that checks before each read. */
    static InputStream checking(InputStream in) {
        return new ProxyInputStream(in) {
            @Override
            protected void beforeRead(int count) {
                check();
            }
        };
    }

    /** Runs an action under a lock, for which it may have to wait long. */
    public static <T, E extends Exception> T locked(Lock lock, Action<T, E> action) throws E {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            throw cancelled();
        }
        try {
            return action.run();
        } finally {
            lock.unlock();
        }
    }

    /** Runs a call that may block on another thread, where it continues after a cancellation. */
    public static <T> T await(Action<T, IOException> blocking) throws IOException {
        check();
        try {
            return WAITING.submit(blocking::run).get();
        } catch (InterruptedException e) {
            throw cancelled();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        }
    }

    private static CancellationException cancelled() {
        Thread.currentThread().interrupt();
        return new CancellationException("the thread was interrupted");
    }
}
