package computer.autonet.service.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.testkit.Patience;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Calls a server's files and batches. In JSON, single quotes stand for double quotes. */
public record BatchClient(String url, String key) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public HttpResponse<String> send(String method, String path, String type, HttpRequest.BodyPublisher body) {
        return HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create(url + path))
                                .header("Authorization", "Bearer " + key)
                                .header("Content-Type", type)
                                .method(method, body)
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    public HttpResponse<String> send(String method, String path, String json) {
        return send(method, path, "application/json", HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    }

    public static JsonNode ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return parse(response.body());
    }

    private static JsonNode parse(String json) {
        return MarketJson.read(Bytes.of(json.getBytes(UTF_8)));
    }

    public JsonNode get(String path) {
        return ok(send("GET", path, ""));
    }

    /** Sends the file in chunks, and before the {@code fields}, which are names and values in turn. */
    public HttpResponse<String> upload(byte[] content, String... fields) {
        var form = new ByteArrayOutputStream();
        String head = "--edge\r\nContent-Disposition: form-data; name=";
        form.writeBytes((head + "\"file\"; filename=\"in.jsonl\"\r\n\r\n").getBytes(UTF_8));
        form.writeBytes(content);
        for (int i = 0; i < fields.length; i += 2) {
            form.writeBytes(("\r\n" + head + "\"" + fields[i] + "\"\r\n\r\n" + fields[i + 1]).getBytes(UTF_8));
        }
        form.writeBytes("\r\n--edge--\r\n".getBytes(UTF_8));
        return send(
                "POST",
                "/files",
                "multipart/form-data; boundary=edge",
                HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(form.toByteArray())));
    }

    public String upload(String lines) {
        return ok(upload(lines.replace('\'', '"').getBytes(UTF_8), "purpose", "batch"))
                .get("id")
                .asText();
    }

    /** The requests have their indexes as custom ids. */
    public static String lines(String endpoint, int count, IntFunction<String> body) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{'custom_id':'" + i + "','method':'POST','url':'" + endpoint + "','body':"
                        + body.apply(i) + "}\n")
                .collect(Collectors.joining());
    }

    public HttpResponse<String> create(String endpoint, String file) {
        return send(
                "POST",
                "/batches",
                "{'input_file_id':'" + file + "','endpoint':'" + endpoint + "','completion_window':'24h'}");
    }

    public String start(String endpoint, int count, IntFunction<String> body) {
        return ok(create(endpoint, upload(lines(endpoint, count, body))))
                .get("id")
                .asText();
    }

    public JsonNode batch(String id) {
        return get("/batches/" + id);
    }

    public JsonNode awaitEnd(String id) {
        Patience.await(
                "the batch's end",
                180,
                () -> batch(id).get("status").asText().matches("completed|failed|expired|cancelled"));
        return batch(id);
    }

    public void awaitAnswers(String id) {
        Patience.await(
                "a first answer",
                180,
                () -> batch(id).at("/request_counts/completed").asInt() > 0);
    }

    /** The lines of the batch's {@code output}, {@code error} or {@code receipts}. */
    public List<JsonNode> file(JsonNode batch, String kind) {
        JsonNode id = batch.get(kind + "_file_id");
        return id.isNull()
                ? List.of()
                : send("GET", "/files/" + id.asText() + "/content", "")
                        .body()
                        .lines()
                        .map(BatchClient::parse)
                        .toList();
    }

    /** The status, and the total, completed and failed requests. */
    public static String summary(JsonNode batch) {
        return batch.get("status").asText() + " "
                + batch.get("request_counts")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" "));
    }
}
