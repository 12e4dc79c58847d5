package computer.autonet.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.UncheckedIOException;

/** The shared JSON mapper. Code that needs other settings builds its own with {@code JsonMapper.builder()}. */
public final class JsonMappers {
    /** Has Jackson's default settings, and must not be reconfigured. */
    public static final ObjectMapper JSON = new ObjectMapper();

    /** Writes indented JSON, with the same line ends on every system and the same digits on every JDK. */
    public static final ObjectWriter PRETTY_JSON = JSON.writer(
                    new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
            .with(StreamWriteFeature.USE_FAST_DOUBLE_WRITER);

    private JsonMappers() {}

    /** The tree as {@link #PRETTY_JSON} writes it. */
    public static String pretty(JsonNode tree) {
        try {
            return PRETTY_JSON.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
