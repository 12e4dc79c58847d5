package computer.autonet.service.work;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One event of a node or worker.
 *
 * @param name identifies the event for programs
 * @param word the heading that people read; usually the name
 * @param fields the values that {@code text} states, in order
 */
public record ConsoleEvent(Instant time, String name, String word, String text, Map<String, Object> fields) {
    public ConsoleEvent with(String field, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(fields);
        more.put(field, value);
        return new ConsoleEvent(time, name, word, text, Collections.unmodifiableMap(more));
    }

    /** An empty value is left out. */
    public ConsoleEvent with(String field, Optional<?> value) {
        return value.isPresent() ? with(field, value.get()) : this;
    }
}
