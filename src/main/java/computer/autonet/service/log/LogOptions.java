package computer.autonet.service.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import com.typesafe.config.Config;
import computer.autonet.process.host.MessageLog;
import computer.autonet.support.UserError;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;

/**
 * A node's logging options (NODE-17).
 *
 * @param node its name
 * @param json one object a line, for programs that collect them; else text
 * @param messages whether the way of each message is told
 */
public record LogOptions(String node, boolean json, boolean messages) {
    private static final String TEXT = "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{36} %msg%n%ex";

    /** @throws UserError if there is no such form */
    public static LogOptions of(Config config) {
        String form = config.getString("autonet.log.format");
        if (!form.equals("text") && !form.equals("json")) {
            throw new UserError("CONFIG_INVALID", "autonet.log.format is '" + form + "'", "write text or json");
        }
        return new LogOptions(
                config.getString("autonet.name"), form.equals("json"), config.getBoolean("autonet.log.messages"));
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    Encoder<ILoggingEvent> encoder() {
        Encoder<ILoggingEvent> encoder = json ? new JsonLines(node) : text();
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

    /** Has the way of messages told or not, also where AUTONET_LOG asks for all else. */
    void tellMessages() {
        context().getLogger(MessageLog.NAME).setLevel(messages ? Level.INFO : Level.OFF);
    }

    /** For a program that is one node: its terminal is what a supervisor collects. */
    public void toTerminal() {
        if (json) {
            for (Logger logger : context().getLoggerList()) {
                logger.iteratorForAppenders().forEachRemaining(appender -> {
                    if (appender instanceof ConsoleAppender<ILoggingEvent> console) {
                        console.setEncoder(encoder());
                    }
                });
            }
        }
        if (messages) {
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
