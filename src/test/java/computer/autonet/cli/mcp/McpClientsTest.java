package computer.autonet.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.app.Main;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official Python clients start {@code mcp} as a process of its own. */
@Tag("models")
@Tag("computing")
class McpClientsTest {
    private static final Path CLIENTS = Path.of(System.getProperty("user.home"), ".cache/autonet/openai/bin");
    private static final List<String> PROGRAM = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx1g",
            "-Dai.djl.offline=true",
            "-Dlogback.configurationFile=logback.xml",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());

    @TempDir
    Path folder;

    @BeforeAll
    static void requireClients() {
        assumeTrue(Files.exists(CLIENTS.resolve("mcp")), "left out: run src/test/openai/install");
    }

    private static JsonNode python(String script, Map<String, Object> settings)
            throws IOException, InterruptedException {
        return JsonMappers.JSON.readTree(Subprocess.output(List.of(
                CLIENTS.resolve("python").toString(),
                "src/test/openai/" + script,
                JsonMappers.JSON.writeValueAsString(settings),
                "docs/programming/agents.md")));
    }

    @Test
    void anAgentTrainsAndBuysUntilItIsRefusedAndRevoked() throws Exception {
        try (var market = new AgentMarket(folder)) {
            Files.copy(LocalModels.PENGUINS, market.root.resolve("penguins.csv"));
            Files.createSymbolicLink(
                    market.root.resolve("link.csv"), Files.copy(LocalModels.PENGUINS, folder.resolve("outside.csv")));
            JsonNode result = python(
                    "mcp_client.py",
                    Map.of(
                            "program",
                            PROGRAM,
                            "flags",
                            market.issue("bot", "0.00035"),
                            "owner",
                            market.words("--as buyer"),
                            "row",
                            AgentMarket.ROW.replace('\'', '"')));
            assertThat(result.get("seller").asText()).isEqualTo(market.seller);
            assertThat(market.run("id show alice/bot").get("payments").findValuesAsText("amount"))
                    .hasSize(4)
                    .containsOnly("0.0001");
            assertThat(market.network.local().market().state().answered()).hasSize(4);
        }
    }

    @Test
    void aTrainingOnTheNetworkIsPaidOnceFromTheAllowance() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (var market = new AgentMarket(folder);
                var engine = new WorkEngine(
                        market.network.client(),
                        market.network.node().trainer(),
                        new WorkFolder(folder.resolve("work")),
                        threads,
                        market.network.node().awareness()::fresh,
                        WorkListener.NONE)) {
            Files.copy(LocalModels.PENGUINS, market.root.resolve("penguins.csv"));
            List<String> flags = new ArrayList<>(market.issue("bot", "5"));
            flags.add("--publish-data");
            Future<JsonNode> client =
                    threads.submit(() -> python("mcp_client.py", Map.of("program", PROGRAM, "flags", flags)));
            Supplier<List<ProcessId>> created =
                    () -> Local.await(market.network.client().processes(Kind.PROJECT), 60).stream()
                            .filter(id -> !id.equals(market.network.project()))
                            .toList();
            Patience.await(
                    "a project", 300, () -> client.isDone() || !created.get().isEmpty());
            for (ProcessId project : created.get()) {
                engine.solver(LocalMarket.key("solver"), project, Stake.USUAL, Duties.OWED);
                engine.aggregator(LocalMarket.key("aggregator"), project, Stake.USUAL, Duties.OWED);
                for (int i = 1; i <= 3; i++) {
                    engine.coordinator(LocalMarket.key("coordinator-" + i), project, Stake.USUAL, Duties.OWED);
                }
            }
            assertThat(client.get().at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
            assertThat(created.get()).hasSize(1);
            assertThat(market.run("id show alice/bot").get("spent").asText()).isEqualTo("3");
        } finally {
            threads.shutdownNow();
        }
    }

    /** The model is real. It was not trained to call tools, so it gets a template with tools, and must call one. */
    @Test
    void openAiAgentsCallsAToolThroughServe(@TempDir Path root) throws Exception {
        Path base = PretrainedDecoder.fetch("HuggingFaceTB/SmolLM2-135M-Instruct", note -> {})
                .folder();
        for (String file : List.of("config.json", "model.safetensors", "tokenizer.json", "tokenizer_config.json")) {
            Files.copy(base.resolve(file), folder.resolve(file));
        }
        Files.copy(Path.of("src/test/openai/tools.jinja"), folder.resolve("chat_template.jinja"));
        Files.copy(LocalModels.PENGUINS, root.resolve("penguins.csv"));
        try (var server = ServerUnderTest.start(folder, "--name=tools")) {
            JsonNode result = python(
                    "mcp_agent.py",
                    Map.of(
                            "program",
                            PROGRAM,
                            "root",
                            root.toString(),
                            "url",
                            server.url().toString()));
            assertThat(result.get("output").asText()).as("%s", result).contains("344", "flipper_length_mm");
            assertThat(result.get("answer").asText()).isNotBlank();
        }
    }
}
