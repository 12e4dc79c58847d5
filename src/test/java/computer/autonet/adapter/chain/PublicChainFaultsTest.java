package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** The client against what public chains and their providers do: anvil behind a proxy that drops, delays, limits and lies. */
@Timeout(300)
@Tag("integration")
class PublicChainFaultsTest {
    private static final long CHAIN_ID = 1337;
    private static final long GWEI = 1_000_000_000;
    private static final String TO = "0x00000000000000000000000000000000000000b2";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private final Credentials key = LocalChain.credentials(LocalChain.key("sender"));
    private AnvilProcess anvil;
    private JsonRpc direct;
    private FaultyRpcProxy proxy;
    private ChainConnection chain;

    @BeforeEach
    void start() throws Exception {
        AnvilSettings usual = AnvilSettings.in(folder, LocalChain.programOrSkip());
        anvil = AnvilProcess.start(
                new AnvilSettings(
                        usual.program(),
                        folder,
                        usual.port(),
                        CHAIN_ID,
                        usual.blockTime(),
                        usual.snapshotEvery(),
                        usual.memoryLimitMib()),
                0,
                folder.resolve("no state"));
        direct = new JsonRpc(anvil.rpc());
        control(
                "anvil_setBalance",
                key.getAddress(),
                "0x" + LocalChain.ETHER.multiply(BigInteger.TEN).toString(16));
        control("evm_setAutomine", true);
        proxy = new FaultyRpcProxy(anvil.rpc());
        chain = ChainConnection.open(proxy.url(), CHAIN_ID, LocalChain.TIMEOUT);
    }

    @AfterEach
    void stop() {
        if (chain != null) {
            chain.close();
            proxy.close();
        }
        if (anvil != null) {
            anvil.kill();
        }
    }

    @Test
    void chain10_chain13_aDeploymentWithoutSignersSurvivesRateLimitsAndTakesNoDeposits() throws Exception {
        var calls = new AtomicInteger();
        proxy.on(FaultyRpcProxy.ANY_METHOD, call -> {
            if (calls.incrementAndGet() % 7 == 0) {
                call.status(429, 0);
            } else {
                call.pass();
            }
        });
        ContractAddresses at = RemoteDeployment.run(
                        new RemoteDeployment.Settings(proxy.url(), OptionalLong.empty(), folder, 1, settings(1)),
                        key,
                        LocalNetwork.terms(key.getAddress(), 1).unguarded(),
                        step -> {})
                .addresses();
        try (TransactionPipeline pipeline = open(1)) {
            var bridge = AnchorBridge.load(
                    at.bridge(), chain.web3j(), PipelinedTransactions.over(chain, pipeline), Player.GAS);
            assertThat(bridge.owner().send()).isEqualTo(at.timelock());
            assertThat(bridge.depositMinimum(at.token()).send()).isZero();
        }
    }

    @Test
    void chain13_lostDelayedAndFalseAnswersToASendPayOnce() throws Exception {
        var sends = new AtomicInteger();
        proxy.on("eth_sendRawTransaction", call -> {
            switch (sends.getAndIncrement()) {
                case 0 -> call.answer(Map.of("result", "0x" + "11".repeat(32))); // accepted, and never sent
                case 1 -> call.status(502, 0);
                case 2 -> call.error(429, "slow down");
                case 3 -> call.forward(); // sent, and the answer is dropped
                default -> {
                    call.forward();
                    Thread.sleep(200);
                    call.error(-32000, "transaction underpriced");
                }
            }
        });
        try (TransactionPipeline pipeline = open(1)) {
            for (int i = 0; i < 3; i++) {
                assertThat(pay(pipeline).get().isStatusOK()).isTrue();
            }
        }
        assertThat(chain.balanceWei(TO)).isEqualTo(3);
    }

    @Test
    void chain13_aLongRetryAfterIsReportedInsteadOfWaitedFor() {
        proxy.on("eth_blockNumber", call -> call.status(429, 86_400));
        assertThatThrownBy(chain::height)
                .hasMessageContaining("rate limit")
                .hasMessageNotContaining(FaultyRpcProxy.API_KEY);
    }

    @Test
    void chain12_aRefusedTipIsReportedAndRaisedToTheChainsSuggestion() throws Exception {
        proxy.on("eth_maxPriorityFeePerGas", call -> call.error(-32601, "method not found"));
        proxy.on("eth_sendRawTransaction", call -> {
            if (TransactionSigner.feeOf(call.parameter().asText()).tipWei().longValueExact() < 150 * GWEI) {
                call.error(-32000, "tip too low for " + FaultyRpcProxy.API_KEY);
            } else {
                call.pass();
            }
        });
        try (TransactionPipeline pipeline = open(1)) {
            var stuck = pay(pipeline);
            assertThat(pipeline.refusal()).contains("tip too low for ***");
            proxy.on("eth_maxPriorityFeePerGas", call -> call.quantity(150 * GWEI));
            stuck.get();
            var next = pay(pipeline);
            assertThat(pipeline.refusal()).isEmpty();
            next.get();
            proxy.on("eth_maxPriorityFeePerGas", call -> call.quantity(9_000 * GWEI));
            assertThatThrownBy(() -> pay(pipeline).get()).hasMessageStartingWith("FEE_TOO_HIGH");
        }
        assertThat(chain.balanceWei(TO)).isEqualTo(2);
    }

    @Test
    void chain12_aTransactionAtTheCeilingStillTakesAHigherTip() {
        GasPolicy policy = GasPolicy.USUAL.tippingAtLeast(BigInteger.valueOf(30 * GWEI));
        var stuck = new GasPolicy.Fee(BigInteger.valueOf(3 * GWEI), policy.ceilingWei());
        assertThat(policy.replacing(stuck, BigInteger.ONE))
                .isEqualTo(new GasPolicy.Fee(policy.tipWei(), policy.ceilingWei()));
    }

    @Test
    void chain12_gasAndFeeStayUnderTheCaps() throws Exception {
        control("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(50 * GWEI));
        control("evm_mine");
        var sent = new CompletableFuture<String>();
        proxy.on("eth_sendRawTransaction", call -> {
            sent.complete(call.parameter().asText());
            call.pass();
        });
        try (TransactionPipeline pipeline = open(1)) {
            proxy.on("eth_estimateGas", call -> call.quantity(17_000_000));
            assertThatThrownBy(() -> pay(pipeline).get()).hasMessageContaining("may use 16777216");
            assertThat(RemoteDeployment.gasOn(chain, TO))
                    .as("where code costs nine times as much")
                    .isGreaterThan(RemoteDeployment.GAS.multiply(BigInteger.valueOf(9)));
            proxy.on("eth_estimateGas", call -> call.quantity(14_000_000));
            assertThat(pay(pipeline).get().isStatusOK()).isTrue();
        }
        assertThat(TransactionDecoder.decode(sent.get()).getGasLimit()).isEqualTo(16_777_216);
        assertThat(TransactionSigner.costOf(sent.get())).isLessThanOrEqualTo(LocalChain.ETHER);
    }

    @Test
    void chain12_pendingTransactionsCountAgainstTheBalance() {
        control("evm_setAutomine", false);
        BigInteger most = LocalChain.ETHER.multiply(BigInteger.valueOf(6));
        try (TransactionPipeline pipeline = open(1)) {
            assertThat(pipeline.send(TO, "0x", most)).isNotDone();
            proxy.on("eth_estimateGas", call -> call.quantity(21_000));
            assertThatThrownBy(() -> pipeline.send(TO, "0x", most).get()).hasMessageStartingWith("FUNDS_TOO_LOW");
        }
    }

    @Test
    void aChainWithoutABaseFeeIsNamed() {
        proxy.on("eth_getBlockByNumber", call -> call.answer(Map.of("result", Map.of("number", "0x1"))));
        assertThatThrownBy(chain::baseFeeWei).hasMessageContaining("EIP-1559");
    }

    @Test
    void chain11_aPaymentIsDoneOnlyInAFinalizedCanonicalBlock() throws Exception {
        control("evm_mine");
        try (TransactionPipeline pipeline = open(12)) {
            var payment = pay(pipeline);
            awaitPaid();
            control("anvil_mine", 20);
            awaitPolls();
            assertThat(payment).as("21 blocks deep").isNotDone();
            reorganise(21);
            proxy.on(
                    "eth_getTransactionReceipt",
                    call -> call.answer(Map.of(
                            "result",
                            Map.of("blockNumber", "0x1", "blockHash", "0x" + "11".repeat(32), "status", "0x1"))));
            control("anvil_mine", 70);
            awaitPolls();
            assertThat(payment).as("with a receipt of another fork").isNotDone();
            proxy.heal("eth_getTransactionReceipt");
            assertThat(payment.get().getBlockNumber().longValueExact()).isGreaterThan(21);
        }
        assertThat(chain.balanceWei(TO)).isEqualTo(1);
    }

    @Test
    void chain11_aConfirmedPaymentIsKeptUntilItIsFinalized() throws Exception {
        control("evm_mine");
        try (TransactionPipeline pipeline = open(1)) {
            pay(pipeline).get();
            awaitPolls();
            reorganise(1);
            assertThat(pipeline.takenBack()).isPositive();
        }
    }

    @Test
    void chain11_depthAloneCountsOnlyWhereTheTagWasNeverServed() {
        control("anvil_mine", 70);
        FaultyRpcProxy.Fault noTag = call -> call.error(-32000, "finalized block not found");
        proxy.on("eth_getBlockByNumber", noTag);
        assertThat(chain.finalizedHeight(12)).isEqualTo(59);
        proxy.on("eth_getBlockByNumber", call -> call.error(-32603, "internal error"));
        assertThatThrownBy(() -> chain.finalizedHeight(12)).hasMessageContaining("internal error");
        proxy.heal("eth_getBlockByNumber");
        assertThat(chain.finalizedHeight(12)).isEqualTo(6);
        proxy.on("eth_getBlockByNumber", noTag);
        assertThatThrownBy(() -> chain.finalizedHeight(12)).hasMessageContaining("not found");
    }

    @Test
    void chain14_logsAreReadInPagesAndFalseOnesAreRefused() throws Exception {
        control("anvil_setCode", TO, "0x5f5fa0"); // emits one empty event
        try (TransactionPipeline pipeline = open(1)) {
            for (int i = 0; i < 7; i++) {
                pay(pipeline).get();
            }
        }
        proxy.on("eth_getLogs", call -> {
            ObjectNode answer = call.forward();
            int results = answer.path("result").size();
            if (results > 4) {
                call.status(413, 0);
            } else if (results > 2) {
                call.error(-32005, "query returned more than 2 results");
            } else {
                call.answer(answer);
            }
        });
        assertThat(chain.logs(TO, 0, 7))
                .extracting(log -> log.getBlockNumber().intValueExact())
                .containsExactly(1, 2, 3, 4, 5, 6, 7);
        assertThatThrownBy(() -> chain.logs(TO, 0, 80)).hasMessageContaining("does not have block 80");
        proxy.on("eth_getLogs", call -> {
            if (call.parameter().get("toBlock").asText().matches("0x[0-4]")) {
                call.pass();
            } else {
                call.error(-32602, "invalid block range");
            }
        });
        assertThat(chain.logsToHead(TO, 0, 7))
                .as("from a node that is three blocks behind")
                .hasSize(4);
        assertThatThrownBy(() -> chain.logsToHead(TO, 0, 21)).hasMessageContaining("invalid block range");
        assertThatThrownBy(() -> chain.logs(TO, 0, 7)).hasMessageContaining("invalid block range");
        List<Consumer<ArrayNode>> lies = List.of(
                logs -> logs.add(logs.get(0)),
                logs -> ((ObjectNode) logs.get(0)).put("address", key.getAddress()),
                logs -> ((ObjectNode) logs.get(0)).put("blockNumber", "0x9"),
                logs -> ((ObjectNode) logs.get(0)).put("removed", true));
        for (Consumer<ArrayNode> lie : lies) {
            proxy.on("eth_getLogs", call -> {
                ObjectNode answer = call.forward();
                lie.accept((ArrayNode) answer.get("result"));
                call.answer(answer);
            });
            assertThatThrownBy(() -> chain.logs(TO, 0, 7)).hasMessageContaining("malformed or out of range");
        }
        proxy.on("eth_getLogs", call -> call.error(-32000, "history is pruned"));
        assertThatThrownBy(() -> chain.logs(TO, 0, 7)).hasMessageContaining("history is pruned");
    }

    /** Replaces the newest blocks by empty ones, and waits until the payment is in a later one. */
    private void reorganise(int depth) {
        proxy.on("eth_sendRawTransaction", call -> call.status(503, 0));
        control("anvil_reorg", depth, List.of());
        assertThat(chain.balanceWei(TO)).isZero();
        proxy.heal("eth_sendRawTransaction");
        awaitPaid();
    }

    private void awaitPaid() {
        LocalChain.await(() -> chain.balanceWei(TO).signum() > 0, PATIENCE);
    }

    private void awaitPolls() {
        var polls = new AtomicInteger();
        proxy.on("eth_blockNumber", call -> {
            polls.incrementAndGet();
            call.pass();
        });
        LocalChain.await(() -> polls.get() >= 3, PATIENCE);
    }

    private static CompletableFuture<TransactionReceipt> pay(TransactionPipeline pipeline) {
        return pipeline.send(TO, "0x", BigInteger.ONE);
    }

    private TransactionPipeline open(int confirmations) {
        return TransactionPipeline.open(chain, key, settings(confirmations), folder.resolve("outbox"));
    }

    private static TransactionPipeline.Settings settings(int confirmations) {
        return new TransactionPipeline.Settings(
                GasPolicy.USUAL,
                confirmations,
                64,
                PATIENCE,
                Duration.ofMillis(50),
                Duration.ofSeconds(1),
                Duration.ZERO);
    }

    private void control(String method, Object... parameters) {
        direct.call(method, List.of(parameters), PATIENCE);
    }
}
