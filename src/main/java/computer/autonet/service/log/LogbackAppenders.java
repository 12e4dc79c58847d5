package computer.autonet.service.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import computer.autonet.process.host.MessageLog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Applies a node's logging options to Logback. Only the program loads this class, because Logback is optional. */
record LogbackAppenders(LogOptions options) {
    /** With its predecessor at most twice as much: enough for the days before an incident. */
    private static final long MOST_BYTES = 10L << 20;

    private static final String NAME = "node.log";

    private static final String TEXT = "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{36} %msg%n%ex";

    /** Starts writing {@code node.log}, and returns the action that stops it. */
    Runnable toFile(Path dataDir) {
        // Off unless asked for, whatever AUTONET_LOG says.
        context().getLogger(MessageLog.NAME).setLevel(options.messages() ? Level.INFO : Level.OFF);
        var context = context();
        Path file = dataDir.resolve(NAME);
        var appender = new RollingFileAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setName(file.toString());
        appender.setFile(file.toString());
        appender.setEncoder(encoder());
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
        return () -> {
            loggers.forEach(logger -> logger.detachAppender(appender));
            appender.stop();
        };
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    private Encoder<ILoggingEvent> encoder() {
        Encoder<ILoggingEvent> encoder = options.json() ? new JsonLines(options.node()) : text();
        encoder.setContext(context());
        encoder.start();
        return encoder;
    }

    private static PatternLayoutEncoder text() {
        var encoder = new PatternLayoutEncoder();
        encoder.setPattern(TEXT);
        encoder.setCharset(StandardCharsets.UTF_8);
        return encoder;
    }

    void toTerminal() {
        if (options.json()) {
            for (Logger logger : context().getLoggerList()) {
                logger.iteratorForAppenders().forEachRemaining(appender -> {
                    if (appender instanceof ConsoleAppender<ILoggingEvent> console) {
                        console.setEncoder(encoder());
                    }
                });
            }
        }
        if (options.messages()) {
            var console = new ConsoleAppender<ILoggingEvent>();
            console.setContext(context());
            console.setTarget("System.err");
            console.setEncoder(encoder());
            console.start();
            Logger logger = context().getLogger(MessageLog.NAME);
            logger.addAppender(console);
            // The root's appender would tell it again to who asks for all that is logged.
            logger.setAdditive(false);
        }
    }
}
