package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Causes;
import computer.autonet.port.file.FileFormat;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.StreamLimitReachedException;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Routes HTTP requests to the endpoints of the served models. */
final class ApiRoutes {
    static final String CHAT = "/v1/chat/completions";
    static final String COMPLETIONS = "/v1/completions";
    static final String RESPONSES = "/v1/responses";
    static final String EMBEDDINGS = "/v1/embeddings";
    static final String RERANK = "/v1/rerank";
    static final String PREDICT = "/v1/predict";
    static final int MAX_BODY_BYTES = 8 << 20;

    private static final String MODELS = "/v1/models";
    private static final String HEALTH = "/health";
    private static final String COHERE_RERANK = "/v2/rerank";
    private static final String RECEIPTS = "/v1/receipts/";
    private static final List<String> POST_PATHS =
            List.of(CHAT, COMPLETIONS, RESPONSES, EMBEDDINGS, RERANK, COHERE_RERANK, PREDICT);
    private static final Pattern FILE_TYPE =
            Pattern.compile("image/.*|text/(csv|tab-separated-values)|application/(x-ndjson|jsonl)");
    private static final Duration BODY_TIMEOUT = Duration.ofMinutes(1);

    /** Room for about 250,000 streamed tokens, or the largest echo. */
    private static final long MAX_UNREAD_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    /** Room for about a thousand conversations that fill a context of 8,192 tokens. */
    private static final long MAX_STORED_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);

    private final ResponseStore responses = new ResponseStore(MAX_STORED_BYTES);
    private final ReceiptStore receipts = new ReceiptStore(MAX_UNREAD_BYTES);
    private final EventBuffers unread = new EventBuffers(MAX_UNREAD_BYTES);
    private final UnreadAnswers answers = new UnreadAnswers(MAX_UNREAD_BYTES, Duration.ofSeconds(10));
    private final List<ServedModel> models;
    private final Optional<StoredRoutes> stored;
    private final ApiAccess access;
    private final RequestQueue queue;
    private final Materializer materializer;
    private final long startSeconds = Instant.now().getEpochSecond();

    ApiRoutes(ModelServer.Content content, ApiAccess access, RequestQueue queue, Materializer materializer) {
        this.models = content.models();
        this.stored = content.stored();
        this.access = access;
        this.queue = queue;
        this.materializer = materializer;
    }

    CompletionStage<HttpResponse> answer(HttpRequest request, BooleanSupplier disconnected) {
        // A probe has no key, and learns nothing but that the models are loaded.
        if (request.getUri().path().equals(HEALTH) && request.method().value().equals("GET")) {
            return withoutBody(
                    request,
                    ApiResponder.json(JsonNodeFactory.instance.objectNode().put("status", "ok")));
        }
        CompletionStage<HttpResponse> response;
        try {
            access.check(request);
            response = route(request, disconnected);
        } catch (RuntimeException e) {
            response = withoutBody(request, ApiError.of(e).toResponse());
        }
        return response.thenApply(access::withCors);
    }

    private CompletionStage<HttpResponse> route(HttpRequest request, BooleanSupplier disconnected) {
        if (ApiAccess.isPreflight(request)) {
            return withoutBody(request, HttpResponse.create().withStatus(StatusCodes.NO_CONTENT));
        }
        String path = "/" + String.join("/", request.getUri().pathSegments());
        var kept = stored.flatMap(routes -> routes.answer(path, request, materializer));
        if (kept.isPresent()) {
            return kept.get().exceptionally(failure -> ApiError.of(failure).toResponse());
        }
        boolean listing = path.equals(MODELS) || path.startsWith(MODELS + "/");
        boolean receipt = path.startsWith(RECEIPTS);
        boolean reads = listing || receipt || path.equals(HEALTH);
        if (!reads && !POST_PATHS.contains(path)) {
            List<String> known = new ArrayList<>(POST_PATHS);
            stored.ifPresent(routes -> known.addAll(routes.paths()));
            throw new ApiError(
                    404,
                    "unknown_url",
                    null,
                    "there is no " + ApiError.quote(path) + "; use " + MODELS + ", " + String.join(", ", known));
        }
        String method = reads ? "GET" : "POST";
        if (!request.method().value().equals(method)) {
            return withoutBody(
                    request,
                    new ApiError(405, "method_not_allowed", null, "this path takes only " + method)
                            .toResponse()
                            .addHeader(RawHeader.create("Allow", method)));
        }
        if (listing) {
            return withoutBody(
                    request,
                    ApiResponder.json(
                            path.equals(MODELS)
                                    ? list()
                                    : describe(find(Optional.of(path.substring(MODELS.length() + 1))))));
        }
        if (request.entity().getContentLengthOption().orElse(0) > MAX_BODY_BYTES) {
            throw tooLarge();
        }
        var responder = new ApiResponder(disconnected, unread, answers);
        queue.submit(responder, reserve -> readBody(request, reserve), body -> handle(path, request, body, responder));
        return responder.response();
    }

    private void handle(String path, HttpRequest request, byte[] body, ApiResponder responder) {
        if (path.startsWith(RECEIPTS)) {
            responder.send(receipts.find(path.substring(RECEIPTS.length()), System.currentTimeMillis())
                    .toJson());
            return;
        }
        var buying = new BuyingRequest(
                responder::isDisconnected,
                path.equals(RESPONSES),
                receipt -> receipts.add(responder.requestId(), receipt, System.currentTimeMillis()));
        if (path.equals(PREDICT) && isFile(request, body)) {
            predictions(find(request.getUri().query().get("model")).forRequest(buying), responder)
                    .answerFile(request, body);
            return;
        }
        RequestFields fields = RequestFields.parse(body);
        ServedModel model = find(fields.text("model")).forRequest(buying);
        switch (path) {
            case PREDICT -> predictions(model, responder).answerJson(fields);
            case EMBEDDINGS -> EmbeddingEndpoint.answer(model, fields, responder);
            case RERANK, COHERE_RERANK ->
                model.require(model.reranker()).rerank(model.name(), fields, path.equals(COHERE_RERANK), responder);
            case RESPONSES -> ResponsesEndpoint.answer(model, fields, responses, responder);
            default -> CompletionEndpoint.answer(model, path.equals(CHAT), fields, responder);
        }
    }

    /** Only text needs its media type, because a table in JSON resembles a request. */
    private static boolean isFile(HttpRequest request, byte[] body) {
        var type = request.entity().getContentType().mediaType();
        return FILE_TYPE.matcher(type.mainType() + "/" + type.subType()).matches()
                || FileFormat.of(body).filter(format -> !format.isText()).isPresent();
    }

    private static PredictionEndpoint predictions(ServedModel model, ApiResponder responder) {
        return new PredictionEndpoint(model.name(), model.require(model.predictions()), responder);
    }

    private ServedModel find(Optional<String> name) {
        return find(models, name);
    }

    static ServedModel find(List<ServedModel> models, Optional<String> name) {
        String remedy = "; use "
                + models.stream().map(model -> "'" + model.name() + "'").collect(Collectors.joining(" or "));
        if (name.isEmpty() && models.size() > 1) {
            throw new ApiError(400, "missing_required_parameter", "model", "'model' is required" + remedy);
        }
        String wanted = name.orElse(models.get(0).name());
        return models.stream()
                .filter(model -> model.answersTo(wanted))
                .findFirst()
                .orElseThrow(() -> new ApiError(
                        404,
                        "model_not_found",
                        "model",
                        "the model " + ApiError.quote(wanted) + " does not exist" + remedy));
    }

    private ObjectNode list() {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("object", "list");
        ArrayNode data = body.putArray("data");
        models.stream().map(this::describe).forEach(data::add);
        models.forEach(model -> model.aliases()
                .forEach(alias -> data.add(describe(model).put("id", alias).put("root", model.name()))));
        return body;
    }

    private ObjectNode describe(ServedModel model) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", model.name())
                .put("object", "model")
                .put("created", startSeconds)
                .put("owned_by", "autonet")
                .putPOJO("endpoints", model.endpoints());
    }

    private static Source<ByteString, Object> body(HttpRequest request, long limit) {
        return request.entity()
                .getDataBytes()
                .limitWeighted(limit, part -> (long) part.size())
                .completionTimeout(BODY_TIMEOUT);
    }

    private CompletionStage<byte[]> readBody(HttpRequest request, IntConsumer reserve) {
        var content = new ByteArrayOutputStream();
        return body(request, MAX_BODY_BYTES)
                .runForeach(
                        part -> {
                            reserve.accept(part.size());
                            content.writeBytes(part.toArray());
                        },
                        materializer)
                .handle((done, failure) -> {
                    if (failure == null) {
                        return content.toByteArray();
                    }
                    if (Causes.of(failure) instanceof ApiError refusal) {
                        throw refusal;
                    }
                    throw Causes.of(failure) instanceof StreamLimitReachedException
                            ? tooLarge()
                            : new ApiError(
                                    408, "request_timeout", null, "the body did not arrive completely; send it again");
                });
    }

    /** Discards the body first, since most clients read no response until they have sent it. */
    private CompletionStage<HttpResponse> withoutBody(HttpRequest request, HttpResponse response) {
        long limit = 2L * MAX_BODY_BYTES;
        return request.entity().getContentLengthOption().orElse(0) > limit
                ? CompletableFuture.completedFuture(response)
                : body(request, limit).run(materializer).handle((done, failure) -> response);
    }

    private static ApiError tooLarge() {
        return new ApiError(
                413,
                "request_too_large",
                null,
                "the request is too large; send at most " + (MAX_BODY_BYTES >> 20) + " MiB");
    }
}
