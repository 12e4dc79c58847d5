package computer.autonet.service.stored;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Tables;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.service.serve.ApiError;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A batch and its state (FILES-03). Times are seconds since 1970.
 *
 * @param times when it has reached each status
 * @param errors why it fails
 */
record StoredBatch(String id, Order order, Status status, Map<Status, Long> times, List<Flaw> errors, Work work) {
    static final Duration WINDOW = Duration.ofHours(24);

    enum Status {
        VALIDATING,
        IN_PROGRESS,
        FINALIZING,
        CANCELLING,
        COMPLETED,
        FAILED,
        EXPIRED,
        CANCELLED;

        boolean isFinal() {
            return compareTo(COMPLETED) >= 0;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Output {
        OUTPUT,
        ERROR,
        RECEIPTS;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What the client has asked for.
     *
     * @param outputSeconds how long the output files are kept
     * @param bought whether the server that has accepted it buys its answers
     */
    record Order(String endpoint, String inputFile, Map<String, String> metadata, long outputSeconds, boolean bought) {}

    /** {@code line} is 0 for a fault of the whole batch. */
    record Flaw(String code, String message, @Nullable String param, long line) {
        static Flaw of(ApiError error, long line) {
            return new Flaw(
                    error.code(),
                    String.valueOf(error.getMessage()),
                    error.parameter().orElse(null),
                    line);
        }
    }

    /** The numbers of requests, and the tokens of the completed ones. */
    record Counts(long total, long completed, long failed, long inputTokens, long outputTokens) {}

    /**
     * What the server has made of it.
     *
     * @param model empty until the input is valid
     * @param reserved the bytes of the store that it may still fill
     * @param begun whether that covers its answers, of which it may have some
     * @param outputs the ids of its files, from when the job has written its result
     * @param cost in ATN; empty if nothing was bought
     */
    record Work(String model, Counts counts, long reserved, boolean begun, Map<Output, String> outputs, String cost) {}

    static StoredBatch create(String id, Order order, long inputBytes, long now) {
        return new StoredBatch(
                id,
                order,
                Status.VALIDATING,
                Map.of(Status.VALIDATING, now),
                List.of(),
                new Work("", new Counts(0, 0, 0, 0, 0), inputBytes, false, Map.of(), ""));
    }

    long expiresAt() {
        return Tables.at(times, Status.VALIDATING) + WINDOW.toSeconds();
    }

    /** When it has reached its status. */
    long changedAt() {
        return Tables.at(times, status);
    }

    /** Whether the uploaded file is still to be read. */
    boolean needsInput() {
        return !status.isFinal() && work.model.isEmpty();
    }

    /** Whether no further row may be started. */
    boolean mustStop(long now) {
        return status != Status.IN_PROGRESS || !errors.isEmpty() || now >= expiresAt();
    }

    /** The final status of a batch that has left rows unanswered. */
    Status stoppedStatus() {
        if (status == Status.CANCELLING) {
            return Status.CANCELLED;
        }
        return errors.isEmpty() ? Status.EXPIRED : Status.FAILED;
    }

    /** The part of its id that the ids of its lines have too. */
    String key() {
        return id.substring(id.indexOf('_') + 1);
    }

    /** A cancelled batch moves only to its end. */
    StoredBatch moveTo(Status next, long now) {
        if (status == next || status.isFinal() || (status == Status.CANCELLING && !next.isFinal())) {
            return this;
        }
        Map<Status, Long> reached = new EnumMap<>(times);
        reached.put(next, now);
        return new StoredBatch(id, order, next, reached, errors, work);
    }

    private StoredBatch with(Work changed) {
        return new StoredBatch(id, order, status, times, errors, changed);
    }

    /** The first cause stays. */
    StoredBatch failing(List<Flaw> flaws) {
        return errors.isEmpty() ? new StoredBatch(id, order, status, times, flaws, work) : this;
    }

    StoredBatch validated(String model, Counts counts, long bytes, long now) {
        return with(new Work(model, counts, bytes, false, Map.of(), "")).moveTo(Status.IN_PROGRESS, now);
    }

    StoredBatch begun(long answerBytes) {
        return with(new Work(work.model, work.counts, work.reserved + answerBytes, true, Map.of(), ""));
    }

    StoredBatch counted(Counts counts) {
        return with(new Work(work.model, counts, work.reserved, work.begun, work.outputs, work.cost));
    }

    StoredBatch written(Map<Output, String> outputs, String cost, long now) {
        return with(new Work(work.model, work.counts, work.reserved, work.begun, outputs, cost))
                .moveTo(Status.FINALIZING, now);
    }

    /** {@code kept} are the outputs that are not empty. */
    StoredBatch ended(Status last, Counts counts, Map<Output, String> kept, long now) {
        return with(new Work(work.model, counts, 0, work.begun, kept, work.cost))
                .moveTo(status == Status.CANCELLING ? Status.CANCELLED : last, now);
    }

    /** OpenAI's batch object, with {@code receipts_file_id} and {@code cost}. */
    ObjectNode toJson() {
        ObjectNode json = MarketJson.object()
                .put("id", id)
                .put("object", "batch")
                .put("endpoint", order.endpoint)
                .put("model", work.model.isEmpty() ? null : work.model)
                .put("input_file_id", order.inputFile)
                .put("completion_window", "24h")
                .put("status", status.label())
                .put("expires_at", expiresAt())
                .put("cost", work.cost.isEmpty() ? null : work.cost)
                .putPOJO("metadata", order.metadata.isEmpty() ? null : order.metadata);
        for (Status each : Status.values()) {
            json.put(each == Status.VALIDATING ? "created_at" : each.label() + "_at", times.get(each));
        }
        for (Output each : Output.values()) {
            json.put(each.label() + "_file_id", status.isFinal() ? work.outputs.get(each) : null);
        }
        Counts counts = work.counts;
        json.putObject("request_counts")
                .put("total", counts.total)
                .put("completed", counts.completed)
                .put("failed", counts.failed);
        ObjectNode usage = json.putObject("usage")
                .put("input_tokens", counts.inputTokens)
                .put("output_tokens", counts.outputTokens)
                .put("total_tokens", counts.inputTokens + counts.outputTokens);
        usage.putObject("input_tokens_details").put("cached_tokens", 0);
        usage.putObject("output_tokens_details").put("reasoning_tokens", 0);
        if (errors.isEmpty()) {
            return json.putNull("errors");
        }
        ArrayNode data = json.putObject("errors").put("object", "list").putArray("data");
        errors.forEach(flaw -> data.addObject()
                .put("code", flaw.code)
                .put("message", flaw.message)
                .put("param", flaw.param)
                .put("line", flaw.line == 0 ? null : flaw.line));
        return json;
    }
}
