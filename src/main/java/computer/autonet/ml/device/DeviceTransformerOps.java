package computer.autonet.ml.device;

import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.NextToken;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.TableLookup;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The steps of a pass without gradients. Activations, gates and residual sums are part of their product's launch. */
final class DeviceTransformerOps implements TransformerOps<DeviceTensor> {
    /** As in rows.cl. */
    private static final int NO_TOKEN = 0x40000000;

    private final DeviceOps ops;
    private final DeviceTape tape;
    private final IdentityHashMap<CacheStep, PagedAttention> steps = new IdentityHashMap<>();

    DeviceTransformerOps(DeviceOps ops, DeviceTape tape) {
        this.ops = ops;
        this.tape = tape;
    }

    @Override
    public Ops<DeviceTensor> ops() {
        return ops;
    }

    @Override
    public DeviceTensor layer(DeviceTensor x, UnaryOperator<DeviceTensor> layer) {
        DeviceTensor result = tape.recomputed(() -> layer.apply(x));
        if (!result.buffer().equals(x.buffer())) {
            tape.discard(x.buffer());
        }
        return result;
    }

    @Override
    public DeviceTensor embed(List<TableLookup> terms, float scale) {
        int rows = terms.get(0).rows().length;
        int columns = terms.get(0).table().columns();
        DeviceTensor y = tape.result(rows, columns, tape.activation(Math.multiplyExact(rows, columns)));
        for (int i = 0; i < terms.size(); i++) {
            TableLookup term = terms.get(i);
            y.requireShape(term.rows().length, term.table().columns());
            DeviceMemory.Weight table = tape.weight(term.table());
            List<Object> arguments =
                    List.of(columns, tape.table(term.rows()), table.buffer(), i > 0, scale, y.buffer());
            DeviceFormat.of(term.table())
                    .ifPresentOrElse(
                            format -> format.embed(tape, rows, arguments),
                            () -> tape.queue().forElements("embed", y.size(), arguments, table.format()));
        }
        return y;
    }

    private DeviceProjections projections(DeviceTensor x, @Nullable Norm norm) {
        return new DeviceProjections(tape, norm == null ? x : normalize(x, norm));
    }

    @Override
    public List<DeviceTensor> projectAll(DeviceTensor x, @Nullable Norm norm, List<Linear> linears) {
        try (var projections = projections(x, norm)) {
            return linears.stream()
                    .map(linear -> projections.apply(linear, Output.PLAIN))
                    .toList();
        }
    }

    @Override
    public DeviceTensor projectActivated(DeviceTensor x, @Nullable Norm norm, Linear linear, Activation activation) {
        try (var projections = projections(x, norm)) {
            return projections.apply(linear, Output.activated(activation));
        }
    }

    @Override
    public DeviceTensor projectGated(DeviceTensor x, Norm norm, Linear gate, Linear up, Activation activation) {
        try (var projections = projections(x, norm)) {
            DeviceTensor gates = projections.apply(gate, Output.activated(activation));
            gates.requireShape(x.rows(), up.weight().rows());
            return projections.apply(up, Output.multipliedBy(gates.buffer()));
        }
    }

    @Override
    public DeviceTensor projectAdded(DeviceTensor x, Linear linear, DeviceTensor residual) {
        residual.requireShape(x.rows(), linear.weight().rows());
        try (var projections = projections(x, null)) {
            return projections.apply(linear, Output.addedTo(residual.buffer()));
        }
    }

    @Override
    public DeviceTensor projectAddedNormalized(DeviceTensor x, Linear linear, DeviceTensor residual, Norm norm) {
        return normalize(projectAdded(x, linear, residual), norm);
    }

    @Override
    public DeviceTensor cachedAttention(
            CacheStep step, int layer, int window, DeviceTensor queries, DeviceTensor keys, DeviceTensor values) {
        return steps.computeIfAbsent(step, absent -> new PagedAttention(tape, step))
                .attend(layer, window, queries, keys, values);
    }

    @Override
    public List<NextToken> nextTokens(DeviceTensor logits, boolean[] greedy) {
        int width = logits.columns();
        logits.requireShape(greedy.length, width);
        int[] whole = IntStream.range(0, greedy.length).filter(i -> !greedy[i]).toArray();
        float[] best = whole.length == greedy.length ? new float[0] : bestTokens(logits);
        float[] rows =
                whole.length == 0 ? new float[0] : ops.selectRows(logits, whole).values();
        List<NextToken> next = new ArrayList<>();
        for (int i = 0, read = 0; i < greedy.length; i++) {
            if (greedy[i]) {
                next.add(new NextToken.Best(token(best[2 * i], width), best[2 * i + 1]));
            } else {
                next.add(new NextToken.Logits(Arrays.copyOfRange(rows, read, read + width)));
                read += width;
            }
        }
        return next;
    }

    /** The bits of each row's token, and its probability. */
    private float[] bestTokens(DeviceTensor logits) {
        DeviceBuffer best = tape.activation(2 * logits.rows());
        tape.queue().forRows("best_token", logits.rows(), logits.columns(), logits.buffer(), best);
        return tape.queue().read(best, 2 * logits.rows());
    }

    private static int token(float bits, int vocabulary) {
        int token = Float.floatToRawIntBits(bits);
        if (token == NO_TOKEN) {
            return NextToken.Best.OVERFLOW.id();
        }
        if (token < 0 || token >= vocabulary) {
            throw new DeviceException(DeviceException.Kind.FAILED, "the device chose a token that does not exist");
        }
        return token;
    }
}
