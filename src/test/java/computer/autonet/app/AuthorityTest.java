package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import computer.autonet.testkit.TlsFiles;
import computer.autonet.wire.NetworkCheck;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** NODE-14: the authority of the certificates is replaced while members run, as docs/operate/keys.md says. */
class AuthorityTest {
    private static final String COMMON = "network-of-this-test";
    private static final int SILENT_MILLIS = 500;

    @TempDir
    private Path folder;

    private static ActorSystem member(Path tls) {
        return TestSystems.classic(
                "autonet",
                Settings.load(null, Map.of("cluster.tls", tls.toString()), Map.of())
                        .withValue(NetworkCheck.NETWORK_ID, ConfigValueFactory.fromAnyRef("00")));
    }

    private static void join(ActorSystem joining, ActorSystem there) {
        CompletableFuture<Boolean> up = new CompletableFuture<>();
        Cluster.get(joining).registerOnMemberUp(() -> up.complete(true));
        Cluster.get(joining).join(Cluster.get(there).selfAddress());
        assertThat(Local.await(up, 30)).isTrue();
    }

    /** Each opens connections to the other before one that joins is up. */
    private static void meets(ActorSystem member, Path tls) {
        ActorSystem other = member(tls);
        try {
            join(other, member);
        } finally {
            CompletableFuture<Boolean> gone = new CompletableFuture<>();
            Cluster.get(other).registerOnMemberRemoved(() -> gone.complete(true));
            other.terminate();
            Local.await(gone, 30);
        }
    }

    /** Whether a member waits for what somebody with this certificate has to say, or ends the connection. */
    private static boolean listens(ActorSystem member, Path tls) throws IOException {
        int port = Cluster.get(member).selfAddress().getPort().orElseThrow();
        try (var socket = (SSLSocket) TlsFiles.of(tls).getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(SILENT_MILLIS);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (SSLException | SocketException e) {
            return false;
        }
    }

    /** The files of a node are read again within a second. */
    private static void awaitListens(ActorSystem member, Path tls, boolean expected) throws IOException {
        long deadline = Patience.until(30);
        while (listens(member, tls) != expected) {
            assertThat(System.nanoTime())
                    .as("it listens to %s: %s", tls, expected)
                    .isLessThan(deadline);
        }
    }

    /** As {@code network certify} does. */
    private static Path certify(Path authority, Path node) throws IOException {
        TlsAuthority.open(authority)
                .issue(node, "node", List.of(node.getFileName().toString(), COMMON), Duration.ofDays(1));
        return node;
    }

    private static void replace(Path by, Path file) throws IOException {
        Files.copy(by, file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    @Tag("faults")
    void membersMeetAtEachStepFromOneAuthorityToTheNextAndStrangersStayOut() throws Exception {
        Path authority = folder.resolve("authority");
        Path next = folder.resolve("next");
        TlsAuthority.create(authority, "old");
        TlsAuthority.create(next, "next");
        TlsAuthority.create(folder.resolve("other"), "old");
        Path a = certify(authority, folder.resolve("a"));
        Path b = certify(authority, folder.resolve("b"));
        Path stranger = certify(folder.resolve("other"), folder.resolve("stranger"));
        replace(authority.resolve("ca.crt"), stranger.resolve("ca.crt"));
        ActorSystem member = member(a);
        try {
            join(member, member);
            meets(member, b);
            assertThat(listens(member, b)).isTrue();
            awaitListens(member, stranger, false);

            Path both = folder.resolve("both.crt");
            Files.writeString(
                    both, Files.readString(authority.resolve("ca.crt")) + Files.readString(next.resolve("ca.crt")));
            replace(both, a.resolve("ca.crt"));
            replace(both, authority.resolve("ca.crt"));
            replace(next.resolve("ca.key"), authority.resolve("ca.key"));
            Path c = certify(authority, folder.resolve("c"));
            awaitListens(member, c, true);
            assertThat(listens(member, b)).as("a member of the old authority").isTrue();
            awaitListens(member, stranger, false);
            meets(member, c);

            replace(next.resolve("ca.crt"), c.resolve("ca.crt"));
            awaitListens(member, c, false);
            replace(both, b.resolve("ca.crt"));
            certify(authority, a);
            awaitListens(member, c, true);
            assertThat(listens(member, b)).isTrue();

            replace(next.resolve("ca.crt"), a.resolve("ca.crt"));
            awaitListens(member, b, false);
            meets(member, c);
        } finally {
            member.terminate();
        }
    }

    @Test
    void aCertificateOfTheSameAuthorityForAnotherClusterOrAProviderIsRefused() throws Exception {
        Path authority = folder.resolve("authority");
        TlsAuthority.create(authority, "common");
        ActorSystem member = member(certify(authority, folder.resolve("1-1")));
        try {
            TlsAuthority.open(authority)
                    .issue(folder.resolve("b"), "node", List.of("b", "network-of-another"), Duration.ofDays(1));
            awaitListens(member, folder.resolve("b"), false);

            // A name without letters is the same in upper case, so only the mark keeps this one out.
            Path provider = folder.resolve("provider");
            TlsAuthority.open(authority)
                    .issueToProvider(provider, "provider", List.of(COMMON, "1-1"), Duration.ofDays(1));
            TlsAuthority.open(authority).renew(provider, Instant.now());
            awaitListens(member, provider, false);
        } finally {
            member.terminate();
        }
    }
}
