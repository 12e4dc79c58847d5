package computer.autonet.service.log;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Writes {@code node.log} in the data directory, including library warnings that the terminal omits. */
public final class LogFile implements AutoCloseable {
    /** With its predecessor at most twice as much: enough for the days before an incident. */
    private static final long MOST_BYTES = 10L << 20;

    private static final String NAME = "node.log";

    private final RollingFileAppender<ILoggingEvent> appender;
    private final List<Logger> loggers;

    private LogFile(RollingFileAppender<ILoggingEvent> appender, List<Logger> loggers) {
        this.appender = appender;
        this.loggers = loggers;
    }

    public static LogFile open(Path dataDir, LogOptions form) {
        form.tellMessages();
        var context = (LoggerContext) LoggerFactory.getILoggerFactory();
        Path file = dataDir.resolve(NAME);
        var appender = new RollingFileAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setName(file.toString());
        appender.setFile(file.toString());
        appender.setEncoder(form.encoder());
        var rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(appender);
        rolling.setFileNamePattern(file + ".%i");
        rolling.setMinIndex(1);
        rolling.setMaxIndex(1);
        rolling.start();
        var size = new SizeBasedTriggeringPolicy<ILoggingEvent>();
        size.setContext(context);
        size.setMaxFileSize(new FileSize(MOST_BYTES));
        size.start();
        appender.setRollingPolicy(rolling);
        appender.setTriggeringPolicy(size);
        appender.start();
        List<Logger> loggers = new ArrayList<>();
        loggers.add(context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME));
        // Those that do not hand their lines on to the root.
        context.getLoggerList().stream().filter(logger -> !logger.isAdditive()).forEach(loggers::add);
        loggers.forEach(logger -> logger.addAppender(appender));
        return new LogFile(appender, loggers);
    }

    @Override
    public void close() {
        loggers.forEach(logger -> logger.detachAppender(appender));
        appender.stop();
    }
}
