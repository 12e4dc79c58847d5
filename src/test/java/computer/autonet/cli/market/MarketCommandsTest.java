package computer.autonet.cli.market;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Subscription;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.Evaluators;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.DefaultPrice;
import computer.autonet.service.batch.SoldWork;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.SizedModels;
import computer.autonet.testkit.TestMarket;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The market's commands against a real node. */
class MarketCommandsTest {
    @TempDir
    Path folder;

    @Test
    @Tag("integration")
    void paidAnswersEqualFreeOnesAndACheckChallengesALie() throws Exception {
        try (TestMarket network = penguins()) {
            var terminal = new MarketTerminal(folder, network.node());
            ProcessId court = network.local().market().terms().court();
            JsonNode created = terminal.ok("market create --as rival --royalty 20% --project " + network.project()
                    + " --court " + court.brief());
            assertThat(created.get("founderOwnsProject").asBoolean()).isFalse();
            assertThat(terminal.ok("market list").get("markets")).hasSize(2);
            var market = market(network, created);
            String infer = "infer --as buyer --market " + market.id().brief() + " --input " + LocalModels.PENGUINS;
            String serve = "market serve " + market.id() + " --as rival --price 0.001";
            assertThat(terminal.run(infer + " --budget 1").err()).startsWith("NO_PROVIDER");
            assertThat(terminal.run(infer + " --check 200%").err()).startsWith("FLAG_INVALID");
            assertThat(terminal.run(serve).err()).startsWith("COURT_NOT_ACCEPTED");

            var provider = new Thread(() -> terminal.ok(serve + " --accept-court " + court));
            provider.start();
            Patience.await("an offer", 30, () -> !market.offers().isEmpty());
            JsonNode paid = terminal.ok(infer + " --budget 1 --check 0.0001%");
            assertThat(paid.get("checked").asInt()).isEqualTo(1);
            assertThat(paid.get("predictions"))
                    .hasSize(344)
                    .isEqualTo(terminal.ok("infer --project " + network.project() + " --input " + LocalModels.PENGUINS)
                            .get("predictions"));
            assertThat(paid.get("cost").asText()).isEqualTo("0.344");
            assertThat(terminal.run(infer + " --budget 0.3").err()).contains("INSUFFICIENT_FUNDS");
            provider.interrupt();
            provider.join();
            assertThat(terminal.ok("market show " + market.id())
                            .at("/providers/0/status")
                            .asText())
                    .isEqualTo("leaving");

            var lies = new PublishedModels((definition, parameters, blobs) ->
                    (request, units, cancelled) -> new MarketModel.Output(Bytes.EMPTY, units));
            try (var liar = new InferenceProvider(
                            market,
                            LocalMarket.key("provider"),
                            new InferenceProvider.Listing(TestMarket.PRICE, Amount.ofTokens(100), 1, 0),
                            lies,
                            Runnable::run,
                            line -> {})
                    .start()) {
                assertThat(terminal.run(infer + " --check 100%").err())
                        .contains("ANSWER_FALSE", "challenged in trial:");
                assertThat(terminal.run(infer + " --check 0%").err()).contains("ANSWER_INVALID", "market challenge");
            }
            assertThat(terminal.ok("market challenge --as buyer " + market.id() + " "
                                    + market.state().answered().lastKey())
                            .get("fees")
                            .asText())
                    .isEqualTo("3");
            assertThat(terminal.ok("market close --as buyer " + market.id())
                            .get("returned")
                            .asText())
                    .isEqualTo("0.5872");

            assertThat(console(network, "ListEarnings", "solver").findValuesAsText("reason"))
                    .containsExactly("SOLVER_PAY");
            assertThat(console(network, "ListStakes", "rival")
                            .at("/pending/0/amount")
                            .asText())
                    .as("0.344 ATN less the royalty and the fee")
                    .isEqualTo(Amount.parseTokens("0.269696").units().toString());
        }
    }

    @Test
    @Tag("integration")
    void sell07TheDefaultPriceAtAProjectsMarketFollowsItsModel() throws Exception {
        try (TestMarket network = penguins()) {
            var terminal = new MarketTerminal(folder, network.node());
            String create = "market create --as rival --court "
                    + network.local().market().terms().court() + " --project ";
            ProcessId large = projectOf(network, SizedModels.encoder(12, 768).manifest());

            assertThat(DefaultPrice.at(market(network, terminal.ok(create + large))))
                    .hasToString("0.000079");
            assertThat(DefaultPrice.at(market(network, terminal.ok(create + network.project()))))
                    .hasToString("0.00001");
        }
    }

    private TestMarket penguins() throws Exception {
        return TestMarket.start(
                folder.resolve("node"),
                LocalModels.train(
                        LocalModels.PENGUINS,
                        ReadOptions.of(Optional.of("species"), Optional.empty(), Optional.empty()),
                        Optional.empty()));
    }

    private static MarketClient market(TestMarket network, JsonNode created) {
        return new MarketClient(
                network.client(), ProcessId.parse(created.get("market").asText()));
    }

    /** Nobody trains it, so it can borrow the data and weights of the network's project. */
    private static ProcessId projectOf(TestMarket network, ModelManifest model) {
        MarketClient served = network.local().market();
        ProjectTerms like = served.project().terms();
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "large",
                new TrainingPlan(model, 1, 1, 2, 1, 1).toRecipe(),
                like.initialModel(),
                1,
                like.reward(),
                1,
                3,
                3,
                PhaseTimes.each(600_000),
                0,
                like.ownerData().orElseThrow());
        Identity owner = LocalMarket.key("owner").identity();
        return served.await(network.client()
                        .submit(
                                LocalMarket.key("owner"),
                                served.await(network.client().network()).owned(Kind.ACCOUNT, owner.address()),
                                new AccountCommand.Create(
                                        new ProjectCommand.Found(owner, terms), terms.reward(), Asset.ATN)))
                .created()
                .get(0);
    }

    private static JsonNode console(TestMarket network, String call, String name) throws IOException {
        URI uri = URI.create(
                "http://127.0.0.1:" + network.node().http().orElseThrow().getPort() + "/v1/" + call + "?owner="
                        + LocalMarket.key(name).identity());
        try (InputStream answer = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(answer);
        }
    }

    @Test
    @Tag("models")
    void cli15RefusalsCostNothingAndAFailureKeepsThePaidAnswers() throws Exception {
        Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n" + "1.5,a\n2.5,b\n".repeat(10));
        SavedModel model = LocalModels.train(table, ReadOptions.labelled("y"), Optional.empty());
        try (TestMarket network = TestMarket.start(folder.resolve("node"), model)) {
            var terminal = new MarketTerminal(folder, network.node());
            MarketClient market = network.local().market();
            String infer = "infer --as buyer --market " + market.id() + " --input " + table;
            String rows = distinctRows(1_100);

            Files.writeString(table, "x,id\n" + "1.5,r\n".repeat(100_001));
            assertThat(terminal.run(infer + " --budget 100").err()).contains("cannot be printed");
            Files.writeString(table, rows + "1.5,too,many,cells\n");
            assertThat(terminal.run(infer + " --budget 1").err()).contains("INPUT_INVALID");
            Files.writeString(table, rows);
            assertThat(terminal.run(infer + " --budget 0.105").err()).contains("INSUFFICIENT_FUNDS", "0.11 ATN");
            assertThat(terminal.run(infer + " --budget 1 --max-price 0.00001").err())
                    .contains("--max-price");
            assertThat(terminal.run(infer + " --budget 1 --provider " + "ab".repeat(32))
                            .err())
                    .contains("NO_PROVIDER");
            assertThat(terminal.run(infer + " --budget 1 --out " + folder.resolve("absent/p.csv"))
                            .err())
                    .contains("FILE_NOT_WRITTEN");
            assertThatThrownBy(() -> buyWithoutTheModel(network))
                    .as("BATCH-05")
                    .hasMessageContainingAll("MODEL_UNUSABLE", "it is too large", "--check 0%");
            assertThat(market.state().tabs()).isEmpty();

            Shell.Ran whole = terminal.run(infer + " --budget 0.215");
            assertThat(whole.json().get("predictions")).hasSize(1_100);
            assertThat(folder.resolve("jobs")).isEmptyDirectory();
            assertThat(terminal.run(infer + " --budget 1").err()).contains("your open tab has 0.105");

            Path out = Files.writeString(folder.resolve("p.csv"), "old");
            try (var cheaper = answeringOnlyOnce(market)) {
                Shell.Ran failed = terminal.run(infer + " --check 0% --keep id --out " + out + " --provider "
                        + LocalMarket.key("rival").identity());
                assertThat(failed.exit()).isNotZero();
                assertThat(failed.err()).contains("saved 1024 paid answers", "UNAVAILABLE");
                assertThat(Files.readAllLines(
                                Files.move(named(failed, "paid answers in "), folder.resolve("saved.csv"))))
                        .hasSize(1 + 1_024)
                        .endsWith("1023,1025,b,0.7500,,0.25,0.75,r");
                assertThat(out).hasContent("old");
                String checking = infer + " --keep id --max-price 1 --check 5% --budget 1 --out " + out;
                terminal.ok("market close --as buyer " + market.id());
                Shell.Ran resumed = terminal.run(checking);
                assertThat(resumed.err()).contains("continuing: 1024 of 1100", "\nANSWER_FALSE", "challenged in");
                assertThat(resumed.exit()).isOne();
                assertThat(out).content().hasLineCount(1_101).doesNotContain("0.7500");
                assertThat(terminal.ok(checking).get("requests"))
                        .isEqualTo(resumed.json().get("requests"));
            }
        }
    }

    @Test
    @Tag("models")
    void batch06ALiarThatSpendsAnExactBudgetLeavesNoFalseRowAndNoFurtherCost() throws Exception {
        Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n" + "1.5,a\n2.5,b\n".repeat(10));
        SavedModel model = LocalModels.train(table, ReadOptions.labelled("y"), Optional.empty());
        try (TestMarket network = TestMarket.start(folder.resolve("node"), model);
                var liar = answeringOnlyOnce(network.local().market())) {
            var terminal = new MarketTerminal(folder, network.node());
            MarketClient market = network.local().market();
            Path out = folder.resolve("p.csv");
            Files.writeString(table, distinctRows(20));

            Shell.Ran failed = terminal.run(
                    "infer --as buyer --budget 0.001 --market " + market.id() + " --input " + table + " --out " + out);

            assertThat(failed.exit()).isOne();
            assertThat(failed.err())
                    .containsPattern("\nANSWER_FALSE: .*after 0 of 20; .*--budget for the rest; .*challenged in");
            assertThat(out).doesNotExist();
            assertThat(market.state().answered()).hasSize(1);
        }
    }

    private void buyWithoutTheModel(TestMarket network) {
        MarketClient market = network.local().market();
        var order = new BatchOrder(
                BatchOrder.Payer.of(LocalMarket.key("buyer")),
                Optional.of(Amount.ofTokens(1)),
                Optional.empty(),
                Set.of(),
                OptionalLong.empty(),
                Optional.of(market.id().toString()),
                Optional.empty(),
                false,
                10_000,
                Optional.of(folder),
                BatchOrder.Consent.DEFAULT);
        var format = new FramedPieces(new PieceFormat.Sizes(1, 1, 1, 1, 1_000), PieceFormat.Unit.ROW, output -> true);
        var work = new SoldWork(Optional.empty(), true, market.servedRound(Set.of()), format, () -> {
            throw new UserError("MODEL_UNUSABLE", "it is too large", "raise the heap");
        });
        try (var session = new Session(network.node().api(), Shell.NOWHERE, Duration.ofMinutes(1), () -> {});
                var rows = new RowSpool()) {
            rows.add(new BatchRow(Bytes.EMPTY, 1, 0, Bytes.EMPTY));
            new BatchPurchase(session, order, line -> {}).buyRows(work, rows, results -> {});
        }
    }

    /** Equal rows would be bought once. */
    private static String distinctRows(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "1." + (50_000 + i) + ",r\n")
                .collect(Collectors.joining("", "x,id\n", ""));
    }

    private static Path named(Shell.Ran ran, String after) {
        return Path.of(ran.err().split(after, 2)[1].lines().findFirst().orElseThrow());
    }

    private static InferenceProvider answeringOnlyOnce(MarketClient market) {
        var answered = new AtomicBoolean();
        var models = new PublishedModels((definition, parameters, blobs) -> (request, units, cancelled) -> {
            String answer = "{\"predictions\":" + Collections.nCopies(units, "{\"probabilities\":[0.25,0.75]}") + "}";
            if (answered.getAndSet(true)) {
                throw new IllegalStateException("out of order");
            }
            return new MarketModel.Output(Bytes.of(answer.getBytes(UTF_8)), units);
        });
        var listing = new InferenceProvider.Listing(TestMarket.PRICE.share(1, 2), Amount.ofTokens(100), 1, 0);
        return new InferenceProvider(market, LocalMarket.key("rival"), listing, models, Runnable::run, line -> {})
                .start();
    }

    @Test
    @Tag("integration")
    void market10PeopleAndProgramsBuyTextByTheTokenWhereNothingIsFree() throws IOException {
        SavedModel model =
                LanguageModels.load(TinyLlama.write(folder.resolve("llama")).toString(), line -> {});
        Config config = ConfigFactory.parseString("autonet.gateway.free-inference = false")
                .withFallback(NodeConfig.embedded(folder.resolve("node"), -1));
        try (var local = new LocalMarket(config, model, Duration.ofMinutes(5), Duration.ofMinutes(5))) {
            MarketClient market = local.market();
            var terminal = new MarketTerminal(folder, local.node());
            String infer = "infer --as buyer --budget 1 --market " + market.id();
            JsonNode paid = terminal.ok(infer + " --prompt Hi --max-tokens 5 --check 100%");
            assertThat(paid.at("/requests/0/units").asInt())
                    .isEqualTo(paid.at("/answer/prompt_tokens").asInt() + 5);
            Path request = Files.writeString(
                    folder.resolve("request.json"),
                    "\ufeff{\"max_tokens\": 5,\r\n\"messages\": [{\"role\": \"user\", \"content\": \"Hi\"}]}");
            assertThat(terminal.ok(infer + " --request " + request).get("answer"))
                    .isEqualTo(paid.get("answer"));
            Path prompts = Files.writeString(folder.resolve("prompts.txt"), "Ho\nHi\n");
            assertThat(terminal.ok(infer + " --chat --max-tokens 5 --temperature 0 --input " + prompts)
                            .at("/predictions/1/text"))
                    .isEqualTo(paid.at("/answer/text"));
            assertThatThrownBy(() -> market.await(
                            local.node().api().infer(computer.autonet.v1.InferRequest.getDefaultInstance())))
                    .hasMessageContaining("for free");
            buyAsProgram(market);
        }
    }

    /** One purchase is answered, one declined, one too small for any price, and one beyond the mandate. */
    private static void buyAsProgram(MarketClient market) {
        SigningKey owner = LocalMarket.key("rival");
        NetworkClient client = market.client();
        ProcessId program = market.await(client.submit(item(
                        owner,
                        Optional.empty(),
                        """
    Handlers.add('go', 'Go', function(message)
      local good = '{"prompt":"abc","max_tokens":2}'
      for _, buy in ipairs({ { '1', good }, { '1', '{}' }, { '0.00001', good }, { '1', good } }) do
        Send({ Target = message.Data, Action = 'Buy-Answer', Payment = buy[1], Mandate = Owner .. '/1', Data = buy[2] })
      end
    end)
    """,
                        Map.of(
                                "Type",
                                "Process",
                                "On-Boot",
                                "Data",
                                "Module",
                                ProgramState.text(
                                        Evaluators.library("lua").orElseThrow().hash())))))
                .process();
        market.await(client.submit(
                owner,
                market.await(client.network())
                        .owned(Kind.ACCOUNT, owner.identity().address()),
                new AccountCommand.GrantMandate(
                        new Mandate(
                                new Identity(program.hash()),
                                List.of(Right.TRANSFER),
                                Optional.empty(),
                                Amount.ofTokens(3),
                                0,
                                Long.MAX_VALUE,
                                0,
                                Asset.ATN),
                        0)));
        Map<String, String> outcomes = new ConcurrentHashMap<>();
        try (Subscription watch = client.watch(program, 0, entry -> {
            if (entry.draft().input() instanceof Input.FromProcess) {
                var letter = computer.autonet.protocol.program.Letter.of(program.hash(), entry.draft(), 0);
                outcomes.put(
                        letter.tag("Reference").orElseThrow(),
                        letter.tag("Code").or(() -> letter.tag("Cost")).orElseThrow());
            }
        })) {
            market.await(client.submit(item(
                    owner,
                    Optional.of(program.hash()),
                    ProgramState.text(market.id().hash()),
                    Map.of("Type", "Message", "Action", "Go"))));
            Patience.await("four outcomes", 60, () -> outcomes.size() == 4);
        }
        assertThat(outcomes)
                .isEqualTo(Map.of("1", "0.0005", "2", "INVALID_ARGUMENT", "3", "NO_CAPACITY", "4", "BEYOND_MANDATE"));
        Patience.await(
                "the change",
                10,
                () -> market.await(client.account(owner.identity().address()))
                        .state()
                        .balance()
                        .toString()
                        .equals("9999.9995"));
    }

    private static DataItem item(SigningKey key, Optional<Hash> target, String data, Map<String, String> tags) {
        return DataItem.sign(
                key,
                target,
                Optional.empty(),
                Stream.of(tags, Map.of("Data-Protocol", "ao", "Variant", "ao.TN.1"))
                        .flatMap(some -> some.entrySet().stream())
                        .map(tag -> new computer.autonet.protocol.message.Tag(tag.getKey(), tag.getValue()))
                        .toList(),
                Bytes.of(data.getBytes(UTF_8)));
    }
}
