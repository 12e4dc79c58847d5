package computer.autonet.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.AgentTrainings;
import computer.autonet.agent.SecretFiles;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalToolsTest {
    @TempDir
    Path root;

    private McpExchange server(String... flags) {
        return new McpExchange(
                (place, timeout) -> {
                    throw new AssertionError("no network is needed");
                },
                Stream.concat(Stream.of("--root=" + root), Stream.of(flags)).toList());
    }

    @Test
    void badMessagesAreAnsweredAndTheServerGoesOn() throws Exception {
        List<JsonNode> replies = server().send(List.of(
                "not JSON",
                "",
                McpExchange.request(1, "predict", "{'prompt':'" + "a".repeat(LineTransport.MAX_LINE_BYTES) + "'}"),
                "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"unknown\"}",
                McpExchange.request(3, "pay", "{}"),
                McpExchange.request(4, "start_training", "{'data':'a','out':'b','gateway':'c'}"),
                "{\"jsonrpc\":\"2.0\",\"id\":5,\"method\":\"tools/list\"}"));
        assertThat(replies)
                .map(reply -> reply.at("/error/code").asInt())
                .containsExactly(-32700, -32600, -32601, -32602, 0, 0);
        assertThat(replies.get(1).get("id").asInt()).isEqualTo(1);
        assertThat(replies.get(4).toString()).contains("\"isError\":true", "gateway");
        assertThat(replies.get(5).at("/result/tools").findValuesAsText("name"))
                .containsExactly(
                        "inspect_data",
                        "predict",
                        "estimate_training",
                        "start_training",
                        "training_status",
                        "stop_training");
    }

    @Test
    void predictionsAreBoundedLabelledAndOverwriteNothing() throws Exception {
        Files.copy(LocalModels.PENGUINS, root.resolve("p.csv"));
        ModelFolder.write(root.resolve("m"), LocalModels.trees(LocalModels.PENGUINS, "species"), LocalModels.CARD);
        String predict = "{'model':'m','data':'p.csv'";
        assertThat(server().call("predict", predict + "}")
                        .at("/untrusted/omitted")
                        .asInt())
                .isEqualTo(244);
        for (String option : List.of("'explain':true", "'interval':90", "'threshold':'0.3'")) {
            assertThat(server().call("predict", predict + "," + option + "}").toString())
                    .contains("--" + option.split("'", -1)[1] + " needs");
        }
        server().call("predict", predict + ",'out':'-'}");
        assertThat(Files.readAllLines(root.resolve("-"))).hasSize(345);
        assertThat(server().call("predict", predict + ",'out':'p.csv'}").toString())
                .contains("FILE_EXISTS");
        assertThat(server().call("start_training", "{'data':'p.csv','out':'m'}").toString())
                .contains("FILE_EXISTS");
        assertThat(server().call("inspect_data", "{'data':'p.csv','label':'--test=x'}")
                        .at("/untrusted/message")
                        .asText())
                .contains("column", "--test=x");
    }

    private static JsonNode text(JsonNode reply) throws IOException {
        return JsonMappers.JSON
                .readTree(reply.at("/result/content/0/text").asText())
                .get("untrusted");
    }

    @Test
    void onlyTheTextOfAPreviewIsCutAndItKeepsEveryKey() throws Exception {
        Path data = Files.write(
                root.resolve("d.csv"),
                Stream.concat(
                                Stream.of("x,y"),
                                IntStream.range(0, 400).mapToObj(i -> (i % 40 + i / 400.0) + ",intent_" + i % 40))
                        .toList());
        ModelFolder.write(root.resolve("m"), LocalModels.trees(data, "y"), LocalModels.CARD);
        List<String> rows =
                IntStream.range(0, 100).mapToObj(i -> "{'x':" + i % 40 + "}").toList();

        String ofFile = McpExchange.request(1, "predict", "{'model':'m','data':'d.csv'}");
        String ofRows = McpExchange.request(2, "predict", "{'model':'m','rows':" + rows + "}");
        List<JsonNode> replies = server().send(List.of(ofFile, ofRows));
        JsonNode preview = text(replies.get(0));
        JsonNode listed = text(replies.get(1));
        JsonNode whole = text(server("--whole-results").send(List.of(ofFile)).get(0));

        assertThat(replies.get(0).at("/result/structuredContent/untrusted")).isEqualTo(whole);
        assertThat(whole.get("omitted").asInt()).isEqualTo(300);
        int shown = preview.get("predictions").size();
        assertThat(preview.toString()).hasSizeLessThanOrEqualTo(ResultLimit.MAX_CHARS);
        assertThat(shown)
                .isBetween(1, 99)
                .isEqualTo(400 - preview.get("omitted").asInt());
        assertThat(preview.get("labels")).hasSize(40).isEqualTo(whole.get("labels"));
        assertThat(preview.get("predictions").get(shown - 1))
                .isEqualTo(whole.get("predictions").get(shown - 1));
        for (JsonNode result : List.of(whole, listed)) {
            assertThat(result.get("predictions"))
                    .hasSize(100)
                    .allMatch(row -> row.get("probabilities").size() == 40);
        }
    }

    @Test
    @Tag("models")
    void aPretrainedModelInTheRootIsTunedAndPrompted() throws Exception {
        TinyLlama.write(root.resolve("base"));
        Files.write(
                root.resolve("a.txt"),
                IntStream.range(0, 200)
                        .mapToObj(i -> "Line " + i + " of a text.")
                        .toList());
        String training = "{'data':'a.txt','out':'tuned','rounds':1,'solvers':1,'pretrained':'base'}";
        assertThat(server().call("start_training", training.replace("base", "org/model"))
                        .toString())
                .contains("FILE_MISSING");
        assertThat(server().call("start_training", training.replace("base", "base/config.json"))
                        .toString())
                .contains("is a file");
        var confined = new AgentRoot(root, new SecretFiles(ProfileStore.ofUser(), List.of()));
        try (var trainings = new AgentTrainings(confined)) {
            start(new TrainingTools(confined, trainings, Optional.empty()), training);
            assertThat(trainings
                            .status("tuned", Duration.ofMinutes(5))
                            .get("state")
                            .asText())
                    .isEqualTo("done");
        }
        assertThat(root.resolve("tuned/adapter_config.json")).exists();
        JsonNode reply = server().call("predict", "{'model':'tuned','prompt':'Line','max_tokens':3}");
        assertThat(reply.findValues("text")).as("%s", reply).isNotEmpty();
    }

    private static JsonNode start(TrainingTools tools, String arguments) throws Exception {
        AgentTool start = tools.tools().stream()
                .filter(tool -> tool.name().equals("start_training"))
                .findFirst()
                .orElseThrow();
        return start.handler()
                .call(new ToolArguments(start.name(), JsonMappers.JSON.readTree(arguments.replace('\'', '"'))));
    }

    @Test
    @Tag("integration")
    void aModelOfEarlierFilesIsNeverReportedAsTheNewOne() throws Exception {
        var runs = new TrainRuns(root);
        List<Path> inputs =
                List.of(runs.penguins("d.csv", row -> row % 5 != 0), runs.penguins("t.csv", row -> row % 5 == 0));
        String training =
                "{'data':'d.csv','test':'t.csv','label':'species','model':'mlp','out':'m','rounds':1,'solvers':1,'wait_seconds':0}";
        var confined = new AgentRoot(root, new SecretFiles(ProfileStore.ofUser(), List.of()));
        try (var trainings = new AgentTrainings(confined)) {
            var tools = new TrainingTools(confined, trainings, Optional.empty());
            start(tools, training);
            JsonNode first = trainings.status("m", Duration.ofMinutes(5));
            for (Path input : inputs) {
                String table = Files.readString(input);
                Files.writeString(input, table.replace("Gentoo", "Papua"));
                assertThatThrownBy(() -> start(tools, training)).hasMessageStartingWith("INPUT_CHANGED");
                Files.writeString(input, table);
                assertThat(start(tools, training)).isEqualTo(first);
            }
            Files.move(root.resolve("m"), root.resolve("old"));
            assertThatThrownBy(() -> trainings.status("m", Duration.ZERO)).hasMessageStartingWith("NO_SUCH_TRAINING");
            for (Path input : inputs) {
                Files.writeString(input, Files.readString(input).replace("Gentoo", "Papua"));
            }
            start(tools, training);
            assertThat(trainings.status("m", Duration.ofMinutes(5)).requiredAt("/result/project"))
                    .isNotEqualTo(first.requiredAt("/result/project"));
        }
    }
}
