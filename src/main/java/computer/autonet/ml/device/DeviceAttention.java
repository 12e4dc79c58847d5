package computer.autonet.ml.device;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Attention with the kernels of attention.cl. If the weights of all heads are too large to keep, it takes one head at a time, and
 * computes its weights again in the backward step.
 */
final class DeviceAttention {
    private static final KernelProgram PROGRAM = KernelProgram.named("attention");

    private final DeviceTape tape;
    private final DeviceTensor queries;
    private final DeviceTensor keys;
    private final DeviceTensor values;
    private final int headSize;
    private final int heads;
    private final int group;
    private final float scale;
    private final Sequences sequences;
    private final int headsAtOnce;

    /** The sequences of a batch, with tables of the kernels' struct {@code Place} for every row and for every tile of rows. */
    record Sequences(
            boolean causal,
            int tokens,
            int longest,
            int squares,
            int tileCount,
            DeviceBuffer rows,
            DeviceBuffer tiles) {
        static Sequences of(DeviceTape tape, int[] lengths, boolean causal) {
            return new Sequences(
                    causal,
                    Arrays.stream(lengths).sum(),
                    Arrays.stream(lengths).max().orElseThrow(),
                    Arrays.stream(lengths).map(length -> length * length).reduce(0, Math::addExact),
                    Arrays.stream(lengths).map(DeviceQueue::tiles).sum(),
                    tape.table(places(lengths, 1)),
                    tape.table(places(lengths, DeviceQueue.TILE)));
        }

        private static int[] places(int[] lengths, int step) {
            IntStream.Builder places = IntStream.builder();
            int row = 0;
            int square = 0;
            for (int length : lengths) {
                for (int position = 0; position < length; position += step) {
                    places.add(row).add(length).add(square).add(position);
                }
                row += length;
                square += length * length;
            }
            return places.build().toArray();
        }
    }

    DeviceAttention(
            DeviceTape tape,
            DeviceTensor queries,
            DeviceTensor keys,
            DeviceTensor values,
            int headSize,
            Sequences sequences) {
        this.tape = tape;
        this.queries = queries;
        this.keys = keys;
        this.values = values;
        this.headSize = headSize;
        this.heads = queries.columns() / headSize;
        this.group = queries.columns() / keys.columns();
        this.scale = (float) (1 / Math.sqrt(headSize));
        this.sequences = sequences;
        this.headsAtOnce = (long) heads * sequences.squares() <= tape.limits().maxChunk() ? heads : 1;
        queries.requireShape(sequences.tokens(), group * keys.columns());
        keys.requireShape(sequences.tokens(), heads / group * headSize);
        values.requireShape(keys.rows(), keys.columns());
    }

    DeviceTensor apply(@Nullable FloatMatrix bias) {
        DeviceBuffer starts = bias == null ? null : initialScores(tape, bias, heads, headSize);
        int reach = bias == null ? 0 : bias.columns() / 2;
        DeviceBuffer w = tape.activation(headsAtOnce * sequences.squares());
        DeviceBuffer y = tape.activation(queries.size());
        for (int head = 0; head < heads; head += headsAtOnce) {
            weights(head, starts, reach, w);
            toQueries(head, w, values.buffer(), new DeviceTensor.Sum(null, y));
        }
        return tape.record(queries.rows(), queries.columns(), y, List.of(queries, keys, values), dy -> {
            DeviceBuffer dw = tape.activation(headsAtOnce * sequences.squares());
            DeviceTensor.Sum dv = sumOrScratch(values);
            DeviceTensor.Sum dq = sumOrScratch(queries);
            DeviceTensor.Sum dk = sumOrScratch(keys);
            for (int head = 0; head < heads; head += headsAtOnce) {
                if (headsAtOnce < heads) {
                    weights(head, starts, reach, w);
                }
                scores(head, dy, values.buffer(), null, 0, dw);
                forRows("attention_softmax_back", head, List.of(w, dw));
                toKeys(head, w, dy, dv);
                toQueries(head, dw, keys.buffer(), dq);
                toKeys(head, dw, queries.buffer(), dk);
            }
        });
    }

    private DeviceTensor.Sum sumOrScratch(DeviceTensor operand) {
        return operand.needsGradient() ? operand.sum() : new DeviceTensor.Sum(null, tape.activation(operand.size()));
    }

    /** Each score's chain starts from its bias, divided by the scale that follows. */
    static DeviceBuffer initialScores(DeviceTape tape, FloatMatrix bias, int heads, int headSize) {
        float scale = (float) (1 / Math.sqrt(headSize));
        if (bias.rows() != heads || bias.columns() % 2 == 0) {
            throw new IllegalArgumentException(
                    "a bias of " + bias.rows() + " x " + bias.columns() + " for " + heads + " heads");
        }
        int[] bits = new int[bias.values().length];
        Arrays.setAll(bits, i -> Float.floatToRawIntBits(bias.values()[i] / scale));
        return tape.table(bits);
    }

    private void weights(int head, @Nullable DeviceBuffer starts, int reach, DeviceBuffer w) {
        scores(head, queries.buffer(), keys.buffer(), starts, reach, w);
        forRows("attention_softmax", head, List.of(w));
    }

    private void scores(
            int head, DeviceBuffer left, DeviceBuffer right, @Nullable DeviceBuffer starts, int reach, DeviceBuffer w) {
        forTiles("attention_scores", head, sequences.longest(), headsAtOnce, left, right, starts, reach, w);
    }

    private void toQueries(int head, DeviceBuffer w, DeviceBuffer right, DeviceTensor.Sum sum) {
        forTiles("attention_to_queries", head, headSize, headsAtOnce, w, right, sum.start(), sum.target());
    }

    /** The later heads of a group continue the chains of its first. */
    private void toKeys(int head, DeviceBuffer w, DeviceBuffer right, DeviceTensor.Sum sum) {
        int chained = Math.min(group, headsAtOnce);
        DeviceBuffer start = head % group == 0 ? sum.start() : sum.target();
        forTiles("attention_to_keys", head, headSize, headsAtOnce / chained, chained, w, right, start, sum.target());
    }

    private void forRows(String kernel, int head, List<DeviceBuffer> buffers) {
        tape.queue()
                .launch(
                        PROGRAM,
                        kernel,
                        sequences.tokens(),
                        1,
                        headsAtOnce,
                        layout(head, sequences.rows()),
                        scale,
                        buffers);
    }

    private void forTiles(String kernel, int head, int columns, int products, @Nullable Object... arguments) {
        tape.queue()
                .launch(
                        PROGRAM,
                        kernel,
                        DeviceQueue.tiles(columns),
                        sequences.tileCount(),
                        products,
                        layout(head, sequences.tiles()),
                        Arrays.asList(arguments));
    }

    /** The arguments of the macro {@code LAYOUT}. */
    private List<Object> layout(int firstHead, DeviceBuffer places) {
        int block = sequences.causal() ? DecoderOps.MAX_KEPT_ATTENTION : 0;
        return List.of(heads, group, headSize, sequences.squares(), block, firstHead, places);
    }
}
