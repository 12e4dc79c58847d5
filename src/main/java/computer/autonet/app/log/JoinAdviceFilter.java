package computer.autonet.app.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import computer.autonet.process.pekko.PekkoInternals;

/**
 * Hides Pekko's advice to a node of another network (stop the cluster, or disable the check). NETWORK_DIFFERS gives
 * the right remedy (NODE-01).
 */
public final class JoinAdviceFilter extends Filter<ILoggingEvent> {

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return String.valueOf(event.getFormattedMessage()).contains(PekkoInternals.JOIN_ADVICE)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
