package computer.autonet.service.stored;

import computer.autonet.base.Tables;
import computer.autonet.service.serve.ApiError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Multipart;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Streams one multipart request to {@code /v1/files} into the store (FILES-02). Its parts come in any order, one at a time. */
final class FileUpload {
    /** The boundaries, headers and other fields of a request. */
    private static final int MAX_FORM_BYTES = 16 << 10;

    private static final int MAX_NAME_CHARS = 255;
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final String FILE = "file";
    private static final String PURPOSE = "purpose";
    private static final String EXPIRY = "expires_after";
    private static final List<String> FIELDS = List.of(PURPOSE, EXPIRY + "[anchor]", EXPIRY + "[seconds]");

    private final ServerStore store;
    private final Materializer materializer;
    private final ServerStore.Claim claim;
    private final String id;
    private final Map<String, String> fields = new ConcurrentHashMap<>();
    private final AtomicLong received = new AtomicLong();
    private final CompletableFuture<ApiError> refusal = new CompletableFuture<>();

    FileUpload(ServerStore store, Materializer materializer) {
        this.store = store;
        this.materializer = materializer;
        claim = store.claim();
        id = store.newFileId();
    }

    /** Throws what the headers already show, before the body is read. {@code disk} runs blocking work. */
    CompletionStage<StoredFile> receive(HttpRequest request, Executor disk) {
        var type = request.entity().getContentType();
        if (!type.mediaType().mainType().equals("multipart")
                || !type.mediaType().subType().equals("form-data")) {
            throw malformed();
        }
        store.requireRoomForUpload();
        admit(request.entity().getContentLengthOption().orElse(0));
        Source<ByteString, Object> body = request.entity()
                .getDataBytes()
                .idleTimeout(IDLE_TIMEOUT)
                .completionTimeout(TIMEOUT)
                .map(part -> {
                    admit(received.addAndGet(part.size()));
                    return part;
                });
        return Unmarshaller.entityToMultipartFormData()
                .unmarshal(HttpEntities.createChunked(type, body).withoutSizeLimit(), materializer)
                .thenCompose(form -> form.getParts().mapAsync(1, this::read).run(materializer))
                .handleAsync((done, failure) -> finish(Optional.ofNullable(failure)), disk);
    }

    private void admit(long bytes) {
        try {
            if (bytes > ServerStore.MAX_FILE_BYTES + MAX_FORM_BYTES) {
                throw tooLarge();
            }
            claim.growTo(bytes);
        } catch (ApiError e) {
            // The parser of the parts wraps or replaces it.
            refusal.complete(e);
            throw e;
        }
    }

    private CompletionStage<Boolean> read(Multipart.FormData.BodyPart part) {
        String name = part.getName();
        if (!name.equals(FILE) && !FIELDS.contains(name)) {
            throw new ApiError(
                    400,
                    "unsupported_parameter",
                    null,
                    "the field " + ApiError.quote(name) + " is not supported; leave it out");
        }
        if (fields.putIfAbsent(name, part.getFilename().orElse("upload.jsonl")) != null) {
            throw ApiError.invalid(name, "given once");
        }
        Source<ByteString, Object> bytes = part.getEntity().getDataBytes();
        if (name.equals(FILE)) {
            return bytes.runWith(FileIO.toPath(store.path(id)), materializer).thenApply(result -> true);
        }
        return bytes.limitWeighted(MAX_NAME_CHARS, each -> (long) each.size())
                .runFold(ByteString.emptyByteString(), ByteString::concat, materializer)
                .thenApply(value -> fields.put(name, value.utf8String()) != null);
    }

    private StoredFile finish(Optional<Throwable> failure) {
        boolean kept = false;
        try (claim) {
            try {
                failure.ifPresent(cause -> {
                    throw refusal.isDone() ? refusal.join() : explain(cause);
                });
                StoredFile file = save();
                kept = true;
                return file;
            } finally {
                if (!kept) {
                    Files.deleteIfExists(store.path(id));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StoredFile save() throws IOException {
        for (String name : List.of(FILE, PURPOSE)) {
            if (!fields.containsKey(name)) {
                throw new ApiError(400, "missing_required_parameter", name, "'" + name + "' is required");
            }
        }
        if (!Tables.at(fields, PURPOSE).equals(StoredFile.INPUT)) {
            throw ApiError.invalid(PURPOSE, "batch, the only use of a file here");
        }
        if (Files.size(store.path(id)) > ServerStore.MAX_FILE_BYTES) {
            throw tooLarge();
        }
        String name = Tables.at(fields, FILE);
        if (name.length() > MAX_NAME_CHARS) {
            throw ApiError.invalid("file", "a file whose name has at most " + MAX_NAME_CHARS + " characters");
        }
        store.requireRoomForUpload();
        return store.addFile(
                id,
                name,
                StoredFile.INPUT,
                lifetime(
                        EXPIRY,
                        Optional.ofNullable(fields.get(FIELDS.get(1))),
                        Optional.ofNullable(fields.get(FIELDS.get(2)))));
    }

    /** Reads OpenAI's expiration policy, as seconds. */
    static long lifetime(String parameter, Optional<String> anchor, Optional<String> seconds) {
        long longest = ServerStore.RETENTION.toSeconds();
        long given = seconds.map(text -> text.matches("\\d{1,9}") ? Long.parseLong(text) : 0)
                .orElse(longest);
        if (!anchor.orElse("created_at").equals("created_at")
                || given < Duration.ofHours(1).toSeconds()
                || given > longest) {
            throw ApiError.invalid(parameter, "the anchor created_at, with 3600 to " + longest + " seconds");
        }
        return given;
    }

    private static ApiError explain(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ApiError known) {
                return known;
            }
            if (cause instanceof TimeoutException) {
                return new ApiError(408, "request_timeout", null, "the file did not arrive completely; send it again");
            }
            if (cause instanceof IOException) {
                return ApiError.of(cause);
            }
        }
        return malformed();
    }

    private static ApiError malformed() {
        return new ApiError(
                400,
                "invalid_value",
                null,
                "the body is not a complete multipart/form-data; send it as curl -F purpose=batch -F file=@FILE does");
    }

    private static ApiError tooLarge() {
        return new ApiError(
                413,
                "request_too_large",
                "file",
                "the file is too large; send at most " + (ServerStore.MAX_FILE_BYTES >> 20) + " MiB");
    }
}
