package computer.autonet.service.output;

import computer.autonet.base.Passage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of one input.
 *
 * @param input counts from 0
 * @param origin its line, or the name of its image
 * @param answer a cell for each of {@link ResultSchema#answer}; empty if there is an {@code error}
 * @param warning what the model did not read of this input; empty if it read all
 */
public record ResultRow(
        long input,
        String origin,
        List<@Nullable Object> answer,
        String error,
        String warning,
        Map<String, String> kept,
        Optional<Passage> passage) {
    public ResultRow(
            long input,
            String origin,
            List<@Nullable Object> answer,
            String error,
            String warning,
            Map<String, String> kept) {
        this(input, origin, answer, error, warning, kept, Optional.empty());
    }

    public boolean failed() {
        return !error.isEmpty();
    }
}
