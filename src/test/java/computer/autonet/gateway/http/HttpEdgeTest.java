package computer.autonet.gateway.http;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.BOB;
import static computer.autonet.gateway.Settlers.account;
import static computer.autonet.gateway.Settlers.sign;
import static computer.autonet.gateway.Settlers.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.StorageCodec;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.v1.GatewayService;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a stranger with nothing but HTTP gets from a whole node. */
class HttpEdgeTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String PAGE = "https://console.example";

    @TempDir
    static Path directory;

    private static LiveNode node;
    private static HttpBinding binding;

    @BeforeAll
    static void start() throws IOException {
        node = new LiveNode(directory);
        binding = await(HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(PAGE), node.endpoint));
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

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode ok(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private static JsonNode refused(int status, String code, HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
        JsonNode problem = JSON.readTree(response.body());
        assertThat(problem.path("code").asText()).isEqualTo(code);
        assertThat(problem.path("status").asInt()).isEqualTo(status);
        assertThat(problem.path("detail").asText()).isNotEmpty();
        assertThat(problem.path("remedy").asText()).isNotEmpty();
        return problem;
    }

    private static String hex(computer.autonet.protocol.crypto.SigningKey key) {
        return key.identity().address().toHex();
    }

    private static HttpRequest.Builder transferToBob(String tokens) throws Exception {
        long nonce = ok(to("/v1/GetNonce?process=" + account(ADA) + "&sender=" + hex(ADA)))
                .path("nextNonce")
                .asLong();
        byte[] message = sign(ADA, account(ADA), transfer(BOB, tokens), nonce, node.clock.millis() + 60_000)
                .toArray();
        String body = JSON.writeValueAsString(
                JSON.createObjectNode().put("message", Base64.getEncoder().encodeToString(message)));
        return to("/v1/Submit").POST(BodyPublishers.ofString(body));
    }

    @Test
    void http01AnActComesInAndItsEffectIsReadAsJson() throws Exception {
        JsonNode receipt = ok(transferToBob("3")).path("receipt");
        assertThat(receipt.path("process").path("kind").asInt()).isEqualTo(Kind.ACCOUNT.number());

        JsonNode asked = ok(to("/v1/GetAccount?owner=" + hex(ADA)));
        assertThat(asked.path("head").path("nextSlot").asLong())
                .isGreaterThan(receipt.path("slot").asLong());
        assertThat(ok(to("/v1/GetProcess?process=" + account(ADA))).path("head"))
                .isEqualTo(asked.path("head"));
        String posted = JSON.createObjectNode()
                .put(
                        "owner",
                        Base64.getEncoder()
                                .encodeToString(ADA.identity().address().toArray()))
                .toString();
        assertThat(ok(to("/v1/GetAccount").POST(BodyPublishers.ofString(posted))))
                .isEqualTo(asked);
    }

    @Test
    void http02AnIdStandsInAUrlAsItIsPrintedOrAsJsonHasIt() throws Exception {
        String base64 =
                Base64.getEncoder().encodeToString(BOB.identity().address().toArray());
        JsonNode bob = ok(to("/v1/GetAccount?owner=" + hex(BOB)));
        assertThat(bob.path("account").path("owner").asText()).isEqualTo(base64);
        assertThat(ok(to("/v1/GetAccount?owner=" + URLEncoder.encode(base64, StandardCharsets.UTF_8)))
                        .path("account")
                        .path("owner"))
                .isEqualTo(bob.path("account").path("owner"));
        refused(400, "INVALID_ARGUMENT", send(to("/v1/GetAccount?who=me")));
        refused(400, "INVALID_ARGUMENT", send(to("/v1/Watch?from_slot=0&from_slot=1")));
    }

    @Test
    void http08TheDocumentListsEveryCallAndLeadsNowhereElse() throws Exception {
        JsonNode document = ok(to("/openapi.json"));
        assertThat(document.path("openapi").asText()).isEqualTo("3.1.0");
        var paths = new TreeSet<String>();
        document.path("paths").fieldNames().forEachRemaining(paths::add);
        GatewayService.description.descriptor().findServiceByName("GatewayService").getMethods().stream()
                .map(call -> call.getName())
                .filter(call -> !call.endsWith("Blob") && !call.equals("SubmitAll"))
                .forEach(call -> assertThat(paths).contains("/v1/" + call));
        assertThat(paths).contains("/v1/blobs", "/v1/blobs/{id}");
        for (JsonNode reference : document.findValues("$ref")) {
            assertThat(document.at(reference.asText().substring(1)).isObject())
                    .as(reference.asText())
                    .isTrue();
        }
    }

    @Test
    void http13TheConsolesCallsAreInTheDocumentAndNotInTheGrpcService() throws Exception {
        JsonNode paths = ok(to("/openapi.json")).path("paths");
        var service = GatewayService.description.descriptor().findServiceByName("GatewayService");
        for (String call : List.of("GetProjectStatus", "GetModelAccess", "InferRow", "ListEarnings", "ListStakes")) {
            assertThat(paths.has("/v1/" + call)).as(call).isTrue();
            assertThat(service.findMethodByName(call)).as(call).isNull();
        }
    }

    /** Reads events until so many have come. */
    private static List<String> events(BufferedReader lines, int count) throws IOException {
        List<String> events = new ArrayList<>();
        var event = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isEmpty()) {
                event.append(line).append('\n');
            } else if (event.length() > 0) {
                events.add(event.toString());
                event.setLength(0);
                if (events.size() == count) {
                    break;
                }
            }
        }
        return events;
    }

    @Test
    void http05AWatchBringsEachEntryOnceAndResumesAfterTheLastOne() throws Exception {
        ok(transferToBob("1"));
        ok(transferToBob("1"));
        String watch = "/v1/Watch?process=" + account(ADA) + "&from_slot=";
        List<String> first;
        var response = CLIENT.send(to(watch + 0).build(), BodyHandlers.ofInputStream());
        assertThat(response.headers().firstValue("content-type")).contains("text/event-stream");
        try (var lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            first = events(lines, 2);
        }
        assertThat(first.get(0)).contains("id:0\n");
        assertThat(first.get(1)).contains("id:1\n");

        var resumed = CLIENT.send(to(watch + 0).header("Last-Event-ID", "0").build(), BodyHandlers.ofInputStream());
        try (var lines = new BufferedReader(new InputStreamReader(resumed.body(), StandardCharsets.UTF_8))) {
            assertThat(events(lines, 1)).containsExactly(first.get(1));
            // What is recorded while somebody watches comes by itself.
            long slot = ok(transferToBob("1")).path("receipt").path("slot").asLong();
            String last = "";
            while (!last.contains("id:" + slot + "\n")) {
                last = events(lines, 1).get(0);
            }
        }
        refused(400, "INVALID_ARGUMENT", send(to(watch + 0).header("Last-Event-ID", "one")));
        refused(400, "INVALID_ARGUMENT", send(to(watch + -1)));
    }

    @Test
    void http09EntriesAndStatesAreReadableAndKeepTheirBytes() throws Exception {
        long slot = ok(transferToBob("7")).path("receipt").path("slot").asLong();
        String event = send(to("/v1/ReadEntries?process=" + account(ADA) + "&from_slot=" + slot))
                .body();
        JsonNode entry = JSON.readTree(event.substring("data:".length(), event.indexOf('\n')));
        assertThat(EntryCodec.read(Bytes.of(entry.path("entry").binaryValue()))
                        .draft()
                        .slot())
                .isEqualTo(slot);
        JsonNode decoded = entry.path("decoded");
        JsonNode command = decoded.path("input").path("signed").path("command");
        assertThat(command.path("action").asText()).isEqualTo("Transfer");
        assertThat(command.path("body").path("to").binaryValue())
                .isEqualTo(BOB.identity().address().toArray());
        assertThat(decoded.path("events").path("events").path(0).path("body").isObject())
                .isTrue();
        JsonNode sent = decoded.path("outbox").path("parcels").path(0).path("payload");
        assertThat(sent.path("ask").path("body").path("amount"))
                .isEqualTo(command.path("body").path("amount"));

        JsonNode process = ok(to("/v1/GetProcess?process=" + account(ADA)));
        assertThat(process.path("state").binaryValue()).isNotEmpty();
        assertThat(process.path("decoded"))
                .isEqualTo(ok(to("/v1/GetAccount?owner=" + hex(ADA))).path("account"));
    }

    @Test
    void http05AStreamThatEndsSaysSo() throws Exception {
        ok(transferToBob("1"));
        HttpResponse<String> all = send(to("/v1/ReadEntries?process=" + account(ADA)));
        assertThat(all.body()).contains("id:0\n").endsWith("data:{}\nevent:end\n\n");
        assertThat(send(to("/v1/ListProcesses")).body()).contains("\"kind\":2").contains("event:end");
    }

    private static HttpRequest.Builder put(byte[] content) {
        var keep = StorageCodec.sign(
                ADA, Settlers.GENESIS.networkId(), StorageCodec.Wish.of(content), node.clock.millis());
        return to("/v1/blobs")
                .header("Autonet-Keep", Base64.getUrlEncoder().encodeToString(keep.toArray()))
                .POST(BodyPublishers.ofByteArray(content));
    }

    @Test
    void http06ABlobIsReadWholeInPartsAndNotAtAll() throws Exception {
        byte[] content = new byte[200_000];
        new Random(7).nextBytes(content);
        HttpResponse<String> put = send(put(content));
        assertThat(put.statusCode()).as(put.body()).isEqualTo(201);
        String path = put.headers().firstValue("location").orElseThrow();
        assertThat(path).isEqualTo("/v1/blobs/" + Hash.digest(content).toHex());

        HttpResponse<byte[]> whole = CLIENT.send(to(path).build(), BodyHandlers.ofByteArray());
        assertThat(whole.body()).isEqualTo(content);
        assertThat(whole.headers().firstValue("cache-control").orElseThrow()).contains("immutable");
        String tag = whole.headers().firstValue("etag").orElseThrow();

        HttpResponse<byte[]> part =
                CLIENT.send(to(path).header("Range", "bytes=100000-100099").build(), BodyHandlers.ofByteArray());
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo(Arrays.copyOfRange(content, 100_000, 100_100));
        assertThat(part.headers().firstValue("content-range")).contains("bytes 100000-100099/200000");
        HttpResponse<byte[]> end =
                CLIENT.send(to(path).header("Range", "bytes=-70000").build(), BodyHandlers.ofByteArray());
        assertThat(end.body()).isEqualTo(Arrays.copyOfRange(content, 130_000, 200_000));
        HttpResponse<String> several = send(to(path).header("Range", "bytes=0-9,150000-150009"));
        assertThat(several.statusCode()).isEqualTo(206);
        assertThat(several.headers().firstValue("content-type").orElseThrow()).startsWith("multipart/byteranges");
        for (String none : List.of("bytes=200000-", "bytes=-0")) {
            assertThat(send(to(path).header("Range", none)).statusCode())
                    .as(none)
                    .isEqualTo(416);
        }

        assertThat(send(to(path).header("If-None-Match", tag)).statusCode()).isEqualTo(304);
        HttpResponse<String> head = send(to(path).method("HEAD", BodyPublishers.noBody()));
        assertThat(head.headers().firstValue("content-length")).contains("200000");
        assertThat(head.body()).isEmpty();

        refused(403, "BAD_SIGNATURE", send(to("/v1/blobs").POST(BodyPublishers.ofByteArray(content))));
        refused(404, "NO_SUCH_BLOB", send(to("/v1/blobs/" + "0".repeat(64))));
        refused(404, "NO_SUCH_PATH", send(to("/v1/blobs/0")));
        refused(413, "TOO_LARGE", send(put(new byte[3 << 20])));
    }

    @Test
    void http03RefusalsAreThoseOfTheGateway() throws Exception {
        String nobody = "project:" + "1".repeat(64);
        refused(404, "NO_SUCH_PROCESS", send(to("/v1/GetProject?project=" + nobody)));
        refused(400, "WRONG_TARGET", send(to("/v1/GetTask?task=" + nobody)));
        refused(400, "MALFORMED", send(to("/v1/GetAccount?owner=AAAA")));
        refused(400, "MALFORMED", send(to("/v1/Submit").POST(BodyPublishers.ofString("{\"message\":\"AAAA\"}"))));
        refused(400, "INVALID_ARGUMENT", send(to("/v1/GetAccount?owner=" + "z".repeat(64))));
        refused(404, "NO_SUCH_PATH", send(to("/v1/PutBlob").POST(BodyPublishers.noBody())));
        HttpResponse<String> get = send(to("/v1/Submit"));
        refused(405, "METHOD_NOT_ALLOWED", get);
        assertThat(get.headers().firstValue("allow")).contains("POST");
        HttpResponse<String> options = send(to("/v1/Submit").method("OPTIONS", BodyPublishers.noBody()));
        assertThat(options.statusCode()).isEqualTo(204);
        assertThat(options.headers().firstValue("allow")).contains("POST");
    }

    @Test
    void http04BodiesThatNobodyShouldSend() throws Exception {
        for (String body : List.of(
                "{",
                "[]",
                "null",
                "{\"owner\":7}",
                "{\"no\":1}",
                "\u0000",
                "[".repeat(500_000),
                "{\"owner\":\"%\"}",
                "{\"owner\":\"\",\"owner\":\"\"}")) {
            refused(400, "MALFORMED", send(to("/v1/GetAccount").POST(BodyPublishers.ofString(body))));
        }
        refused(413, "TOO_LARGE", send(to("/v1/Submit").POST(BodyPublishers.ofByteArray(new byte[(1 << 20) + 1]))));
        refused(413, "TOO_LARGE", send(to("/v1/Infer").POST(BodyPublishers.ofString("[0" + ",0".repeat(1 << 20)))));
    }

    @Test
    void http07OnlyPagesThatAreAllowedAsk() throws Exception {
        HttpResponse<String> page = send(to("/v1/GetNetwork").header("Origin", PAGE));
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("access-control-allow-origin")).contains(PAGE);
        refused(403, "ORIGIN_NOT_ALLOWED", send(to("/v1/GetNetwork").header("Origin", "https://evil.example")));
        HttpResponse<String> preflight = send(to("/v1/Submit")
                .method("OPTIONS", BodyPublishers.noBody())
                .header("Origin", PAGE)
                .header("Access-Control-Request-Method", "POST"));
        assertThat(preflight.statusCode()).isEqualTo(204);
        assertThat(preflight.headers().firstValue("access-control-allow-methods"))
                .contains("GET, HEAD, POST, DELETE");
    }

    @Test
    void http07APageSendsAndReadsEveryHeader() throws Exception {
        HttpResponse<String> preflight = send(to("/push")
                .method("OPTIONS", BodyPublishers.noBody())
                .header("Origin", PAGE)
                .header("Access-Control-Request-Method", "POST")
                .header("Access-Control-Request-Headers", "accept-bundle,signing-format"));
        assertThat(preflight
                        .headers()
                        .firstValue("access-control-allow-headers")
                        .orElseThrow())
                .contains("Autonet-Keep", "accept-bundle", "signing-format");
        assertThat(send(to("/v1/GetNetwork").header("Origin", PAGE))
                        .headers()
                        .firstValue("access-control-expose-headers")
                        .orElseThrow())
                .contains("Content-Range", "Accept-Ranges", "ETag", "process", "slot");
        assertThat(send(to("/v1/GetNetwork")).headers().allValues("vary")).containsExactly("Origin");
    }

    @ParameterizedTest
    @CsvSource({
        "https, node.example:9093, https://node.example:9093, true",
        "http, node.example, https://node.example, true",
        "https, Node.Example:443, https://node.example, true",
        "https, [::1]:9093, https://[::1]:9093, true",
        "https, node.example, https://app.example, true",
        "https, node.example, http://node.example, false",
        "https, node.example:9093, https://node.example, false",
        "https, node.example, null, false"
    })
    void http07OriginsAreComparedAsBrowsersWriteThem(String scheme, String host, String origin, boolean allowed) {
        var request = org.apache.pekko.http.javadsl.model.HttpRequest.create(scheme + "://" + host + "/")
                .addHeader(RawHeader.create("Host", host))
                .addHeader(RawHeader.create("Origin", origin));
        assertThat(new Origins("0.0.0.0", List.of("https://App.example:443/"))
                        .refusal(request)
                        .isEmpty())
                .isEqualTo(allowed);
    }

    @Test
    void http06AnEmptyBlobIsServed() throws Exception {
        String path = send(put(new byte[0])).headers().firstValue("location").orElseThrow();
        for (HttpRequest.Builder request : List.of(
                to(path),
                to(path).method("HEAD", BodyPublishers.noBody()),
                to(path).header("Range", "bytes=0-"),
                to(path).header("Range", "bytes=0-0,-5"))) {
            HttpResponse<String> response = send(request);
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{} {}",
                "{}x",
                "{/**/}",
                "{a:1}",
                "{'a':1}",
                "{\"a\":1,}",
                "{\"a\":1,\"a\":1}",
                "{\"a\":NaN}",
                "{\"a\":\"\\ud800\"}",
                "{\"a\":\"\u00e9\"}",
                "{\"a\":[",
                "null",
                " "
            })
    void http11ABodyIsStrictJson(String body) throws Exception {
        for (String path : List.of("/v1/GetNetwork", "/ao/graphql", "/ao/cu/dry-run?process-id=" + "A".repeat(43))) {
            HttpResponse<String> response =
                    send(to(path).POST(BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1)));
            assertThat(response.statusCode()).as(path).isEqualTo(400);
            assertThat(response.body()).contains("MALFORMED", "RFC 8259");
        }
    }

    @Test
    void http11AnUnsupportedEncodingGets415() throws Exception {
        for (String path : List.of("/v1/GetNetwork", "/v1/blobs", "/ao/mu")) {
            HttpResponse<String> response =
                    send(to(path).header("Content-Encoding", "identity, gzip").POST(BodyPublishers.ofString("{}")));
            refused(415, "UNSUPPORTED_ENCODING", response);
            assertThat(response.headers().firstValue("accept-encoding")).contains("identity");
        }
        HttpRequest.Builder request = to("/v1/GetNetwork").header("Content-Encoding", "identity");
        ok(request.POST(BodyPublishers.ofString("\uFEFF{}\r\n")));
        refused(
                415,
                "UNSUPPORTED_ENCODING",
                send(request.POST(BodyPublishers.ofString("{}", StandardCharsets.UTF_16))));
        for (String type : List.of("text/plain", "application/json")) {
            request.setHeader("Content-Type", type + "; charset=ISO-8859-1");
            ok(request.POST(BodyPublishers.ofString("{}")));
            refused(
                    415,
                    "UNSUPPORTED_ENCODING",
                    send(request.POST(BodyPublishers.ofString("{\"\u00e9\":1}", StandardCharsets.ISO_8859_1))));
        }
    }

    /** Sends text as it is, and reads until the server closes. */
    private static String raw(String text) throws IOException {
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), binding.address().getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static String asked(String line, String... headers) {
        return line + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n"
                + String.join(
                        "",
                        Arrays.stream(headers).map(header -> header + "\r\n").toList()) + "\r\n";
    }

    @Test
    void http07ANameThatAStrangersDnsGaveIsRefused() throws Exception {
        assertThat(raw("GET /v1/GetNetwork HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 403")
                .contains("HOST_NOT_ALLOWED");
        assertThat(raw("GET /v1/GetNetwork HTTP/1.1\r\nHost: LocalHost:1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void http04NoRequestHidesBehindAnother() throws Exception {
        String hidden = "GET /v1/GetNetwork HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        for (String shape : List.of(
                asked("POST /v1/GetNetwork", "Content-Length: 5", "Transfer-Encoding: chunked") + "0\r\n\r\n" + hidden,
                asked("POST /v1/GetNetwork", "Content-Length: 0", "Content-Length: 5") + hidden,
                asked("POST /v1/GetNetwork", "Content-Length: +2") + "{}" + hidden,
                asked("POST /v1/GetNetwork", "Transfer-Encoding: chunked", "Transfer-Encoding: identity") + hidden,
                asked("POST /v1/GetNetwork", "Transfer-Encoding: xchunked") + hidden,
                asked("POST /v1/GetNetwork", "Content-Length : 2") + "{}" + hidden,
                asked("POST /v1/GetNetwork", "Transfer-Encoding: chunked") + "-1\r\n\r\n" + hidden,
                asked("GET /v1/GetNetwork", "X: a\r\n Transfer-Encoding: chunked\r\nY: \u0000") + hidden,
                "GET /v1/GetNetwork\r\n\r\n" + hidden,
                "GET  /v1/GetNetwork HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n" + hidden,
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
                "\u0016\u0003\u0001\u0002\u0000\u0001\u0000")) {
            String answer = raw(shape);
            assertThat(answer).as(shape).matches("(?s)HTTP/1.1 (4|5)\\d\\d .*").doesNotContain("HTTP/1.1 200");
            assertThat(answer.split("HTTP/1.1 ", -1)).as(answer).hasSize(2);
        }
    }

    @Test
    void http04PathsAreWhatTheyAre() throws Exception {
        for (String path : List.of(
                "/v1/../GetNetwork",
                "/v1/%2e%2e/GetNetwork",
                "//v1/GetNetwork",
                "/v1//GetNetwork",
                "/v1/GetNetwork/",
                "/v1%2FGetNetwork",
                "/v1/GetNetwork%00",
                "/v1/getNetwork",
                "/v1/blobs/..%2f..%2fgenesis",
                "/console/..%2fEdge.class",
                "/console/Edge.class",
                "*")) {
            assertThat(raw(asked("GET " + path)))
                    .as(path)
                    .matches("(?s)HTTP/1.1 40[04] .*application/problem\\+json.*");
        }
        assertThat(raw(asked("GET /v1/GetNetwork", "X: " + "x".repeat(10_000)))).startsWith("HTTP/1.1 431");
        assertThat(raw(asked("GET /v1/GetNetwork?x=" + "x".repeat(10_000)))).startsWith("HTTP/1.1 414");
        assertThat(raw(asked("GET /v1/GetNetwork", "X: 1\r\n".repeat(200) + "X: 1")))
                .startsWith("HTTP/1.1 4");
        assertThat(raw(asked("GET /v1/GetAccount?owner=%zz"))).startsWith("HTTP/1.1 400");
        assertThat(raw(asked("BREW /v1/GetNetwork"))).matches("(?s)HTTP/1.1 (405|501) .*");
    }

    @Test
    void http04WhoDripsAHeaderIsCutOffAndWhoWatchesIsNot() throws Exception {
        HttpBinding hasty = await(HttpBinding.bind(
                node.system,
                "127.0.0.1",
                0,
                TransportSettings.open(),
                List.of(),
                node.endpoint,
                Duration.ofMillis(700)));
        try (var dripping = new Socket(
                        InetAddress.getLoopbackAddress(), hasty.address().getPort());
                var watching = new Socket(
                        InetAddress.getLoopbackAddress(), hasty.address().getPort())) {
            watching.setSoTimeout(20_000);
            watching.getOutputStream()
                    .write(("GET /v1/Watch?process=" + account(ADA) + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
                            .getBytes(StandardCharsets.ISO_8859_1));
            var drip = new Thread(() -> {
                try {
                    for (byte b : "GET / HTTP/1.1\r\nX: ".repeat(100).getBytes(StandardCharsets.ISO_8859_1)) {
                        dripping.getOutputStream().write(b);
                        dripping.getOutputStream().flush();
                        Thread.sleep(50);
                    }
                } catch (IOException | InterruptedException e) {
                    // It is cut off, which is what the test waits for.
                }
            });
            drip.start();
            dripping.setSoTimeout(20_000);
            assertThat(ended(dripping)).isTrue();
            drip.join();

            long slot = ok(transferToBob("1")).path("receipt").path("slot").asLong();
            var lines =
                    new BufferedReader(new InputStreamReader(watching.getInputStream(), StandardCharsets.ISO_8859_1));
            String line = lines.readLine();
            while (!line.equals("id:" + slot)) {
                line = lines.readLine();
            }
        } finally {
            await(hasty.unbind(Duration.ofSeconds(1)));
        }
    }

    private static boolean ended(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketTimeoutException e) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    @Test
    void http04ManyWhoSayNothingKeepNobodyOut() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 500; i++) {
                idle.add(new Socket(
                        InetAddress.getLoopbackAddress(), binding.address().getPort()));
            }
            ok(to("/v1/GetNetwork"));
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }
}
