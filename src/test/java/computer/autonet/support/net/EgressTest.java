package computer.autonet.support.net;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.HostPort;
import computer.autonet.client.Trust;
import computer.autonet.testkit.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import okhttp3.HttpUrl;
import okhttp3.Request;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class EgressTest {
    private static final HostPort GATEWAY = new HostPort("gateway.test", 443);

    @TempDir
    static Path folder;

    private static Path ca;

    @BeforeAll
    static void issueCertificates() throws IOException {
        TlsAuthority authority = TlsAuthority.create(folder, "Company");
        authority.issue(folder.resolve("valid"), "hub", List.of("hub.test"), Duration.ofDays(1));
        authority.issue(folder.resolve("expired"), "hub", List.of("hub.test"), Duration.ofSeconds(-5));
        ca = folder.resolve("ca.crt");
    }

    /** The status of a server with that certificate: 204, or 400 if it saw the proxy's login. */
    private static int get(String host, String certificate, Map<String, String> environment) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(Egress.DIRECT.tls(Trust.keyManagers(folder.resolve(certificate)))));
        server.createContext(
                "/",
                exchange -> exchange.sendResponseHeaders(
                        exchange.getRequestHeaders().containsKey("Proxy-Authorization") ? 400 : 204, -1));
        server.start();
        Request request = new Request.Builder()
                .url("https://" + host + ":" + server.getAddress().getPort())
                .build();
        try (var response = new EgressHttp(new Egress(environment))
                .builder()
                .readTimeout(Duration.ofMinutes(1))
                .build()
                .newCall(request)
                .execute()) {
            return response.code();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void net01LoopbackAndTheHostsInNoProxyAreDirect() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("src/test/resources/no-proxy.tsv"));
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split("\t", -1);
            var egress = new Egress(Map.of("HTTPS_PROXY", "proxy.test", "NO_PROXY", cells[0]));
            assertThat(egress.proxyFor(new HostPort(cells[1], 443)).isEmpty())
                    .as(row)
                    .hasToString(cells[2]);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "proxy.test,proxy.test:80,''",
        "' HTTP://My_Proxy:3128/ ',my_proxy:3128,''",
        "\"http://[2001:db8::1]:8080\",[2001:db8::1]:8080,''",
        "CORP%5Cada:p%40s+%C3%A4%24@p:1,p:1,CORP\\ada:p@s+ä$",
        "http://ada@corp:p#s/ä:100%@p:1,p:1,ada@corp:p#s/ä:100%",
        "token@p:1,p:1,token:"
    })
    void net01AProxyIsReadAsPeopleWriteItAndLowerCaseWins(String value, String address, String login)
            throws IOException {
        HttpProxy proxy = new Egress(Map.of("https_proxy", value, "HTTPS_PROXY", "other"))
                .proxyFor(GATEWAY)
                .orElseThrow();
        assertThat(proxy).hasToString("the proxy " + address);
        assertThat(proxy.authorization().orElse("Basic "))
                .isEqualTo("Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"htp://me:secret@p:1", "me:secret", "me:secret@p:99999", "p/secret.pac", "p:1@secret!"})
    void net03AnInvalidProxyIsNotQuoted(String value) {
        assertThatThrownBy(() -> new Egress(Map.of("HTTPS_PROXY", value)).proxyFor(GATEWAY))
                .hasMessageStartingWith("HTTPS_PROXY is not the address")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:secret@p:1", "SOCKS5H://p", "socks://p:1/", "https://me:secret@p"})
    void net01AnUnsupportedProxyIsNeverBypassed(String value) throws IOException {
        HttpUrl url = HttpUrl.get("https://hub.test");
        for (String variable : List.of("HTTPS_PROXY", "ALL_PROXY", "all_proxy")) {
            var egress = new Egress(Map.of(variable, value, "NO_PROXY", "exempt.test"));
            for (ThrowingCallable route : List.<ThrowingCallable>of(
                    () -> egress.proxyFor(GATEWAY),
                    () -> new EgressHttp(egress).proxyFor(url),
                    () -> new Downloader(egress, Duration.ZERO, Duration.ZERO).proxyFor(url))) {
                assertThatThrownBy(route)
                        .hasMessageStartingWith(variable + " is not the address")
                        .hasMessageContaining("NO_PROXY")
                        .hasMessageNotContaining("secret");
            }
            assertThat(egress.proxyFor(new HostPort("localhost", 1))).isEmpty();
            assertThat(egress.proxyFor(new HostPort("exempt.test", 1))).isEmpty();
        }
    }

    @Test
    void net01AllProxyAppliesWhereTheSchemeHasNoVariable() throws IOException {
        var egress = new Egress(Map.of("ALL_PROXY", "all.test:1", "HTTP_PROXY", "plain.test:2"));
        assertThat(egress.proxyFor(GATEWAY).map(HttpProxy::address)).contains(new HostPort("all.test", 1));
        assertThat(egress.proxyFor("http", "judge.test", 80).map(HttpProxy::address))
                .contains(new HostPort("plain.test", 2));
    }

    @Test
    void net02EachVariableAddsCasAndAStaleOneDoesNoHarm() throws IOException {
        Path hashed = Files.createDirectory(folder.resolve("hashed"));
        Files.copy(ca, hashed.resolve("0123abcd.0"));
        try (var proxy = new TunnelProxy()) {
            for (var named : Map.of("REQUESTS_CA_BUNDLE", ca, "CURL_CA_BUNDLE", ca, "SSL_CERT_DIR", hashed)
                    .entrySet()) {
                var environment = Map.of(
                        "HTTPS_PROXY",
                        proxy.url(),
                        "SSL_CERT_FILE",
                        "gone.pem",
                        named.getKey(),
                        named.getValue().toString());
                assertThat(get("hub.test", "valid", environment)).isEqualTo(204);
            }
        }
    }

    @Test
    void net02TheSystemsBundleIsTrusted() throws IOException {
        Path bundle = Path.of("/etc/ssl/certs/ca-certificates.crt");
        assumeTrue(Files.exists(bundle), "left out: this system has no " + bundle);
        assertThat(MachineCas.read(new Egress(Map.of())).authorities()).containsAll(CaBundle.read(bundle));
    }

    @Test
    void aBundleIsReadAsPeopleSaveIt() throws Exception {
        String pem = Files.readString(ca);
        Path file = folder.resolve("saved");
        for (byte[] saved : List.of(
                ("# Főtanúsítvány\n=====\n" + pem + "\n# end\n").getBytes(UTF_8),
                ("\uFEFF" + pem.replace("\n", "\r\n")).getBytes(UTF_8),
                ("\uFEFF" + pem).getBytes(UTF_16LE),
                pem.indent(4).getBytes(UTF_8),
                (pem.replace("MII", "AAA").strip() + pem).getBytes(UTF_8),
                CaBundle.read(ca).get(0).getEncoded())) {
            assertThat(CaBundle.read(Files.write(file, saved))).isEqualTo(CaBundle.read(ca));
        }
        assertThatThrownBy(() -> CaBundle.read(folder.resolve("ca.key"))).hasMessageContaining("no valid certificate");
        assertThatThrownBy(() -> CaBundle.read(Files.write(file, new byte[5 << 20])))
                .hasMessageContaining("4 MiB");
    }

    @ParameterizedTest
    @CsvSource({
        "hub.test,valid,ca.crt,you,rejected the login .HTTP 407",
        "403.test,valid,ca.crt,me,refused to connect to 403.test",
        "503.test,valid,ca.crt,me,could not connect to 503.test",
        "hub.test,valid,gone.pem,me,unknown CA.*Company.*SSL_CERT_FILE is unusable.*gone.pem does not exist",
        "hub.test,expired,ca.crt,me,certificate expired on",
        "other.test,valid,ca.crt,me,for another host name"
    })
    void net03EachFailureHasItsOwnMessageAfterOneLogin(
            String host, String certificate, String bundle, String user, String message) throws IOException {
        try (var proxy = new TunnelProxy()) {
            var environment = Map.of(
                    "HTTPS_PROXY",
                    proxy.url().replace("me:", user + ":"),
                    "SSL_CERT_FILE",
                    folder.resolve(bundle).toString());
            assertThatThrownBy(() -> get(host, certificate, environment))
                    .hasMessageFindingMatch(message)
                    .hasMessageNotContaining("secret");
            assertThat(proxy.targets()).hasSize(1);
        }
    }

    @Test
    void net01AProxyThatIsDownIsNotBypassed() throws IOException {
        var proxy = new TunnelProxy();
        proxy.close();
        assertThatThrownBy(() -> get("hub.test", "valid", Map.of("https_proxy", proxy.url())))
                .hasMessageContaining("does not answer; correct https_proxy");
    }
}
