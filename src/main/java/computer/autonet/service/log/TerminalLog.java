package computer.autonet.service.log;

import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** Configures the terminal appenders of logback.xml: one for Autonet's warnings and one for library errors. */
public final class TerminalLog {
    private static final String LIBRARIES = "others";

    private TerminalLog() {}

    /**
     * For a program that stops: each part of a library that starts or asks just then would tell of its failure with a trace.
     * {@code node.log} keeps that, and the terminal too if {@code AUTONET_LOG} asks for more.
     */
    public static void silenceLibraries() {
        if (System.getenv("AUTONET_LOG") == null) {
            ((Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)).detachAppender(LIBRARIES);
        }
    }
}
