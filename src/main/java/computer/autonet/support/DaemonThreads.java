package computer.autonet.support;

import java.util.concurrent.ThreadFactory;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** A factory for an executor's threads. */
    public static ThreadFactory named(String name) {
        return named(name, 0);
    }

    /** A factory for threads with a stack of {@code stackBytes}; 0 selects the JVM's default. */
    public static ThreadFactory named(String name, long stackBytes) {
        return work -> {
            var thread = new Thread(null, work, name, stackBytes);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs {@code work} on a new thread, and returns that thread. */
    public static Thread start(String name, Runnable work) {
        Thread thread = named(name).newThread(work);
        thread.start();
        return thread;
    }
}
