package computer.autonet.app.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import computer.autonet.process.pekko.PekkoInternals;
import java.util.List;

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

    @Override
    public FilterReply decide(ILoggingEvent event) {
        for (IThrowableProxy cause = event.getThrowableProxy(); cause != null; cause = cause.getCause()) {
            if (NO_ANSWER.stream().anyMatch(cause.getClassName()::startsWith)
                    || PekkoInternals.ENTITY_STORE_FAILURES.stream()
                            .anyMatch(String.valueOf(cause.getMessage())::startsWith)) {
                return FilterReply.DENY;
            }
        }
        return FilterReply.NEUTRAL;
    }
}
