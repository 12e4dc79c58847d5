package computer.autonet.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.Shell;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.RefusedException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.SubmitRequest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent repeats a request through a gateway that applies its messages, refuses them, and hides the log. */
@Tag("faults")
class RefusedPaymentsTest {
    private static GatewayApi lying(GatewayApi real, boolean hidesNonce) {
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object request = arguments == null ? "" : arguments[0];
                    if (request instanceof SubmitRequest message) {
                        return real.submit(message).handle((receipt, failure) -> {
                            throw new RefusedException("NONCE_USED", "used", "sign again");
                        });
                    }
                    if (request instanceof ReadEntriesRequest read) {
                        return real.readEntries(
                                read.toBuilder().setFromSlot(1_000_000).build());
                    }
                    return hidesNonce && request instanceof GetNonceRequest
                            ? CompletableFuture.completedFuture(GetNonceResponse.newBuilder()
                                    .setNextNonce(1)
                                    .build())
                            : method.invoke(real, arguments);
                });
    }

    private static String pay(AgentMarket market, GatewayApi gateway, List<String> flags) throws Exception {
        return new McpExchange((place, timeout) -> new Session(gateway, Shell.NOWHERE, timeout, () -> {}), flags)
                .call("pay", "{'request_id':'a','to':'%s','amount':'1'}".formatted(market.seller))
                .toString();
    }

    @Test
    void work01ARepeatedRequestKeepsItsNonceAndRemembersAllItsMessages(@TempDir Path folder) throws Exception {
        try (var market = new AgentMarket(folder)) {
            List<String> flags = market.issue("payer", "100");
            GatewayApi honest = market.network.node().api();
            for (boolean hidesNonce : List.of(true, false, true, false)) {
                assertThat(pay(market, lying(honest, hidesNonce), flags)).contains("OUTCOME_UNKNOWN");
            }
            assertThat(pay(market, honest, flags)).contains("\"sent\"");
            assertThat(market.run("id show alice/payer").get("spent").asText()).isEqualTo("1");
        }
    }
}
