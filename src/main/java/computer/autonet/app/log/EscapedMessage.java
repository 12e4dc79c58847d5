package computer.autonet.app.log;

import ch.qos.logback.classic.pattern.MessageConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import computer.autonet.base.TerminalText;

/** Logback's {@code %msg} with control characters escaped, since messages quote names and errors of strangers (CLI-09). */
public final class EscapedMessage extends MessageConverter {
    @Override
    public String convert(ILoggingEvent event) {
        return TerminalText.escape(String.valueOf(event.getFormattedMessage()));
    }
}
