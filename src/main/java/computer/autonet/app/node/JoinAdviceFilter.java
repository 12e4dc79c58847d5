package computer.autonet.app.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Keeps from the terminal what Pekko advises a node of another network: to stop the whole cluster, or to switch the check off.
 * NETWORK_DIFFERS says what to do instead (NODE-01).
 */
public final class JoinAdviceFilter extends Filter<ILoggingEvent> {
    private static final String ADVICE = "pekko.cluster.configuration-compatibility-check.enforce-on-join";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return String.valueOf(event.getFormattedMessage()).contains(ADVICE) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
