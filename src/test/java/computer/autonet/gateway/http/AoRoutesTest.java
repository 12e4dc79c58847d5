package computer.autonet.gateway.http;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Settlers.ADA;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.LiveNode;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node answers to clients of ao where these have no test of their own: {@link AoClientTest} runs one. */
class AoRoutesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Tag MESSAGE = new Tag("Type", "Message");
    private static final Tag EVAL = new Tag("Action", "Eval");

    @TempDir
    static Path directory;

    private static LiveNode node;
    private static HttpBinding binding;

    @BeforeAll
    static void start() throws IOException {
        node = new LiveNode(directory);
        binding = await(HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(), node.endpoint));
    }

    @AfterAll
    static void stop() {
        await(binding.unbind(Duration.ofSeconds(5)));
        node.close();
    }

    private static HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + binding.address().getPort() + path))
                .timeout(Duration.ofSeconds(40));
    }

    private static JsonNode answer(int status, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = CLIENT.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JSON.readTree(response.body());
    }

    private static BodyPublisher item(Optional<String> program, String data, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1")));
        tags.addAll(List.of(own));
        return BodyPublishers.ofByteArray(DataItem.sign(
                        ADA,
                        program.flatMap(ProgramState::id),
                        Optional.empty(),
                        tags,
                        Bytes.of(data.getBytes(StandardCharsets.UTF_8)))
                .raw()
                .toArray());
    }

    private static String spawn(String source, Tag... own) throws Exception {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("On-Boot", "Data")));
        tags.addAll(List.of(own));
        return spawn(202, Evaluators.library("lua").orElseThrow(), source, tags)
                .path("processId")
                .asText();
    }

    private static JsonNode spawn(int status, BlobId module, String data, List<Tag> own) throws Exception {
        List<Tag> tags = new ArrayList<>(own);
        tags.add(new Tag("Type", "Process"));
        tags.add(new Tag("Module", ProgramState.text(module.hash())));
        return answer(status, to("/ao/mu").POST(item(Optional.empty(), data, tags.toArray(Tag[]::new))));
    }

    private static JsonNode result(String program, String message) throws Exception {
        return answer(200, to("/ao/cu/result/" + message + "?process-id=" + program));
    }

    @Test
    void prog16WhatWasTakenJustBeforeARestartIsAnsweredAndAssignedAfterIt() throws Exception {
        String first = spawn("x = 4");
        String other = spawn("x = 5", new Tag("Accept-Assigned", "yes"));
        String message = answer(202, to("/ao/mu").POST(item(Optional.of(first), "return x", MESSAGE, EVAL)))
                .path("id")
                .asText();
        stop();
        start();

        String assigned = answer(
                        200,
                        to("/ao/mu?process-id=" + other + "&assign=" + message).POST(BodyPublishers.noBody()))
                .path("id")
                .asText();
        assertThat(result(other, assigned).at("/Output/data").asText()).isEqualTo("5");
        assertThat(result(first, message).at("/Output/data").asText()).isEqualTo("4");
        assertThat(answer(
                                404,
                                to("/ao/mu?process-id=" + other + "&assign=" + other)
                                        .POST(BodyPublishers.noBody()))
                        .path("error")
                        .asText())
                .startsWith("NO_SUCH_MESSAGE: no program has a message ");
    }

    @Test
    void prog09WhoeverNamesAModuleOfAoIsToldWhyItDoesNotRun() throws Exception {
        assertThat(spawn(404, BlobId.of(new byte[1]), "", List.of())
                        .path("error")
                        .asText())
                .startsWith("NO_SUCH_BLOB: ")
                .contains("wasm64")
                .endsWith(ProgramState.text(
                        Evaluators.library("lua").orElseThrow().hash()));

        // Its only section has one memory, of 64 bits and one page.
        byte[] wasm64 = {0, 'a', 's', 'm', 1, 0, 0, 0, 5, 3, 1, 4, 1};
        BlobId module = await(node.storage.access().blobs().put(new ByteArrayInputStream(wasm64)));
        JsonNode founded = spawn(202, module, "", List.of());
        assertThat(result(founded.path("processId").asText(), founded.path("id").asText())
                        .path("Error")
                        .asText())
                .startsWith("MODULE_UNUSABLE: ")
                .contains("wasm64");
    }

    @Test
    void prog04TheIdsOfAssignmentsMakeTheChainOfTheirProgram() throws Exception {
        String program = spawn("Handlers.add('go', 'Go', function(m) Send({Target = ao.id, Action = 'On'}) end)");
        String message = answer(
                        202, to("/ao/mu").POST(item(Optional.of(program), "", MESSAGE, new Tag("Action", "Go"))))
                .path("id")
                .asText();
        // The program's own message follows on its answer.
        String own =
                answer(200, to("/ao/cu/results/" + program + "?from=1&limit=1")).toString();
        while (!own.contains("cursor")) {
            assertThat(result(program, message).path("Error").asText()).isEmpty();
            own = answer(200, to("/ao/cu/results/" + program + "?from=1&limit=1"))
                    .toString();
        }

        JsonNode assigned = answer(200, to("/ao/su/" + program)).path("edges");
        assertThat(assigned).hasSize(3);
        Hash id = ProgramState.id(program).orElseThrow();
        Hash chain = Hash.digest(id.toArray());
        for (JsonNode edge : assigned) {
            Hash assignment =
                    ProgramState.id(edge.at("/node/assignment/id").asText()).orElseThrow();
            chain = Hash.digest(assignment.toArray(), chain.toArray());
        }
        assertThat(answer(200, to("/v1/GetProcess?process=" + new ProcessId(ProgramRules.KIND, id)))
                        .at("/decoded/chain")
                        .binaryValue())
                .isEqualTo(chain.toArray());
    }

    /** The numbers of all items that a client gets by following cursors. */
    private static List<Integer> followed(String path, String first) throws Exception {
        List<Integer> numbers = new ArrayList<>();
        String cursor = first;
        boolean more = true;
        while (more) {
            JsonNode page = answer(200, to(path + cursor));
            assertThat(page.path("edges")).isNotEmpty();
            for (JsonNode edge : page.path("edges")) {
                cursor = edge.path("cursor").asText();
                numbers.add(
                        Integer.valueOf(edge.at("/node/assignment/tags/5/value").asText(cursor)));
            }
            assertThat(numbers).doesNotHaveDuplicates();
            more = page.at("/pageInfo/hasNextPage").asBoolean()
                    || page.at("/page_info/has_next_page").asBoolean();
        }
        return numbers;
    }

    private static List<Integer> range(int first, int last) {
        int step = first < last ? 1 : -1;
        return IntStream.iterate(first, i -> i != last + step, i -> i + step)
                .boxed()
                .toList();
    }

    @Test
    @Timeout(120)
    void http12CursorsLeadThroughEveryItemOnce() throws Exception {
        String program = spawn("for i = 1, 119 do Send({ Target = ao.id }) end");
        String results = "/ao/cu/results/" + program;
        String messages = "/ao/su/" + program;
        while (answer(200, to(results + "?from=118")).path("edges").isEmpty()) {
            answer(200, to("/" + program + "/compute/results=0").POST(BodyPublishers.noBody()));
        }
        for (String limit : List.of("40", "100", "4294967296", "9".repeat(30), "undefined")) {
            assertThat(followed(results + "?limit=" + limit + "&from=", "")).isEqualTo(range(0, 119));
            assertThat(followed(results + "?sort=DESC&limit=" + limit + "&from=", "9999"))
                    .isEqualTo(range(119, 0));
            assertThat(followed(messages + "?limit=" + limit + "&from=", "0")).isEqualTo(range(0, 119));
        }
        assertThat(followed(results + "?sort=DESC&limit=100&to=3&from=", "110")).isEqualTo(range(109, 4));
        assertThat(followed(messages + "?limit=3&to-nonce=8&from-nonce=", "-1")).isEqualTo(range(0, 8));
        String ninth = answer(200, to(messages)).at("/edges/9/cursor").asText();
        assertThat(followed(messages + "?limit=1&to=" + ninth + "&from=", "")).isEqualTo(range(0, 9));
        for (String query : List.of("?from=abc", "?to=1e3", "?limit=0", "?limit=-1", "?from=1&from=2")) {
            assertThat(answer(400, to(results + query)).path("error").asText()).startsWith("INVALID_ARGUMENT");
            answer(400, to(messages + query));
        }
        answer(400, to(results + "?sort=newest"));
    }

    @Test
    void prog23AProgramOfTheFirstLuaModuleKeepsItsResults() throws Exception {
        JsonNode created = spawn(
                202,
                Evaluators.library("lua-1").orElseThrow(),
                "json.encode({ 0.1 + 0.2, total = 3 })",
                List.of(new Tag("On-Boot", "Data")));
        assertThat(result(created.path("processId").asText(), created.path("id").asText())
                        .at("/Output/data")
                        .asText())
                .isEqualTo("[0.3]");
    }
}
