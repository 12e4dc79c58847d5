package computer.autonet.cli.governance;

import computer.autonet.port.llm.Writer;
import computer.autonet.port.llm.Writers;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that select the user's language-model endpoint. */
@Topic("Language model")
public final class WriterOptions {
    /** A small model on a slow machine writes a few words a second. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Option(
            names = "--endpoint",
            required = true,
            paramLabel = "URL",
            description = "Base URL before /chat/completions, such as http://127.0.0.1:8080/v1.")
    URI endpoint = URI.create("http://127.0.0.1:8080/v1");

    @Option(names = "--model", required = true, paramLabel = "NAME", description = "Model name at the endpoint.")
    String model = "";

    @Option(names = "--key-file", paramLabel = "FILE", description = "File with the endpoint's API key, if required.")
    @Nullable
    Path keyFile;

    Writer open(Writers writers) {
        try {
            return writers.open(endpoint, model, TextFile.token(keyFile), PATIENCE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
