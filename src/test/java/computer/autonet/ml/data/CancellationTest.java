package computer.autonet.ml.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.hub.ModelHub;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class CancellationTest {
    @TempDir
    Path temp;

    @Test
    void anInterruptEndsTheReadingOfAnOpenFile() throws IOException {
        try (InputStream in = DataFile.of(Files.write(temp.resolve("large"), new byte[1 << 20]))
                .open()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(in::readAllBytes).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptEndsADownloadFromAStalledServer(boolean inBody) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var begun = new CountDownLatch(1);
            var hub = new ModelHub(
                    Map.of("HF_ENDPOINT", "http://127.0.0.1:" + server.getLocalPort(), "HF_HOME", temp.toString()),
                    line -> begun.countDown());
            var download = new FutureTask<>(() -> hub.file("a/b", ModelHub.CONFIG));
            Thread thread = DaemonThreads.start("download", download);
            try (Socket client = server.accept()) {
                if (inBody) {
                    client.getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                    begun.await();
                }
                thread.interrupt();
                assertThatThrownBy(download::get).hasCauseInstanceOf(CancellationException.class);
            }
        }
    }
}
