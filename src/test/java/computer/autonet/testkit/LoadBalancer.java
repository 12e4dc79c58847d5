package computer.autonet.testkit;

import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** One address for several servers on loopback. Each connection goes to the first of them that listens, and ends with it. */
public final class LoadBalancer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Integer> ports;

    public LoadBalancer(List<Integer> ports) throws IOException {
        this.ports = List.copyOf(ports);
        DaemonThreads.start("load-balancer", this::accept);
    }

    /** HOST:PORT. */
    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket client = server.accept();
                DaemonThreads.start("load-balancer-up", () -> serve(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket backend = dial()) {
            DaemonThreads.start("load-balancer-down", () -> copy(backend, client));
            copy(client, backend);
        } catch (IOException unreachable) {
            // The client sees its connection end, and tries again.
        }
    }

    private Socket dial() throws IOException {
        for (int port : ports) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (ConnectException down) {
                // The next one may listen.
            }
        }
        throw new ConnectException("nothing listens on " + ports);
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Either side may hang up at any time.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
