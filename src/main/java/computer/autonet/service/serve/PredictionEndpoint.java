package computer.autonet.service.serve;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TagSets;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.output.ResultSchema;
import computer.autonet.service.predict.MemoryFiles;
import computer.autonet.service.predict.Predictor;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Answers one request to {@code /v1/predict}. The data readers take files, so rows pass through one in memory, and other inputs through private temporary ones. */
record PredictionEndpoint(String name, PredictionModel model, ApiResponder responder, List<String> warnings) {
    private static final String KEEP_GOING = "keep_going";
    private static final ObjectWriter ROWS = JsonMappers.JSON
            .writer()
            .withRootValueSeparator("\n")
            .with(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

    PredictionEndpoint(String name, PredictionModel model, ApiResponder responder) {
        this(name, model, responder, new ArrayList<>());
    }

    private interface InputWriter {
        void write(Path target) throws IOException;
    }

    void answerJson(RequestFields fields) {
        List<JsonNode> inputs = fields.list("input", PredictionModel.MAX_INPUTS);
        boolean keepGoing = fields.flag(KEEP_GOING);
        fields.ignore("user");
        fields.refuseUnread();
        List<PredictionModel.Batch> batches = model.schema().input() instanceof ExampleSchema.Pixels
                ? read(target -> writeImages(inputs, target), Optional.empty(), keepGoing)
                : read(
                        new MemoryFiles().path("input"),
                        target -> writeRows(inputs, target),
                        Optional.empty(),
                        keepGoing);
        // The readers skip blank rows, which would shift the indices of the answer.
        if (batches.stream().mapToInt(PredictionModel.Batch::size).sum() != inputs.size()) {
            throw ApiError.invalid("input", "free of empty items");
        }
        send(batches, false);
    }

    /** Answers a body that is one table or image, in the charset that its type declares. */
    void answerFile(HttpRequest request, byte[] content) {
        Optional<String> charset =
                request.entity().getContentType().getCharsetOption().map(HttpCharset::value);
        boolean keepGoing = request.getUri().query().get(KEEP_GOING).equals(Optional.of("true"));
        send(read(target -> Files.write(target, content), charset, keepGoing), true);
    }

    private void writeRows(List<JsonNode> inputs, Path file) throws IOException {
        List<JsonNode> rows = inputs.stream().map(this::row).toList();
        try (Writer text = Files.newBufferedWriter(file);
                SequenceWriter lines = ROWS.writeValues(text)) {
            lines.writeAll(rows);
        }
    }

    private JsonNode row(JsonNode input) {
        if (input.isTextual() && model.textColumn().isPresent()) {
            return JsonNodeFactory.instance.objectNode().put(model.textColumn().get(), input.asText());
        }
        if (!input.isObject()) {
            throw ApiError.invalid("input", "a list of objects that map column names to values");
        }
        return input;
    }

    /** The reader orders images by name, and recognizes their format by content. */
    private static void writeImages(List<JsonNode> inputs, Path folder) throws IOException {
        Files.createDirectory(folder);
        for (int i = 0; i < inputs.size(); i++) {
            String encoded = inputs.get(i)
                    .asText()
                    .replaceFirst("^data:[^,]*;base64,", "")
                    .replaceAll("\\s", "");
            try {
                Files.write(
                        folder.resolve(String.format(Locale.ROOT, "%04d.png", i)),
                        Base64.getDecoder().decode(encoded));
            } catch (IllegalArgumentException e) {
                throw ApiError.invalid("input", "images in base64 or as data URLs; links are not fetched");
            }
        }
    }

    private List<PredictionModel.Batch> read(InputWriter writer, Optional<String> charset, boolean keepGoing) {
        try (PrivateFolder folder = PrivateFolder.temporary()) {
            return read(folder.path().resolve("input"), writer, charset, keepGoing);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<PredictionModel.Batch> read(
            Path input, InputWriter writer, Optional<String> charset, boolean keepGoing) {
        try {
            writer.write(input);
            return model.reader()
                    .read(
                            PredictionModel.body(input).withEncoding(charset).withKeepGoing(keepGoing),
                            line -> Predictor.warning(line)
                                    .ifPresent(text -> warnings.add(text.replace(input.toString(), "input"))));
        } catch (DataFileException e) {
            throw new ApiError(
                    400,
                    "invalid_value",
                    "input",
                    (e.problem() + "; " + e.remedy())
                            .replace(input.toString(), "input")
                            .replace("--encoding", "the charset of Content-Type")
                            .replace("--keep-going", KEEP_GOING + "=true"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(List<PredictionModel.Batch> batches, boolean withLines) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("object", "list")
                .put("model", name)
                .putPOJO("labels", model.labels())
                .putPOJO("warnings", warnings);
        ArrayNode data = body.putArray("data");
        for (PredictionModel.Batch batch : batches) {
            responder.requireConnected();
            float[][] outputs = batch.outputs().get();
            for (int i = 0; i < outputs.length; i++) {
                int index = data.size();
                ObjectNode item = data.addObject().put("index", index);
                if (withLines && !batch.lines().isEmpty()) {
                    item.put("line", Long.parseLong(batch.lines().get(i)));
                }
                describe(outputs[i], item);
                if (!batch.warnings().isEmpty() && !batch.warnings().get(i).isEmpty()) {
                    item.put(ResultSchema.WARNING, batch.warnings().get(i));
                }
            }
        }
        responder.send(body);
    }

    private void describe(float[] output, ObjectNode item) {
        if (model.schema().target() instanceof ExampleSchema.Classes) {
            item.put("class", model.labels().get(TrainableModel.mostProbable(output)))
                    .putPOJO("probabilities", output);
        } else if (model.schema().hasTags()) {
            item.putPOJO("tags", TagSets.chosen(output, TagSets.THRESHOLD, model.labels()))
                    .putPOJO("probabilities", output);
        } else if (model.schema().target() instanceof ExampleSchema.Regression) {
            item.putPOJO("value", model.values().apply(output[0]));
        } else {
            item.putPOJO("embedding", output);
        }
    }
}
