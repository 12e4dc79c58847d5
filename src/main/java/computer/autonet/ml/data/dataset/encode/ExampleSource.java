package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.table.TableFile;
import computer.autonet.support.ProgressMeter;
import java.util.Optional;
import java.util.function.Consumer;

/** A file or folder that is bound to one preprocessing. */
public interface ExampleSource {
    /** Streams the examples in the source's own order. */
    void forEach(Consumer<RawExample> sink);

    /** The number of examples, for progress reports only. */
    default long expectedCount() {
        return ProgressMeter.UNKNOWN;
    }

    /** A source that knows its number of examples. */
    record Counted(long expectedCount, ExampleSource source) implements ExampleSource {
        @Override
        public void forEach(Consumer<RawExample> sink) {
            try (var meter = ProgressMeter.start("decoding", expectedCount, "examples")) {
                source.forEach(sink.andThen(example -> meter.advance(1)));
            }
        }
    }

    /** The table that the examples' rows belong to, if any. */
    default Optional<TableFile> table() {
        return Optional.empty();
    }
}
