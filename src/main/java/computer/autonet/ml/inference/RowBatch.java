package computer.autonet.ml.inference;

import computer.autonet.base.Bytes;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Some rows of a piece for a model that does not generate, and their results (FUNC-03). A row is invalid until it is answered. */
final class RowBatch {
    /** Rows between two checks of the answer's size and for cancellation. */
    private static final int SIZE = 64;

    private static final Pieces.Row INVALID = Pieces.Row.error("INPUT_INVALID");

    private final List<Bytes> rows;
    private final Pieces.Row[] results;

    private RowBatch(List<Bytes> rows) {
        this.rows = rows;
        this.results = new Pieces.Row[rows.size()];
        Arrays.fill(results, INVALID);
    }

    /**
     * Answers a piece. A unit is one row.
     *
     * @param compute fills a batch, and may run its second argument to stop if the request is cancelled
     */
    static MarketModel.Output answer(
            Bytes request, int maxUnits, BooleanSupplier cancelled, BiConsumer<RowBatch, Runnable> compute) {
        List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
        Pieces.requireUnits(rows.size(), maxUnits);
        Runnable checkTime = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException("the piece took too long");
            }
        };
        List<Pieces.Row> results = new ArrayList<>();
        long bytes = 0;
        for (int first = 0; first < rows.size(); first += SIZE) {
            checkTime.run();
            var batch = new RowBatch(rows.subList(first, Math.min(rows.size(), first + SIZE)));
            compute.accept(batch, checkTime);
            for (Pieces.Row result : batch.results) {
                results.add(result);
                bytes += result.bytes().size();
            }
            Pieces.requireFits(bytes);
        }
        return new MarketModel.Output(Pieces.answer(results), rows.size());
    }

    /** Answers the rows that {@code parser} accepts. A row whose output has no {@code encoding} stays invalid. */
    <I, O> void fill(
            Function<Bytes, Optional<I>> parser,
            Function<List<I>, List<O>> compute,
            BiFunction<I, O, Optional<Bytes>> encoding) {
        SortedMap<Integer, I> valid = new TreeMap<>();
        IntStream.range(0, rows.size()).forEach(i -> parser.apply(rows.get(i)).ifPresent(input -> valid.put(i, input)));
        if (valid.isEmpty()) {
            return;
        }
        Iterator<O> outputs = compute.apply(List.copyOf(valid.values())).iterator();
        valid.forEach((index, input) -> results[index] =
                encoding.apply(input, outputs.next()).map(Pieces.Row::of).orElse(INVALID));
    }

    /** Answers the rows that start with {@code kind}, and hold an example of the schema. */
    void fillExamples(byte kind, ExampleSchema schema, Function<EncodedExamples, List<float[]>> compute) {
        fill(
                row -> !row.isEmpty() && row.at(0) == kind ? PieceRows.example(row, schema) : Optional.empty(),
                (List<EncodedExamples> valid) -> {
                    var examples = EncodedExamples.builder(schema);
                    valid.forEach(example -> examples.add(example, 0));
                    return compute.apply(examples.build());
                },
                (example, output) -> finite(output).map(PieceRows::ofFloats));
    }

    /** The bits of a NaN differ between processors. */
    static Optional<float[]> finite(float[] output) {
        return Optional.of(output).filter(PieceRows::isFinite);
    }
}
