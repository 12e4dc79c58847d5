package computer.autonet.gateway.http;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.Problems;
import computer.autonet.gateway.ProgramAnswers;
import computer.autonet.gateway.ProgramAnswers.Received;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.Assignment;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramCommand;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.v1.Receipt;
import io.grpc.Status;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * What the clients of ao ask (docs/programming/api.md): its messenger, computer, scheduler and index below {@code /ao}, and the routes of
 * HyperBEAM at the root. They tell errors in words of their own, because those clients read the body whatever the status is.
 */
final class AoRoutes extends AllDirectives {
    private static final String ID = "([A-Za-z0-9_-]{43})";
    private static final Pattern MONITOR = Pattern.compile("/ao/mu/monitor/" + ID);
    private static final Pattern RESULT = Pattern.compile("/ao/cu/result/" + ID);
    private static final Pattern RESULTS = Pattern.compile("/ao/cu/results/" + ID);
    private static final Pattern SCHEDULED = Pattern.compile("/ao/su/" + ID);
    private static final Pattern PUSH = Pattern.compile("/" + ID + "(?:~process@1\\.0)?/push");
    private static final Pattern COMPUTED =
            Pattern.compile("/" + ID + "(?:~process@1\\.0)?/compute/results=([0-9]{1,18})");
    private static final Pattern TRIED = Pattern.compile("/" + ID + "(?:~process@1\\.0)?/as=execution/compute(&.*)?");
    private static final Pattern CURRENT = Pattern.compile("/" + ID + "(?:~process@1\\.0)?/slot/current");
    private static final long MOST_BODY = 1L << 20;

    private final GatewayEndpoint gateway;
    private final ProgramAnswers programs;
    private final AoPages pages;
    private final Bodies bodies;

    /** Clients want to know one: it is the network. */
    private final String scheduler;

    AoRoutes(GatewayEndpoint gateway, Bodies bodies) {
        this.gateway = gateway;
        this.programs = gateway.programs();
        this.pages = new AoPages(programs);
        this.bodies = bodies;
        this.scheduler = ProgramState.text(gateway.network());
    }

    Route route() {
        return extractRequest(request -> answer(request)
                .<Route>map(answer -> completeWithFuture(answer.exceptionally(AoRoutes::failed)))
                .orElseGet(this::reject));
    }

    private Optional<CompletionStage<HttpResponse>> answer(HttpRequest request) {
        String path = request.getUri().path();
        String method = request.method().name();
        if (method.equals("GET")) {
            return path.equals("/~meta@1.0/info/address")
                    ? Optional.of(CompletableFuture.completedFuture(text(scheduler)))
                    : read(request, path);
        }
        if (method.equals("POST") && path.equals("/ao/mu")) {
            return Optional.of(asked(request, "assign").isPresent() ? assigned(request) : sent(request));
        }
        if (MONITOR.matcher(path).matches()) {
            return Optional.of(monitored(request, path));
        }
        return method.equals("POST") ? posted(request, path) : Optional.empty();
    }

    private Optional<CompletionStage<HttpResponse>> read(HttpRequest request, String path) {
        Matcher result = RESULT.matcher(path);
        if (result.matches()) {
            return Optional.of(programs.answer(program(request), id(result.group(1)))
                    .thenApply(found -> json(found.answer().json())));
        }
        Matcher results = RESULTS.matcher(path);
        if (results.matches()) {
            return Optional.of(results(request, program(results.group(1))));
        }
        Matcher scheduled = SCHEDULED.matcher(path);
        return scheduled.matches() ? Optional.of(scheduled(request, scheduled.group(1))) : Optional.empty();
    }

    private Optional<CompletionStage<HttpResponse>> posted(HttpRequest request, String path) {
        if (path.equals("/ao/graphql")) {
            return Optional.of(body(request).thenApply(body -> indexed(request, body)));
        }
        if (path.equals("/ao/cu/dry-run")) {
            return Optional.of(body(request)
                    .thenCompose(body -> programs.attempt(program(request), timed(requested(request, body))))
                    .thenApply(AoRoutes::json));
        }
        if (path.equals("/push") || PUSH.matcher(path).matches()) {
            return Optional.of(pushed(request));
        }
        Matcher computed = COMPUTED.matcher(path);
        if (computed.matches()) {
            return Optional.of(programs.answer(program(computed.group(1)), Long.parseLong(computed.group(2)))
                    .thenApply(found -> raw(found.answer().json())));
        }
        Matcher tried = TRIED.matcher(path);
        if (tried.matches()) {
            return Optional.of(tried(request, program(tried.group(1)), tried.group(2)));
        }
        Matcher current = CURRENT.matcher(path);
        return current.matches()
                ? Optional.of(programs.standing(program(current.group(1)))
                        .thenApply(now -> text(Long.toString(now.next() - 1))))
                : Optional.empty();
    }

    // What is asked

    private CompletionStage<Bytes> body(HttpRequest request) {
        return bodies.whole(request.entity(), MOST_BODY).thenApply(body -> Bytes.of(body.toArray()));
    }

    private static Optional<String> asked(HttpRequest request, String name) {
        return request.getUri().query().get(name);
    }

    private static ProcessId program(HttpRequest request) {
        return program(asked(request, "process-id").orElse(""));
    }

    private static ProcessId program(String text) {
        return new ProcessId(ProgramRules.KIND, id(text));
    }

    private static Hash id(String text) {
        return ProgramState.id(text)
                .orElseThrow(() -> Problem.of(
                        Code.INVALID_ARGUMENT, "'" + text + "' is not a valid id", "give 43 characters of base64url"));
    }

    private static ObjectNode requested(HttpRequest request, Bytes body) {
        String text = JsonBody.text(body.toArray(), request.entity().getContentType());
        return object(Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static ObjectNode object(Bytes body) {
        try {
            if (JSON.readTree(body.toArray()) instanceof ObjectNode node) {
                return node;
            }
        } catch (IOException e) {
            throw Problem.of(Code.MALFORMED, "the body is not valid JSON", "send an object");
        }
        throw Problem.of(Code.MALFORMED, "the body is not a JSON object", "send one");
    }

    private Bytes timed(ObjectNode message) {
        if (!message.has("Timestamp")) {
            message.put("Timestamp", gateway.nowMillis());
        }
        return Bytes.of(message.toString().getBytes(StandardCharsets.UTF_8));
    }

    // Messages

    private CompletionStage<HttpResponse> sent(HttpRequest request) {
        return body(request)
                .thenCompose(item -> submitted(item).thenApply(receipt -> {
                    ObjectNode answer = JSON.createObjectNode()
                            .put("message", "Processing DataItem")
                            .put("id", ProgramState.text(Ids.hash(receipt.getMessageId())));
                    if (receipt.getSlot() == 0) {
                        answer.put("processId", process(receipt));
                    }
                    return json(StatusCodes.ACCEPTED, answer);
                }));
    }

    /** Programs of a module that nobody has would wait for it, and never answer. */
    private CompletionStage<Receipt> submitted(Bytes raw) {
        Optional<BlobId> lua = Evaluators.library("lua");
        return module(raw)
                .filter(module -> !Evaluators.isBundled(module))
                .map(module -> gateway.blobSize(module)
                        .handle((size, failure) ->
                                failure != null && Problems.of(failure).reason().equals("NO_SUCH_BLOB"))
                        .thenCompose(absent -> absent
                                ? CompletableFuture.<Receipt>failedFuture(Problem.of(
                                        Status.Code.NOT_FOUND,
                                        "NO_SUCH_BLOB",
                                        "this network has no module " + ProgramState.text(module.hash())
                                                + ", and ao's own do not run here: they are wasm64",
                                        "publish a module for wasm32, or name the one for Lua sources"
                                                + lua.map(id -> ": " + ProgramState.text(id.hash()))
                                                        .orElse("")))
                                : gateway.submit(raw)))
                .orElseGet(() -> gateway.submit(raw));
    }

    /** What a program that an item founds is to run. */
    private static Optional<BlobId> module(Bytes raw) {
        return DataItem.decode(raw.toArray()) instanceof DataItem item
                        && item.target().isEmpty()
                ? item.tags().stream()
                        .filter(tag -> tag.name().equals("Module"))
                        .findFirst()
                        .flatMap(tag -> ProgramState.id(tag.value()))
                        .map(BlobId::new)
                : Optional.empty();
    }

    private static String process(Receipt receipt) {
        return ProgramState.text(Ids.fromProto(receipt.getProcess()).hash());
    }

    private CompletionStage<HttpResponse> pushed(HttpRequest request) {
        return body(request).thenCompose(this::submitted).thenCompose(receipt -> {
            Hash id = Ids.hash(receipt.getMessageId());
            return programs.message(Ids.fromProto(receipt.getProcess()), id)
                    .thenApply(message -> json(
                                    StatusCodes.OK,
                                    JSON.createObjectNode()
                                            .put("slot", message.number())
                                            .put("id", ProgramState.text(id)))
                            .addHeader(RawHeader.create("process", process(receipt)))
                            .addHeader(RawHeader.create("slot", Long.toString(message.number()))));
        });
    }

    /** A program's clock begins with it, and goes on: there is nothing to subscribe to. */
    private CompletionStage<HttpResponse> monitored(HttpRequest request, String path) {
        return body(request)
                .thenCompose(item -> programs.standing(program(path.substring(path.lastIndexOf('/') + 1))))
                .thenApply(there -> json(
                        StatusCodes.OK,
                        JSON.createObjectNode().put("ok", true).put("message", "its clock runs without a monitor")));
    }

    private CompletionStage<HttpResponse> assigned(HttpRequest request) {
        ProcessId program = program(request);
        return programs.message(id(asked(request, "assign").orElse("")))
                .thenCompose(found -> gateway.submit(Assignment.of(
                                ((ProgramCommand.Take) ((Input.Signed)
                                                        found.entry().draft().input())
                                                .command())
                                        .item(),
                                program.hash())
                        .raw()))
                .thenApply(receipt -> json(
                        StatusCodes.OK,
                        JSON.createObjectNode().put("id", ProgramState.text(Ids.hash(receipt.getMessageId())))));
    }

    private CompletionStage<HttpResponse> tried(HttpRequest request, ProcessId program, String parameters) {
        return body(request)
                .thenCompose(body -> {
                    ObjectNode message = JSON.createObjectNode();
                    ArrayNode tags = message.putArray("Tags");
                    if (parameters != null) {
                        for (String part : parameters.substring(1).split("&", -1)) {
                            String[] pair = URLDecoder.decode(part, StandardCharsets.UTF_8)
                                    .split("=", 2);
                            tags.addObject().put("name", pair[0]).put("value", pair.length > 1 ? pair[1] : "");
                        }
                    }
                    if (DataItem.decode(body.toArray()) instanceof DataItem item) {
                        message.put("Owner", ProgramState.text(item.signer().address()));
                        message.put("Data", new String(item.data().toArray(), StandardCharsets.UTF_8));
                    }
                    return programs.attempt(program, timed(message));
                })
                .thenApply(AoRoutes::raw);
    }

    // What the scheduler and the index know

    private CompletionStage<HttpResponse> results(HttpRequest request, ProcessId program) {
        return pages.results(program, request.getUri().query()).thenApply(page -> {
            ObjectNode answer = JSON.createObjectNode();
            answer.putObject("pageInfo").put("hasNextPage", page.hasNext());
            ArrayNode edges = answer.putArray("edges");
            page.items()
                    .forEach(item -> edges.addObject()
                            .put("cursor", item.cursor())
                            .set("node", object(item.value().answer().json())));
            return json(StatusCodes.OK, answer);
        });
    }

    /** A message by its id, if a program is named beside it; otherwise the messages of the program that the path names. */
    private CompletionStage<HttpResponse> scheduled(HttpRequest request, String id) {
        if (asked(request, "process-id").filter(process -> !process.equals(id)).isPresent()) {
            ProcessId program = program(request);
            return programs.message(program, id(id))
                    .thenCompose(found -> assignment(program, found))
                    .thenApply(found -> json(StatusCodes.OK, found));
        }
        ProcessId program = program(id);
        return pages.messages(program, request.getUri().query(), gateway.nowMillis())
                .thenCompose(page -> {
                    ObjectNode answer = JSON.createObjectNode();
                    answer.putObject("page_info").put("has_next_page", page.hasNext());
                    ArrayNode edges = answer.putArray("edges");
                    CompletionStage<?> done = CompletableFuture.completedFuture(edges);
                    for (AoPages.Item<Received> item : page.items()) {
                        done = done.thenCompose(before -> assignment(program, item.value()))
                                .thenAccept(node -> edges.addObject()
                                        .put("cursor", item.cursor())
                                        .set("node", node));
                    }
                    return done.thenApply(all -> json(StatusCodes.OK, answer));
                });
    }

    private CompletionStage<ObjectNode> assignment(ProcessId program, Received received) {
        return gateway.heights()
                .at(received.entry().draft().timestampMillis())
                .thenApply(height -> assignment(program, received, height));
    }

    private static ObjectNode assignment(ProcessId program, Received received, long height) {
        ObjectNode node = JSON.createObjectNode();
        ObjectNode message = node.putObject("message");
        if (received.entry().draft().input() instanceof Input.Signed signed
                && signed.command() instanceof ProgramCommand.Take take) {
            DataItem item = take.item();
            message.put("id", ProgramState.text(item.id()))
                    .put("owner", ProgramState.text(item.signer().address()))
                    .put("target", ProgramState.text(program.hash()))
                    .put("data", new String(item.data().toArray(), StandardCharsets.UTF_8));
            tags(message, item.tags());
        }
        ObjectNode assignment = node.putObject("assignment");
        chained(program, received).ifPresent(id -> assignment.put("id", ProgramState.text(id)));
        tags(
                assignment,
                List.of(
                        new Tag("Data-Protocol", "ao"),
                        new Tag("Variant", "ao.TN.1"),
                        new Tag("Type", "Assignment"),
                        new Tag("Process", ProgramState.text(program.hash())),
                        new Tag("Epoch", Long.toString(received.entry().draft().epoch())),
                        new Tag("Nonce", Long.toString(received.number())),
                        new Tag("Block-Height", Long.toString(height)),
                        new Tag(
                                "Timestamp",
                                Long.toString(received.entry().draft().timestampMillis()))));
        return node;
    }

    /** What the chain over a program's messages has of one (PROG-04). An entry of the clock can be several messages, and has no id. */
    private static Optional<Hash> chained(ProcessId program, Received received) {
        Draft entry = received.entry().draft();
        if (entry.input() instanceof Input.Tick) {
            return Optional.empty();
        }
        byte[] number =
                ByteBuffer.allocate(Long.BYTES).putLong(received.number()).array();
        return Optional.of(Hash.digest(
                program.hash().toArray(),
                number,
                Letter.of(program.hash(), entry, 0).id().toArray()));
    }

    private static void tags(ObjectNode holder, List<Tag> tags) {
        ArrayNode all = holder.putArray("tags");
        tags.forEach(tag -> all.addObject().put("name", tag.name()).put("value", tag.value()));
    }

    /** Modules, programs and the scheduler, as far as clients look them up before they send something. */
    private HttpResponse indexed(HttpRequest request, Bytes body) {
        boolean location = requested(request, body).path("query").asText().contains("Scheduler-Location");
        String host = request.getHeader(Host.class)
                .map(found -> found.host() + (found.port() == 0 ? "" : ":" + found.port()))
                .orElse("localhost");
        ObjectNode node = JSON.createObjectNode();
        node.putObject("owner").put("address", scheduler);
        tags(
                node,
                location
                        ? List.of(
                                new Tag("Url", request.getUri().getScheme() + "://" + host + "/ao/su"),
                                new Tag("Time-To-Live", "3600000"))
                        : List.of(
                                new Tag("Data-Protocol", "ao"),
                                new Tag("Type", "Module"),
                                new Tag("Module-Format", "wasm32-autonet-1"),
                                new Tag("Input-Encoding", "JSON-1"),
                                new Tag("Output-Encoding", "JSON-1"),
                                new Tag("Scheduler", scheduler)));
        node.putNull("block");
        ObjectNode answer = JSON.createObjectNode();
        answer.putObject("data")
                .putObject("transactions")
                .putArray("edges")
                .addObject()
                .set("node", node);
        return json(StatusCodes.OK, answer);
    }

    // Answers

    private static HttpResponse text(String text) {
        return HttpResponse.create().withEntity(HttpEntities.create(ContentTypes.TEXT_PLAIN_UTF8, text));
    }

    private static HttpResponse json(Bytes text) {
        return HttpResponse.create().withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, text.toArray()));
    }

    private static HttpResponse json(StatusCode status, JsonNode node) {
        try {
            return json(Bytes.of(JSON.writeValueAsBytes(node))).withStatus(status);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree has its text", e);
        }
    }

    private static HttpResponse raw(Bytes reply) {
        return json(StatusCodes.OK, JSON.createObjectNode().set("raw", object(reply)));
    }

    private static HttpResponse failed(Throwable failure) {
        Problem problem = Problems.of(failure);
        String error = problem.reason() + ": " + problem.detail() + "; " + problem.remedy();
        HttpResponse standard = ProblemResponses.of(problem);
        return json(
                        standard.status(),
                        JSON.createObjectNode().put("error", error).put("Error", error))
                .addHeaders(standard.getHeaders());
    }
}
