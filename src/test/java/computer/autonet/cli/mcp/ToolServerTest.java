package computer.autonet.cli.mcp;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.support.Activity;
import computer.autonet.support.ProgressScope;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In messages, single quotes stand for double quotes. */
class ToolServerTest {
    private static final String META =
            "'_meta':{'io.modelcontextprotocol/protocolVersion':'2026-07-28','io.modelcontextprotocol/clientCapabilities':{}}";

    private static AgentTool tool(String name, AgentTool.Handler handler) {
        return new AgentTool(name, name, AgentTool.Effect.READS_FILES, "", List.of(), List.of(), handler);
    }

    private static String request(int id, String method, String params) {
        return "{'jsonrpc':'2.0','id':%d,'method':'%s','params':{%s}}".formatted(id, method, params);
    }

    private static List<JsonNode> send(String line) throws IOException, InterruptedException {
        AgentTool work = tool("work", arguments -> {
            Stream.of("first", "second").map(Activity::of).forEach(ProgressScope.listener());
            return JSON.createObjectNode();
        });
        var out = new ByteArrayOutputStream();
        ToolServer.serve(
                List.of(work, tool("wait", arguments -> new LinkedBlockingQueue<JsonNode>().take())),
                new ByteArrayInputStream(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8)),
                out);
        List<JsonNode> messages = new ArrayList<>();
        for (String each : out.toString(StandardCharsets.UTF_8).lines().toList()) {
            messages.add(JSON.readTree(each));
        }
        return messages;
    }

    @Test
    void aClientWithoutAHandshakeDiscoversTheServerAndItsVersions() throws Exception {
        JsonNode found = send(request(1, "server/discover", META)).get(0).required("result");
        assertThat(found.fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder(
                        "supportedVersions",
                        "capabilities",
                        "instructions",
                        "ttlMs",
                        "cacheScope",
                        "resultType",
                        "_meta");
        assertThat(found.required("supportedVersions")).map(JsonNode::asText).startsWith("2026-07-28", "2025-11-25");
        assertThat(send(request(1, "tools/call", META + ",'name':'work'")))
                .singleElement()
                .asString()
                .contains("\"resultType\":\"complete\"");

        JsonNode error = send(request(1, "tools/list", META.replace("2026", "2099")))
                .get(0)
                .required("error");
        assertThat(error.required("code").asInt()).isEqualTo(-32022);
        assertThat(error.at("/data/supported")).isEqualTo(found.get("supportedVersions"));
    }

    @Test
    void aBatchIsAnsweredOnceWithoutItsNotificationsAndCancelledCalls() throws Exception {
        String cancel = "{'jsonrpc':'2.0','method':'notifications/cancelled','params':{'requestId':2}}";
        List<JsonNode> lines = send(List.of(
                        request(1, "ping", ""),
                        request(2, "tools/call", "'name':'wait'"),
                        cancel,
                        "7",
                        request(3, "unknown", ""))
                .toString());

        assertThat(lines).hasSize(1);
        assertThat(lines.get(0))
                .map(reply -> reply.get("id") + " " + reply.at("/error/code").asInt())
                .containsExactly("1 0", "null -32600", "3 -32601");
        assertThat(send("[" + cancel + "]")).isEmpty();
        assertThat(send("[]").get(0).at("/error/code").asInt()).isEqualTo(-32600);
    }

    @Test
    void progressRisesAndPrecedesTheResult() throws Exception {
        List<JsonNode> lines = send(request(1, "tools/call", "'name':'work','_meta':{'progressToken':'t'}"));

        assertThat(lines)
                .map(line -> line.at("/params/progressToken").asText()
                        + line.at("/params/progress").asText()
                        + line.at("/params/message").asText())
                .containsExactly("t1first", "t2second", "");
    }

    @Test
    void aLongResultLosesRowsOrEndsAndSaysSo() {
        List<Double> values = IntStream.range(0, 77).mapToObj(i -> i / 2926.0).toList();
        JsonNode vectors = ResultLimit.fit(
                JSON.valueToTree(Map.of("predictions", Collections.nCopies(150, Map.of("embedding", values)))),
                ResultLimit.MAX_CHARS);
        JsonNode other = ResultLimit.fit(
                JSON.valueToTree(Map.of(
                        "text",
                        "é".repeat(90_000),
                        "result",
                        Map.of("score", 1, "matrix", Collections.nCopies(77, values)))),
                ResultLimit.MAX_CHARS);

        assertThat(vectors.get("predictions").size() + vectors.get("omitted").asInt())
                .isEqualTo(150);
        assertThat(other.get("shortened")).map(JsonNode::asText).containsExactly("result", "text");
        assertThat(other.at("/result/score").asInt()).isEqualTo(1);
        assertThat(List.of(vectors, other)).allMatch(result -> result.toString().length() <= ResultLimit.MAX_CHARS);
    }
}
