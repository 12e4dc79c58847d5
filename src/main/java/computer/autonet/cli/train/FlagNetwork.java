package computer.autonet.cli.train;

import computer.autonet.api.RemoteNetwork;
import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SessionSource;
import java.time.Duration;

/** The network that the flags of a gateway name. */
record FlagNetwork(GatewayOptions flags) implements RemoteNetwork, SessionSource {
    @Override
    public Session open() {
        return flags.open(new GrpcConnector());
    }

    @Override
    public RemoteGateway connect() {
        return GrpcConnector.forSession(flags.gateway, timeout());
    }

    @Override
    public HostPort address() {
        return flags.gateway.address();
    }

    @Override
    public Duration timeout() {
        return flags.checkedTimeout();
    }
}
