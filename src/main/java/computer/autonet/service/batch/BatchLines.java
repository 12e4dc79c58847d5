package computer.autonet.service.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Passage;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The envelopes of OpenAI's batch format. Ids are line numbers, so that every run gives the same bytes. */
final class BatchLines {
    /** The server's limit for a body. */
    private static final int MAX_LINE_CHARS = 8 << 20;

    /** The lines that decide a file's kind. The very first may be a bad one. */
    private static final int FIRST_LINES = 10;

    private static final String CUSTOM_ID = "custom_id";
    private static final String BODY = "body";
    private static final String URL = "url";
    private static final String TEXT = "line";

    /** The field of the body that each endpoint needs, for lines without a url. */
    private static final Map<String, String> INPUT_FIELDS = Map.of(
            "/v1/chat/completions", "messages",
            "/v1/completions", "prompt",
            "/v1/responses", "input",
            "/v1/embeddings", "input",
            "/v1/rerank", "query");

    /**
     * One line.
     *
     * @param url begins with {@code /v1}
     * @param index its position among the inputs; 0 when the response is written
     */
    record Request(String url, ObjectNode body, long line, long index) {}

    /** The rows of a line, the error that it is known to get, and what the model will not see of it. */
    record Rows(List<BatchRow> rows, Optional<CodedException> error, List<String> warnings) {
        static Rows of(List<BatchRow> rows, List<String> warnings) {
            return new Rows(rows, Optional.empty(), warnings);
        }

        static Rows failed(CodedException error) {
            return new Rows(List.of(), Optional.of(error), List.of());
        }
    }

    private BatchLines() {}

    static boolean areIn(DataFile file) {
        return TextLines.first(file, FIRST_LINES).stream()
                .map(BatchLines::fields)
                .anyMatch(fields -> fields.containsKey(CUSTOM_ID) && fields.containsKey(BODY));
    }

    /** Whether one of the first lines asks for embeddings. A pipe is left unread, and faults are left to the job's reader. */
    static boolean askForEmbeddings(ModelFiles.InputFile input) {
        if (!Files.isRegularFile(input.path())) {
            return false;
        }
        try {
            var file = new DataFile(
                    input.path(), input.path().toString(), FileOptions.of(input.encoding(), input.sheet()), note -> {});
            return TextLines.first(file, FIRST_LINES).stream()
                    .map(BatchLines::fields)
                    .anyMatch(fields -> fields.containsKey(CUSTOM_ID)
                            && fields.getOrDefault(URL, "").endsWith("/embeddings"));
        } catch (CodedException unreadable) {
            return false;
        }
    }

    /** The outer fields of a line as far as it can be read, with the text of their scalar values. */
    private static Map<String, String> fields(String line) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JsonMappers.JSON.createParser(line)) {
            if (json.nextToken() == JsonToken.START_OBJECT) {
                while (json.nextValue() != JsonToken.END_OBJECT) {
                    fields.put(json.currentName(), json.getValueAsString(""));
                    json.skipChildren();
                }
            }
        } catch (IOException malformed) {
            // The fields before the fault still identify the line.
        }
        return fields;
    }

    /** Adds each line with the rows that {@code reader} gives it, or with the error that it throws. */
    static void read(
            DataFile file,
            FileRequest request,
            List<String> urls,
            RowSpool rows,
            InputLines lines,
            Function<Request, Rows> reader) {
        FileRequest.refuseIf(
                !request.input().keep().isEmpty(), "--keep does not apply to batch lines", "use their custom_id");
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        try (var ids = new CustomIds(CustomIds.BUCKETS)) {
            TextLines.forEach(file, MAX_LINE_CHARS, (text, number, whole) -> {
                Map<String, String> kept = new HashMap<>();
                kept.put(CUSTOM_ID, fields(text).getOrDefault(CUSTOM_ID, ""));
                Rows read;
                try {
                    Request parsed = parse(requireWhole(text, whole), number, lines.count(), urls, ids);
                    read = reader.apply(parsed);
                    kept.putAll(Map.of(URL, parsed.url, TEXT, text));
                } catch (CodedException e) {
                    read = Rows.failed(e);
                }
                add(request, number, kept, Optional.empty(), read, rows, lines);
            });
        } catch (UncheckedIOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", temporary, Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", temporary, e);
        }
    }

    /** Adds any input of a file. An error ends the job unless it keeps going. */
    static void add(
            FileRequest request,
            long number,
            Map<String, String> kept,
            Optional<Passage> passage,
            Rows read,
            RowSpool rows,
            InputLines lines) {
        var line = new InputLines.Line(
                Long.toString(number),
                "",
                kept,
                read.rows.size(),
                read.error.map(InputLines::message).orElse(""),
                String.join("; ", read.warnings),
                passage);
        // A fault of the model, such as a missing chat template, is not one of the row.
        if (read.error.filter(error -> error.code().startsWith("MODEL_")).isPresent()) {
            throw read.error.get();
        }
        if (read.error.isPresent() && !request.keepGoing()) {
            throw FileInference.badRow(request, line.place(), read.error.get());
        }
        read.rows.forEach(rows::add);
        lines.add(line);
    }

    private static String requireWhole(String text, boolean whole) {
        if (!whole) {
            throw new UserError(
                    "TOO_LARGE", "the line has more than " + MAX_LINE_CHARS + " characters", "split the request");
        }
        return text;
    }

    private static JsonNode json(String text) {
        return MarketJson.read(Bytes.of(text.getBytes(UTF_8)));
    }

    private static Request parse(String text, long number, long index, List<String> urls, CustomIds ids) {
        JsonNode line = json(text);
        require(
                line.path(CUSTOM_ID).isTextual() && line.path(BODY).isObject(),
                "it is not a JSON object with a custom_id and a body",
                "give one request on each line");
        ids.add(line.get(CUSTOM_ID).asText(), number);
        require(line.path("method").asText("POST").equals("POST"), "the method is not POST", "give POST");
        var body = (ObjectNode) line.get(BODY);
        String given = line.path(URL).asText("");
        // Azure's urls lack the version, and Mistral's lines have none.
        Optional<String> url = urls.stream()
                .filter(known -> given.isEmpty()
                        ? body.has(INPUT_FIELDS.getOrDefault(known, ""))
                        : known.equals(given) || known.equals("/v1" + given))
                .findFirst();
        require(
                url.isPresent(),
                "this model does not answer the url " + Cells.quote(given),
                "give " + String.join(" or ", urls));
        return new Request(url.orElseThrow(), body, number, index);
    }

    /** The output line. Unless the input has an error, {@code body} completes the response's body, which names the model that answered. */
    static ObjectNode response(
            JobModel model, InputLines.Line line, List<Bytes> outputs, BiConsumer<Request, ObjectNode> body) {
        Map<String, String> kept = line.kept();
        ObjectNode result =
                MarketJson.object().put("id", "batch_req_" + line.origin()).put(CUSTOM_ID, kept.get(CUSTOM_ID));
        if (outputs.isEmpty() && !line.error().isEmpty()) {
            String[] error = line.error().split(": ", 2);
            result.putNull("response").putObject("error").put("code", error[0]).put("message", error[1]);
            return result;
        }
        var given = (ObjectNode) json(kept.getOrDefault(TEXT, "")).get(BODY);
        ObjectNode answer = result.putObject("response")
                .put("status_code", 200)
                .put("request_id", "req_" + line.origin())
                .putObject(BODY);
        body.accept(new Request(kept.getOrDefault(URL, ""), given, Long.parseLong(line.origin()), 0), answer);
        answer.put("model", model.label());
        result.putNull("error");
        return line.warning().isEmpty() ? result : result.put("warning", line.warning());
    }

    /** The request of an input that was read from a batch line, without its id. */
    static Optional<ObjectNode> source(InputLines.Line line) {
        return Optional.ofNullable(line.kept().get(TEXT))
                .map(text -> MarketJson.object()
                        .put(CUSTOM_ID, "")
                        .put(URL, line.kept().get(URL))
                        .<ObjectNode>set(BODY, json(text).get(BODY)));
    }

    private static void require(boolean condition, String problem, String remedy) {
        if (!condition) {
            throw new UserError("INPUT_INVALID", problem, remedy);
        }
    }
}
