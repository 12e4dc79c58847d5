package computer.autonet.adapter.keystore;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Patience;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsFolderTest {
    @TempDir
    private Path folder;

    @Test
    void theFirstCertificateThatEndsIsTold() throws Exception {
        Path own = folder.resolve("own");
        Instant before = Instant.now();
        TlsAuthority.create(folder.resolve("authority"), "ours")
                .issue(own, "node", List.of("127.0.0.1"), Duration.ofDays(20));
        assertThat(TlsFolder.end(own))
                .isBetween(
                        before.plus(Duration.ofDays(20)).minusSeconds(1),
                        Instant.now().plus(Duration.ofDays(20)));
    }

    /** Whoever takes back an authority may put the file of before in its place. */
    @Test
    void gate26AnAuthorityFileIsReadAgainAlsoIfItIsReplacedByAnOlderOne() throws Exception {
        Path own = folder.resolve("own");
        TlsAuthority.create(folder.resolve("authority"), "ours")
                .issue(own, "node", List.of("127.0.0.1"), Duration.ofDays(1));
        Path callers = Files.copy(folder.resolve("authority/ca.crt"), folder.resolve("callers.crt"));
        Files.setLastModifiedTime(callers, FileTime.from(Instant.ofEpochSecond(2_000)));
        TlsFolder tls = TlsFolder.open(own, callers);
        SSLContext before = tls.get();
        Files.setLastModifiedTime(callers, FileTime.from(Instant.ofEpochSecond(1_000)));
        long deadline = Patience.until(60);
        while (tls.get() == before) {
            assertThat(System.nanoTime()).as("it was read again").isLessThan(deadline);
            new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void onlyHostNamesAndAddressesCanBeCertified() {
        assertThat(List.of("node.example", "*.example", "10.0.0.1", "::1")).allMatch(TlsAuthority::isHost);
        assertThat(List.of("1.2.3", "node:9090", "https://node", "")).noneMatch(TlsAuthority::isHost);
    }
}
