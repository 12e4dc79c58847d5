package computer.autonet.ml.data.dataset;

import java.util.function.Consumer;

/** A file or folder that is bound to one preprocessing. */
interface ExampleSource {
    /** Streams the examples in the source's own order. */
    void forEach(Consumer<RawExample> sink);
}
