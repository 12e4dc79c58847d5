package computer.autonet.service.stored;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.WholeFile;
import computer.autonet.service.serve.ApiError;
import computer.autonet.service.serve.ServedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks an uploaded file as a whole (FILES-03), and copies its requests for the job. Lines keep their numbers. A request that the job
 * would cut instead of refusing it goes to a file of errors.
 */
final class BatchInput {
    static final int MAX_REQUESTS = 50_000;
    static final int MAX_ROWS = 200_000;

    private static final int MAX_LINE_CHARS = 8 << 20;
    private static final int MAX_FLAWS = 20;

    /** A line that makes the file unusable. With {@code last}, no further line is read. */
    private static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean last;
        private final ApiError error;

        Refusal(boolean last, String code, @Nullable String param, String message) {
            super(message, null, false, false);
            this.last = last;
            error = new ApiError(400, code, param, message);
        }
    }

    /** The batch can run unless there are {@code flaws}. {@code bytes} are those of the copies. */
    record Checked(List<StoredBatch.Flaw> flaws, String model, long requests, long refused, long bytes) {}

    private final StoredBatch batch;
    private final List<ServedModel> models;
    private final LongConsumer room;
    private final List<StoredBatch.Flaw> flaws = new ArrayList<>();
    private final Map<Hash, Long> ids = new HashMap<>();
    private @Nullable ServedModel model;
    private long requests;
    private long refused;
    private long rows;
    private long repeatedChars;
    private long bytes;
    private long position = 1;

    /** @param room gets the size of the copies before they grow, and may throw an {@link ApiError} */
    BatchInput(StoredBatch batch, List<ServedModel> models, LongConsumer room) {
        this.batch = batch;
        this.models = models;
        this.room = room;
    }

    Checked copy(Path upload, BatchFolder work) throws IOException {
        try (Writer accepted = Files.newBufferedWriter(work.input());
                Writer errors = Files.newBufferedWriter(work.refused())) {
            TextLines.forEach(
                    new DataFile(upload, "the file", FileOptions.DEFAULTS, note -> {}),
                    MAX_LINE_CHARS,
                    (text, number, whole) -> {
                        try {
                            copy(text, number, check(text, number, whole), accepted, errors);
                        } catch (Refusal e) {
                            flaws.add(StoredBatch.Flaw.of(e.error, number));
                            if (e.last || flaws.size() == MAX_FLAWS) {
                                throw e;
                            }
                        }
                    });
        } catch (Refusal listed) {
            // The flaws so far are the result.
        } catch (ApiError e) {
            flaws.add(StoredBatch.Flaw.of(e, 0));
        } catch (CodedException e) {
            boolean empty = e.code().equals("DATASET_TOO_SMALL");
            flaws.add(new StoredBatch.Flaw(
                    empty ? "empty_file" : "invalid_file", e.problem() + "; upload JSON Lines in UTF-8", null, 0));
        }
        WholeFile.sync(work.input());
        WholeFile.sync(work.refused());
        WholeFile.sync(work.path());
        return new Checked(List.copyOf(flaws), model == null ? "" : model.name(), requests, refused, bytes);
    }

    private JsonNode check(String text, long number, boolean whole) {
        if (++requests > MAX_REQUESTS || number > 10L * MAX_REQUESTS) {
            throw tooMuch(MAX_REQUESTS + " requests");
        }
        if (!whole) {
            throw new Refusal(true, "request_too_large", null, "the line has over 8 million characters; split it");
        }
        JsonNode line = MarketJson.read(Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
        require(
                line.isObject(),
                "invalid_json_line",
                null,
                "the line is not one JSON object with unique keys; write each request on one line");
        require(
                line.path("custom_id").isTextual(),
                "missing_required_parameter",
                "custom_id",
                "give custom_id as a string");
        Long earlier = ids.putIfAbsent(Hash.digest(line.get("custom_id").asText()), number);
        require(
                earlier == null,
                "duplicate_custom_id",
                "custom_id",
                "line " + earlier + " has the same custom_id; give each request its own");
        require(line.path("method").asText("POST").equals("POST"), "invalid_method", "method", "give the method POST");
        String endpoint = batch.order().endpoint();
        String url = line.path("url").asText();
        require(
                endpoint.equals(url) || endpoint.equals("/v1" + url),
                "mismatched_endpoint",
                "url",
                "the url is " + ApiError.quote(url) + "; give the batch's endpoint, " + endpoint);
        JsonNode body = line.path("body");
        require(body.isObject(), "missing_required_parameter", "body", "give body as an object");
        requireModel(body);
        count(text, body);
        return line;
    }

    private void requireModel(JsonNode body) {
        ServedModel named;
        try {
            named = ServedModel.find(
                    models, Optional.ofNullable(body.path("model").asText(null)));
        } catch (ApiError e) {
            throw new Refusal(false, e.code(), "body.model", String.valueOf(e.getMessage()));
        }
        require(
                named.batchEndpoints().contains(batch.order().endpoint()),
                "model_not_supported",
                "body.model",
                "the model " + ApiError.quote(named.name()) + " does not support this endpoint; use another");
        require(
                model == null || model.name().equals(named.name()),
                "mismatched_model",
                "body.model",
                "an earlier line names another model; make a batch for each model");
        model = named;
    }

    /** Bounds the job's temporary files, which have each prompt once for each of its choices. */
    private void count(String text, JsonNode body) {
        JsonNode list = body.path(
                switch (batch.order().endpoint()) {
                    case "/v1/embeddings" -> "input";
                    case "/v1/rerank" -> "documents";
                    default -> "prompt";
                });
        long choices = Math.max(1, Math.min(32, body.path("n").asInt()));
        rows += choices * (list.isArray() && !list.path(0).isNumber() ? Math.max(1, list.size()) : 1);
        repeatedChars += choices * text.length();
        if (rows > MAX_ROWS) {
            throw tooMuch(MAX_ROWS + " choices, texts or documents");
        }
        if (repeatedChars > ServerStore.MAX_FILE_BYTES) {
            throw tooMuch(
                    (ServerStore.MAX_FILE_BYTES >> 20) + " MiB, unpacked and with each line once for each choice");
        }
    }

    private static Refusal tooMuch(String limit) {
        return new Refusal(true, "too_many_tasks", null, "the file has more than " + limit + "; split it");
    }

    private static void require(boolean condition, String code, @Nullable String param, String message) {
        if (!condition) {
            throw new Refusal(false, code, param, message);
        }
    }

    private void copy(String text, long number, JsonNode line, Writer accepted, Writer errors) {
        if (!flaws.isEmpty()) {
            return;
        }
        Optional<ApiError> error = refusal(line.get("body"));
        if (error.isPresent()) {
            refused++;
            write(errors, BatchOutput.errorLine(batch, number, line.get("custom_id"), error.get()) + "\n");
        } else {
            write(accepted, "\n".repeat((int) (number - position)) + text.strip() + "\n");
            position = number + 1;
        }
    }

    private Optional<ApiError> refusal(JsonNode body) {
        try {
            Objects.requireNonNull(model).requireWholeTexts(batch.order().endpoint(), body);
            return Optional.empty();
        } catch (ApiError e) {
            return Optional.of(e);
        } catch (CodedException e) {
            return Optional.of(
                    e.getCause() instanceof ApiError cause
                            ? cause
                            : ApiError.bought(e.code(), e.problem(), e.remedy()));
        }
    }

    private void write(Writer out, String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        bytes += encoded.length;
        room.accept(bytes);
        try {
            // An unpaired surrogate would end the writer.
            out.write(new String(encoded, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
