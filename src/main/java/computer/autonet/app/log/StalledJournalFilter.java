package computer.autonet.app.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Hides each process's error about a stalled journal, which engine.survival reports once. Other write failures are
 * shown.
 */
public final class StalledJournalFilter extends Filter<ILoggingEvent> {
    /** How the names of exceptions begin, of Pekko and of the database's driver. */
    private static final List<String> NO_ANSWER = List.of(
            "org.apache.pekko.pattern.CircuitBreaker",
            "com.datastax.oss.driver.api.core.DriverTimeoutException",
            "com.datastax.oss.driver.api.core.AllNodesFailedException",
            "com.datastax.oss.driver.api.core.NoNodeAvailableException",
            "com.datastax.oss.driver.api.core.connection.");

    /** What a shard says that could not write the list of its processes. It starts again, and the log file has the cause. */
    private static final Pattern NO_LIST = Pattern.compile("^(Remember entities store|Async write timed out)");

    @Override
    public FilterReply decide(ILoggingEvent event) {
        for (IThrowableProxy cause = event.getThrowableProxy(); cause != null; cause = cause.getCause()) {
            if (NO_ANSWER.stream().anyMatch(cause.getClassName()::startsWith)
                    || NO_LIST.matcher(String.valueOf(cause.getMessage())).find()) {
                return FilterReply.DENY;
            }
        }
        return FilterReply.NEUTRAL;
    }
}
