package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalVoteReplayerTest {
    @Test
    void aNameFromATranscriptNeverReachesTheHub(@TempDir Path home) throws IOException {
        var requests = new AtomicInteger();
        HttpServer hub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hub.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        hub.start();
        try {
            Map<String, String> environment = Map.of(
                    "HF_HOME",
                    home.toString(),
                    "HF_ENDPOINT",
                    "http://127.0.0.1:" + hub.getAddress().getPort());
            LocalModel.Opener downloading = (name, quantization, threads, progress) -> {
                throw new AssertionError(new ModelHub(environment, progress).file(name, ModelHub.CONFIG));
            };

            assertNotFound(LocalVoteReplayer.withoutDownloads(downloading));
            assertThat(requests).hasValue(0);

            assertNotFound(downloading);
            assertThat(requests).hasPositiveValue();
        } finally {
            hub.stop(0);
        }
    }

    private static void assertNotFound(LocalModel.Opener opener) {
        assertThatThrownBy(() -> opener.open("stranger/judge", Quantization.INT8, 1, note -> {}))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("MODEL_NOT_FOUND");
    }
}
