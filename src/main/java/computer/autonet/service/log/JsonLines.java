package computer.autonet.service.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import org.slf4j.event.KeyValuePair;

/** Formats log events as JSON Lines, with key-value pairs as separate fields. */
final class JsonLines extends EncoderBase<ILoggingEvent> {
    private final String node;

    JsonLines(String node) {
        this.node = node;
    }

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        Report line = new Report()
                .with("time", Instant.ofEpochMilli(event.getTimeStamp()).toString())
                .with("level", event.getLevel().toString())
                .with("node", node)
                .with("logger", event.getLoggerName())
                .with("thread", event.getThreadName())
                .with("text", event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair pair : event.getKeyValuePairs()) {
                line.with(pair.key, pair.value);
            }
        }
        if (event.getThrowableProxy() != null) {
            line.with("trace", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return (line.json() + "\n").getBytes(UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
