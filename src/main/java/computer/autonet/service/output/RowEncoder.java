package computer.autonet.service.output;

import java.io.IOException;

/** Writes rows in one format. The same rows give the same bytes on every machine. */
interface RowEncoder {
    void add(ResultRow row) throws IOException;

    default void finish() throws IOException {}
}
