package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import computer.autonet.support.UserError;
import computer.autonet.testkit.Local;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** A node waits for its database instead of failing over and over without it. */
class DatabaseTest {
    @Test
    void oneOfItsNodesIsEnoughAndMayComeLater() throws Exception {
        int absent = Local.freePort();
        int later = Local.freePort();
        var database = new Database(List.of("127.0.0.1:" + absent, "127.0.0.1:" + later));
        var waiting = CompletableFuture.runAsync(() -> database.await(Duration.ofMinutes(1)));
        assertThat(waiting).isNotDone();
        try (var server = new ServerSocket(later, 8, InetAddress.getLoopbackAddress())) {
            waiting.get(30, TimeUnit.SECONDS);
            assertThat(server.isBound()).isTrue();
        }
    }

    @Test
    void theUserIsToldWhichAddressesDoNotAnswer() throws Exception {
        String nowhere = "127.0.0.1:" + Local.freePort();
        assertThatThrownBy(() -> new Database(List.of(nowhere)).await(Duration.ofMillis(10)))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("DATABASE_UNREACHABLE: none of autonet.cassandra.contact-points [" + nowhere)
                .hasMessageEndingWith("start the database, or correct the addresses");
        assertThatThrownBy(() -> new Database(List.of("here")).await(Duration.ofMillis(10)))
                .hasMessageStartingWith("CONFIG_INVALID: autonet.cassandra.contact-points: 'here' lacks a port");
    }

    /** NODE-08. */
    @Test
    void onlyWhatWillBeSoTheNextTimeEndsANode() {
        var node = new DefaultEndPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9042));
        String incorrect = "Provided username a and/or password are incorrect";
        assertThat(Database.lasts(new AuthenticationException(node, incorrect))).isTrue();
        assertThat(Database.lasts(new CertificateException("No subject alternative names matching")))
                .isTrue();
        // As Cassandra 5.0 says while the nodes are away that have its users.
        String away = "Unable to perform authentication: Cannot achieve consistency level LOCAL_QUORUM";
        assertThat(Database.lasts(new AuthenticationException(node, away))).isFalse();
        assertThat(Database.lasts(new SSLHandshakeException("Connection closed while it was in progress")))
                .isFalse();
    }
}
