package computer.autonet.cli.mcp;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Serves MCP 2026-07-28 through an SDK that knows only the earlier revisions. That revision has no handshake: each request names its
 * version, and {@code server/discover} describes the server.
 */
record StatelessProtocol(McpStatelessServerHandler sdk, List<String> earlierVersions) {
    private static final String VERSION = "2026-07-28";
    private static final String PREFIX = "io.modelcontextprotocol/";
    private static final String DISCOVER = "server/discover";
    private static final int UNSUPPORTED_VERSION = -32022;

    static JsonNode metadata(McpSchema.JSONRPCRequest request) {
        return request.params() instanceof Map<?, ?> params
                ? JSON.valueToTree(params.get("_meta"))
                : JSON.missingNode();
    }

    McpSchema.JSONRPCResponse answer(McpSchema.JSONRPCRequest request) {
        boolean discovery = request.method().equals(DISCOVER);
        String version = metadata(request).path(PREFIX + "protocolVersion").asText("");
        List<String> supported = Stream.concat(Stream.of(VERSION), earlierVersions.stream())
                .sorted(Comparator.reverseOrder())
                .toList();
        if (!version.isEmpty() && !supported.contains(version)) {
            throw McpError.builder(UNSUPPORTED_VERSION)
                    .message("this protocol version is not supported")
                    .data(Map.of("supported", supported, "requested", version))
                    .build();
        }
        if (!discovery && !version.equals(VERSION)) {
            return forward(request);
        }
        if (version.equals(VERSION)
                && !metadata(request).path(PREFIX + "clientCapabilities").isObject()) {
            throw McpError.builder(McpSchema.ErrorCodes.INVALID_PARAMS)
                    .message("_meta lacks " + PREFIX + "clientCapabilities")
                    .build();
        }
        McpSchema.JSONRPCResponse description = describe(request);
        McpSchema.JSONRPCResponse response = discovery ? description : forward(request);
        if (response.error() != null) {
            return response;
        }
        ObjectNode result = JSON.valueToTree(response.result());
        if (discovery) {
            result.retain("capabilities", "instructions").putPOJO("supportedVersions", supported);
        }
        if (discovery || request.method().equals(McpSchema.METHOD_TOOLS_LIST)) {
            // The tools depend on the flags, which the owner may change before the next start.
            result.put("ttlMs", 0).put("cacheScope", "private");
        }
        result.put("resultType", "complete")
                .withObjectProperty("_meta")
                .putPOJO(PREFIX + "serverInfo", ((McpSchema.InitializeResult) description.result()).serverInfo());
        return McpSchema.JSONRPCResponse.result(request.id(), result);
    }

    /** The SDK's handshake changes no state. */
    private McpSchema.JSONRPCResponse describe(McpSchema.JSONRPCRequest request) {
        return forward(new McpSchema.JSONRPCRequest(
                request.jsonrpc(),
                McpSchema.METHOD_INITIALIZE,
                request.id(),
                Map.of(
                        "protocolVersion",
                        earlierVersions.get(0),
                        "capabilities",
                        Map.of(),
                        "clientInfo",
                        Map.of("name", DISCOVER, "version", VERSION))));
    }

    private McpSchema.JSONRPCResponse forward(McpSchema.JSONRPCRequest request) {
        return sdk.handleRequest(McpTransportContext.EMPTY, request)
                .blockOptional()
                .orElseThrow();
    }
}
