package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.market.MarketEvent;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider that stays on while its gateway fails every call for longer than a client's own retries last. */
class ProviderOutageTest {
    private final SimulatedMarket sim = SimulatedMarket.ofFunction(1);
    private final World world = sim.workshop.world;
    private final InferenceProvider provider = sim.serve(unreliableClient(), CHEAP, "0.001", ECHO, 5_000);
    private final MarketBuyer buyer = sim.buyer("5");
    private long downUntilMillis;
    private int failedCalls;

    private NetworkClient unreliableClient() {
        NetworkClient client = sim.workshop.machine(CHEAP).client();
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (world.nowMillis() < downUntilMillis && method.getReturnType() == CompletionStage.class) {
                        failedCalls++;
                        return CompletableFuture.failedFuture(Problem.unavailable("the node is down", "wait"));
                    }
                    return method.invoke(client.gateway(), arguments);
                });
        return new NetworkClient(gateway, Witness.NONE, client.timer());
    }

    /** The outage begins while the provider computes. */
    private CompletionStage<RequestOutcome> askBeforeOutage(int units, long outageMillis) {
        CompletionStage<RequestOutcome> outcome = sim.send(buyer, CHEAP, units);
        sim.workshop.pass(2_000);
        downUntilMillis = world.nowMillis() + outageMillis;
        return outcome;
    }

    @ParameterizedTest(name = "{0} bytes")
    @ValueSource(ints = {10, 1_000})
    void market13AnAnswerInTheLogOrInABlobIsDeliveredOnceAfterTheOutage(int bytes) {
        assertThat(sim.market.await(askBeforeOutage(bytes, 45_000))).isInstanceOf(RequestOutcome.Answered.class);
        sim.finish();
        assertThat(sim.logged(MarketEvent.Answered.class)).hasSize(1);
    }

    @Test
    void market13AReplyIsSentBeyondItsFirstDeadlineIfTheOutageMovesThat() {
        CompletionStage<RequestOutcome> outcome = askBeforeOutage(10, 400_000);
        world.host(sim.market.id()).downUntilMillis = downUntilMillis;
        assertThat(sim.market.await(outcome)).isInstanceOf(RequestOutcome.Answered.class);
        assertThat(sim.state().outageMillis()).isPositive();
    }

    @ParameterizedTest(name = "closed: {0}")
    @ValueSource(booleans = {false, true})
    void market13SendingEndsWithTheRequestOrTheProvider(boolean closed) {
        askBeforeOutage(10, 3_600_000);
        sim.workshop.pass(20_000);
        if (closed) {
            provider.close();
        } else {
            sim.workshop.until(() -> sim.state().pending().isEmpty());
        }
        sim.workshop.pass(30_000);
        int calls = failedCalls;
        sim.workshop.pass(60_000);
        assertThat(failedCalls).isPositive().isEqualTo(calls);
    }
}
