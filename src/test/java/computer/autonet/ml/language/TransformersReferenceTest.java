package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TinyLlama;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-01, LLAMA-02 against checkpoints that transformers wrote. */
@Tag("models")
class TransformersReferenceTest {
    @Test
    @Timeout(1_200)
    void smolLmAndEverySupportedVariantGiveTheLogitsOfTransformers(@TempDir Path folder) throws Exception {
        for (String name : List.of("llama", "mistral", "qwen2")) {
            Files.delete(TinyLlama.write(folder.resolve(name)).resolve("model.safetensors"));
        }
        PythonPeer.run(LanguageReference.SCRIPT, "variants", folder.toString());

        assertThat(folder.resolve("llama").resolve(DecoderCheckpoint.INDEX)).exists();
        LanguageReference.assertSameLogits(
                folder,
                folder.resolve("llama"),
                folder.resolve("mistral"),
                folder.resolve("qwen2"),
                LanguageReference.smolLm());
    }
}
