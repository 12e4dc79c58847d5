package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.support.net.ConnectionProblem;
import computer.autonet.support.net.Egress;
import computer.autonet.support.net.HttpProxy;
import computer.autonet.terminal.profile.ProfileConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/** Opens sessions over gRPC. */
public final class GrpcConnector implements Connector {
    /** A gateway that takes longer to accept a connection is not there for a person who waits. */
    private static final Duration MOST_TO_CONNECT = Duration.ofSeconds(10);

    /** So that a command's own patience, which says more, ends first. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** gRPC warns here of optional TLS providers that it does not need. Held, because a collected logger forgets its level. */
    private static final Logger TLS_PROVIDERS = Logger.getLogger("io.grpc.okhttp.internal.Platform");

    /** gRPC reports here each answer that arrives after its call was cancelled, which is normal. */
    private static final Logger STREAMS = Logger.getLogger("io.grpc.internal.AbstractClientStream");

    @Override
    public Session connect(GatewayAddress place, Duration timeout) {
        RemoteGateway gateway = forSession(place, timeout);
        return place.session(gateway, timeout, Timer.MACHINE, gateway::close);
    }

    /**
     * A session for a participant that follows logs.
     *
     * @param checkpoint replaces the profile's
     */
    public Session connect(GatewayAddress place, Duration timeout, Witness witness, Optional<Hash> checkpoint) {
        RemoteGateway gateway = open(place, timeout);
        var link = new ProfileConnection.Link(gateway, place.address(), timeout, witness, Timer.MACHINE);
        return place.session(link, checkpoint, gateway::close);
    }

    /** A gateway for a session with that timeout. */
    public static RemoteGateway forSession(GatewayAddress place, Duration timeout) {
        return open(place, timeout.plus(MARGIN));
    }

    /**
     * A gateway that accepts connections: of several the first.
     *
     * @param patience how long one answer may take
     * @throws CliException if nobody does
     */
    public static RemoteGateway open(GatewayAddress place, Duration patience) {
        return open(place, Egress.SYSTEM, patience);
    }

    /** The same by other routes than this process's environment names. */
    public static RemoteGateway open(GatewayAddress place, Egress routes, Duration patience) {
        TLS_PROVIDERS.setLevel(Level.SEVERE);
        STREAMS.setLevel(Level.WARNING);
        while (true) {
            Optional<SSLContext> tls = place.tls(routes);
            HostPort address = place.address();
            try {
                tryToConnect(address, routes, (int) Math.min(patience.toMillis(), MOST_TO_CONNECT.toMillis()));
                return RemoteGateway.at(address, tls, routes, patience);
            } catch (CliException nobody) {
                if (!place.next()) {
                    throw nobody;
                }
            }
        }
    }

    private static Socket dial(HostPort to, int millis) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(InetAddress.getByName(to.host()), to.port()), millis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Tried first, because a channel would retry instead of reporting why it cannot connect. */
    private static void tryToConnect(HostPort address, Egress routes, int millis) {
        try {
            Optional<HttpProxy> proxy = routes.proxyFor(address);
            Socket socket = proxy.isPresent()
                    ? proxy.get().tunnel(() -> dial(proxy.get().address(), millis), address, Duration.ofMillis(millis))
                    : dial(address, millis);
            socket.close();
        } catch (ConnectionProblem e) {
            throw ConnectionErrors.of(e, address.toString());
        } catch (UnknownHostException e) {
            throw CliException.unanswered(
                    "HOST_UNKNOWN",
                    "no host " + address.host() + " is known to this machine",
                    "correct the host name, set HTTPS_PROXY, or use an IP address, such as 127.0.0.1:"
                            + address.port());
        } catch (IOException e) {
            throw Session.nothingAnswers(address);
        }
    }
}
