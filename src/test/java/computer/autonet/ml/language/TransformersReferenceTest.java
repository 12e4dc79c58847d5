package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.folder.MergedFolder;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TinyLlama;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-01, LLAMA-02, LLAMA-12 against checkpoints that transformers wrote, and against peft with the adapters that Autonet writes. */
@Tag("models")
class TransformersReferenceTest {
    /** The LoRA targets to try, by {@code model_type}. */
    private static final Map<String, List<String>> VARIANTS = new TreeMap<>(Map.of(
            "llama",
            List.of("all-linear"),
            "mistral",
            List.of("k_proj", "mlp.down_proj"),
            "qwen2",
            List.of(),
            "qwen3",
            List.of("all-linear"),
            "smollm3",
            List.of(),
            "gemma3_text",
            List.of("all-linear"),
            "gpt2",
            List.of("all-linear")));

    @TempDir
    Path folder;

    @Test
    @Timeout(1_200)
    void everySupportedVariantAndItsAdapterGiveTheLogitsOfTransformersAndPeft() throws Exception {
        for (String name : VARIANTS.keySet()) {
            Files.delete(TinyLlama.write(folder.resolve(name)).resolve("model.safetensors"));
        }
        PythonPeer.run(LanguageReference.SCRIPT, "variants", folder.toString());
        List<Path> models = new ArrayList<>();
        VARIANTS.forEach((name, targets) -> {
            Path base = folder.resolve(name);
            Path adapter = randomAdapter(base, targets, 0.2);
            Path merged = folder.resolve("merged-" + name);
            // The llama has unusual rope scaling.
            MergedFolder.write(
                    ModelFolder.read(adapter),
                    merged,
                    Optional.of(base.toString()).filter(any -> name.equals("llama")),
                    note -> {});
            LanguageReference.assertSameModel(adapter, merged);
            models.addAll(List.of(base, adapter, merged));
        });

        assertThat(folder.resolve("llama").resolve(DecoderCheckpoint.INDEX)).exists();
        LanguageReference.assertSameLogits(folder, models.toArray(Path[]::new));
    }

    /** Only distilgpt2's tensors have the prefix {@code transformer}. */
    @Test
    @Timeout(1_200)
    void pretrainedModelsGiveTheLogitsOfTransformersAndPeft() throws Exception {
        PythonPeer.interpreter();
        Path distilled =
                PretrainedDecoder.fetch("distilbert/distilgpt2", note -> {}).folder();
        LanguageReference.assertSameLogits(
                folder,
                distilled,
                randomAdapter(distilled, List.of(), 0.05),
                PretrainedDecoder.fetch("openai-community/gpt2", note -> {}).folder(),
                LanguageReference.smolLm());
    }

    private Path randomAdapter(Path base, List<String> targets, double bound) {
        return LanguageReference.randomAdapter(base, targets, bound, folder.resolve("adapter-" + base.getFileName()));
    }
}
