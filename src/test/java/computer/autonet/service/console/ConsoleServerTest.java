package computer.autonet.service.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.Shell;
import computer.autonet.client.Freshness;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.Verification;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.People;
import computer.autonet.testkit.TestSystems;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.testkit.VirtualValidators;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.ProjectSummary;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsoleServerTest {
    private static final SigningKey ALICE = People.key("alice");
    private static final Genesis GENESIS = new Genesis(
            "console",
            KnownVersions.latest().with(Parameter.BEACON_MEMBERS, 1),
            1,
            new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10_000))),
            Tables.empty(),
            People.key("treasury").identity(),
            List.of());

    private final ActorSystem system = TestSystems.classic("console-test");
    private final Materializer materializer = Materializer.matFromSystem(system);
    private int port;

    @AfterEach
    void stop() {
        system.terminate();
    }

    /** The whole response. A socket, because HTTP clients choose the Host header themselves. */
    private String send(String line, String body, String... headers) throws IOException {
        String given = Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\n" + (given.contains("Host:") ? "" : "Host: 127.0.0.1:" + port + "\r\n")
                                    + given + "Connection: close\r\nContent-Length: " + body.length() + "\r\n\r\n"
                                    + body)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String secretIn(String text) {
        return text.replaceFirst("(?s).*([0-9a-f]{64}).*", "$1");
    }

    @Test
    void http30OnlyTheBrowserThatOpenedTheLinkReadsAndActs() throws IOException {
        var session = new Session(
                new NodeGateway(new InMemoryNetwork(GENESIS, materializer), materializer),
                Shell.NOWHERE,
                Duration.ofMinutes(1),
                () -> {});
        BlobId page =
                session.await(session.client().putBlob(ALICE, "<script>1</script>".getBytes(StandardCharsets.UTF_8)));
        var calls = new AtomicInteger();
        try (var server =
                new ConsoleServer(0, () -> session, (name, fields) -> "{\"calls\":" + calls.incrementAndGet() + "}")) {
            port = URI.create(server.link()).getPort();
            String token = "Autonet-Session: " + secretIn(server.link());
            assertThat(send("GET /console/", "")).contains("local.js", "frame-ancestors 'none'");
            assertThat(send("GET /console/parameters?beacon-time=60000", "")).endsWith("{\"beacon-time\":\"1m\"}");
            assertThat(List.of(
                            send("GET /v1/GetNetwork", ""),
                            send("POST /local/Open", "{}"),
                            send("POST /local/Confirm", "{}", token)))
                    .allMatch(response -> response.contains("TOKEN_INVALID"));

            String secret = "Autonet-Session: " + secretIn(send("POST /local/Open", "{}", token));
            assertThat(send("POST /local/Open", "{}", token)).contains("TOKEN_USED");
            String opened = send("POST /local/Session", "{}", secret);
            assertThat(opened).as("cookies of earlier starts must not pile up").contains("; Max-Age=14400;");
            String reading = secretIn(opened);
            String cookie = "Cookie: autonet-" + port + "=" + reading;
            assertThat(send("GET /v1/GetNetwork", "", cookie)).contains("\"name\":\"console\"");
            assertThat(send("GET /v1/blobs/" + page.hash().toHex(), "", cookie))
                    .contains("attachment", "application/octet-stream", "nosniff", "<script>");

            for (String foreign : List.of(
                    "Host: rebound.example:" + port,
                    "Origin: http://127.0.0.1:" + (port - 1),
                    "Origin: null",
                    "Sec-Fetch-Site: same-site",
                    "Sec-Fetch-Dest: iframe")) {
                assertThat(send("POST /local/Confirm", "{}", secret, foreign))
                        .as(foreign)
                        .startsWith("HTTP/1.1 403")
                        .doesNotContain("Access-Control");
            }
            assertThat(send("POST /local/Confirm", "{}", cookie, "Autonet-Session: " + reading))
                    .contains("TOKEN_INVALID");
            assertThat(send("GET /local/Confirm", "", secret, cookie)).startsWith("HTTP/1.1 40");
            assertThat(send("POST /v1/Submit", "{}", secret, cookie)).startsWith("HTTP/1.1 40");
            assertThat(send("POST /local/Confirm", "{", secret)).contains("MALFORMED");
            assertThat(calls).hasValue(1);
            assertThatThrownBy(() -> new ConsoleServer(port, () -> session, (name, fields) -> "{}").close())
                    .hasMessageStartingWith("PORT_IN_USE");
        }
    }

    @Test
    void http31FalseAnswersNeverReachAPage() {
        var network = new VirtualNetwork(GENESIS);
        NetworkClient client = new VirtualValidators(network, List.of(ALICE))
                .client(lying(network.gateway()), Verification.Listener.NONE)
                .at(Freshness.RECENT);
        var reads = new ProvedPageReads(() -> client, GENESIS, materializer);

        var shown = (GetNetworkResponse) network.clock.await(
                reads.answer(GetNetworkRequest.getDefaultInstance()).toCompletableFuture());
        assertThat(shown.getPrinciplesList()).containsExactlyElementsOf(GENESIS.principles());
        var account = GetAccountRequest.newBuilder()
                .setOwner(Ids.bytes(ALICE.identity().address()))
                .build();
        assertThatThrownBy(() -> network.clock.await(reads.answer(account).toCompletableFuture()))
                .hasMessageContaining("GATEWAY_LIED");
    }

    @Test
    void http31AListedProjectWithoutAStateIsDropped() {
        var client =
                new NetworkClient(lying(new NodeGateway(new InMemoryNetwork(GENESIS, materializer), materializer)));

        Object listed = new ProvedPageReads(() -> client, GENESIS, materializer)
                .answer(ListProjectsRequest.getDefaultInstance())
                .toCompletableFuture()
                .join();

        assertThat(listed)
                .isEqualTo(ListProjectsResponse.newBuilder().setPartial(true).build());
    }

    private static GatewayApi lying(GatewayApi honest) {
        var invented = ProjectSummary.newBuilder()
                .setProject(Ids.toProto(new ProcessId(Kind.PROJECT, Hash.digest("invented"))));
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getNetwork" ->
                        honest.getNetwork((GetNetworkRequest) arguments[0])
                                .thenApply(shown ->
                                        shown.toBuilder().addPrinciples("Obey").build());
                    case "getAccount" ->
                        honest.getAccount((GetAccountRequest) arguments[0])
                                .thenApply(shown -> shown.toBuilder()
                                        .setAccount(
                                                shown.getAccount().toBuilder().setBalance("7"))
                                        .build());
                    case "listProjects" ->
                        CompletableFuture.completedFuture(ListProjectsResponse.newBuilder()
                                .addProjects(invented)
                                .setRows(1)
                                .build());
                    case "getProcess" ->
                        ((GetProcessRequest) arguments[0]).getProcess().equals(invented.getProject())
                                ? CompletableFuture.failedFuture(
                                        Problem.of(Code.NO_SUCH_PROCESS, "nobody created it", "check the id"))
                                : method.invoke(honest, arguments);
                    default -> method.invoke(honest, arguments);
                });
    }
}
