package computer.autonet.service.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import computer.autonet.adapter.workload.WorkloadResponse;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Trust;
import computer.autonet.port.file.IoFailure;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** A provider's HTTP or HTTPS listener. It serves each replica under its deployment's id. */
public final class ReplicaIngress implements AutoCloseable {

    /** The JDK's server reads these once, and has no limits without them. Times are in seconds. */
    private static final Map<String, String> SERVER_PROPERTIES = Map.of(
            "sun.net.httpserver.nodelay",
            "true",
            "sun.net.httpserver.maxReqTime",
            "60",
            "sun.net.httpserver.maxRspTime",
            "600",
            "jdk.httpserver.maxConnections",
            "1024");

    private static final Pattern TARGET = Pattern.compile("/([0-9a-f]{64})(/[!-~]{0,8000})?");

    private final Map<Hash, ReplicaRoute> routes = new ConcurrentHashMap<>();

    /** Bounded by the limit on connections, so that health probes do not queue behind a slow workload. */
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final Optional<Hash> tlsKey;
    private final HttpServer server;

    /** @param tls a folder with {@code tls.crt} and {@code tls.key} */
    public ReplicaIngress(HostPort listen, Optional<Path> tls) throws IOException {
        SERVER_PROPERTIES.forEach(System.getProperties()::putIfAbsent);
        tlsKey = tls.isPresent() ? Optional.of(pin(tls.get().resolve("tls.crt"))) : Optional.empty();
        server = tls.isPresent() ? secure(tls.get()) : HttpServer.create();
        try {
            server.bind(new InetSocketAddress(listen.host(), listen.port()), 0);
        } catch (IOException e) {
            server.stop(0);
            throw CliException.users(
                    "ADDRESS_UNUSABLE",
                    "cannot listen on " + listen + " (" + IoFailure.reason(e) + ")",
                    "give another --listen");
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private static Hash pin(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return PeerTrust.pin(
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in));
        } catch (CertificateException e) {
            throw new IOException(file + " has no certificate", e);
        }
    }

    private static HttpServer secure(Path folder) throws IOException {
        SSLContext context = PeerTrust.context(Trust.keyManagers(folder), Optional.empty());
        HttpsServer secure = HttpsServer.create();
        secure.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setWantClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        return secure;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    Optional<Hash> tlsKey() {
        return tlsKey;
    }

    void add(ReplicaRoute route) {
        routes.put(route.deployment().hash(), route);
    }

    void remove(ProcessId deployment) {
        routes.remove(deployment.hash());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Matcher target = TARGET.matcher(exchange.getRequestURI().toString());
            ReplicaRoute route = target.matches() ? routes.get(Hash.ofHex(target.group(1))) : null;
            WorkloadResponse response = route == null
                    ? WorkloadResponse.text(404, "NO_REPLICA: nothing runs at this path; see cloud show\n")
                    : route.answer(exchange, Objects.requireNonNullElse(target.group(2), "/"));
            exchange.getResponseHeaders().set("Content-Type", response.contentType());
            exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            boolean empty =
                    response.body().isEmpty() || exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(
                    response.status(), empty ? -1 : response.body().size());
            if (!empty) {
                exchange.getResponseBody().write(response.body().toArray());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
