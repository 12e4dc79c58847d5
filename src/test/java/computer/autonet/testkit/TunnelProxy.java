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
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An HTTP proxy on loopback that needs a login, and tunnels any name to the same port on loopback. It answers {@code 403.test} and
 * the like with that status, and quotes the password in each refusal. It answers a plain GET itself.
 */
public final class TunnelProxy implements AutoCloseable {
    public static final String BASIC_LOGIN = "Basic bWU6c2VjcmV0QA==";

    private static final Pattern LOGIN = Pattern.compile("(?i)Proxy-Authorization: *(.*)");

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<String> targets = new CopyOnWriteArrayList<>();

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final LoginCheck check;

    /** Decides on a request's login, which is empty if it has none. */
    public interface LoginCheck {
        /** The values of {@code Proxy-Authenticate}; none to accept the login. */
        List<String> challenges(String method, String login) throws IOException;
    }

    public TunnelProxy() throws IOException {
        this((method, login) -> login.equals(BASIC_LOGIN) ? List.of() : List.of("Basic realm=\"p\""));
    }

    public TunnelProxy(LoginCheck check) throws IOException {
        this.check = check;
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

    /** The target of each request with a login so far. */
    public List<String> targets() {
        return List.copyOf(targets);
    }

    /** The scheme of each request's login so far; empty for none. */
    public List<String> logins() {
        return List.copyOf(logins);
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
        String method = head.substring(0, head.indexOf(" "));
        String login = LOGIN.matcher(head)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
        logins.add(login.replaceFirst(" .*", ""));
        if (!login.isEmpty()) {
            targets.add(target);
        }
        String challenges = check.challenges(method, login).stream()
                .map(value -> "Proxy-Authenticate: " + value + "\r\n")
                .collect(Collectors.joining());
        String status = !challenges.isEmpty() ? "407" : method.equals("GET") ? "200" : target.substring(0, 3);
        if (status.matches("\\d+")) {
            boolean continues = challenges.contains("NTLM ");
            String reply = "HTTP/1.1 " + status + " secret\r\n" + challenges + "Content-Length: 6\r\nConnection: "
                    + (continues ? "keep-alive" : "close") + "\r\n\r\nsecret";
            client.getOutputStream().write(reply.getBytes(ISO_8859_1));
            if (continues) {
                serve(client);
            }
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
