package computer.autonet.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalToolsTest {
    @TempDir
    Path root;

    private McpExchange server() {
        return new McpExchange(
                (place, timeout) -> {
                    throw new AssertionError("no network is needed");
                },
                List.of("--root=" + root));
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
}
