package computer.autonet.port.llm;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates a {@link Writer} for an endpoint, or for a model on this machine. */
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

    /**
     * Loads a model, after downloading it if necessary.
     *
     * @param model a Hugging Face name or a folder
     */
    default Writer openLocal(String model, Consumer<String> progress) {
        throw new JudgeException(
                JudgeException.Reason.UNREACHABLE, "this program runs no models itself", "name an --endpoint");
    }
}
