package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares language models with transformers and peft. */
public final class LanguageReference {
    public static final String SMOL_LM = "HuggingFaceTB/SmolLM2-135M-Instruct";
    public static final Path SCRIPT = Path.of("src/test/python/language_reference.py");

    private static final String QUESTION = "Wherefore art thou Romeo? Größe: 42 😀";

    private LanguageReference() {}

    public static Path smolLm() {
        return PretrainedDecoder.fetch(SMOL_LM, note -> {}).folder();
    }

    /** Skips the test if the text is absent. */
    public static Path shakespeare() {
        return TestData.require("data/shakespeare/input.txt");
    }

    /** Saves a model with an adapter of rank 3, whose values are uniform within the bound. */
    public static Path randomAdapter(Path base, List<String> targets, double bound, Path adapter) {
        SavedModel plain = LanguageModels.load(base.toString(), note -> {});
        ModelFamily.Design design = new LlamaFamily()
                .design(new ModelFamily.Request(
                        plain.manifest().preprocessing(),
                        RandomExamples.of(plain.manifest().schema(), 1, 1),
                        1,
                        Optional.of(base),
                        3,
                        targets));
        float[] parameters = FloatMatrix.uniform(1, design.manifest().parameterCount(), bound, new SplittableRandom(1))
                .values();
        ModelFolder.write(
                adapter,
                new SavedModel(design.manifest(), design.frozen(), plain.preprocessing(), Parameters.of(parameters)),
                new ModelCard("", List.of(), Map.of(), List.of(), "", List.of(), ""));
        return adapter;
    }

    /** Checks that Autonet computes the same logits from both folders. */
    public static void assertSameModel(Path expected, Path actual) {
        assertThat(logits(actual)).as("logits of %s", actual).containsExactly(logits(expected), within(1e-3f));
    }

    private static float[] logits(Path folder) {
        SavedModel model = LanguageModels.load(folder.toString(), note -> {});
        LlamaDecoder.Sequence sequence =
                new LlamaDecoder(model.open(1), model.parameters().toArray()).newSequence();
        IntStream.range(1, 6).forEach(sequence::append);
        return sequence.append(6);
    }

    /** Checks the token ids of a chat or a text, and the logits at each of its positions. An adapter's folder must follow that of its base. */
    public static void assertSameLogits(Path scratch, Path... models) throws IOException, InterruptedException {
        Path file = scratch.resolve("reference.safetensors");
        PythonPeer.run(
                SCRIPT,
                Stream.concat(Stream.of("logits", file, QUESTION), Stream.of(models))
                        .map(Object::toString)
                        .toArray(String[]::new));
        Safetensors reference = Safetensors.open(file);
        for (Path folder : models) {
            SavedModel model = LanguageModels.load(folder.toString(), note -> {});
            int[] ids;
            try (TextGenerator generator = ModelLoader.cpu(1).generator(model)) {
                boolean chats = new String(model.preprocessing().get(ChatTokenizer.CONFIG), StandardCharsets.UTF_8)
                        .contains("chat_template");
                ids = chats
                        ? generator.encodeChat(List.of(new ChatTurn("user", QUESTION)))
                        : generator.encode(QUESTION);
                assertThat(generator.decode(ids)).contains(QUESTION);
            }
            assertThat(reference.metadata()).containsEntry(folder.toString(), Arrays.toString(ids));
            FloatBuffer expected =
                    FloatBuffer.wrap(reference.tensor(folder.toString()).values());
            LlamaDecoder.Sequence sequence =
                    new LlamaDecoder(model.open(1), model.parameters().toArray()).newSequence();
            float difference = 0;
            for (int id : ids) {
                for (float logit : sequence.append(id)) {
                    difference = Math.max(difference, Math.abs(logit - expected.get()));
                }
            }
            System.out.println(folder + ": largest difference " + difference);
            assertThat(difference).as("logits of %s", folder).isLessThan(1e-3f);
        }
    }
}
