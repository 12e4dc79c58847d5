package computer.autonet.service.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.IoFailure;
import computer.autonet.service.serve.ApiError;
import computer.autonet.service.serve.RequestFields;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.StoredRoutes;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The routes {@code /v1/files} and {@code /v1/batches}. A server that gets no such request writes nothing. */
public final class ServerBatches implements StoredRoutes {
    private static final String FILES = "/v1/files";
    private static final String BATCHES = "/v1/batches";
    private static final Pattern PATH = Pattern.compile("/v1/(files|batches)(?:/([^/]+)(/content|/cancel)?)?/?");

    /** The id of a batch's line, of its request or of its answer. */
    private static final Pattern RECEIPT = Pattern.compile("/v1/receipts/[a-z_]+[-_]([0-9a-f]{32})_(\\d+)");

    private static final int DISK_THREADS = 4;
    private static final int PART_BYTES = 256 << 10;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final Duration BODY_TIMEOUT = Duration.ofMinutes(1);

    private record Opened(ServerStore store, BatchQueue runner) {}

    private interface Handler {
        HttpResponse answer(Opened opened, byte[] body) throws IOException;
    }

    private final StoreSettings settings;
    private final List<ServedModel> models;
    private final BatchEngine engine;
    private final Consumer<String> log;
    private final ExecutorService disk =
            Executors.newFixedThreadPool(DISK_THREADS, DaemonThreads.named("autonet-store"));
    private @Nullable Opened opened;

    private ServerBatches(StoreSettings settings, List<ServedModel> models, BatchEngine engine, Consumer<String> log) {
        this.settings = settings;
        this.models = List.copyOf(models);
        this.engine = engine;
        this.log = log;
    }

    /** Continues the batches of an earlier run. Only a folder that the user has chosen must be usable now. */
    public static ServerBatches start(
            StoreSettings settings, List<ServedModel> models, BatchEngine engine, Consumer<String> log) {
        var batches = new ServerBatches(settings, models, engine, log);
        try {
            if (!settings.chosen()) {
                deleteExpiredStores(settings);
            }
            if (settings.chosen() || Files.exists(settings.folder())) {
                var unused = batches.open();
            }
        } catch (ApiError e) {
            if (settings.chosen()) {
                throw new UserError("FILE_NOT_WRITTEN", settings.folder() + ": " + e.getMessage(), e);
            }
            log.accept("warning: " + e.getMessage());
        }
        return batches;
    }

    private static void deleteExpiredStores(StoreSettings settings) {
        try (DirectoryStream<Path> stores =
                Files.newDirectoryStream(settings.folder().resolveSibling(""), "[0-9a-f]".repeat(32))) {
            for (Path store : stores) {
                ServerStore.deleteIfExpired(store, settings.clock().getAsLong());
            }
        } catch (IOException e) {
            // There is no store yet, or another server is deleting the same one.
        }
    }

    private synchronized Opened open() {
        if (opened == null) {
            ServerStore store;
            try {
                store = ServerStore.open(settings.folder(), settings.maxBytes(), settings.clock(), log)
                        .orElseThrow(() -> unusable("another running server has it"));
            } catch (IOException e) {
                throw unusable(IoFailure.reason(e));
            }
            opened = new Opened(store, new BatchQueue(new BatchSteps(store, models, engine, log)));
            opened.runner.start();
        }
        return opened;
    }

    private ApiError unusable(String cause) {
        return new ApiError(
                409,
                "store_unavailable",
                null,
                "the folder for files and batches cannot be used (" + cause
                        + "); start the server with a --store of its own");
    }

    @Override
    public List<String> paths() {
        return List.of(FILES, BATCHES);
    }

    @Override
    public Optional<CompletionStage<HttpResponse>> answer(String path, HttpRequest request, Materializer materializer) {
        String method = request.method().value();
        Matcher receipt = RECEIPT.matcher(path);
        Matcher parts = PATH.matcher(path);
        if (receipt.matches() && method.equals("GET")) {
            return Optional.of(handle(
                    request, materializer, (own, body) -> receipt(own.store, receipt.group(1), receipt.group(2))));
        }
        if (!parts.matches()) {
            return Optional.empty();
        }
        String id = Objects.requireNonNullElse(parts.group(2), "");
        String route = method + " " + parts.group(1) + (id.isEmpty() ? "" : "/ID")
                + Objects.requireNonNullElse(parts.group(3), "");
        if (route.equals("POST files")) {
            return Optional.of(new FileUpload(open().store, materializer)
                    .receive(request, disk)
                    .thenApply(file -> json(file.toJson())));
        }
        return Optional.of(handle(
                request, materializer, handler(route, id, request.getUri().query())));
    }

    private Handler handler(String route, String id, Query query) {
        return switch (route) {
            case "GET files" -> (own, body) -> listFiles(own.store, query);
            case "GET files/ID" -> (own, body) -> json(own.store.file(id).toJson());
            case "GET files/ID/content" -> (own, body) -> content(own.store, own.store.file(id));
            case "DELETE files/ID" ->
                (own, body) -> {
                    own.store.deleteFile(id);
                    return json(MarketJson.object()
                            .put("id", id)
                            .put("object", "file")
                            .put("deleted", true));
                };
            case "POST batches" -> (own, body) -> changed(own, own.store.addBatch(order(RequestFields.parse(body))));
            case "GET batches" ->
                (own, body) -> {
                    int limit = limit(query, 20, 100);
                    return page(own.store.batches(query.get("after"), limit + 1), StoredBatch::toJson, limit);
                };
            case "GET batches/ID" -> (own, body) -> json(own.store.batch(id).toJson());
            case "POST batches/ID/cancel" ->
                (own, body) -> changed(own, own.store.update(id, batch -> cancel(batch, own.store.now())));
            default ->
                throw new ApiError(
                        405,
                        "method_not_allowed",
                        null,
                        "this path does not take this method; see docs/inference/server-batches.md");
        };
    }

    private CompletionStage<HttpResponse> handle(HttpRequest request, Materializer materializer, Handler handler) {
        return request.entity()
                .getDataBytes()
                .limitWeighted(MAX_BODY_BYTES, part -> (long) part.size())
                .completionTimeout(BODY_TIMEOUT)
                .runFold(ByteString.emptyByteString(), ByteString::concat, materializer)
                .handleAsync(
                        (body, failure) -> {
                            if (failure != null) {
                                throw new ApiError(
                                        413,
                                        "request_too_large",
                                        null,
                                        "the body is incomplete, or has over 64 KiB; upload the requests to " + FILES);
                            }
                            try {
                                return handler.answer(open(), body.toArray());
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        disk);
    }

    private static HttpResponse json(JsonNode body) {
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, body.toString());
    }

    private static HttpResponse content(ServerStore store, StoredFile file) {
        var type = ContentTypes.APPLICATION_OCTET_STREAM;
        return HttpResponse.create()
                .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
                .withEntity(
                        file.bytes() == 0
                                ? HttpEntities.create(type, ByteString.emptyByteString())
                                : HttpEntities.create(
                                        type, file.bytes(), FileIO.fromPath(store.path(file.id()), PART_BYTES)));
    }

    private static HttpResponse changed(Opened own, StoredBatch batch) {
        own.runner.wake();
        return json(batch.toJson());
    }

    private static StoredBatch cancel(StoredBatch batch, long now) {
        StoredBatch.Status status = batch.status();
        if (status == StoredBatch.Status.FINALIZING || (status.isFinal() && status != StoredBatch.Status.CANCELLED)) {
            throw new ApiError(
                    409,
                    "batch_not_cancellable",
                    null,
                    "the batch is " + status.label() + " already; nothing is left to cancel");
        }
        return batch.moveTo(StoredBatch.Status.CANCELLING, now);
    }

    private StoredBatch.Order order(RequestFields fields) {
        String endpoint = fields.required("endpoint").asText();
        List<String> offered = models.stream()
                .filter(engine::takesBatches)
                .flatMap(model -> model.batchEndpoints().stream())
                .distinct()
                .toList();
        if (offered.isEmpty()) {
            throw new ApiError(
                    400,
                    "model_not_supported",
                    "endpoint",
                    "batches need a language model, an encoder or a reranker, and no project's market; use predict or infer");
        }
        if (!offered.contains(endpoint)) {
            throw ApiError.invalid("endpoint", String.join(" or ", offered));
        }
        if (!fields.required("completion_window").asText().equals("24h")) {
            throw ApiError.invalid("completion_window", "24h");
        }
        String expiry = "output_expires_after";
        Optional<RequestFields> policy = fields.optional(expiry).map(given -> RequestFields.nested(given, expiry));
        var order = new StoredBatch.Order(
                endpoint,
                fields.required("input_file_id").asText(),
                fields.optional("metadata").map(ServerBatches::metadata).orElse(Map.of()),
                FileUpload.lifetime(
                        expiry,
                        policy.flatMap(given -> given.text("anchor")),
                        policy.map(given -> given.required("seconds").asText())),
                engine.buys());
        fields.refuseUnread();
        return order;
    }

    private static Map<String, String> metadata(JsonNode given) {
        boolean valid = given.isObject()
                && given.size() <= 16
                && given.propertyStream()
                        .allMatch(pair -> pair.getKey().length() <= 64
                                && pair.getValue().isTextual()
                                && pair.getValue().asText().length() <= 512);
        if (!valid) {
            throw ApiError.invalid("metadata", "up to 16 strings of 512 characters, with keys of 64");
        }
        Map<String, String> pairs = new LinkedHashMap<>();
        given.forEachEntry((key, value) -> pairs.put(key, value.asText()));
        return pairs;
    }

    private static HttpResponse listFiles(ServerStore store, Query query) {
        String order = query.get("order").orElse("desc");
        if (!order.matches("asc|desc")) {
            throw ApiError.invalid("order", "asc or desc");
        }
        int limit = limit(query, ServerStore.MAX_FILES, ServerStore.MAX_FILES);
        return page(
                store.files(query.get("after"), order.equals("asc"), query.get("purpose"), limit + 1),
                StoredFile::toJson,
                limit);
    }

    private static int limit(Query query, int usual, int most) {
        int limit = query.get("limit")
                .map(text -> text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0)
                .orElse(usual);
        if (limit < 1 || limit > most) {
            throw ApiError.invalid("limit", "an integer from 1 to " + most);
        }
        return limit;
    }

    /** {@code found} has one item more than the page if there are further ones. */
    private static <T> HttpResponse page(List<T> found, Function<T, ObjectNode> describe, int limit) {
        ObjectNode page = MarketJson.object().put("object", "list");
        ArrayNode data = page.putArray("data");
        found.stream().limit(limit).map(describe).forEach(data::add);
        return json(page.put("first_id", data.path(0).path("id").asText(null))
                .put("last_id", data.path(data.size() - 1).path("id").asText(null))
                .put("has_more", found.size() > limit));
    }

    private static HttpResponse receipt(ServerStore store, String key, String line) throws IOException {
        StoredBatch batch = store.batch("batch_" + key);
        String file = batch.work().outputs().get(StoredBatch.Output.RECEIPTS);
        Optional<JsonNode> receipt = file == null || !batch.status().isFinal()
                ? Optional.empty()
                : BatchOutput.receipt(store.path(store.file(file).id()), key, line);
        return json(receipt.orElseThrow(() -> new ApiError(
                404,
                "receipt_not_found",
                null,
                "this line has no receipt; only the bought answers of a finished batch have one")));
    }

    @Override
    public synchronized boolean stop() {
        disk.shutdown();
        if (opened == null) {
            return true;
        }
        if (!opened.runner.stop()) {
            return false;
        }
        try {
            opened.store.close();
        } catch (IOException e) {
            log.accept("warning: " + settings.folder() + " was not released (" + IoFailure.reason(e) + ")");
        }
        return true;
    }
}
