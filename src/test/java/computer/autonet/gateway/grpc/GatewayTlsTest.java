package computer.autonet.gateway.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.client.Failures;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Trust;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.gateway.http.HttpBinding;
import computer.autonet.peer.overlay.GrpcWire;
import computer.autonet.v1.AskRequest;
import computer.autonet.v1.GetNetworkRequest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GATE-24: the public edges over TLS, with a certificate that is replaced while they run. */
class GatewayTlsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private static <T> T get(CompletionStage<T> answer) throws Exception {
        return answer.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static Hash network(HostPort at, SSLContext trust) throws Exception {
        try (var client = RemoteGateway.at(at, trust, PATIENCE)) {
            return Hash.of(get(client.getNetwork(GetNetworkRequest.getDefaultInstance()))
                    .getNetworkId()
                    .toByteArray());
        }
    }

    private static String subject(InetSocketAddress at, SSLContext trust) throws Exception {
        try (var socket = (SSLSocket) trust.getSocketFactory().createSocket("127.0.0.1", at.getPort())) {
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    @Test
    void gate24ClientsAndPeersAreServedOverTlsAndACertificateIsReplacedWithoutARestart() throws Exception {
        TlsAuthority authority = TlsAuthority.create(folder.resolve("authority"), "ours");
        TlsAuthority.create(folder.resolve("others"), "theirs");
        Path own = folder.resolve("node.tls");
        // The overlay accepts a provider's certificate as it does a node's.
        authority.issueToProvider(own, "first", List.of("127.0.0.1", "all-nodes"), Duration.ofDays(1));
        SSLContext ours = Trust.in(folder.resolve("authority/ca.crt"));
        SSLContext theirs = Trust.in(folder.resolve("others/ca.crt"));

        try (var node = new LiveNode(folder.resolve("node"))) {
            TlsFolder tls = TlsFolder.open(own);
            var wires = new TransportSettings(Optional.of(tls), 0);
            GrpcBinding grpc = get(GrpcBinding.bind(
                    node.system, "127.0.0.1", 0, wires, node.endpoint, node.storage.overlay(), () -> true));
            HttpBinding http = get(HttpBinding.bind(node.system, "127.0.0.1", 0, wires, List.of(), node.endpoint));
            var at = new HostPort("127.0.0.1", grpc.address().getPort());

            assertThat(network(at, ours)).isEqualTo(Settlers.GENESIS.networkId());
            assertThatThrownBy(() -> network(at, theirs))
                    .hasStackTraceContaining("certification path")
                    .satisfies(failure -> assertThat(Failures.insecure(failure)).isPresent());
            try (var open = RemoteGateway.at(at, Duration.ofSeconds(2))) {
                assertThatThrownBy(() -> get(open.getNetwork(GetNetworkRequest.getDefaultInstance())))
                        .isNotNull();
            }
            // Known by a name that all have, whatever their address is.
            var wire = new GrpcWire(node.system, Optional.of(new GrpcWire.Tls(tls, "all-nodes")));
            assertThat(get(wire.ask(at, AskRequest.getDefaultInstance()))).isNotNull();

            var page = HttpClient.newBuilder().sslContext(ours).build();
            var root = URI.create("https://127.0.0.1:" + http.address().getPort() + "/v1/GetNetwork");
            assertThat(page.send(
                                    HttpRequest.newBuilder(root)
                                            .header("Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString("{}"))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);

            assertThat(subject(grpc.address(), ours)).contains("first");
            Files.writeString(own.resolve("tls.key"), "half written");
            new CountDownLatch(1).await(1_100, TimeUnit.MILLISECONDS);
            assertThat(subject(grpc.address(), ours)).as("that of before").contains("first");
            authority.issue(own, "second", List.of("127.0.0.1"), Duration.ofDays(1));
            Files.setLastModifiedTime(
                    own.resolve("tls.crt"), FileTime.from(Instant.now().plusSeconds(5)));
            new CountDownLatch(1).await(1_100, TimeUnit.MILLISECONDS);
            assertThat(subject(grpc.address(), ours)).contains("second");
            assertThat(subject(http.address(), ours)).contains("second");
            get(http.unbind(PATIENCE));
            get(grpc.unbind(PATIENCE));

            onlyKnownCallersAreServed(node, own);
        }
    }

    /** GATE-26, at the same node. */
    private void onlyKnownCallersAreServed(LiveNode node, Path own) throws Exception {
        TlsAuthority clients = TlsAuthority.create(folder.resolve("clients"), "clients");
        clients.issue(folder.resolve("alice"), "alice", List.of("alice"), Duration.ofDays(1));
        TlsAuthority.open(folder.resolve("others"))
                .issue(folder.resolve("mallory"), "mallory", List.of("mallory"), Duration.ofDays(1));
        Path authority = folder.resolve("authority/ca.crt");
        var wires = new TransportSettings(Optional.of(TlsFolder.open(own, folder.resolve("clients/ca.crt"))), true, 0);
        GrpcBinding grpc = get(GrpcBinding.bind(
                node.system, "127.0.0.1", 0, wires, node.endpoint, node.storage.overlay(), () -> true));
        var at = new HostPort("127.0.0.1", grpc.address().getPort());
        assertThat(network(at, Trust.in(authority, Optional.of(folder.resolve("alice")))))
                .isEqualTo(Settlers.GENESIS.networkId());
        for (SSLContext stranger :
                List.of(Trust.in(authority), Trust.in(authority, Optional.of(folder.resolve("mallory"))))) {
            assertThatThrownBy(() -> network(at, stranger)).isNotNull();
        }
        var wire = new GrpcWire(node.system, Optional.of(new GrpcWire.Tls(TlsFolder.open(own), "127.0.0.1")));
        assertThat(get(wire.ask(at, AskRequest.getDefaultInstance())))
                .as("another node of the network")
                .isNotNull();

        Path peer = folder.resolve("peer.tls");
        TlsAuthority ours = TlsAuthority.open(folder.resolve("authority"));
        ours.issueToProvider(peer, "peer", List.of("peer"), Duration.ofDays(1));
        ours.renew(peer, Instant.now().minus(Duration.ofDays(2)));
        var shown = new AtomicReference<>(TlsFolder.open(peer).get());
        var renewed = new GrpcWire(node.system, Optional.of(new GrpcWire.Tls(shown::get, "127.0.0.1")));
        assertThatThrownBy(() -> get(renewed.ask(at, AskRequest.getDefaultInstance())))
                .as("expired")
                .isNotNull();
        ours.renew(peer, Instant.now());
        shown.set(TlsFolder.open(peer).get());
        assertThat(get(renewed.ask(at, AskRequest.getDefaultInstance())))
                .as("NODE-24: a running node calls with its renewed certificate")
                .isNotNull();
        get(grpc.unbind(PATIENCE));
    }
}
