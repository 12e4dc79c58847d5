package computer.autonet.ml.device;

import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.PageStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Attention on a device's pages, for all layers of one step. */
final class PagedAttention {
    private record Tasks(AttentionTasks tiles, AttentionTasks tokens) {}

    private final DeviceTape tape;
    private final CacheStep step;
    private final DevicePages pages;

    /** The page numbers of all sequences, end to end. */
    private final DeviceBuffer numbers;

    /** Where each row goes, as store_in_pages takes it. */
    private final DeviceBuffer places;

    private final Map<AttentionTasks.Layer, Tasks> tasks = new HashMap<>();

    PagedAttention(DeviceTape tape, CacheStep step) {
        if (!(step.store() instanceof DevicePages own) || !own.isIn(tape.memory())) {
            throw new IllegalArgumentException("these pages belong to another back end");
        }
        this.tape = tape;
        this.step = step;
        this.pages = own;
        IntStream.Builder allNumbers = IntStream.builder();
        int[] rows = new int[step.rows()];
        for (CacheStep.Span span : step.spans()) {
            List<PageStore.Page> held = span.pages();
            held.forEach(page -> allNumbers.add(DevicePages.number(page)));
            for (int i = 0; i < span.tokens(); i++) {
                int position = span.firstPosition() + i;
                rows[span.firstRow() + i] =
                        DevicePages.number(held.get(position / KeyValueCache.PAGE_TOKENS)) * KeyValueCache.PAGE_TOKENS
                                + position % KeyValueCache.PAGE_TOKENS;
            }
        }
        this.numbers = tape.table(allNumbers.build().toArray());
        this.places = tape.table(rows);
    }

    DeviceTensor attend(int layer, int window, DeviceTensor queries, DeviceTensor keys, DeviceTensor values) {
        int keyHeads = pages.shape().heads();
        int headSize = pages.shape().headSize();
        keys.requireShape(step.rows(), keyHeads * headSize);
        values.requireShape(step.rows(), keys.columns());
        int group = queries.columns() / keys.columns();
        queries.requireShape(step.rows(), group * keys.columns());

        DeviceBuffer stored = pages.layer(tape, layer);
        tape.queue()
                .forElements(
                        "store_in_pages",
                        keys.size(),
                        keyHeads,
                        headSize,
                        places,
                        keys.buffer(),
                        values.buffer(),
                        stored);
        DeviceBuffer y = tape.activation(queries.size());
        Tasks own = tasks.computeIfAbsent(
                new AttentionTasks.Layer(group * keyHeads, group, headSize, window), this::divide);
        List<DeviceBuffer> operands = List.of(queries.buffer(), stored, stored, numbers, y);
        own.tiles().run(operands, null, 0);
        own.tokens().run(operands);
        return tape.result(queries.rows(), queries.columns(), y);
    }

    private Tasks divide(AttentionTasks.Layer layer) {
        var tiles = new AttentionTasks(tape, AttentionTasks.Kind.TILES, layer);
        var tokens = new AttentionTasks(tape, AttentionTasks.Kind.TOKENS, layer);
        int source = 0;
        for (CacheStep.Span span : step.spans()) {
            boolean tiled = AttentionTasks.Kind.inPages(span.tokens(), layer.headSize()) == AttentionTasks.Kind.TILES;
            (tiled ? tiles : tokens).addCausal(span.firstRow(), span.firstPosition(), span.tokens(), source);
            source += span.pages().size();
        }
        return new Tasks(tiles, tokens);
    }
}
