package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.dataset.encode.RecordEncoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Streams labelled data as small sets in the data's own order, so that its size is not limited by that of a set. */
public final class ExampleBatches {
    private static final int MAX_EXAMPLES = 256;

    private ExampleBatches() {}

    public static void forEach(DataAnalysis data, Consumer<String> progress, Consumer<EncodedExamples> batches) {
        ExampleSchema schema = data.schema();
        int capacity = Math.min(MAX_EXAMPLES, EncodedExamples.maxCount(schema));
        List<byte[]> pending = new ArrayList<>();
        Runnable flush = () -> {
            var set = EncodedExamples.builder(schema);
            pending.forEach(record -> RawExample.append(record, schema.input(), set));
            pending.clear();
            batches.accept(set.build());
        };
        new RecordEncoder(data.preprocessing()).encode(data.path, data.source, (example, record) -> {
            if (pending.size() == capacity) {
                flush.run();
            }
            pending.add(record);
        });
        flush.run();
    }
}
