package computer.autonet.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.agent.ActingAgent;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.AgentTrainings;
import computer.autonet.agent.PaidRequest;
import computer.autonet.agent.SecretFiles;
import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.RefusedException;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Payments and purchases on a real node, through servers that are cut off and started again. */
class PaidToolsTest {
    @TempDir
    static Path folder;

    private static AgentMarket market;

    @BeforeAll
    static void start() throws IOException {
        market = new AgentMarket(folder);
    }

    @AfterAll
    static void stop() {
        market.close();
    }

    private static McpExchange server(List<String> flags) {
        return failing(flags, 0, false);
    }

    /** Its messages from the nth on get these failures, before or after the node has applied them. */
    private static McpExchange failing(List<String> flags, int nth, boolean applied, RuntimeException... failures) {
        GatewayApi real = market.network.node().api();
        var sent = new AtomicInteger();
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    int index = method.getName().equals("submit") ? sent.incrementAndGet() - nth : -1;
                    if (index < 0 || index >= failures.length) {
                        return method.invoke(real, arguments);
                    }
                    RuntimeException failure = failures[index];
                    return applied
                            ? ((CompletionStage<?>) method.invoke(real, arguments))
                                    .thenCompose(receipt -> CompletableFuture.failedFuture(failure))
                            : CompletableFuture.failedFuture(failure);
                });
        return new McpExchange((place, timeout) -> new Session(gateway, Shell.NOWHERE, timeout, () -> {}), flags);
    }

    private static void cutOff(List<String> flags, int nth, boolean applied, String tool, String arguments)
            throws Exception {
        assertThat(failing(flags, nth, applied, new RefusedException("OUTCOME_UNKNOWN", "cut off", "wait"))
                        .call(tool, arguments)
                        .toString())
                .contains("OUTCOME_UNKNOWN", "same request_id");
    }

    private static String payment(String id, String amount) {
        return "{'request_id':'%s','to':'%s','amount':'%s'}".formatted(id, market.seller, amount);
    }

    private static String purchase(String id, String rows) {
        return "{'request_id':'%s','market':'%s','rows':[%s]}".formatted(id, market.network.market(), rows);
    }

    private static String spent(String agent) throws IOException {
        return market.run("id show alice/" + agent).get("spent").asText();
    }

    private static JsonNode allow(JsonNode refusal) throws IOException {
        assertThat(refusal.has("ownerCommand")).as("%s", refusal).isTrue();
        return market.run(refusal.get("ownerCommand").asText().split(" ", 2)[1] + " --as buyer");
    }

    @Test
    @Tag("faults")
    void concurrentCallsPayOnceAndTheOwnersCommandLiftsTheLimit() throws Exception {
        McpExchange server = server(market.issue("busy", "3"));
        List<JsonNode> replies = server.send(IntStream.range(0, 8)
                .mapToObj(id -> McpExchange.request(id, "pay", payment("a", "2")))
                .toList());
        assertThat(replies)
                .hasSize(8)
                .allMatch(reply ->
                        reply.at("/result/structuredContent/sent").asText().equals("2"));
        assertThat(server.call("pay", payment("a", "1")).toString()).contains("REQUEST_ID_REUSED");
        allow(server.call("pay", payment("b", "2")));
        assertThat(spent("busy")).isEqualTo("2");
        server.call("pay", payment("b", "2"));
        assertThat(server.call("buy_answer", purchase("c", AgentMarket.ROW)).toString())
                .contains("Gentoo");
        assertThat(spent("busy")).isEqualTo("4.0001");
    }

    @Test
    void cli32AnAgentPaysAnUnknownAddressOnlyAsANewAccount() throws Exception {
        McpExchange server = server(market.issue("typist", "3"));
        String payment = "{'request_id':'a','to':'%s','amount':'1'}".formatted("ab".repeat(32));

        assertThat(server.call("pay", payment).toString()).contains("ACCOUNT_UNKNOWN", "new_account");
        assertThat(server.call("pay", payment.replace("}", ",'new_account':true}"))
                        .has("sent"))
                .isTrue();
        assertThat(spent("typist")).isEqualTo("1");
    }

    @Test
    @Tag("faults")
    void aPaymentIsMadeOnceWhateverBecameOfItsFirstMessage() throws Exception {
        List<String> flags = market.issue("payer", "100");
        var expired = new RefusedException("EXPIRED", "too old", "sign again");
        McpExchange suspended = failing(flags, 1, true, Session.nothingAnswers(Shell.NOWHERE), expired);
        assertThat(suspended.call("pay", payment("slept", "1")).toString()).contains("OUTCOME_UNKNOWN");
        assertThat(server(flags).call("pay", payment("slept", "1")).has("sent")).isTrue();
        for (boolean applied : List.of(false, true)) {
            for (String later : List.of("nothing", "overtaken", "expired")) {
                String payment = payment(later + applied, "1");
                cutOff(flags, 1, applied, "pay", payment);
                if (later.equals("overtaken")) {
                    server(flags).call("pay", payment("other" + applied, "10"));
                }
                McpExchange next = failing(flags, later.equals("expired") ? 1 : 0, false, expired);
                assertThat(next.call("pay", payment).toString()).contains("\"sent\"");
            }
        }
        assertThat(spent("payer")).isEqualTo("27");
    }

    @Test
    @Tag("faults")
    void aPurchaseThatIsCutOffAtAnyMessageIsPaidOnce() throws Exception {
        List<String> flags = market.issue("shopper", "1");
        int before = market.network.local().market().state().answered().size();
        for (int nth = 1; nth <= 4; nth++) {
            for (boolean applied : List.of(false, true)) {
                // A declined request leaves change, so that the next one draws, closes, opens and asks.
                assertThat(server(flags)
                                .call("buy_answer", purchase("bad" + nth + applied, "{}"))
                                .toString())
                        .contains("INPUT_INVALID", "untrusted");
                String purchase = purchase("good" + nth + applied, AgentMarket.ROW + "," + AgentMarket.ROW);
                cutOff(flags, nth, applied, "buy_answer", purchase);
                assertThat(server(flags).call("buy_answer", purchase).toString())
                        .contains("Gentoo");
            }
        }
        assertThat(spent("shopper")).isEqualTo("0.0016");
        assertThat(market.network.local().market().state().answered()).hasSize(before + 8);
    }

    @Test
    @Tag("faults")
    void theOwnersCommandsKeepScopesAndGrantVotesUntilTheRevocation() throws Exception {
        List<String> flags = market.issue("voter", "1");
        McpExchange server = server(
                flags.stream().filter(flag -> !flag.equals("--send-data")).toList());
        assertThat(server.call("buy_answer", purchase("a", AgentMarket.ROW))
                        .path("ownerCommand")
                        .asText())
                .endsWith("--send-data");
        assertThat(server(market.words("--root " + market.root + " --as buyer"))
                        .call("pay", payment("a", "1"))
                        .toString())
                .contains("is not an agent");
        String id = market.run("id allow alice/voter 1 --scope orders --as buyer")
                .get("id")
                .asText();
        market.run("id authorize shop/seller --scope orders --as provider --peer " + id);
        String scoped = payment("a", "2").replace("}", ",'scope':'orders'}");
        allow(server.call("pay", scoped));
        assertThat(allow(server.call("pay", scoped)).path("allowanceScope").asText())
                .isEqualTo("orders");
        assertThat(server.call("pay", scoped).toString()).contains("\"sent\"");

        String dao = market.run("dao create --as buyer --name club --charter stakers --set discussion=1s")
                .get("dao")
                .asText();
        market.run("dao join " + dao + " 40 --as buyer");
        market.run("dao join " + dao + " 60 --as rival");
        allow(server.call("vote", propose(dao, "buyer") + ",'vote':'no'}"));
        String proposal = propose(dao, "rival");
        assertThat(server.call("list_proposals", "{'organisation':'" + dao + "'}")
                        .at("/untrusted/awaitingYourVote"))
                .hasSize(1);
        assertThat(server.call("vote", proposal + ",'vote':'no'}").toString()).contains("1 member");
        assertThat(server.call("read_proposal", proposal + "}").get("untrusted").toString())
                .contains("Obey", "byAgent");
        market.run("id revoke alice/voter --as buyer");
        ProcessId open = ProcessId.parse(proposal.split("'", -1)[3]);
        Patience.await(
                "the withdrawal of the ballot",
                60,
                () -> Local.await(market.network.client().state(open, ProposalState.Voting.class), 60)
                        .orElseThrow()
                        .ballots()
                        .isEmpty());
        assertThat(market.run("delegate show " + dao).path("delegations")).isEmpty();
        assertThat(server.call("vote", proposal + ",'vote':'yes'}").toString()).contains("REVOKED");
    }

    private static String propose(String dao, String author) throws Exception {
        String id = market.run("proposal create " + dao + " --title Obey --as " + author)
                .get("proposal")
                .asText();
        market.run("proposal show " + id);
        Patience.await(
                "the vote",
                60,
                () -> Local.await(market.network.client().state(ProcessId.parse(id), ProposalState.Voting.class), 60)
                        .isPresent());
        return "{'proposal':'" + id + "'";
    }

    @Test
    @Tag("models")
    void textsAreClassifiedAtThePriceOfEach(@TempDir Path own) throws Exception {
        Path reviews = Files.writeString(own.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        try (var shop = new AgentMarket(
                own,
                LocalModels.train(
                        reviews, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(own.resolve("bert")))))) {
            JsonNode bought = buy(shop, shop.issue("bot", "1"), "'request_id':'a','texts':['good','bad']");
            assertThat(bought.at("/answer/predictions")).as("%s", bought).hasSize(2);
            assertThat(bought.get("cost").asText()).isEqualTo("0.0002");
        }
    }

    @Test
    @Tag("models")
    void aPromptsChangePaysTowardsTheNext(@TempDir Path own) throws Exception {
        try (var shop = new AgentMarket(
                own, LanguageModels.load(TinyLlama.write(own.resolve("llama")).toString(), note -> {}))) {
            List<String> flags = shop.issue("bot", "1");
            JsonNode first = buy(shop, flags, "'request_id':'a','prompt':'Hi','max_tokens':4");
            assertThat(first.at("/answer/text").isTextual()).as("%s", first).isTrue();
            var drawn =
                    new BigDecimal(shop.run("id show alice/bot").get("spent").asText());
            assertThat(buy(shop, flags, "'request_id':'b','prompt':'Hi','max_tokens':4")
                            .get("answer"))
                    .isEqualTo(first.get("answer"));
            assertThat(drawn.add(new BigDecimal(first.get("cost").asText())))
                    .isEqualByComparingTo(
                            shop.run("id show alice/bot").get("spent").asText());
        }
    }

    private static JsonNode buy(AgentMarket shop, List<String> flags, String fields) throws Exception {
        return new McpExchange(
                        (place, timeout) -> new Session(shop.network.node().api(), Shell.NOWHERE, timeout, () -> {}),
                        flags)
                .call("buy_answer", "{'market':'" + shop.network.market() + "'," + fields + "}")
                .path("untrusted");
    }

    @Test
    @Tag("faults")
    void aCancelledPaymentGetsNoReplyAndItsRetryPaysOnce() throws Exception {
        List<String> flags = market.issue("hasty", "5");
        var applied = new CompletableFuture<Object>();
        var silent = (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(market.network.node().api(), arguments);
                    return method.getName().equals("submit") && !applied.isDone()
                            ? ((CompletionStage<?>) answer)
                                    .thenAccept(applied::complete)
                                    .thenCompose(lost -> new CompletableFuture<>())
                            : answer;
                });
        String rest =
                "{'jsonrpc':'2.0','method':'notifications/cancelled','params':{'requestId':1}}\n".replace('\'', '"')
                        + McpExchange.request(2, "pay", payment("a", "1"));
        var afterPayment = new ByteArrayInputStream(rest.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                Local.await(applied, 60);
                return super.read(bytes, offset, length);
            }
        };
        var call = new ByteArrayInputStream((McpExchange.request(1, "pay", payment("a", "1")) + "\n").getBytes(UTF_8));
        List<JsonNode> replies = new McpExchange(
                        (place, timeout) -> new Session(silent, Shell.NOWHERE, timeout, () -> {}), flags)
                .send(new SequenceInputStream(call, afterPayment));
        // A first call that had run to its end would have saved a result to repeat.
        assertThat(replies)
                .singleElement()
                .asString()
                .contains("\"id\":2", "\"sent\"")
                .doesNotContain("repeated");
        assertThat(spent("hasty")).isEqualTo("1");
    }

    @Test
    @Tag("integration")
    void market11APurchaseFallsBackToADearerProviderWithinItsLimit() throws Exception {
        List<String> flags = market.issue("patient", "1");
        MarketClient client = market.network.local().market();
        var declined = new AtomicInteger();
        MarketModel broken = (MarketModel) Proxy.newProxyInstance(
                MarketModel.class.getClassLoader(), new Class<?>[] {MarketModel.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("answer")) {
                        throw new IllegalStateException("failure " + declined.incrementAndGet());
                    }
                    return method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : null;
                });
        var listing = new InferenceProvider.Listing(Amount.parseTokens("0.000001"), Amount.ofTokens(1_000), 20, 0);
        try (var models = new PublishedModels((definition, parameters, blobs) -> broken);
                var cheap = new InferenceProvider(
                        client, LocalMarket.key("rival"), listing, models, ForkJoinPool.commonPool(), line -> {})) {
            cheap.start();
            assertThat(server(flags)
                            .call("buy_answer", purchase("a", AgentMarket.ROW))
                            .toString())
                    .contains("NO_PROVIDER", "0.0001 ATN", "max_price");
            assertThat(spent("patient")).isEqualTo("0.000001");
            List<JsonNode> replies = server(flags)
                    .send(IntStream.range(0, 2)
                            .mapToObj(id -> McpExchange.request(
                                    id,
                                    "buy_answer",
                                    purchase("b" + id, AgentMarket.ROW).replace("]}", "],'max_price':'0.5'}")))
                            .toList());
            assertThat(replies).hasSize(2).allMatch(reply -> reply.toString().contains("Gentoo"));
            assertThat(declined).as("asked once by each server").hasValue(2);
            assertThat(spent("patient")).isEqualTo("0.0002");
        } finally {
            client.submit(LocalMarket.key("rival"), new MarketCommand.Leave());
        }
    }

    @Test
    @Tag("integration")
    void aTrainingDrawsWhatItsCostLacksAndNothingIfItIsRefusedOrExists() throws Exception {
        McpExchange server = server(market.issue("trainer", "1000"));
        var key = LocalMarket.key("trainer");
        var root = new AgentRoot(market.root, new SecretFiles(ProfileStore.ofUser(), List.of()));
        RemoteNetwork honest = RemoteNetwork.at(
                "127.0.0.1:" + market.network.node().gateway().orElseThrow().getPort());
        TrainOptions options = TrainOptions.of(LocalModels.PENGUINS)
                .label("species")
                .model("mlp")
                .rounds(2)
                .solvers(1)
                .budget("500")
                .publishData(true)
                .out(folder.resolve("model"))
                .dataDir(folder.resolve("journal"))
                .gateway(honest)
                .keystore(Keyring.open(
                        folder.resolve("keys.p12"),
                        Files.readString(folder.resolve("password")).toCharArray()))
                .as("trainer");
        BigDecimal cost = Autonet.estimate(options, event -> {}).cost();
        assertThat(cost).isLessThan(new BigDecimal(500));
        try (var session = new Session(market.network.node().api(), Shell.NOWHERE, Duration.ofMinutes(1), () -> {});
                var trainings = new AgentTrainings(root)) {
            var agent = ActingAgent.find(session, key, Optional.empty());
            assertThatThrownBy(() -> fund(root, agent, "a", options.budget("0.000001")))
                    .hasMessageStartingWith("TRAINING_REFUSED");
            assertThatThrownBy(() -> fund(root, agent, "b", options.publishData(false)))
                    .hasMessageContaining("--publish-data");
            assertThatThrownBy(() -> fund(root, agent, "d", options.gateway(new RefusingLaunch(honest))))
                    .hasMessageStartingWith("INSUFFICIENT_FUNDS: the gateway says so")
                    .hasStackTraceContaining("Autonet.submit");
            assertThat(spent("trainer")).isEqualTo("0");

            session.submit(LocalMarket.key("buyer"), new AccountCommand.Transfer(agent.address(), Amount.ofTokens(10)));
            Patience.await(
                    "the transfer",
                    60,
                    () -> !session.await(session.client().account(agent.address()))
                            .state()
                            .balance()
                            .isZero());
            JsonNode project = fund(root, agent, "a", options);
            assertThat(fund(root, agent, "c", options)).isEqualTo(project);
            assertThat(cost.subtract(BigDecimal.TEN)).isEqualByComparingTo(spent("trainer"));

            assertThat(server.call("cancel_training", "{'request_id':'b'}").toString())
                    .contains("NO_SUCH_TRAINING");
            assertThat(server.call("cancel_training", "{'request_id':'a'}")
                            .path("ended")
                            .asBoolean())
                    .isTrue();
            Patience.await(
                    "the refund",
                    60,
                    () -> session.await(session.client().account(agent.address()))
                            .state()
                            .balance()
                            .equals(Amount.parseTokens(cost.toPlainString())));

            var changed = new AgentTrainings.Order(Hash.digest("a"), Hash.digest("other files"));
            assertThatThrownBy(() -> trainings.start("m", changed, (placed, listener) -> {
                        throw new AssertionError("started");
                    }))
                    .hasMessageStartingWith("INPUT_CHANGED");
        }
    }

    /** Answers an estimate, and then refuses with the code of a low balance. */
    private record RefusingLaunch(RemoteNetwork real, AtomicBoolean estimated) implements RemoteNetwork {
        RefusingLaunch(RemoteNetwork real) {
            this(real, new AtomicBoolean());
        }

        @Override
        public RemoteGateway connect() {
            if (estimated.getAndSet(true)) {
                throw new RefusedException("INSUFFICIENT_FUNDS", "the gateway says so", "pay again");
            }
            return real.connect();
        }

        @Override
        public HostPort address() {
            return real.address();
        }
    }

    private static JsonNode fund(AgentRoot root, ActingAgent agent, String id, TrainOptions options) throws Exception {
        var order = AgentTrainings.Order.of(Hash.digest(id), List.of(LocalModels.PENGUINS));
        try (var trainings = new AgentTrainings(root)) {
            return PaidRequest.once(
                    root,
                    agent,
                    id,
                    order.arguments(),
                    request -> JsonMappers.JSON
                            .createObjectNode()
                            .put("project", trainings.fund(request, order, options, event -> {})));
        }
    }
}
