package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Subscription;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.support.net.Egress;
import computer.autonet.testkit.NginxFront;
import computer.autonet.testkit.TunnelProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real gateway, under a name that only the proxy knows. */
@Timeout(180)
class ProxiedGatewayTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    static Path folder;

    private static LiveNode node;
    private static TunnelProxy proxy;
    private static TlsAuthority authority;
    private static int plainPort;
    private static int tlsPort;

    @BeforeAll
    static void start() throws IOException {
        node = new LiveNode(folder.resolve("node"));
        proxy = new TunnelProxy();
        authority = TlsAuthority.create(folder.resolve("company"), "Company");
        TlsAuthority.create(folder.resolve("other"), "Other");
        plainPort = node.binding.address().getPort();
        var wires = new TransportSettings(Optional.of(TlsFolder.open(issue("node.tls", Duration.ofDays(1)))), 0);
        tlsPort = GrpcBinding.bind(
                        node.system, "127.0.0.1", 0, wires, node.endpoint, node.storage.overlay(), () -> true)
                .toCompletableFuture()
                .join()
                .address()
                .getPort();
    }

    @AfterAll
    static void stop() throws IOException {
        proxy.close();
        node.close();
    }

    private static Path issue(String name, Duration life) throws IOException {
        authority.issue(folder.resolve(name), name, List.of("gateway.test"), life);
        return folder.resolve(name);
    }

    /** @param pinned the name of a CA, or empty */
    private static Session connect(String gateway, String pinned) {
        var egress = new Egress(Map.of(
                "HTTPS_PROXY",
                proxy.url(),
                "SSL_CERT_FILE",
                folder.resolve("company/ca.crt").toString()));
        HostPort address = HostPort.parseGateway(gateway);
        var place = GatewayAddress.of(
                address,
                pinned.isEmpty() ? "" : folder.resolve(pinned + "/ca.crt").toString());
        RemoteGateway remote = GrpcConnector.open(place, egress, PATIENCE);
        return new Session(remote, address, PATIENCE, remote::close);
    }

    private static String outcome(String gateway, String pinned) {
        try (Session session = connect(gateway, pinned)) {
            return session.await(session.gateway().serves()) ? "serves" : "does not serve";
        } catch (RuntimeException e) {
            return String.valueOf(ExpectedFailures.of(e).orElseThrow(() -> e).getMessage());
        }
    }

    @Test
    void net01OnlyLoopbackIsReachedWithoutTheProxy() {
        assertThat(List.of("my_node.test:" + plainPort, "127.0.0.1:" + plainPort, "https://gateway.test:" + tlsPort))
                .allSatisfy(gateway -> assertThat(outcome(gateway, "")).isEqualTo("serves"));
        assertThat(proxy.targets()).contains("gateway.test:" + tlsPort).doesNotContain("127.0.0.1:" + plainPort);
    }

    @Test
    void net02APinnedCaReplacesTheMachines() {
        assertThat(outcome("gateway.test:" + tlsPort, "company")).isEqualTo("serves");
        assertThat(outcome("https://gateway.test:" + tlsPort, "other"))
                .startsWith("CONNECTION_INSECURE")
                .contains("unknown CA");
    }

    @Test
    void net03RefusalsAreToldApartWithoutThePassword() {
        assertThat(outcome("https://407.test", ""))
                .startsWith("PROXY_REFUSED")
                .contains("login")
                .doesNotContain("secret");
        assertThat(outcome("https://403.test", "")).startsWith("PROXY_REFUSED").contains("403.test:443");
        assertThat(outcome("https://503.test", "")).startsWith("UNAVAILABLE").contains("NO_PROXY");
        assertThat(outcome("https://other.test:" + tlsPort, "")).contains("another host name");
    }

    @Test
    void aWatchSurvivesAClosedTunnel() throws Exception {
        var slots = new LinkedBlockingQueue<Long>();
        var payee = Settlers.key("cut");
        try (Session direct = connect("127.0.0.1:" + plainPort, "");
                Session session = connect("gateway.test:" + plainPort, "");
                Subscription unused = session.client()
                        .watch(
                                Settlers.account(payee),
                                0,
                                entry -> slots.add(entry.draft().slot()))) {
            for (long slot = 0; slot < 3; slot++) {
                direct.submit(Settlers.ADA, Settlers.transfer(payee, "1"));
                assertThat(slots.take()).isEqualTo(slot);
                proxy.cut();
            }
        }
    }

    @Test
    @Tag("faults")
    void net04NginxCutsAQuietWatchUnnoticedAndItsSizeLimitIsNamed() throws Exception {
        var slots = new LinkedBlockingQueue<Long>();
        var outages = new AtomicInteger();
        var payee = Settlers.key("quiet");
        try (var nginx = NginxFront.start(issue("nginx", Duration.ofDays(1)), plainPort);
                Session session = connect("https://gateway.test:" + nginx.port(), "")) {
            session.submit(Settlers.ADA, Settlers.transfer(payee, "1"));
            try (Subscription unused = session.client()
                    .watch(
                            Settlers.account(payee),
                            0,
                            entry -> slots.add(entry.draft().slot()),
                            outages::incrementAndGet)) {
                assertThat(slots.take()).isZero();
                assertThat(slots.poll(4, TimeUnit.SECONDS)).isNull();
                session.submit(Settlers.ADA, Settlers.transfer(payee, "1"));
                assertThat(slots.take()).isOne();
            }
            assertThat(folder.resolve("nginx/nginx.log")).content().contains("upstream timed out");
            assertThat(outages).hasValue(0);
            assertThatThrownBy(() -> session.await(session.client().putBlob(Settlers.ADA, new byte[1 << 20])))
                    .hasMessageStartingWith("UPLOAD_TOO_LARGE")
                    .hasMessageContaining("client_max_body_size");
        }
    }

    @Test
    @Tag("faults")
    void net03AMisconfiguredNginxIsNamed() throws Exception {
        try (var expired = NginxFront.start(issue("expired", Duration.ofSeconds(-5)), plainPort);
                var wrongScheme = NginxFront.start(issue("scheme", Duration.ofDays(1)), tlsPort)) {
            assertThat(outcome("https://gateway.test:" + expired.port(), "")).contains("certificate expired on");
            assertThat(outcome("gateway.test:" + expired.port(), "company")).contains("certificate expired on");
            assertThat(outcome("https://gateway.test:" + wrongScheme.port(), ""))
                    .contains("HTTP 502", "grpc_pass");
        }
    }
}
