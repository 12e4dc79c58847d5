package computer.autonet.cli.mcp;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.TerminalText;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.ProgressScope;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.ErrorCodes;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * MCP's stdio transport: one JSON-RPC message or batch per line. The SDK's own fails when two replies are sent at once, stops at a malformed
 * line, and cannot cancel a call.
 */
final class LineTransport implements McpStatelessServerTransport {
    /** Far more than a model writes in one call; larger inputs are files. */
    static final int MAX_LINE_BYTES = 4 << 20;

    /** Each has a thread. */
    private static final int MAX_CALLS = 64;

    /** Time for running calls to answer after the input has ended. */
    private static final long DRAIN_SECONDS = 60;

    /** A running request. The thread that removes it from {@link #calls} completes its reply, which is empty after a cancellation. */
    private record Call(Future<?> task, CompletableFuture<Optional<Object>> reply) {}

    private final McpJsonMapper mapper;
    private final OutputStream out;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("mcp-call"));
    private final Map<Object, Call> calls = new ConcurrentHashMap<>();
    private @Nullable McpStatelessServerHandler handler;

    LineTransport(McpJsonMapper mapper, OutputStream out) {
        this.mapper = mapper;
        this.out = out;
    }

    @Override
    public void setMcpHandler(McpStatelessServerHandler value) {
        handler = value;
    }

    @Override
    public List<String> protocolVersions() {
        return Stream.concat(Stream.of("2024-11-05"), McpStatelessServerTransport.super.protocolVersions().stream())
                .distinct()
                .toList();
    }

    @Override
    public Mono<Void> closeGracefully() {
        return Mono.fromRunnable(threads::shutdownNow);
    }

    /** Returns at the end of the input. */
    void read(InputStream input) throws IOException, InterruptedException {
        var in = new BufferedInputStream(input);
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == '\n') {
                receive(line);
                line.reset();
            } else if (line.size() <= MAX_LINE_BYTES) {
                line.write(next);
            }
        }
        receive(line);
        threads.shutdown();
        threads.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS);
    }

    private void receive(ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
        if (line.size() > MAX_LINE_BYTES) {
            send(error(
                    leadingId(text),
                    ErrorCodes.INVALID_REQUEST,
                    "TOO_LARGE: a message has more than " + MAX_LINE_BYTES + " bytes; pass data as a file"));
        } else if (text.stripLeading().startsWith("[")) {
            receiveBatch(text);
        } else if (!text.isBlank()) {
            var unused = dispatch(text).thenAccept(reply -> reply.ifPresent(this::send));
        }
    }

    /** MCP 2025-03-26 has batches. Their replies are sent together, and one of only notifications gets none. */
    private void receiveBatch(String text) {
        JsonNode batch;
        try {
            batch = JsonMappers.JSON.readTree(text);
        } catch (IOException e) {
            send(error(null, ErrorCodes.PARSE_ERROR, "the line is not JSON"));
            return;
        }
        if (batch.isEmpty() || batch.size() > MAX_CALLS) {
            send(error(null, ErrorCodes.INVALID_REQUEST, "a batch has 1 to " + MAX_CALLS + " messages"));
            return;
        }
        List<CompletableFuture<Optional<Object>>> replies = batch.valueStream()
                .map(message -> message.isObject()
                        ? dispatch(message.toString())
                        : refusal(null, ErrorCodes.INVALID_REQUEST, "a message is not an object"))
                .toList();
        var unused = CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    List<Object> all = replies.stream()
                            .flatMap(reply -> reply.join().stream())
                            .toList();
                    if (!all.isEmpty()) {
                        send(all);
                    }
                });
    }

    /** The id of a broken message, if it comes before the damage. Without it a client waits for ever. */
    private static @Nullable Object leadingId(String text) {
        try (JsonParser parser = JsonMappers.JSON.createParser(text)) {
            parser.nextToken();
            while (parser.nextValue() != null) {
                if ("id".equals(parser.currentName())) {
                    return parser.readValueAs(Object.class);
                }
                parser.skipChildren();
            }
            return null;
        } catch (IOException e) {
            return null;
        }
    }

    private CompletableFuture<Optional<Object>> dispatch(String text) {
        McpSchema.JSONRPCMessage message;
        try {
            message = McpSchema.deserializeJsonRpcMessage(mapper, text);
        } catch (IOException | RuntimeException e) {
            return refusal(
                    leadingId(text),
                    e instanceof IOException ? ErrorCodes.PARSE_ERROR : ErrorCodes.INVALID_REQUEST,
                    "the line is not one JSON-RPC message");
        }
        if (message instanceof McpSchema.JSONRPCRequest request) {
            return start(request);
        }
        if (message instanceof McpSchema.JSONRPCNotification notice
                && notice.method().equals("notifications/cancelled")
                && notice.params() instanceof Map<?, ?> params) {
            Optional.ofNullable(params.get("requestId")).map(calls::remove).ifPresent(call -> {
                call.task.cancel(true);
                call.reply.complete(Optional.empty());
            });
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletableFuture<Optional<Object>> start(McpSchema.JSONRPCRequest request) {
        var task = new FutureTask<>(() -> answer(request), true);
        var call = new Call(task, new CompletableFuture<>());
        if (calls.size() >= MAX_CALLS || calls.putIfAbsent(request.id(), call) != null) {
            return refusal(
                    request.id(),
                    ErrorCodes.INVALID_REQUEST,
                    "BUSY: " + MAX_CALLS + " calls, or one with this id, are running; wait for their results");
        }
        threads.execute(task);
        return call.reply;
    }

    private void answer(McpSchema.JSONRPCRequest request) {
        Object reply = error(request.id(), ErrorCodes.INTERNAL_ERROR, "the request failed");
        var reports = new AtomicLong();
        try (var scope = ProgressScope.open(activity -> sendProgress(request, reports, activity.text()))) {
            reply = new StatelessProtocol(Objects.requireNonNull(handler), protocolVersions()).answer(request);
        } catch (McpError e) {
            reply = McpSchema.JSONRPCResponse.error(request.id(), e.getJsonRpcError());
        } catch (IllegalArgumentException e) {
            reply = error(request.id(), ErrorCodes.INVALID_PARAMS, "the parameters do not fit the method");
        } finally {
            Call call = calls.remove(request.id());
            if (call != null) {
                call.reply.complete(Optional.of(reply));
            }
        }
    }

    /** Progress must rise, and a call's phases have no common unit, so it counts the reports. None follows the reply. */
    private synchronized void sendProgress(McpSchema.JSONRPCRequest request, AtomicLong reports, String text) {
        JsonNode token = StatelessProtocol.metadata(request).path("progressToken");
        if ((token.isTextual() || token.isNumber()) && !text.isEmpty() && calls.containsKey(request.id())) {
            send(new McpSchema.JSONRPCNotification(
                    request.jsonrpc(),
                    McpSchema.METHOD_NOTIFICATION_PROGRESS,
                    Map.of(
                            "progressToken",
                            token,
                            "progress",
                            reports.incrementAndGet(),
                            "message",
                            TerminalText.escape(text))));
        }
    }

    private static CompletableFuture<Optional<Object>> refusal(@Nullable Object id, int code, String message) {
        return CompletableFuture.completedFuture(Optional.of(error(id, code, message)));
    }

    private static JsonNode error(@Nullable Object id, int code, String message) {
        ObjectNode reply =
                JsonMappers.JSON.createObjectNode().put("jsonrpc", "2.0").putPOJO("id", id);
        reply.putObject("error").put("code", code).put("message", message);
        return reply;
    }

    private synchronized void send(Object message) {
        try {
            out.write(mapper.writeValueAsBytes(message));
            out.write('\n');
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
