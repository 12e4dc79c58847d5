package computer.autonet.ml.language;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.Subprocess;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-12: SmolLM2 with an adapter that changes its answers, exported as docs/models/export.md says. */
@Tag("models")
@Tag("computing")
@Timeout(1_200)
class MergedSmolLmTest {
    private static final int TOKENS = 24;
    private static final List<List<ChatTurn>> CHATS = List.of(
            List.of(new ChatTurn("user", "Where is my parcel?")),
            List.of(new ChatTurn("user", "Name 12 rivers in Europe.")),
            List.of(
                    new ChatTurn("system", "You are a poet."),
                    new ChatTurn("user", "Hello"),
                    new ChatTurn("assistant", "Good morning."),
                    new ChatTurn("user", "Describe the sea.")));

    private record Reply(List<ChatTurn> chat, int promptTokens, GeneratedText generated) {}

    @TempDir
    static Path folder;

    private static List<Reply> expected;

    @BeforeAll
    static void export() throws Exception {
        Path tuned =
                LanguageReference.randomAdapter(LanguageReference.smolLm(), List.of(), 0.15, folder.resolve("tuned"));
        SavedModel model = ModelFolder.read(tuned);
        expected = replies(model);
        List<Reply> untuned = replies(new SavedModel(
                model.manifest(),
                model.frozen(),
                model.preprocessing(),
                Parameters.of(new float[model.manifest().parameterCount()])));
        for (int i = 0; i < CHATS.size(); i++) {
            System.out.println("base: " + untuned.get(i).generated().text() + "\ntuned: "
                    + expected.get(i).generated().text());
            assertThat(expected.get(i).generated().ids())
                    .isNotEqualTo(untuned.get(i).generated().ids());
        }
        // The heap is smaller than the base's weights, and under half of the merged ones.
        Subprocess.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx200m",
                "-XX:+UseSerialGC",
                "-Dai.djl.offline=true",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "model",
                "export",
                tuned.toString(),
                "--merged"));
    }

    private static List<Reply> replies(SavedModel model) {
        try (TextGenerator generator = ModelLoader.cpu(1).generator(model)) {
            return CHATS.stream()
                    .map(chat -> {
                        int[] prompt = generator.encodeChat(chat);
                        return new Reply(
                                chat, prompt.length, generator.generate(prompt, GenerationSettings.greedy(TOKENS)));
                    })
                    .toList();
        }
    }

    @Test
    void transformersGivesAutonetsGreedyTokens() throws Exception {
        String printed = PythonPeer.run(
                Path.of("src/test/python/greedy_chats.py"),
                folder.resolve("tuned-merged").toString(),
                JSON.writeValueAsString(CHATS),
                Integer.toString(TOKENS));
        assertThat(printed.lines())
                .containsExactlyElementsOf(expected.stream()
                        .map(reply -> Arrays.toString(reply.generated().ids()))
                        .toList());
    }

    @Test
    void ollamaGivesAutonetsGreedyTokens() throws Exception {
        try (var ollama = new LocalOllama(folder.resolve("ollama"))) {
            ollama.create("tuned", folder.resolve("tuned-merged/Modelfile"));
            for (Reply reply : expected) {
                JsonNode answer = ollama.greedyChat("tuned", reply.chat(), TOKENS);
                assertThat(answer.path("prompt_eval_count").asInt()).isEqualTo(reply.promptTokens());
                assertThat(answer.at("/message/content").asText())
                        .isEqualTo(reply.generated().text());
                assertThat(answer.path("eval_count").asInt())
                        .isEqualTo(reply.generated().ids().length);
            }
        }
    }
}
