package computer.autonet.support;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;

/** The shared JSON mapper. Code that needs other settings builds its own with {@code JsonMapper.builder()}. */
public final class JsonMappers {
    /** Has Jackson's default settings, and must not be reconfigured. */
    public static final ObjectMapper JSON = new ObjectMapper();

    /** Writes indented JSON. */
    public static final ObjectWriter PRETTY_JSON = JSON.writerWithDefaultPrettyPrinter();

    private JsonMappers() {}
}
