package computer.autonet.cli.bridge;

import com.sun.net.httpserver.HttpServer;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.service.bridge.BridgeService;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Serves a watcher's health to Prometheus at {@code /metrics}, without the actor system that a node's server needs. */
record WatcherMetrics(HttpServer server, Metrics metrics) implements AutoCloseable {
    private static final int OK = 200;

    static WatcherMetrics serve(String host, int port, BooleanSupplier healthy) {
        HttpServer server = bind(host, port);
        var metrics = new Metrics();
        BridgeService.exportHealth(metrics, healthy);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                byte[] body = metrics.scrape().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", Metrics.CONTENT_TYPE);
                exchange.sendResponseHeaders(OK, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return new WatcherMetrics(server, metrics);
    }

    private static HttpServer bind(String host, int port) {
        try {
            return HttpServer.create(new InetSocketAddress(host, port), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw CliException.users(
                    "LISTEN_FAILED",
                    "cannot serve metrics at " + host + ":" + port + ": " + e.getMessage(),
                    "give a free --metrics-port, and an address of this machine as --metrics-host");
        }
    }

    @Override
    public void close() {
        server.stop(0);
        metrics.close();
    }
}
