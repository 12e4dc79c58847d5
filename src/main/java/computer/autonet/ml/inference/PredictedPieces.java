package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Answers pieces for a model that does not generate (FUNC-03). A unit is one row.
 *
 * @param tokenizer present if the model embeds texts
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PredictedPieces(
        ExampleSchema schema,
        TrainableModel model,
        float[] parameters,
        Optional<Supplier<SentenceTokenizer>> tokenizer) {
    /** Rows between two checks of the answer's size and for cancellation. */
    private static final int BATCH = 64;

    private static final Pieces.Row INVALID = Pieces.Row.error("INPUT_INVALID");

    MarketModel.Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
        Pieces.requireUnits(rows.size(), maxUnits);
        Runnable checkTime = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException("the piece took too long");
            }
        };
        List<Pieces.Row> results = new ArrayList<>();
        long bytes = 0;
        for (int first = 0; first < rows.size(); first += BATCH) {
            checkTime.run();
            for (Pieces.Row result : compute(rows.subList(first, Math.min(rows.size(), first + BATCH)), checkTime)) {
                results.add(result);
                bytes += result.bytes().size();
            }
            Pieces.requireFits(bytes);
        }
        return new MarketModel.Output(Pieces.answer(results), rows.size());
    }

    private Pieces.Row[] compute(List<Bytes> rows, Runnable checkTime) {
        var results = new Pieces.Row[rows.size()];
        Arrays.fill(results, INVALID);
        fillExamples(results, rows, PieceRows.SAMPLE, examples -> List.of(model.predict(parameters, examples)));
        FrozenEncoder.of(model).ifPresent(features -> fillExamples(results, rows, PieceRows.FEATURES, features));
        tokenizer.ifPresent(reader -> fillTexts(results, rows, reader, checkTime));
        return results;
    }

    private void fillExamples(
            Pieces.Row[] results, List<Bytes> rows, byte kind, Function<EncodedExamples, List<float[]>> compute) {
        SortedMap<Integer, EncodedExamples> valid = parse(
                rows, row -> !row.isEmpty() && row.at(0) == kind ? PieceRows.example(row, schema) : Optional.empty());
        if (valid.isEmpty()) {
            return;
        }
        var examples = EncodedExamples.builder(schema);
        valid.values().forEach(example -> examples.add(example, 0));
        Iterator<float[]> outputs = compute.apply(examples.build()).iterator();
        valid.keySet().forEach(index -> results[index] = result(outputs.next(), PieceRows::ofFloats));
    }

    private void fillTexts(
            Pieces.Row[] results, List<Bytes> rows, Supplier<SentenceTokenizer> reader, Runnable checkTime) {
        SortedMap<Integer, int[]> valid = parse(
                rows, row -> text(row).map(text -> reader.get().encode(text)).filter(ids -> ids.length > 0));
        Iterator<float[]> vectors = SentenceEncoder.of(model, parameters)
                .orElseThrow()
                .embed(List.copyOf(valid.values()), checkTime)
                .iterator();
        valid.forEach((index, ids) -> results[index] =
                result(vectors.next(), vector -> new PieceRows.Embedding(ids.length, vector).toBytes()));
    }

    private static <T> SortedMap<Integer, T> parse(List<Bytes> rows, Function<Bytes, Optional<T>> parser) {
        SortedMap<Integer, T> valid = new TreeMap<>();
        IntStream.range(0, rows.size()).forEach(i -> parser.apply(rows.get(i)).ifPresent(input -> valid.put(i, input)));
        return valid;
    }

    private static Optional<String> text(Bytes row) {
        return Optional.of(new String(row.toArray(), UTF_8))
                .filter(text -> PieceRows.text(text).equals(row));
    }

    /** The bits of a NaN differ between processors. */
    private static Pieces.Row result(float[] output, Function<float[], Bytes> encoding) {
        return PieceRows.isFinite(output) ? Pieces.Row.of(encoding.apply(output)) : INVALID;
    }
}
