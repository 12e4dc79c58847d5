package computer.autonet.app.log;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import computer.autonet.base.TerminalText;
import java.util.stream.Collectors;

/** Logback's {@code %ex}, escaped and indented so that an exception's message cannot pass for a log entry (CLI-09). */
public final class EscapedStackTrace extends ThrowableProxyConverter {
    @Override
    protected String throwableProxyToString(IThrowableProxy failure) {
        return super.throwableProxyToString(failure)
                .lines()
                .map(line -> (line.startsWith("\t") ? "" : "  ") + TerminalText.escape(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
