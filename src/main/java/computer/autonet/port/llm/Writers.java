package computer.autonet.port.llm;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Creates a {@link Writer} for an endpoint. */
@FunctionalInterface
public interface Writers {
    /**
     * One model of an endpoint.
     *
     * @param endpoint what stands before {@code /chat/completions}
     * @param key what it wants as a bearer token
     * @param patience how long one answer may take
     */
    Writer open(URI endpoint, String model, Optional<String> key, Duration patience);
}
