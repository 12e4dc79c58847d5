package computer.autonet.cli.mcp;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.JsonMappers;
import io.modelcontextprotocol.common.McpTransportContext;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * MCP's stdio transport: one JSON-RPC message per line. The SDK's own fails when two replies are sent at once, stops at a malformed
 * line, and cannot cancel a call.
 */
final class LineTransport implements McpStatelessServerTransport {
    /** Far more than a model writes in one call; larger inputs are files. */
    static final int MAX_LINE_BYTES = 4 << 20;

    /** Each has a thread. */
    private static final int MAX_CALLS = 64;

    /** Time for running calls to answer after the input has ended. */
    private static final long DRAIN_SECONDS = 60;

    private final McpJsonMapper mapper;
    private final OutputStream out;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("mcp-call"));
    private final Map<Object, Future<?>> calls = new ConcurrentHashMap<>();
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
        } else if (!text.isBlank()) {
            parse(text).ifPresent(this::dispatch);
        }
    }

    private Optional<McpSchema.JSONRPCMessage> parse(String text) {
        try {
            return Optional.of(McpSchema.deserializeJsonRpcMessage(mapper, text));
        } catch (IOException | RuntimeException e) {
            send(error(
                    leadingId(text),
                    e instanceof IOException ? ErrorCodes.PARSE_ERROR : ErrorCodes.INVALID_REQUEST,
                    "the line is not one JSON-RPC message"));
            return Optional.empty();
        }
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

    private void dispatch(McpSchema.JSONRPCMessage message) {
        if (message instanceof McpSchema.JSONRPCRequest request) {
            var call = new FutureTask<>(() -> answer(request), true);
            if (calls.size() < MAX_CALLS && calls.putIfAbsent(request.id(), call) == null) {
                threads.execute(call);
            } else {
                send(error(
                        request.id(),
                        ErrorCodes.INVALID_REQUEST,
                        "BUSY: " + MAX_CALLS + " calls, or one with this id, are running; wait for their results"));
            }
        } else if (message instanceof McpSchema.JSONRPCNotification notice
                && notice.method().equals("notifications/cancelled")
                && notice.params() instanceof Map<?, ?> params) {
            Optional.ofNullable(params.get("requestId")).map(calls::remove).ifPresent(call -> call.cancel(true));
        }
    }

    private void answer(McpSchema.JSONRPCRequest request) {
        Object reply = error(request.id(), ErrorCodes.INTERNAL_ERROR, "the request failed");
        try {
            reply = Objects.requireNonNull(handler)
                    .handleRequest(McpTransportContext.EMPTY, request)
                    .blockOptional()
                    .orElseThrow();
        } catch (McpError e) {
            reply = McpSchema.JSONRPCResponse.error(request.id(), e.getJsonRpcError());
        } catch (IllegalArgumentException e) {
            reply = error(request.id(), ErrorCodes.INVALID_PARAMS, "the parameters do not fit the method");
        } finally {
            // A cancelled request gets no reply.
            if (calls.remove(request.id()) != null) {
                send(reply);
            }
        }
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
