package computer.autonet.support;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loggers for code that short commands run, and that logs only failures. Ask for one at the failure: a logger in a static field would
 * make each such command configure Logback, which loads 600 classes.
 */
public final class LateLogger {
    static {
        // Other threads wait for this. SLF4J itself would buffer their calls, and print a warning about it.
        var unused = LoggerFactory.getILoggerFactory();
    }

    private LateLogger() {}

    /** The logger that is named after the class. */
    public static Logger of(Class<?> owner) {
        return LoggerFactory.getLogger(owner);
    }
}
