package computer.autonet.ml.inference;

import static computer.autonet.ml.inference.MarketJson.items;
import static computer.autonet.ml.inference.MarketJson.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.RegionZones;
import computer.autonet.ml.data.dataset.PredictionInputs;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Turns the inputs of a request into a model's examples. */
final class RequestInputs {
    /** Reasons that lie in the data. The others can be failures of this machine. */
    private static final Set<String> BAD_DATA = Set.of(
            "DATASET_MALFORMED",
            "DATASET_TOO_SMALL",
            "DATASET_TOO_LARGE",
            "DATA_MISMATCH",
            "COLUMN_UNKNOWN",
            "OPTIONS_INVALID");

    private RequestInputs() {}

    static List<JsonNode> batch(JsonNode list, int maxUnits) {
        List<JsonNode> inputs = items(list, "the batch", 1, InputBatch.MAX_INPUTS);
        Pieces.requireUnits(inputs.size(), maxUnits);
        return inputs;
    }

    /** Inputs that the buyer has preprocessed. */
    static EncodedExamples samples(List<JsonNode> samples, ExampleSchema schema) {
        var examples = EncodedExamples.builder(schema);
        for (JsonNode sample : samples) {
            if (schema.input() instanceof ExampleSchema.Pixels shape) {
                float[] values = pixels(sample, shape.maxBytes());
                byte[] pixels = new byte[values.length];
                for (int i = 0; i < pixels.length; i++) {
                    pixels[i] = (byte) Math.round(values[i] * 255);
                }
                examples.addImage(pixels, 0);
                continue;
            }
            MarketJson.requireObject(sample, "a sample", "values", "codes");
            if (schema.input() instanceof ExampleSchema.Features features) {
                int columns = features.categories().size();
                examples.addFeatures(
                        values(sample, features.numeric()),
                        codes(items(sample.path("codes"), "codes", columns, columns), features.categories()::get),
                        0);
            } else if (schema.input() instanceof ExampleSchema.Tokens tokens) {
                require(sample.path("values").isEmpty(), "a text has values", "give only codes");
                examples.addTokens(
                        codes(
                                items(sample.path("codes"), "codes", 1, tokens.maxLength()),
                                position -> tokens.vocabulary()),
                        0);
            } else if (schema.input() instanceof ExampleSchema.TextAndFeatures both) {
                examples.addTextAndFeatures(
                        values(sample, both.features().numeric()),
                        codes(items(sample.path("codes"), "codes", both.minCodes(), both.maxCodes()), both::codeBound),
                        0);
            }
        }
        return examples.build();
    }

    static float[] pixels(JsonNode sample, int count) {
        if (sample.has("pixels")) {
            byte[] bytes = base64(
                    MarketJson.requireObject(sample, "a sample", "pixels").path("pixels"));
            require(bytes.length == count, "an image has " + bytes.length + " bytes", "give " + count);
            float[] scaled = new float[count];
            for (int i = 0; i < count; i++) {
                scaled[i] = Byte.toUnsignedInt(bytes[i]) / 255f;
            }
            return scaled;
        }
        float[] values = values(MarketJson.requireObject(sample, "a sample", "values", "codes"), count);
        require(sample.path("codes").isEmpty(), "an image has codes", "give only values");
        for (float value : values) {
            require(value >= 0 && value <= 1, "a pixel is out of range", "scale every value to 0 to 1");
        }
        return values;
    }

    private static float[] values(JsonNode sample, int count) {
        List<JsonNode> numbers = items(sample.path("values"), "values", count, count);
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            values[i] = MarketJson.toFloat(numbers.get(i));
            require(Float.isFinite(values[i]), "a value is not a finite number", "give 0 for a missing value");
        }
        return values;
    }

    private static int[] codes(List<JsonNode> numbers, IntUnaryOperator bound) {
        int[] codes = new int[numbers.size()];
        for (int i = 0; i < codes.length; i++) {
            codes[i] = numbers.get(i).isInt() ? numbers.get(i).intValue() : -1;
            if (codes[i] < 0 || codes[i] >= bound.applyAsInt(i)) {
                throw MarketJson.invalid("code " + i + " is out of range", "give 0 to " + (bound.applyAsInt(i) - 1));
            }
        }
        return codes;
    }

    private static byte[] base64(JsonNode value) {
        try {
            return Base64.getDecoder().decode(MarketJson.text(value, "an image"));
        } catch (IllegalArgumentException e) {
            throw MarketJson.invalid("an image is not in base64", "encode it without line breaks");
        }
    }

    /** Encoded inputs, and the categories among them that the model does not know, by column. */
    record Raw(EncodedExamples examples, Map<String, CellTally> unknown) {}

    /** Raw rows or images. They pass through private temporary files, because the data readers take files. */
    static Raw raw(List<JsonNode> inputs, ExampleSchema schema, Map<String, byte[]> preprocessing) {
        require(inputs.size() <= EncodedExamples.maxCount(schema), "the batch is too large", "split it");
        var examples = EncodedExamples.builder(schema);
        // The answers of a model without conventions are fixed (MARKET-12).
        Map<String, ColumnFormat> conventions =
                Preprocessing.from(preprocessing).conventions();
        boolean legacy = conventions == null;
        if (conventions != null && conventions.values().stream().anyMatch(format -> format.dates() != null)) {
            inputs.forEach(RequestInputs::requireOffsets);
        }
        ReadOptions options = legacy
                ? ReadOptions.of(Optional.empty(), Optional.empty(), Optional.of(DecimalMark.POINT))
                : ReadOptions.DEFAULTS;
        Map<String, CellTally> unknown;
        try (PrivateFolder folder = PrivateFolder.temporary()) {
            Path path = folder.path().resolve("input");
            if (schema.input() instanceof ExampleSchema.Pixels) {
                writeImages(inputs, path);
            } else {
                writeRows(inputs, path);
            }
            try {
                unknown = PredictionInputs.read(
                        path,
                        options,
                        preprocessing,
                        note -> {},
                        batch -> IntStream.range(0, batch.inputs().count())
                                .forEach(i -> examples.add(batch.inputs(), i)));
            } catch (DataFileException e) {
                throw BAD_DATA.contains(e.code())
                        ? MarketJson.invalid(e.problem().replace(path.toString(), "input"), e.remedy())
                        : e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        require(examples.count() == inputs.size(), "an input is empty", "leave it out");
        return new Raw(examples.build(), legacy ? Map.of() : unknown);
    }

    /** Providers and jurors may have different rules for a region. */
    private static void requireOffsets(JsonNode value) {
        require(
                !value.isTextual() || !RegionZones.areNeededFor(value.asText()),
                "a time names a region but no offset",
                "add one such as +01:00, or buy with infer --input");
        value.forEach(RequestInputs::requireOffsets);
    }

    private static void writeRows(List<JsonNode> rows, Path file) throws IOException {
        require(rows.stream().allMatch(JsonNode::isObject), "a row is not a JSON object", "map column names to values");
        Files.write(
                file,
                rows.stream()
                        .map(row -> new String(MarketJson.write(row).toArray(), UTF_8))
                        .toList());
    }

    private static void writeImages(List<JsonNode> images, Path folder) throws IOException {
        Files.createDirectory(folder);
        for (int i = 0; i < images.size(); i++) {
            byte[] image = base64(images.get(i));
            require(
                    FileFormat.of(image).equals(Optional.of(FileFormat.PNG)),
                    "image " + i + " is not a PNG",
                    "convert it, because JPEG decoders need not agree");
            Files.write(folder.resolve(String.format(Locale.ROOT, "%04d.png", i)), image);
        }
    }
}
