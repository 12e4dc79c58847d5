package computer.autonet.adapter.llm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.testkit.Pictures;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TinyLlama;
import computer.autonet.testkit.VisionEndpoint;
import java.io.IOException;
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

/** Judges against a real uvicorn, and against llama.cpp's server with a model that counts '@' for yes and '#' for no. */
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

    private ChatEndpoint llama() throws Exception {
        String model = folder.resolve("tiny.gguf").toString();
        Process writer = new ProcessBuilder(PYTHON.toString(), "src/test/resources/llm/tiny_model.py", model, "yn")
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
        var judge = new ChatJudge(List.of(llama()), notices::add);
        judge.check();
        assertThat(notices).anyMatch(notice -> notice.contains("tiny.gguf"));
        assertThat(judge.judge(brief("@".repeat(50))).choice()).isEqualTo(1);
        assertThat(judge.judge(brief("#".repeat(50))).choice()).isEqualTo(2);

        assertThat(judge.judge(brief("@".repeat(200), "x".repeat(20_000) + "#".repeat(500)))
                        .choice())
                .isEqualTo(1);
        assertThat(notices).anyMatch(notice -> notice.contains("of 20700 characters"));
    }

    private static List<EvidenceImage> square(String format, int rgb) throws IOException {
        return List.of(EvidenceImage.decode("square", Pictures.plain(format, rgb)));
    }

    @Test
    void trial15LlamaCppWithoutAVisionModelCannotSee() throws Exception {
        var judge = new ChatJudge(List.of(llama()), notices::add);
        assertThatThrownBy(() -> judge.judge(brief("@".repeat(50)), square("png", Pictures.RED)))
                .hasMessageStartingWith("CANNOT_SEE")
                .hasMessageContaining("image input is not supported");
        assertThat(judge.judge(brief("@".repeat(50))).choice()).isEqualTo(1);
    }

    @Test
    void trial15OurOwnServerCannotSee() throws Exception {
        try (var server = ServerUnderTest.start(TinyLlama.write(folder), "--name=tiny")) {
            var judge = new ChatJudge(new ChatEndpoint(server.url(), "tiny", Optional.empty(), Duration.ofMinutes(2)));
            assertThatThrownBy(() -> judge.judge(brief("(image 1)"), square("jpeg", Pictures.RED)))
                    .hasMessageStartingWith("CANNOT_SEE")
                    .hasMessageContaining("text parts");
        }
    }

    @Test
    void trial15ImageRequestsFollowOpenAisSchema() throws Exception {
        Path python = TOOLS.resolveSibling("openai/bin/python");
        assumeTrue(Files.isExecutable(python), "left out: run src/test/openai/install");
        List<EvidenceImage> images = new ArrayList<>(square("png", Pictures.RED));
        images.addAll(square("jpeg", Pictures.BLUE));
        try (var endpoint = new VisionEndpoint(VisionEndpoint.Sight.SEES)) {
            new ChatJudge(endpoint.as("eye")).judge(brief("(image 1)", "(image 2)"), images);
            Path requests = Files.writeString(folder.resolve("requests.json"), endpoint.requests.toString());
            assertThat(Subprocess.output(
                            List.of(python.toString(), "src/test/openai/check_requests.py", requests.toString())))
                    .isEqualToIgnoringNewLines("5 requests with 6 images are valid");
        }
    }

    /** A real vision model. It is too small for its rulings to be asserted. */
    @Test
    void trial15SmolVlmPassesTheProbeAndTakesATrialsImages() throws Exception {
        String model = System.getProperty("autonet.vision-model", "HuggingFaceTB/SmolVLM-256M-Instruct");
        ChatEndpoint endpoint =
                serve(PythonPeer.interpreter().toString(), "src/test/resources/llm/model_server.py", model);
        VisionProbe.check(endpoint);
        var brief = new Brief("Is the logo red?", "", List.of("The logo: (image 1)"), List.of("yes", "no"));
        var judgement = new ReasonFirst(false).ask(endpoint, brief, square("png", Pictures.RED));
        assertThat(new String(judgement.transcript(), UTF_8)).contains("sha256:");
    }
}
