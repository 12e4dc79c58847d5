package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code autonet serve} as the launcher starts it, on a free loopback port, and a streaming client for it. */
record ServerProcess(Process process, String url) implements AutoCloseable {
    private static final String LISTENING = "listening";
    private static final String EVENT = "data: ";
    private static final int TIMEOUT_MILLIS = 300_000;

    /** A streamed answer. */
    record Answer(String text, double firstTokenSeconds, int promptTokens, int completionTokens) {}

    static ServerProcess start(Path model, Path scratch) throws IOException {
        Path errors = scratch.resolve("serve.log");
        var builder = new ProcessBuilder(CheckoutScript.launcher(), "serve", model.toString(), "--port=0")
                .redirectError(errors.toFile());
        builder.environment().remove("AUTONET_API_KEY");
        Process process = builder.start();
        String line = process.inputReader()
                .lines()
                .filter(each -> each.startsWith(LISTENING))
                .findFirst()
                .orElse(null);
        if (line == null) {
            process.destroyForcibly();
            throw new IOException("the server did not start: " + Files.readString(errors));
        }
        return new ServerProcess(process, line.substring(LISTENING.length()).strip());
    }

    /** Sends a completion request to a path below {@code /v1}, and reads its events. */
    Answer stream(String path, ObjectNode request) throws IOException {
        request.put("stream", true).putObject("stream_options").put("include_usage", true);
        long start = System.nanoTime();
        var connection = (HttpURLConnection) URI.create(url + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (OutputStream body = connection.getOutputStream()) {
            JSON.writeValue(body, request);
        }
        var text = new StringBuilder();
        double firstToken = 0;
        JsonNode usage = JSON.missingNode();
        try (var events =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = events.readLine(); line != null; line = events.readLine()) {
                if (line.startsWith(EVENT + "{")) {
                    firstToken = firstToken > 0 ? firstToken : (System.nanoTime() - start) / 1e9;
                    JsonNode event = JSON.readTree(line.substring(EVENT.length()));
                    text.append(event.at("/choices/0/delta/content").asText(""));
                    usage = event.path("usage");
                }
            }
        }
        if (!usage.isObject()) {
            throw new IOException("the server's stream ended with an error");
        }
        return new Answer(
                text.toString(),
                firstToken,
                usage.path("prompt_tokens").asInt(),
                usage.path("completion_tokens").asInt());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
