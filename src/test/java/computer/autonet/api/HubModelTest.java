package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubModelTest {
    @TempDir
    Path folder;

    @Test
    void textsGetTheRowsOfTheirFileAlsoInLaterCalls() throws IOException {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        List<String> texts = List.of("007", "7", "NA", "a\nb", "a".repeat(3_000));
        Path input = Files.writeString(folder.resolve("texts.csv"), "text\n007\n7\nNA\n\"a\nb\"\n" + "a".repeat(3_000));
        Path out = folder.resolve("vectors.jsonl");
        Autonet.predict(
                InferOptions.of(input, out).model(bert.toString()).cacheDir(folder.resolve("cache")), event -> {});
        List<String> lines = Files.readAllLines(out);

        HubModel model = HubModel.load(bert.toString(), PredictOptions.defaults(), event -> {});
        try (model) {
            List<Map<String, Object>> rows = model.predict(texts);
            assertThat(rows).hasSameSizeAs(lines).last().matches(row -> row.containsKey("warning"));
            for (int i = 0; i < texts.size(); i++) {
                Object vector =
                        JsonMappers.JSON.readValue(lines.get(i), Map.class).get("embedding");
                assertThat(rows.get(i)).containsEntry("embedding", vector);
                assertThat(model.predict(texts.subList(i, i + 1)).get(0)).containsEntry("embedding", vector);
            }
        }
        assertThatThrownBy(() -> model.predict(texts)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aJobOnALoadedModelWritesTheBytesOfAutonetPredict() throws IOException {
        String bert = ByteLevelBert.write(folder.resolve("bert"), 1).toString();
        Path input = Files.writeString(folder.resolve("texts.csv"), "text\ngood\nbad\n");
        Path fresh = folder.resolve("fresh.csv");
        Path loaded = folder.resolve("loaded.csv");
        Autonet.predict(
                InferOptions.of(input, fresh).choices("a", "b").cacheGib(0).model(bert), event -> {});
        InferOptions job = InferOptions.of(input, loaded).choices("a", "b").cacheGib(0);

        try (var model = HubModel.load(bert, PredictOptions.defaults(), event -> {})) {
            assertThat(model.predict(job, event -> {}).inputs()).isEqualTo(2);
            assertThat(loaded).hasSameBinaryContentAs(fresh);
            for (InferOptions other : List.of(
                    job.model(bert),
                    job.normalize(false),
                    job.predict(PredictOptions.defaults().quantize("int8")))) {
                assertThatThrownBy(() -> model.predict(other, event -> {})).hasMessageStartingWith("OPTIONS_INVALID");
            }
        }
    }

    @Test
    void aLanguageModelAnswersAsGenerateDoes() throws IOException {
        String llama = TinyLlama.write(folder.resolve("llama")).toString();
        PredictOptions brief = PredictOptions.defaults().maxTokens(4);
        try (var model = HubModel.load(llama, brief, event -> {});
                var other = Model.loadLanguageModel(llama, event -> {})) {
            for (String prompt : List.of("a", "b")) {
                assertThat(model.predict(List.of(prompt)).get(0))
                        .containsEntry("text", other.generate(prompt, brief).text());
            }
        }
        assertThatThrownBy(() -> HubModel.load(folder.toString(), brief, event -> {}))
                .hasMessageStartingWith("MODEL_NOT_FOUND");
    }
}
