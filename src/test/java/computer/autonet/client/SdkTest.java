package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.service.proxy.VerifyingProxy;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.NginxFront;
import computer.autonet.testkit.NodeValidators;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TestData;
import computer.autonet.testkit.TestMarket;
import computer.autonet.testkit.TunnelProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the examples and tests of the installed SDK packages against a real node with a market. */
class SdkTest {
    private static final Path INSTALLED = Path.of(
            System.getenv().getOrDefault("AUTONET_SDKS", System.getProperty("user.home") + "/.cache/autonet/sdks"));
    private static final String PYTHON = INSTALLED.resolve("python/bin/python").toString();
    private static final Map<String, String> ENVIRONMENT = new HashMap<>();

    private static SavedModel model;
    private static TestMarket market;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isDirectory(INSTALLED), "left out: the SDKs are not installed; run src/test/install-sdks");
        Subprocess.output(List.of("src/test/install-sdks"));
        model = LocalModels.train(
                LocalModels.PENGUINS,
                ReadOptions.of(Optional.of("species"), Optional.empty(), Optional.empty()),
                Optional.empty());
        market = TestMarket.start(folder.resolve("node"), model);
        var features = (ExampleSchema.Features) model.manifest().schema().input();
        ENVIRONMENT.putAll(Map.of(
                "GATEWAY", "127.0.0.1:" + market.node().gateway().orElseThrow().getPort(),
                "KEY_FILE",
                        Files.write(
                                        folder.resolve("buyer.key"),
                                        Hash.digest("autonet/local-market/buyer")
                                                .toArray())
                                .toString(),
                "PROJECT", market.project().toString(),
                "MARKET", market.market().toString(),
                "PRICE", TestMarket.PRICE.toString(),
                "SAMPLE",
                        "{\"values\":%s,\"codes\":%s}"
                                .formatted(
                                        Collections.nCopies(features.numeric(), 0.5),
                                        Collections.nCopies(
                                                features.categories().size(), 1))));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(market).ifPresent(TestMarket::close);
    }

    private static String run(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("env", "-u", "PYTHONPATH"));
        environment.forEach((name, value) -> line.add(name + "=" + value));
        line.addAll(List.of(command));
        return Subprocess.output(line);
    }

    private static void runGroup(String group) throws IOException, InterruptedException {
        runGroup(group, ENVIRONMENT);
    }

    private static void runGroup(String group, Map<String, String> environment)
            throws IOException, InterruptedException {
        run(environment, PYTHON, "sdk/python/tests/test_sdk.py", group);
        Path tests = Files.copy(
                Path.of("sdk/typescript/tests/sdk.test.mjs"),
                INSTALLED.resolve("typescript/sdk.test.mjs"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(run(
                        environment,
                        "node",
                        "--test-name-pattern=^" + group,
                        "--test-reporter=tap",
                        "--test-reporter-destination=stdout",
                        "--test-reporter=spec",
                        "--test-reporter-destination=stderr",
                        tests.toString()))
                .containsPattern("# pass [1-9]");
    }

    static List<Path> quickstarts() {
        return List.of(Path.of("sdk/python/examples/quickstart.py"), INSTALLED.resolve("typescript/quickstart.js"));
    }

    @ParameterizedTest
    @Tag("integration")
    @MethodSource("quickstarts")
    void theExampleBuysAnAnswerThatTheCommandLineCanChallenge(Path quickstart) throws Exception {
        String output = run(
                ENVIRONMENT,
                quickstart.toString().endsWith(".py") ? PYTHON : "node",
                quickstart.toString(),
                Objects.requireNonNull(ENVIRONMENT.get("GATEWAY")),
                Objects.requireNonNull(ENVIRONMENT.get("KEY_FILE")),
                market.project().toString(),
                market.market().toString());
        assertThat(output)
                .containsPattern("round 1 \\p{XDigit}{64}\nparameters \\d+")
                .contains("Adelie for " + TestMarket.PRICE + " ATN");

        long request = Long.parseLong(output.substring(output.lastIndexOf(' ')).strip());
        MarketClient client = market.local().market();
        Bytes salt = LoggedRequest.read(client, request)
                .challenge(client, market.buyer())
                .salt();
        assertThat(Tables.at(client.state().answered(), request).saltHash()).contains(Hash.digest(salt.toArray()));
    }

    @Test
    @Tag("integration")
    void bothSignTheBytesOfTheVectors() throws Exception {
        var environment = new HashMap<>(ENVIRONMENT);
        environment.put("VECTORS", TestData.require("vectors/ans104.json").toString());
        runGroup("Vectors", environment);
    }

    @Test
    @Tag("integration")
    void bothPassTheirNetworkTests() throws Exception {
        runGroup("Network");
    }

    @Test
    @Tag("integration")
    void market11BothAvoidAnUnreliableProvider() throws Exception {
        MarketModel unreliable = (request, units, cancelled) -> {
            if (units == 1) {
                throw new MarketModel.InvalidRequestException("NO_CAPACITY", "busy", "retry");
            }
            return new MarketModel.Output(MarketJson.write(MarketJson.object()), units);
        };
        var rival = new InferenceProvider(
                        market.local().market(),
                        LocalMarket.key("rival"),
                        new InferenceProvider.Listing(TestMarket.PRICE.share(1, 2), Amount.ofTokens(1_000), 20, 0),
                        new PublishedModels((definition, parameters, blobs) -> unreliable),
                        ForkJoinPool.commonPool(),
                        line -> {})
                .start();
        try (rival) {
            runGroup("Failover");
        } finally {
            rival.leave();
        }
    }

    @Test
    @Tag("integration")
    void market17BothRefuseALyingGateway(@TempDir Path folder) throws Exception {
        Hash network = market.client().network().toCompletableFuture().join().id();
        List<String> offers = ShownOffer.all(network, market.market()).stream()
                .map(ShownOffer::toCsv)
                .toList();
        var environment = new HashMap<>(ENVIRONMENT);
        environment.put(
                "OFFERS", Files.write(folder.resolve("offers.csv"), offers).toString());
        ProcessId account =
                ProcessId.owned(Kind.ACCOUNT, network, market.buyer().identity().address());
        environment.put(
                "CREATED_AT_7",
                ProcessId.created(Kind.PROJECT, account, 7, 0) + " "
                        + ProcessId.created(ProgramRules.KIND, account, 7, 300));
        runGroup("Lies", environment);
    }

    @Test
    @Tag("models")
    void bothBuyOverMutualTlsWithAKeyThatOpensslExported(@TempDir Path folder) throws Exception {
        Path keystore = folder.resolve("keys.p12");
        Pkcs12Keys.create(keystore, "a long password".toCharArray()).add("buyer", market.buyer());
        Path key = Files.writeString(
                folder.resolve("buyer.pem"),
                Subprocess.output(List.of(
                        "openssl",
                        "pkcs12",
                        "-in",
                        keystore.toString(),
                        "-passin",
                        "pass:a long password",
                        "-nocerts",
                        "-nodes")));
        List<String> names = List.of(
                "127.0.0.1",
                TlsAuthority.common(
                        market.client().network().toCompletableFuture().join().id()));
        for (String side : List.of("server", "client")) {
            TlsAuthority.create(folder.resolve(side + "-ca"), side + " CA")
                    .issue(folder.resolve(side), side, names, Duration.ofDays(1));
        }
        Config config = ConfigFactory.parseMap(Map.of(
                        "autonet.gateway.tls", folder.resolve("server").toString(),
                        "autonet.gateway.client-ca",
                                folder.resolve("client/ca.crt").toString()))
                .withFallback(NodeConfig.embedded(folder.resolve("node"), 0));
        try (var secure = new LocalMarket(config, model, Duration.ofMinutes(5), Duration.ofMinutes(5))) {
            var environment = new HashMap<>(ENVIRONMENT);
            environment.putAll(Map.of(
                    "GATEWAY",
                            "127.0.0.1:" + secure.node().gateway().orElseThrow().getPort(),
                    "MARKET", secure.market().id().toString(),
                    "KEY_FILE", key.toString(),
                    "TLS", folder.toString()));
            runGroup("Tls", environment);
        }
    }

    @Test
    @Tag("faults")
    void invite19BothExamplesRunThroughTheVerifyingProxy() throws Exception {
        List<SigningKey> keys = Stream.of(1, 2, 3)
                .<SigningKey>map(number -> LocalMarket.key("coordinator-" + number))
                .toList();
        try (var validators = new NodeValidators(market.node(), keys);
                var proxy = new VerifyingProxy(validators.client(market.node().api()), 0)) {
            for (Path quickstart : quickstarts()) {
                assertThat(run(
                                ENVIRONMENT,
                                quickstart.toString().endsWith(".py") ? PYTHON : "node",
                                quickstart.toString(),
                                proxy.address().toString(),
                                Objects.requireNonNull(ENVIRONMENT.get("KEY_FILE")),
                                market.project().toString(),
                                market.market().toString()))
                        .contains("Adelie for " + TestMarket.PRICE + " ATN");
            }
        }
    }

    @Test
    @Tag("models")
    void bothRunPrograms() throws Exception {
        runGroup("Programs");
    }

    @Test
    @Tag("faults")
    void bothWorkBehindAProxyAndNginx(@TempDir Path folder) throws Exception {
        TlsAuthority authority = TlsAuthority.create(folder, "Company");
        authority.issue(folder.resolve("valid"), "valid", List.of("gateway.test"), Duration.ofDays(1));
        authority.issue(folder.resolve("expired"), "expired", List.of("gateway.test"), Duration.ofSeconds(-5));
        int port = market.node().gateway().orElseThrow().getPort();
        try (var proxy = new TunnelProxy();
                var valid = NginxFront.start(folder.resolve("valid"), port);
                var expired = NginxFront.start(folder.resolve("expired"), port)) {
            var environment = new HashMap<>(ENVIRONMENT);
            environment.putAll(Map.of(
                    "GATEWAY",
                    "https://gateway.test:" + valid.port(),
                    "EXPIRED",
                    "https://gateway.test:" + expired.port(),
                    "PLAIN",
                    "gateway.test:" + port,
                    "https_proxy",
                    "",
                    "HTTPS_PROXY",
                    proxy.url(),
                    "REQUESTS_CA_BUNDLE",
                    folder.resolve("ca.crt").toString()));
            runGroup("Proxy", environment);
        }
    }
}
