package computer.autonet.service.serve;

import static computer.autonet.testkit.LocalModels.predict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.model.llama.RandomDecoders;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.OpenClDriver;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every architecture and format gives the CPU's bytes through {@code predict} and {@code serve} on PoCL. */
@Tag("devices")
class GpuCommandsTest {
    private static final long SECONDS = 1_200;
    private static final String PASSED = "all answers are equal";
    private static final List<String> ENCODER_FORMATS = List.of("none", "int8");
    private static final List<String> DECODER_FORMATS = List.of("none", "int8", "int4");

    @TempDir
    Path scratch;

    private interface Answers {
        Object on(String engine) throws IOException;
    }

    @ParameterizedTest
    @ValueSource(strings = {"portable", "emulated"})
    void encodersAnswerAsOnTheCpu(String products) throws Exception {
        assertThat(output("encoders", products)).contains("is exact").doesNotContain("disabled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"portable", "emulated"})
    void decodersAnswerAsOnTheCpu(String products) throws Exception {
        assertThat(output("decoders", products)).contains("is exact").doesNotContain("disabled");
    }

    @Test
    void device01AModelOfAnotherKindIsRefusedByNameBeforeTheComparison() throws Exception {
        assertThat(output("refusals", "portable")).doesNotContain("is exact");
    }

    private String output(String part, String products) throws Exception {
        ProcessBuilder jvm = OpenClDriver.POCL.java(GpuCommandsTest.class, part, scratch.toString());
        jvm.command().add(1, "-Dautonet.device.mma=" + products);
        try (var child = Forked.of(jvm, scratch.resolve("output"))) {
            assertThat(child.status(SECONDS)).as(child.text()).isZero();
            assertThat(child.text()).contains(PASSED);
            return child.text();
        }
    }

    public static void main(String[] arguments) {
        int status = 1;
        try {
            Path folder = Path.of(arguments[1]);
            switch (arguments[0]) {
                case "encoders" -> encoders(folder);
                case "decoders" -> decoders(folder);
                default -> refusals(folder);
            }
            System.out.println(PASSED);
            status = 0;
        } catch (IOException | RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            System.exit(status);
        }
    }

    private static void assertEqual(Path model, String format, Answers answers) throws IOException {
        System.out.println(model.getFileName() + " " + format);
        assertThat(answers.on("--engine=gpu")).as("%s %s", model, format).isEqualTo(answers.on("--engine=cpu"));
    }

    private static void encoders(Path folder) throws IOException {
        Path texts = Files.writeString(
                folder.resolve("texts.csv"), "query,text\nbad,good film\ngood,ann in paris\nin,bad\n");
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path qwen = TinyCheckpoint.QWEN3_EMBEDDING.write(folder.resolve("qwen"));
        Path data = Files.writeString(folder.resolve("data.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        Path trained = folder.resolve("trained");
        ModelFolder.write(trained, LocalModels.train(data, LocalModels.TEXT, Optional.of(bert)), LocalModels.CARD);
        Path reranker = TinyHeads.reranker(folder.resolve("reranker"));
        Path classifier = TinyHeads.classifier(folder.resolve("classifier"));
        for (Path model : List.of(
                bert,
                ByteLevelBert.writeMpnet(folder.resolve("mpnet")),
                TinyCheckpoint.MODERN_BERT.write(folder.resolve("modern")),
                qwen,
                trained,
                classifier,
                reranker,
                TinyHeads.tagger(folder.resolve("tagger")))) {
            for (String format : model.equals(qwen) ? List.of("none") : ENCODER_FORMATS) {
                assertEqual(model, format, engine -> {
                    String quantize = "--quantize=" + format;
                    List<JsonNode> answers = new ArrayList<>(
                            List.of(predict(model, texts, "--text=text", "--no-cache", quantize, engine)));
                    try (var server = ServerUnderTest.start(model, quantize, engine)) {
                        answers.add(server.answer("/embeddings", "{'input':['good film','bad']}"));
                        if (model.equals(reranker)) {
                            answers.add(server.answer("/rerank", "{'query':'good','documents':['film','bad']}"));
                        } else if (model.equals(classifier) || model.equals(trained)) {
                            answers.add(server.predictFile(texts));
                        }
                    }
                    return answers;
                });
            }
        }
    }

    private static void decoders(Path folder) throws IOException {
        Path prompts = Files.writeString(folder.resolve("prompts.txt"), "Once upon a time\nOnce upon a hill\nHi\n");
        List<Path> models = new ArrayList<>();
        for (String type : List.of("llama", "qwen2", "qwen3", "smollm3", "gpt2")) {
            models.add(RandomDecoders.write(folder.resolve(type), type));
        }
        models.add(TinyCheckpoint.GEMMA3.write(folder.resolve("gemma")));
        models.add(LanguageReference.randomAdapter(models.get(0), List.of("all-linear"), 0.3, folder.resolve("tuned")));
        for (Path model : models) {
            for (String format : DECODER_FORMATS) {
                assertEqual(model, format, engine -> {
                    String quantize = "--quantize=" + format;
                    List<JsonNode> answers = new ArrayList<>(List.of(
                            predict(model, prompts, "--no-chat", "--max-tokens=4", "--no-cache", quantize, engine)));
                    try (var server = ServerUnderTest.start(model, quantize, engine)) {
                        // The second request finds the first in the prefix cache.
                        for (String request : List.of(
                                "{'prompt':'Once upon a time','max_tokens':3,'temperature':0}",
                                "{'prompt':'Once upon a time, a','max_tokens':3,'seed':1,'logprobs':2}")) {
                            answers.add(server.answer("/completions", request).get("choices"));
                        }
                    }
                    return answers;
                });
            }
        }
    }

    private static void refusals(Path folder) throws IOException {
        Path trees = folder.resolve("trees");
        ModelFolder.write(trees, LocalModels.trees(LocalModels.PENGUINS, "species"), LocalModels.CARD);

        assertThatThrownBy(() -> predict(trees, LocalModels.PENGUINS, "--engine=gpu"))
                .hasMessageContainingAll("ENGINE_UNAVAILABLE", "trees");
        assertThatThrownBy(() -> ServerUnderTest.start(trees, "--engine=opencl"))
                .hasMessageContainingAll("ENGINE_UNAVAILABLE", "trees");
        assertThatThrownBy(() -> ServerUnderTest.start(trees, "--engine=djl")).hasMessageContaining("cpu or gpu");
    }
}
