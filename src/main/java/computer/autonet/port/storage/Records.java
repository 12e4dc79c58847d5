package computer.autonet.port.storage;

import java.io.IOException;
import java.util.Map;

/** A durable key-value store for small records, with atomic writes. Not thread-safe. */
public interface Records {
    /** All that are there. */
    Map<String, byte[]> all() throws IOException;

    /**
     * Returns when it would survive a crash.
     *
     * @param name letters, digits and dashes, at most 200
     */
    void put(String name, byte[] content) throws IOException;

    /** Does nothing if it is not there. */
    void remove(String name) throws IOException;
}
