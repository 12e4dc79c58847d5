package computer.autonet.ml.language;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An Ollama server on loopback, with its own home folder and without its cloud features. */
final class LocalOllama implements AutoCloseable {
    private static final Path PROGRAM =
            Path.of(System.getProperty("user.home"), ".cache/autonet/llm-servers/ollama/bin/ollama");

    private final String address = "127.0.0.1:" + Local.freePort();
    private final Path home;
    private final Process server;

    /** Skips the test if Ollama is not installed. */
    LocalOllama(Path home) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "no Ollama: run src/test/llm-servers");
        this.home = Files.createDirectories(home);
        this.server = new ProcessBuilder(command("serve"))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    private List<String> command(String... arguments) {
        return Stream.concat(
                        Stream.of(
                                "env",
                                "-i",
                                "HOME=" + home,
                                "OLLAMA_HOST=" + address,
                                "OLLAMA_NO_CLOUD=1",
                                PROGRAM.toString()),
                        Stream.of(arguments))
                .toList();
    }

    void create(String name, Path modelfile) throws IOException, InterruptedException {
        long deadline = Patience.until(30);
        while (!Files.readString(home.resolve("log")).contains("Listening on")) {
            Patience.pauseBefore(deadline, "Ollama listens");
        }
        Subprocess.output(command("create", name, "-f", modelfile.toString()));
    }

    JsonNode greedyChat(String name, List<ChatTurn> chat, int tokens) throws IOException, InterruptedException {
        byte[] body = JSON.writeValueAsBytes(Map.of(
                "model",
                name,
                "messages",
                chat,
                "stream",
                false,
                "options",
                Map.of("temperature", 0, "num_predict", tokens, "num_thread", 1)));
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/api/chat"))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    @Override
    public void close() {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly().onExit().join();
    }
}
