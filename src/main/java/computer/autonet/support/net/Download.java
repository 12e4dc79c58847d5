package computer.autonet.support.net;

import java.io.IOException;
import java.util.List;

/** The response to a GET request, whose body is still unread. */
public interface Download extends AutoCloseable {
    int status();

    /** The values of a header, whose name may be in any case. */
    List<String> headers(String name);

    /** The body's size in bytes; negative if unknown. */
    long length();

    /** Reads a part of the body; -1 at its end. */
    int read(byte[] buffer) throws IOException;

    /** Does not wait for a read that blocks on another thread. */
    @Override
    void close();
}
