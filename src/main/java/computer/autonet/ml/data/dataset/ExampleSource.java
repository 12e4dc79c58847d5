package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.TableFile;
import java.util.Optional;
import java.util.function.Consumer;

/** A file or folder that is bound to one preprocessing. */
interface ExampleSource {
    /** Streams the examples in the source's own order. */
    void forEach(Consumer<RawExample> sink);

    /** The table that the examples' rows belong to, if any. */
    default Optional<TableFile> table() {
        return Optional.empty();
    }
}
