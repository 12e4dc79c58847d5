package computer.autonet.service.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import computer.autonet.adapter.metrics.Metrics;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeFiguresTest {
    @Test
    void kube05TheyAreReadFromWhatNodesTellPrometheus() {
        try (var metrics = new Metrics()) {
            metrics.gauge("autonet.law.ready", "Whether it has all laws", () -> 1);
            metrics.gauge("autonet.shards", "Shards", () -> 12);
            metrics.gauge("autonet.certified.timestamp.seconds", "Certified", () -> 1_798_000_000.25);
            NodeFigures figures = NodeFigures.parse(metrics.scrape());
            assertThat(figures.lawful()).contains(true);
            assertThat(figures.shards()).contains(12);
            assertThat(figures.certified()).contains(Instant.ofEpochSecond(1_798_000_000));
        }
    }

    @Test
    void kube05ANodeThatStopsInTheMiddleOfItsAnswerHoldsUpNobody() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/metrics", exchange -> exchange.sendResponseHeaders(200, 100));
        node.start();
        try {
            assertThat(NodeFigures.of(
                                    HttpClient.newHttpClient(),
                                    "127.0.0.1",
                                    node.getAddress().getPort())
                            .get(1, TimeUnit.MINUTES))
                    .isEqualTo(NodeFigures.NONE);
        } finally {
            node.stop(0);
        }
    }

    @Test
    void kube03ANodeThatHasNotReadTheLawsTellsNothingAboutThem() {
        assertThat(NodeFigures.parse("autonet_law_ready NaN\n").lawful()).isEmpty();
        assertThat(NodeFigures.parse("autonet_law_ready 0.0\n").lawful()).contains(false);
        assertThat(NodeFigures.parse("<html>\n").lawful()).isEmpty();
    }
}
