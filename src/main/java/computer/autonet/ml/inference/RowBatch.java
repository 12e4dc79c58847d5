package computer.autonet.ml.inference;

import computer.autonet.base.Bytes;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Some rows of a piece for a model that does not generate, and their results (FUNC-03). A row is invalid until it is answered. */
final class RowBatch {
    /** While a device computes one lane's rows, the other lane tokenizes its next ones, and encodes its results. */
    private static final int DEVICE_LANES = 2;

    /** A device gets a large piece in this many batches, so that it waits for the host only during the first and the last. */
    private static final int DEVICE_BATCHES = 4;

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
     * @param compute fills a batch, and may run its second argument to stop if the request is cancelled. Unless the back end is the CPU,
     *     two threads call it at once
     */
    static MarketModel.Output answer(
            Backend backend,
            Bytes request,
            int maxUnits,
            BooleanSupplier cancelled,
            BiConsumer<RowBatch, Runnable> compute) {
        List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
        Pieces.requireUnits(rows.size(), maxUnits);
        Runnable checkTime = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException("the piece took too long");
            }
        };
        boolean cpu = backend instanceof Backend.Cpu;
        int most = backend.batching().rows();
        int size = cpu ? most : Math.min(most, Gemm.ceilDiv(Math.max(rows.size(), (most + 1) / 2), DEVICE_BATCHES));
        var results = new Pieces.Row[rows.size()];
        var bytes = new AtomicLong();
        new ParallelLoop(cpu ? 1 : DEVICE_LANES).runEach(Gemm.ceilDiv(rows.size(), size), Long.MAX_VALUE, index -> {
            checkTime.run();
            int first = index * size;
            var batch = new RowBatch(rows.subList(first, Math.min(rows.size(), first + size)));
            compute.accept(batch, checkTime);
            System.arraycopy(batch.results, 0, results, first, batch.results.length);
            Pieces.requireFits(bytes.addAndGet(Stream.of(batch.results)
                    .mapToLong(result -> result.bytes().size())
                    .sum()));
        });
        return new MarketModel.Output(Pieces.answer(List.of(results)), rows.size());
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
