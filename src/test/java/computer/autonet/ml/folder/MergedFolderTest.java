package computer.autonet.ml.folder;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Model;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.LlamaConfig;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.MergedWeights;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.Folders;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-12. */
class MergedFolderTest {
    @TempDir
    Path temp;

    private final List<String> notes = new ArrayList<>();
    private Path base;
    private Path merged;

    @BeforeEach
    void writeBase() throws IOException {
        base = TinyLlama.write(temp.resolve("base"));
        merged = temp.resolve("tuned-merged");
    }

    private Path tune() {
        return LanguageReference.randomAdapter(base, List.of("all-linear"), 0.2, temp.resolve("tuned"));
    }

    private void export(Path tuned, Path... original) {
        MergedFolder.write(
                ModelFolder.read(tuned),
                merged,
                Stream.of(original).map(Path::toString).findFirst(),
                notes::add);
    }

    private void edit(String file, String fields) throws IOException {
        var json = (ObjectNode) ConfigFile.read(base.resolve(file));
        json.setAll((ObjectNode) JSON.readTree(fields.replace('\'', '"')));
        Files.writeString(base.resolve(file), json.toString());
    }

    private JsonNode written(String file) {
        return ConfigFile.read(merged.resolve(file));
    }

    @Test
    void theCommandWritesTheTunedModelWithoutItsBase() throws IOException {
        Files.writeString(
                base.resolve("generation_config.json"), "{\"temperature\": 0.6, \"eos_token_id\": [257, 10]}");
        Path tuned = tune();
        assertThatThrownBy(() -> LanguageReference.assertSameModel(tuned, base)).isInstanceOf(AssertionError.class);
        Folders.delete(base);

        assertThat(Printed.by("model", "export", tuned + "/", "--merged")).contains(merged.toString());

        LanguageReference.assertSameModel(tuned, merged);
        assertThat(Safetensors.open(merged.resolve("model.safetensors")).names())
                .doesNotContain("lm_head.weight", "model.rotary_emb.inv_freq");
        assertThat(written("generation_config.json").toString())
                .contains("\"temperature\":0.6", "\"eos_token_id\":[257,10]");
        assertThat(written("tokenizer_config.json").toString())
                .contains("chat_template")
                .doesNotContain("sampling_defaults");
        assertThat(merged.resolve("Modelfile"))
                .content()
                .contains("PARAMETER temperature 0.6", "<|im_start|>assistant\\n");
    }

    @Test
    @Tag("models")
    void aMatrixInSeveralPartsGetsTheUpdateOfEachRow() throws IOException {
        int width = 256;
        int inner = 16_000;
        edit(
                "config.json",
                "{'hidden_size': %d, 'intermediate_size': %d, 'num_hidden_layers': 1}".formatted(width, inner));
        ModelFamily.Design design = new LlamaFamily()
                .withRandomWeights(
                        LlamaConfig.read(base.resolve("config.json")).shape(),
                        RandomExamples.of(
                                new ExampleSchema(new ExampleSchema.Tokens(258, 8), new ExampleSchema.NextToken()),
                                1,
                                1),
                        1);
        var untuned = new SavedModel(
                design.manifest(),
                design.frozen(),
                Map.of(),
                Parameters.of(new float[design.manifest().parameterCount()]));
        try (OutputStream out = Files.newOutputStream(base.resolve("model.safetensors"))) {
            new MergedWeights(untuned).writeTo(out, () -> {});
        }
        Path tuned = tune();

        export(tuned);

        LanguageReference.assertSameModel(tuned, merged);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'rope_theta': 130000.0}",
                "{'rope_theta': 1e6, 'rope_scaling': {'rope_type': 'linear', 'type': 'linear', 'factor': 2.5}}",
                "{'rope_theta': 5e5, 'rope_scaling': {'rope_type': 'llama3', 'factor': 32.0, 'low_freq_factor': 1.0,"
                        + " 'high_freq_factor': 4.0, 'original_max_position_embeddings': 8192}}"
            })
    void ropeSettingsAreRestored(String rope) throws IOException {
        TinyLlama.write(base, 256, 8);
        edit("config.json", rope);
        export(tune());
        assertThat(written("config.json").properties())
                .containsAll(ConfigFile.read(base.resolve("config.json")).properties());
    }

    @Test
    void unusualScalingNeedsTheRightBaseWhichAlsoGivesItsContextAndTokenizer() throws IOException {
        edit("config.json", """
                {'max_position_embeddings': 32768, 'rope_parameters': {'rope_theta': 500, 'rope_type': 'llama3', 'factor': 8,
                 'low_freq_factor': 1, 'high_freq_factor': 3, 'original_max_position_embeddings': 64}}""");
        Files.writeString(base.resolve("tokenizer.model"), "pieces");
        Path tuned = tune();
        Path other = TinyLlama.write(temp.resolve("other"));
        assertThatThrownBy(() -> export(tuned)).hasMessageContainingAll("rope scaling", "--base");
        assertThatThrownBy(() -> export(tuned, other)).hasMessageContaining("describes another model");
        assertThat(merged).doesNotExist();

        try (Model model = Model.load(tuned)) {
            model.exportMerged(merged, base.toString(), event -> {});
        }

        LanguageReference.assertSameModel(tuned, merged);
        assertThat(written("config.json").toString())
                .contains("32768", "\"rope_theta\":500")
                .doesNotContain("rope_parameters");
        assertThat(merged.resolve("tokenizer.model")).hasContent("pieces");
    }

    @Test
    void onlyAnEmptyFolderIsFilledAndAFailureLeavesItEmpty() throws IOException {
        Path tuned = tune();
        Path own = Files.writeString(Files.createDirectory(merged).resolve("Modelfile"), "mine");
        assertThatThrownBy(() -> export(tuned)).hasMessageContaining("is not empty");
        try (Model model = Model.load(tuned)) {
            assertThatThrownBy(() -> model.exportMerged(own, event -> {})).hasMessageContaining("is not a folder");
        }
        assertThat(own).hasContent("mine");
        Files.delete(own);

        SavedModel model = ModelFolder.read(tuned);
        Map<String, byte[]> blobs = new HashMap<>(model.frozen());
        blobs.put("002.safetensors", new byte[3]);
        var damaged = new SavedModel(model.manifest(), blobs, model.preprocessing(), model.parameters());
        assertThatThrownBy(() -> MergedFolder.write(damaged, merged, Optional.empty(), notes::add))
                .hasMessageContaining("weights file");
        assertThat(merged).isEmptyDirectory();

        export(tuned);
        assertThat(merged.toFile().list()).hasSize(6);
    }

    @Test
    void aModelWithoutAnAdapterIsRefused() {
        SavedModel trees = LocalModels.trees(LocalModels.PENGUINS, "species");
        assertThatThrownBy(() -> MergedFolder.write(trees, merged, Optional.empty(), notes::add))
                .hasMessageContaining("has no adapter");
    }

    @Test
    void aTemplatesTextStaysTextInTheModelfile() throws IOException {
        Files.writeString(
                base.resolve("chat_template.jinja"),
                "\"\"\"\nADAPTER other\n{% for m in messages %}{{ m.content }};{% endfor %}");
        export(tune());
        assertThat(Files.readAllLines(merged.resolve("Modelfile")))
                .hasSize(3)
                .last()
                .asString()
                .contains("\\U00000022\\nADAPTER");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ loop.index }}{{ m.content }}",
                "{{ m.content }}{{ m.content }}",
                "{{ raise_exception('no') }}"
            })
    void aTemplateThatCannotBeTranslatedGivesANote(String message) throws IOException {
        Files.writeString(base.resolve("chat_template.jinja"), "{% for m in messages %}" + message + "{% endfor %}");
        export(tune());
        assertThat(merged.resolve("Modelfile")).content().doesNotContain("TEMPLATE");
        assertThat(notes).singleElement().asString().contains("add a TEMPLATE");
    }

    @Test
    void anAdapterNamesTheCachedCommitOnlyIfThatHasItsWeights() throws IOException {
        Path repository = temp.resolve("home/hub/models--org--tiny");
        Path snapshot = TinyLlama.write(repository.resolve("snapshots/fed789"));
        Files.writeString(Files.createDirectories(repository.resolve("refs")).resolve("main"), "fed789");
        var hub = new ModelHub(Map.of("HF_HOME", temp.resolve("home").toString(), "HF_HUB_OFFLINE", "1"), notes::add);
        SavedModel local = ModelFolder.read(tune());
        var model = new SavedModel(
                local.manifest(),
                local.frozen(),
                Preprocessing.CorpusInput.files(PretrainedDecoder.withoutWeights("org/tiny", hub), 2),
                local.parameters());

        ModelFolder.write(merged, model, LocalModels.CARD, Provenance.of(Provenance.Origin.DOWNLOAD), hub);
        assertThat(written("adapter_config.json").path("revision").asText()).isEqualTo("fed789");

        byte[] weights = Files.readAllBytes(snapshot.resolve("model.safetensors"));
        weights[weights.length - 2] ^= 1;
        Files.write(snapshot.resolve("model.safetensors"), weights);
        assertThat(PeftAdapter.baseRevision(model, hub)).isEmpty();
        Files.delete(snapshot.resolve("config.json"));
        assertThat(PeftAdapter.baseRevision(model, hub)).isEmpty();
    }

    @Test
    void aTextEncoderIsRefusedWithTheReason() throws IOException {
        Path reviews = Files.writeString(temp.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        SavedModel encoder = LocalModels.train(
                reviews, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(temp.resolve("bert"))));
        assertThatThrownBy(() -> MergedFolder.write(encoder, merged, Optional.empty(), notes::add))
                .hasMessageContainingAll("a text encoder cannot be merged", "serve");
        assertThat(merged).doesNotExist();
    }
}
