package computer.autonet.client;

import computer.autonet.base.HostPort;
import computer.autonet.support.net.HttpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Connects again from a new port where nobody answers (WORK-26). A load balancer chooses a node for each port, and the kernel would
 * repeat its request from the same one, to the same lost node, for two minutes.
 */
final class Redialling extends SocketFactory {
    private static final int TRIES = 10;

    private static final Duration TUNNEL_TIMEOUT = Duration.ofSeconds(10);

    /** The gateway behind the proxy that is dialled. */
    record Tunnel(HttpProxy proxy, HostPort gateway) {}

    private final int firstMillis;
    private final @Nullable Tunnel tunnel;

    /** @param firstMillis how long the first try waits; each further one waits so much longer */
    Redialling(int firstMillis, @Nullable Tunnel tunnel) {
        this.firstMillis = firstMillis;
        this.tunnel = tunnel;
    }

    private Socket connect(InetSocketAddress to, @Nullable InetSocketAddress from) throws IOException {
        return tunnel == null
                ? dial(to, from)
                : tunnel.proxy().tunnel(() -> dial(to, from), tunnel.gateway(), TUNNEL_TIMEOUT);
    }

    private Socket dial(InetSocketAddress to, @Nullable InetSocketAddress from) throws IOException {
        for (int tried = 1; ; tried++) {
            var socket = new Socket();
            try {
                if (from != null) {
                    socket.bind(from);
                }
                socket.connect(to, tried * firstMillis);
                return socket;
            } catch (IOException e) {
                socket.close();
                if (tried == TRIES || !(e instanceof SocketTimeoutException)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return connect(new InetSocketAddress(host, port), new InetSocketAddress(local, localPort));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return connect(new InetSocketAddress(host, port), new InetSocketAddress(local, localPort));
    }
}
