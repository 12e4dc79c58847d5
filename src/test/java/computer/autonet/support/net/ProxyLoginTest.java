package computer.autonet.support.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.HostPort;
import computer.autonet.client.Trust;
import computer.autonet.testkit.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import okhttp3.Request;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** NET-01: a proxy gets only the kind of login that it asks for. */
@Timeout(120)
class ProxyLoginTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String BASIC = "Basic realm=\"p\"";

    /** The JDKs that refuse MD5 know SHA-256. */
    private static final String HASH =
            Security.getProperty("http.auth.digest.disabledAlgorithms") == null ? "MD5" : "SHA-256";

    private static final String DIGEST = "Digest realm=\"p, Basic x\", nonce=\"n\", qop=\"auth\", algorithm=" + HASH;

    @TempDir
    static Path folder;

    private static HttpsServer server;

    @BeforeAll
    static void start() throws IOException {
        TlsAuthority.create(folder, "Company")
                .issue(folder.resolve("hub"), "hub", List.of("hub.test"), Duration.ofDays(1));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(Egress.DIRECT.tls(Trust.keyManagers(folder.resolve("hub")))));
        server.createContext("/", exchange -> {
            try (exchange) {
                var sent = exchange.getRequestHeaders();
                exchange.sendResponseHeaders(
                        sent.containsKey("Range") && !sent.containsKey("Proxy-Authorization") ? 200 : 400, 6);
                exchange.getResponseBody().write("served".getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static Egress egress(String proxy) {
        return new Egress(Map.of(
                "HTTPS_PROXY",
                proxy,
                "HTTP_PROXY",
                proxy,
                "SSL_CERT_FILE",
                folder.resolve("ca.crt").toString()));
    }

    private static Request request(String origin) {
        return new Request.Builder()
                .url(origin + ":" + server.getAddress().getPort())
                .header("Range", "bytes=0-")
                .build();
    }

    private static void download(String origin, String proxy) throws IOException {
        try (Download download = new Downloader(egress(proxy), PATIENCE, PATIENCE).get(request(origin), cancel -> {})) {
            assertThat(download.status()).isEqualTo(200);
            assertThat(download.headers("CONTENT-length")).containsExactly("6");
            assertThat(download.length()).isEqualTo(6);
            assertThat(download.read(new byte[1])).isOne();
        }
    }

    private static void tunnel(TunnelProxy proxy) throws IOException {
        var target = new HostPort("hub.test", server.getAddress().getPort());
        HttpProxy route = egress(proxy.url()).proxyFor(target).orElseThrow();
        route.tunnel(() -> new Socket(route.address().host(), route.address().port()), target, PATIENCE)
                .close();
    }

    private static String hash(String... parts) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance(HASH)
                            .digest(String.join(":", parts).getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static TunnelProxy digest(String... offered) throws IOException {
        return new TunnelProxy((method, login) -> {
            UnaryOperator<String> field = name -> login.replaceFirst(".* " + name + "=\"?([^\",]*).*", "$1");
            String expected = hash(
                    hash("me", "p, Basic x", "secret@"),
                    "n",
                    field.apply("nc"),
                    field.apply("cnonce"),
                    "auth",
                    hash(method, field.apply("uri")));
            return field.apply("response").equals(expected) ? List.of() : List.of(offered);
        });
    }

    private static TunnelProxy ntlm() throws IOException {
        SaslServer verifier = Sasl.createSaslServer("NTLM", "http", "p", Map.of(), callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof PasswordCallback password) {
                    password.setPassword("secret@".toCharArray());
                }
            }
        });
        return new TunnelProxy((method, login) -> {
            if (!login.startsWith("NTLM ")) {
                return List.of("NTLM");
            }
            try {
                byte[] next = verifier.evaluateResponse(Base64.getDecoder().decode(login.substring(5)));
                return verifier.isComplete()
                        ? List.of()
                        : List.of("NTLM " + Base64.getEncoder().encodeToString(next));
            } catch (SaslException wrong) {
                return List.of("NTLM");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hub.test", "https://hub.test"})
    void thePasswordIsSentOnlyAfterAChallenge(String origin) throws IOException {
        try (var open = new TunnelProxy((method, login) -> List.of());
                var basic = new TunnelProxy()) {
            for (TunnelProxy proxy : List.of(open, basic)) {
                download(origin, proxy.url());
                tunnel(proxy);
            }
            assertThat(open.logins()).containsExactly("", "");
            assertThat(basic.logins()).containsExactly("", "Basic", "", "Basic");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hub.test", "https://hub.test"})
    void aDownloadLogsInByDigestOrNtlmRatherThanBasic(String origin) throws IOException {
        try (var digest = digest(DIGEST);
                var both = digest(BASIC, DIGEST);
                var ntlm = ntlm()) {
            for (TunnelProxy proxy : List.of(digest, both, ntlm)) {
                download(origin, proxy.url());
                assertThat(proxy.logins()).doesNotContain("Basic");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hub.test", "https://hub.test"})
    void aWrongPasswordIsTriedOnceAndNotQuoted(String origin) throws IOException {
        try (var digest = digest(DIGEST);
                var ntlm = ntlm();
                var basic = new TunnelProxy()) {
            for (TunnelProxy proxy : List.of(digest, ntlm, basic)) {
                assertThatThrownBy(() -> download(origin, proxy.url().replace("%40", "")))
                        .hasMessageContaining("rejected the login")
                        .hasMessageNotContaining("secret");
            }
            assertThat(digest.targets()).hasSize(1);
            assertThat(basic.targets()).hasSize(1);
            assertThat(ntlm.targets()).as("the two messages of one login").hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hub.test", "https://hub.test"})
    void basicStillWorksWhereTheStrongerLoginDoesNot(String origin) throws IOException {
        for (String stronger : List.of(DIGEST, "Digest realm=\"p\", nonce=\"n\", algorithm=unknown", "NTLM")) {
            try (var proxy = new TunnelProxy(
                    (method, login) -> login.equals(TunnelProxy.BASIC_LOGIN) ? List.of() : List.of(stronger, BASIC))) {
                download(origin, proxy.url());
                assertThat(proxy.logins()).endsWith("Basic");
            }
        }
    }

    @Test
    void aRefusalAfterTheLoginIsTheProxysAndNotTheServers() throws IOException {
        try (var proxy = digest(DIGEST)) {
            assertThatThrownBy(() -> download("https://403.test", proxy.url()))
                    .hasMessageContaining("refused to connect to 403.test")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void otherConnectionsNameTheSchemeAndSendNoPassword() throws IOException {
        try (var proxy = digest(DIGEST)) {
            var call = new EgressHttp(egress(proxy.url()))
                    .builder()
                    .readTimeout(PATIENCE)
                    .build()
                    .newCall(request("https://hub.test"));
            assertThatThrownBy(call::execute).hasMessageContaining("login by Digest");
            assertThatThrownBy(() -> tunnel(proxy)).hasMessageContaining("login by Digest");
            assertThat(proxy.logins()).containsExactly("", "");
        }
    }
}
