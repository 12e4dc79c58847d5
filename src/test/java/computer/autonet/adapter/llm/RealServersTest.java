package computer.autonet.adapter.llm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.port.llm.Judge.Brief;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Judges against a real uvicorn, and against llama.cpp's server with a model that counts '@' for ruling 1 and '#' for ruling 2. */
@Tag("models")
class RealServersTest {
    private static final Path TOOLS = Path.of(System.getProperty("user.home"), ".cache/autonet/llm-servers");
    private static final Path PYTHON = TOOLS.resolve("python/bin/python");
    private static final Path LLAMA = TOOLS.resolve("llama/bin/llama-server");
    private static final Pattern LISTENING = Pattern.compile("(?:listening|running) on (http://127.0.0.1:\\d+)");

    private final List<Process> servers = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void tools() {
        assumeTrue(
                Files.isExecutable(PYTHON) && Files.isExecutable(LLAMA),
                "no llama.cpp and uvicorn: src/test/llm-servers installs them");
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }

    private ChatEndpoint serve(String... command) throws Exception {
        Process server = new ProcessBuilder(command).redirectErrorStream(true).start();
        servers.add(server);
        var address = new CompletableFuture<String>();
        var log = new StringBuilder();
        var reader = new Thread(() -> {
            server.inputReader(UTF_8).lines().forEach(line -> {
                log.append(line).append('\n');
                LISTENING.matcher(line).results().forEach(found -> address.complete(found.group(1)));
            });
            address.completeExceptionally(new AssertionError(log));
        });
        reader.setUncaughtExceptionHandler((thread, failure) -> address.completeExceptionally(failure));
        reader.start();
        return new ChatEndpoint(
                URI.create(address.get(2, TimeUnit.MINUTES) + "/v1"),
                "counter",
                Optional.empty(),
                Duration.ofMinutes(2));
    }

    private ChatEndpoint llama(String answers) throws Exception {
        String model = folder.resolve("tiny.gguf").toString();
        Process writer = new ProcessBuilder(PYTHON.toString(), "src/test/resources/llm/tiny_model.py", model, answers)
                .redirectErrorStream(true)
                .start();
        String said = new String(writer.getInputStream().readAllBytes(), UTF_8);
        assertThat(writer.waitFor()).as(said).isZero();
        return serve(
                LLAMA.toString(),
                "-m",
                model,
                "--host",
                "127.0.0.1",
                "--port",
                "0",
                "-c",
                "4096",
                "-t",
                "1",
                "-np",
                "1",
                "--offline");
    }

    private static Brief brief(String... evidence) {
        return new Brief("Is it done?", "", List.of(evidence), List.of("yes", "no"));
    }

    @Test
    void uvicornGetsTheBodyOverPlainHttp() throws Exception {
        var writer = new ChatWriter(serve(PYTHON.toString(), "src/test/resources/llm/echo_server.py"));
        assertThat(writer.write("Repeat.", "the body")).isEqualTo("the body");
    }

    @Test
    void trial09LlamaCppJudgesUnderItsFileNameAndBeyondItsContext() throws Exception {
        var judge = new ChatJudge(List.of(llama("12")), true, notices::add);
        judge.check();
        assertThat(notices).anyMatch(notice -> notice.contains("tiny.gguf"));
        assertThat(judge.judge(brief("@".repeat(50))).choice()).isEqualTo(1);
        assertThat(judge.judge(brief("#".repeat(50))).choice()).isEqualTo(2);

        assertThat(judge.judge(brief("@".repeat(200), "x".repeat(20_000) + "#".repeat(500)))
                        .choice())
                .isEqualTo(1);
        assertThat(notices).anyMatch(notice -> notice.contains("of 20700 characters"));
    }

    @Test
    void trial10AModelThatStartsWithoutANumberJudgesOnlyBySchema() throws Exception {
        List<ChatEndpoint> endpoint = List.of(llama("{}"));
        assertThatThrownBy(new ChatJudge(endpoint, true)::check)
                .hasMessageContainingAll("NO_RULING", "--without-probabilities");
        assertThat(new ChatJudge(endpoint, false).judge(brief("anything")).choice())
                .as("the same number in both orders")
                .isZero();
    }
}
