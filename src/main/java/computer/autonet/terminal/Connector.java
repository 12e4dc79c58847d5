package computer.autonet.terminal;

import java.time.Duration;

/** Opens a {@link Session} with a gateway. */
@FunctionalInterface
public interface Connector {
    Session connect(GatewayAddress place, Duration timeout);
}
