package computer.autonet.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import computer.autonet.support.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP proxy on loopback that needs a login, and tunnels any name to the same port on loopback. It answers {@code 403.test} and
 * the like with that status, and quotes the password in each refusal.
 */
public final class TunnelProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<String> targets = new CopyOnWriteArrayList<>();

    public TunnelProxy() throws IOException {
        start(server, () -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                sockets.add(client);
                start(client, () -> serve(client));
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Closeable socket, Work work) {
        DaemonThreads.start("tunnel-proxy", () -> {
            try (socket) {
                work.run();
            } catch (IOException closed) {
                // Either side may hang up at any time.
            }
        });
    }

    /** With the right login, whose password contains "secret". */
    public String url() {
        return "http://me:secret%40@127.0.0.1:" + server.getLocalPort();
    }

    /** The target of each request so far. */
    public List<String> targets() {
        return List.copyOf(targets);
    }

    private void serve(Socket client) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = client.getInputStream().read();
            if (next < 0) {
                return;
            }
            head.append((char) next);
        }
        String target = head.toString().split(" ", 3)[1];
        targets.add(target);
        String status = head.indexOf("Basic bWU6c2VjcmV0QA==") < 0 ? "407" : target.substring(0, 3);
        if (status.matches("\\d+")) {
            String refusal = "HTTP/1.1 " + status + " secret\r\nProxy-Authenticate: Basic realm=\"p\"\r\n"
                    + "Content-Length: 6\r\nConnection: close\r\n\r\nsecret";
            client.getOutputStream().write(refusal.getBytes(ISO_8859_1));
            return;
        }
        try (var far = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(target.replaceFirst(".*:", "")))) {
            client.getOutputStream().write("HTTP/1.0 200 Connection established\r\n\r\n".getBytes(ISO_8859_1));
            start(client, () -> far.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(far.getOutputStream());
        }
    }

    /** Closes the open tunnels. */
    public void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}
