package computer.autonet.service.stored;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.Renames;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.receipt.ReceiptCutter;
import computer.autonet.service.serve.ApiError;
import computer.autonet.support.JsonMappers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Divides a job's result into a batch's files of answers, errors and receipts (FILES-07). It can be repeated after a crash. */
final class BatchOutput {
    private static final String LINE_ID = "batch_req_";

    private final ServerStore store;
    private final StoredBatch batch;
    private final BatchFolder work;
    private long completed;
    private long inputTokens;
    private long outputTokens;
    private boolean stopped;

    BatchOutput(ServerStore store, StoredBatch batch) {
        this.store = store;
        this.batch = batch;
        work = new BatchFolder(store.path(batch.id()));
    }

    private static ObjectNode line(StoredBatch batch, long number, JsonNode customId) {
        return MarketJson.object()
                .put("id", LINE_ID + batch.key() + "_" + number)
                .set("custom_id", customId);
    }

    static ObjectNode errorLine(StoredBatch batch, long number, JsonNode customId, ApiError error) {
        ObjectNode line = line(batch, number, customId).putNull("response");
        line.putObject("error").put("code", error.code()).put("message", error.getMessage());
        return line;
    }

    /** Writes the files, and ends the batch. */
    void finish() throws IOException {
        try (BufferedReader results = Files.newBufferedReader(work.result());
                Writer answers = Files.newBufferedWriter(draft(StoredBatch.Output.OUTPUT));
                Writer errors = Files.newBufferedWriter(draft(StoredBatch.Output.ERROR));
                Writer receipts = Files.newBufferedWriter(draft(StoredBatch.Output.RECEIPTS));
                BufferedReader refused = Files.newBufferedReader(work.refused())) {
            refused.transferTo(errors);
            Iterator<String> lines = results.lines().iterator();
            if (Files.exists(FileReceipts.beside(work.result()))) {
                ReceiptCutter.cutAll(work.result(), work.input(), receipt -> {
                    ObjectNode line = add(lines.next(), answers, errors);
                    receipt.filter(any -> line.hasNonNull("response"))
                            .ifPresent(found -> write(
                                    receipts, line.retain("id", "custom_id").set("receipt", found.toJson())));
                });
            }
            lines.forEachRemaining(text -> add(text, answers, errors));
        }
        Map<StoredBatch.Output, String> kept = new EnumMap<>(StoredBatch.Output.class);
        for (var output : batch.work().outputs().entrySet()) {
            Path draft = draft(output.getKey());
            if (Files.size(draft) > 0) {
                Renames.move(draft, store.path(output.getValue()), StandardCopyOption.REPLACE_EXISTING);
                store.addFile(
                        output.getValue(),
                        batch.id() + "_" + output.getKey().label() + ".jsonl",
                        StoredFile.OUTPUT,
                        batch.order().outputSeconds());
                kept.put(output.getKey(), output.getValue());
            }
        }
        long total = batch.work().counts().total();
        var counts = new StoredBatch.Counts(total, completed, total - completed, inputTokens, outputTokens);
        StoredBatch.Status last =
                stopped || !batch.errors().isEmpty() ? batch.stoppedStatus() : StoredBatch.Status.COMPLETED;
        store.update(batch.id(), current -> current.ended(last, counts, kept, store.now()));
    }

    private Path draft(StoredBatch.Output output) {
        return work.path().resolve(output.label() + ".part");
    }

    /** A job's ids and times are the same in every run. Here they become this batch's own. */
    private ObjectNode add(String text, Writer answers, Writer errors) {
        Cancellation.check();
        ObjectNode given = read(text);
        long number = Long.parseLong(given.get("id").asText().substring(LINE_ID.length()));
        if (given.hasNonNull("error")) {
            ObjectNode line = errorLine(batch, number, given.get("custom_id"), error(given.get("error")));
            write(errors, line);
            return line;
        }
        String own = batch.key() + "_" + number;
        given.put("id", LINE_ID + own);
        ObjectNode body = given.withObjectProperty("response")
                .put("request_id", "req_" + own)
                .withObjectProperty("body")
                .put("model", batch.work().model());
        if (body.has("id")) {
            body.put("id", body.get("id").asText().replaceFirst("\\d+$", own));
        }
        Stream.of("created", "created_at").filter(body::has).forEach(time -> body.put(time, batch.changedAt()));
        JsonNode usage = body.path("usage");
        inputTokens += usage.path("prompt_tokens").asLong()
                + usage.path("input_tokens").asLong();
        outputTokens += usage.path("completion_tokens").asLong()
                + usage.path("output_tokens").asLong();
        completed++;
        write(answers, given);
        return given;
    }

    private ApiError error(JsonNode given) {
        String code = given.get("code").asText();
        String message = given.get("message").asText();
        if (!code.equals(JobSupervisor.STOPPED)) {
            return new ApiError(400, ApiError.bought(code, "", "").code(), null, message);
        }
        stopped = true;
        String end = batch.stoppedStatus().label();
        return new ApiError(
                400,
                end.equals("failed") ? batch.errors().get(0).code() : "batch_" + end,
                null,
                "the batch ended as " + end + " before this request was answered; send it again");
    }

    private static ObjectNode read(String text) {
        try {
            return (ObjectNode) JsonMappers.JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Writer out, JsonNode line) {
        try {
            out.write(new String(JsonMappers.JSON.writeValueAsBytes(line), StandardCharsets.UTF_8));
            out.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The receipt of a line in a file of receipts. */
    static Optional<JsonNode> receipt(Path file, String key, String number) throws IOException {
        String start = "{\"id\":\"" + LINE_ID + key + "_" + number + "\"";
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(start))
                    .findFirst()
                    .map(line -> RowReceipt.tree(line).get("receipt"));
        }
    }
}
