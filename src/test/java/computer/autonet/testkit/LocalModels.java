package computer.autonet.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.cli.train.PredictCommand;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TextUse;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import picocli.CommandLine;

/** Small data sets, and model folders trained on them in one place. */
public final class LocalModels {
    public static final Path PENGUINS = Path.of("examples/penguins.csv");
    public static final ReadOptions TEXT = ReadOptions.of(Optional.of("y"), Optional.of("text"), Optional.empty());
    public static final ModelCard CARD = new ModelCard(
            "project:ab",
            List.of("a\n# <b>title"),
            Map.of("seed", "1"),
            List.of(new ModelCard.RoundMetric(1, 0.5)),
            "accuracy 50%",
            List.of(new ModelCard.Contributor("bob", "solver", "3 ATN")),
            "autonet verify export");

    private LocalModels() {}

    /** Trains for 60 steps.  */
    public static SavedModel train(Path data, ReadOptions options, Optional<Path> pretrained) {
        return train(
                options,
                importer -> importer.analyze(data, pretrained::orElseThrow),
                pretrained,
                ModelFamily.installed(),
                10_000);
    }

    /** Boosts trees for 60 steps. */
    public static SavedModel trees(Path data, String label) {
        Optional<Path> none = Optional.empty();
        return train(
                ReadOptions.labelled(label),
                importer -> importer.analyze(data, none::orElseThrow),
                none,
                List.of(ModelFamily.named("trees")),
                300_000);
    }

    /** Trains on the column {@code text} together with the others. */
    public static SavedModel textAndColumns(Path data, Path encoder) {
        return train(
                TEXT,
                importer -> importer.analyze(data, () -> encoder, TextUse.WITH_COLUMNS),
                Optional.of(encoder),
                ModelFamily.installed(),
                10_000);
    }

    private static SavedModel train(
            ReadOptions options,
            Function<DataImporter, DataAnalysis> analyze,
            Optional<Path> pretrained,
            List<ModelFamily> families,
            int rateMicros) {
        try (var importer = new DataImporter(options, line -> {})) {
            DataAnalysis analysis = analyze.apply(importer);
            EncodedExamples examples = importer.whole(analysis);
            Map<String, BlobRef> blobs = new HashMap<>();
            analysis.files().forEach((name, content) -> blobs.put(name, BlobRef.of(content)));
            ModelFamily family = families.stream()
                    .filter(each -> each.supports(analysis.schema()))
                    .findFirst()
                    .orElseThrow();
            var design = family.design(new ModelFamily.Request(blobs, examples, examples.count(), pretrained, 0));
            Trainer trainer = DispatchingTrainer.withThreads(1)
                    .withBlobs(BlobSource.of(design.frozen().values()));
            float[] parameters = trainer.train(
                            new TrainingPlan(design.manifest(), 1, 60, 8, rateMicros, 60),
                            trainer.initial(design.manifest(), 1),
                            examples)
                    .toCompletableFuture()
                    .join()
                    .parameters();
            return new SavedModel(design.manifest(), design.frozen(), analysis.files(), Parameters.of(parameters));
        }
    }

    /** Writes noisy 8x8 images into the class folders {@code blue} and {@code red}. */
    public static Path images(Path folder) throws IOException {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 20; i++) {
            int tint = i % 2 == 0 ? 0x40 : 0x400000;
            var image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
            image.setRGB(
                    0,
                    0,
                    8,
                    8,
                    random.ints(64).map(noise -> (noise & 0xBFFFBF) | tint).toArray(),
                    0,
                    8);
            ImageIO.write(
                    image,
                    "png",
                    Files.createDirectories(folder.resolve(i % 2 == 0 ? "blue" : "red"))
                            .resolve(i + ".png")
                            .toFile());
        }
        return folder;
    }

    /** Writes a BERT with random weights whose vocabulary is {@code good} and {@code bad}. */
    public static Path tinyEncoder(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "bert", "num_hidden_layers": 1, "hidden_size": 16, "num_attention_heads": 2,
                 "intermediate_size": 16, "vocab_size": 5, "max_position_embeddings": 8, "type_vocab_size": 0}
                """);
        Files.writeString(folder.resolve("tokenizer.json"), """
                {"pre_tokenizer": {"type": "BertPreTokenizer"},
                 "post_processor": {"type": "BertProcessing", "cls": ["[CLS]", 1], "sep": ["[SEP]", 2]},
                 "model": {"type": "WordLevel", "unk_token": "[UNK]",
                           "vocab": {"[UNK]": 0, "[CLS]": 1, "[SEP]": 2, "good": 3, "bad": 4}}}
                """);
        var sample = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(5, 8), new ExampleSchema.Classes(2)), 2, 1);
        var design = new BertFamily().withRandomWeights(new EncoderShape(1, 16, 2, 16, 5, 8, 1e-12f), sample, 0);
        Safetensors frozen = Safetensors.read(
                ByteBuffer.wrap(design.frozen().values().iterator().next()));
        // The network stores word embeddings in numbered parts, and Hugging Face stores them whole.
        List<NamedTensor> tensors = frozen.names().stream()
                .map(frozen::tensor)
                .map(tensor ->
                        new NamedTensor(tensor.name().replace("weight.0", "weight"), tensor.shape(), tensor.values()))
                .toList();
        Files.write(folder.resolve("model.safetensors"), Safetensors.write(tensors, Map.of()));
        return folder;
    }

    /** Runs {@code predict --json}; an error is thrown. */
    public static JsonNode predict(Object... arguments) throws IOException {
        var out = new StringWriter();
        var command = new PredictCommand();
        new CommandLine(command)
                .setOut(new PrintWriter(out))
                .parseArgs(
                        Stream.concat(Stream.of("--json"), Stream.of(arguments).map(Object::toString))
                                .toArray(String[]::new));
        command.call();
        return new ObjectMapper().readTree(out.toString());
    }
}
