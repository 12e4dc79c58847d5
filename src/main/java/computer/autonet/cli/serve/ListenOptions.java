package computer.autonet.cli.serve;

import computer.autonet.port.file.IoFailure;
import computer.autonet.service.serve.ApiAccess;
import computer.autonet.service.serve.ModelServer;
import computer.autonet.service.serve.RequestQueue;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags that say where the server listens, who may call it, and how much it does at once. */
final class ListenOptions {
    private static final String KEY_VARIABLE = "AUTONET_API_KEY";
    private static final int MAX_KEY_BYTES = 4_096;

    /** A language model computes these as one batch. */
    private static final int LOCAL_PARALLEL = 8;

    private static final int MAX_PARALLEL = 64;

    @Spec(Spec.Target.MIXEE)
    CommandSpec command = CommandSpec.create();

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "Address to listen on (default: ${DEFAULT-VALUE}). Any but loopback needs an API key.")
    String host = "127.0.0.1";

    @Option(names = "--port", paramLabel = "N", description = "Port; 0 picks a free one (default: ${DEFAULT-VALUE}).")
    int port = 8000;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "File with the key that clients must send. Default: the variable " + KEY_VARIABLE + ".")
    @Nullable
    Path keyFile;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Requests computed at once (default: " + LOCAL_PARALLEL + "; " + MAX_PARALLEL
                    + " on a GPU or with --budget).")
    @Nullable
    Integer parallel;

    @Option(
            names = "--queue",
            paramLabel = "N",
            description = "Requests that may wait; more get status 429 (default: ${DEFAULT-VALUE}).")
    int queue = 32;

    /** Checks the flags and the port before the models are loaded, which may take minutes. {@code content} gets the API key. */
    ModelServer start(Function<Optional<String>, ModelServer.Content> content, boolean onDevice) {
        boolean buys = new GivenFlags(command).has("--budget");
        int running = Objects.requireNonNullElse(parallel, buys || onDevice ? MAX_PARALLEL : LOCAL_PARALLEL);
        requireRange("--port", port, 0, 65_535);
        requireRange("--parallel", running, 1, MAX_PARALLEL);
        requireRange("--queue", queue, 1, 1_000);
        Optional<String> key = key();
        return ModelServer.start(
                address(key.isPresent()),
                () -> content.apply(key),
                new ApiAccess(key),
                new RequestQueue(running, queue));
    }

    static void requireRange(String flag, int value, int min, int max) {
        if (value < min || value > max) {
            throw new UserError("OPTIONS_INVALID", flag + " is " + value, "give " + min + " to " + max);
        }
    }

    private Optional<String> key() {
        Optional<String> key = Optional.ofNullable(keyFile)
                .map(ListenOptions::readKey)
                .or(() -> Optional.ofNullable(System.getenv(KEY_VARIABLE)))
                .map(String::strip);
        if (key.isPresent() && !key.get().matches("[\\w.~+/-]+=*")) {
            throw new UserError(
                    "API_KEY_INVALID",
                    "the API key is empty or not a valid bearer token",
                    "use one line of letters, digits and -._~+/, such as the output of openssl rand -hex 32");
        }
        return key;
    }

    private static String readKey(Path file) {
        try {
            return TextFile.read(file, MAX_KEY_BYTES, "an API key");
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
    }

    private InetSocketAddress address(boolean hasKey) {
        var address = new InetSocketAddress(host, port);
        if (!address.isUnresolved() && !address.getAddress().isLoopbackAddress() && !hasKey) {
            throw new UserError(
                    "API_KEY_REQUIRED",
                    "other machines can reach " + host,
                    "give --api-key-file or set " + KEY_VARIABLE);
        }
        try (var probe = new ServerSocket()) {
            probe.bind(address);
            return address;
        } catch (IOException e) {
            throw new UserError(
                    String.valueOf(e.getMessage()).contains("in use") ? "PORT_IN_USE" : "LISTEN_FAILED",
                    "the server cannot listen at " + host + ":" + port + " (" + IoFailure.reason(e) + ")",
                    "choose another --port or --host",
                    e);
        }
    }
}
