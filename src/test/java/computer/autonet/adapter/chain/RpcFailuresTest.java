package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import computer.autonet.port.ChainException;
import computer.autonet.support.net.Egress;
import computer.autonet.testkit.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpcFailuresTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            502 | <html>Bad gateway</html>          | HTTP status 502; the server or its proxy
            429 | {}                                | HTTP status 429; wait
            401 | no                                | HTTP status 401; check the API key
            404 | no                                | HTTP status 404; check the path
            200 | <html>login</html>                | other than JSON-RPC
            200 | ''                                | other than JSON-RPC
            200 | []                                | other than JSON-RPC
            200 | null                              | missing, malformed or out of range
            200 | {"result":null}                   | missing, malformed or out of range
            200 | {"result":"0x"}                   | missing, malformed or out of range
            200 | {"result":"0xzz"}                 | missing, malformed or out of range
            200 | {"result":"0xffffffffffffffffff"} | missing, malformed or out of range
            200 | {"error":{"code":-32005}}         | eth_chainId was refused: error -32005
            200 | {"error":{"message":"no SECRET"}} | was refused: no ***
            200 | {"result":"0x2"}                  | answers for chain 2
            """)
    void anOddAnswerIsNamedAndTheApiKeyIsNot(int status, String body, String expected) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Retry-After", "0");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v3/SECRET?key=SECRET");
            assertThatThrownBy(() -> ChainConnection.open(url, 1, Duration.ofMinutes(1)))
                    .isInstanceOf(ChainException.class)
                    .hasMessageContaining(expected)
                    .hasMessageNotContaining("SECRET");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void net03AProxysRefusalIsNamedAndNotRetried() throws IOException {
        try (var proxy = new TunnelProxy()) {
            var egress = new Egress(Map.of("HTTPS_PROXY", proxy.url()));
            assertThatThrownBy(() -> ChainConnection.open(
                            URI.create("https://407.test/v3/secret"),
                            OptionalLong.empty(),
                            Duration.ofMinutes(1),
                            egress))
                    .hasMessageContaining("rejected the login")
                    .hasMessageNotContaining("secret");
            assertThat(proxy.targets()).containsExactly("407.test:443");
        }
    }
}
