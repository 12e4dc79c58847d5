package computer.autonet.service.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.service.predict.SampleJson;
import computer.autonet.support.UserError;
import computer.autonet.v1.Sample;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The piece formats of models. A market without blob payloads takes only the JSON of MARKET-12. */
public final class ModelFormats {
    /** A typical embedding, for a model whose width is not known. */
    static final int EMBEDDING_BYTES = 2_048;

    public static final int MAX_JSON_BYTES = MarketRules.MAX_PAYLOAD_BYTES - 100;

    /** Sequences that share each pass over a language model's weights. */
    private static final int PROMPT_BATCH = 16;

    /** The multiply-adds of a first piece: a fraction of a second. */
    private static final long FIRST_PIECE_COST = 2_000_000_000L;

    private static final int FIRST_TEXTS = 4;

    private ModelFormats() {}

    public static PieceFormat prompts(boolean pieces) {
        return pieces
                ? new FramedPieces(
                        new PieceFormat.Sizes(
                                1, PROMPT_BATCH, Pieces.MAX_PROMPTS, Integer.MAX_VALUE, FramedPieces.MAX_BYTES),
                        PieceFormat.Unit.TOKEN,
                        ModelFormats::isGeneration)
                : new OnePrompt(new PieceFormat.Sizes(1, PROMPT_BATCH, 1, Integer.MAX_VALUE, MAX_JSON_BYTES));
    }

    public static PieceFormat embeddings() {
        return framed(FIRST_TEXTS, FramedPieces.MAX_EXACT_BYTES, ModelFormats::isEmbedding);
    }

    /** The size of a text's result: its number of tokens, and its vector. */
    public static int embeddingBytes(int width) {
        return Integer.BYTES + Float.BYTES * width;
    }

    /** Pieces with as many vectors of this width as an answer holds. */
    static PieceFormat largeEmbeddings(int width) {
        // A result has its code, its tokens and two lengths beside the vector.
        int rows = Math.min(Pieces.MAX_ROWS, Pieces.MAX_BYTES / (Float.BYTES * (width + 8)));
        return new FramedPieces(
                new PieceFormat.Sizes(FIRST_TEXTS, 1, rows, rows, Pieces.MAX_BYTES - Integer.BYTES),
                PieceFormat.Unit.ROW,
                ModelFormats::isEmbedding);
    }

    private static boolean isEmbedding(Bytes output) {
        return PieceRows.embedding(output).isPresent();
    }

    static PieceFormat tokenLabels(int classes) {
        return framed(
                FIRST_TEXTS,
                FramedPieces.MAX_BYTES,
                output -> TokenRows.labels(output, classes).isPresent());
    }

    /** Results are {@link PieceRows#floats} in either format. */
    public static PieceFormat predictions(ModelDefinition model, boolean pieces) {
        int capacity = InputBatch.capacity(model.schema().input());
        int first = model instanceof ModelManifest manifest
                ? (int) Math.min(capacity, 1 + FIRST_PIECE_COST / Math.max(1, manifest.costPerExample()))
                : capacity;
        int width = outputs(model);
        return pieces
                ? framed(
                        first,
                        width == 0 ? FramedPieces.MAX_BYTES : FramedPieces.MAX_EXACT_BYTES,
                        output -> PieceRows.floats(output)
                                .filter(values -> width == 0 || values.length == width)
                                .isPresent())
                : new SampleList(
                        new PieceFormat.Sizes(first, 1, capacity, capacity, MAX_JSON_BYTES), new SampleJson(model));
    }

    /** The length of an output; 0 for an embedding, whose size is not in the schema. */
    static int outputs(ModelDefinition model) {
        return model.schema().target() instanceof ExampleSchema.Regression
                ? 1
                : model.schema().target().probabilities();
    }

    /** The size of a prediction's result in a piece. */
    public static int predictionBytes(ModelDefinition model) {
        return outputs(model) == 0 ? EMBEDDING_BYTES : outputs(model) * Float.BYTES;
    }

    public static BatchRow jsonRow(ModelDefinition model, Sample sample) {
        return requireLoggable(new BatchRow(
                MarketJson.write(new SampleJson(model).input(sample)),
                1,
                (outputs(model) + 3) * SampleJson.BYTES_PER_NUMBER,
                Bytes.EMPTY));
    }

    static BatchRow requireLoggable(BatchRow row) {
        if (row.input().size() > MAX_JSON_BYTES) {
            throw new UserError(
                    "TOO_LARGE",
                    "an input has " + row.input().size() + " bytes, and this market takes " + MAX_JSON_BYTES,
                    "name the project with --model instead of --market");
        }
        return row;
    }

    private static PieceFormat framed(int firstRows, int maxBytes, Predicate<Bytes> wellFormed) {
        return new FramedPieces(
                new PieceFormat.Sizes(firstRows, 1, Pieces.MAX_ROWS, Pieces.MAX_ROWS, maxBytes),
                PieceFormat.Unit.ROW,
                wellFormed);
    }

    private static boolean isGeneration(Bytes output) {
        JsonNode answer = MarketJson.read(output);
        return answer.path("text").isTextual()
                && answer.path("finish").asText().matches("[a-z_]+")
                && answer.path("prompt_tokens").isInt()
                && answer.path("completion_tokens").isInt();
    }

    private record OnePrompt(PieceFormat.Sizes sizes) implements PieceFormat {
        @Override
        public Unit unit() {
            return Unit.TOKEN;
        }

        @Override
        public Bytes request(List<Bytes> inputs) {
            return inputs.get(0);
        }

        @Override
        public Optional<List<Pieces.Row>> results(Bytes answer, int rows) {
            return isGeneration(answer) ? Optional.of(List.of(Pieces.Row.of(answer))) : Optional.empty();
        }
    }

    private record SampleList(PieceFormat.Sizes sizes, SampleJson json) implements PieceFormat {
        @Override
        public Unit unit() {
            return Unit.ROW;
        }

        @Override
        public Bytes request(List<Bytes> inputs) {
            return Bytes.of(inputs.stream()
                    .map(input -> new String(input.toArray(), UTF_8))
                    .collect(Collectors.joining(",", "{\"samples\":[", "]}"))
                    .getBytes(UTF_8));
        }

        @Override
        public Optional<List<Pieces.Row>> results(Bytes answer, int rows) {
            return json.outputs(answer, rows)
                    .map(outputs -> outputs.stream()
                            .map(PieceRows::ofFloats)
                            .map(Pieces.Row::of)
                            .toList());
        }
    }
}
