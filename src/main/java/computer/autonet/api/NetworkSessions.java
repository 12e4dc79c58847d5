package computer.autonet.api;

import computer.autonet.base.Hash;
import computer.autonet.client.RemoteGateway;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SessionSource;

/** Opens the session of a library call. */
final class NetworkSessions {
    private NetworkSessions() {}

    static Session open(RemoteNetwork network) {
        if (network instanceof SessionSource source) {
            return source.open();
        }
        RemoteGateway gateway = network.connect();
        var session = new Session(gateway, network.address(), network.timeout(), gateway::close);
        network.checkpoint().map(Hash::ofHex).ifPresent(session.client()::trustCheckpoint);
        return session;
    }
}
