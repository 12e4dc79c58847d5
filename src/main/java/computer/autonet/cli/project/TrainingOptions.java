package computer.autonet.cli.project;

import computer.autonet.port.training.ModelDesigner;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The model and training flags of {@code project create}. */
@Topic("Model and training")
public final class TrainingOptions {
    @Option(
            names = "--model",
            paramLabel = "NAME",
            description =
                    "auto picks the best kind for the data. Or trees, mlp, cnn, an .onnx file, conv-jepa or jepa (for unlabelled images), another installed family, or a pretrained image model, BERT-family encoder or Llama-family language model: its name on Hugging Face, or its folder. Default: mlp for a table, cnn for images, sentence-transformers/all-MiniLM-L6-v2 for text.")
    @Nullable
    String model;

    @Option(
            names = "--lora",
            paramLabel = "RANK",
            description =
                    "Also train LoRA adapters of this rank. Default: 8 for a language model; an encoder stays frozen and only a head is trained.")
    int loraRank;

    @Option(
            names = "--lora-targets",
            paramLabel = "NAME",
            split = ",",
            description =
                    "The layers of a language model that LoRA adapts, named as in peft, or all-linear. Default: the attention's query and value projections.")
    List<String> loraTargets = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "MODEL_DIR",
            description = "Continue from this model, with its preprocessing and labels.")
    @Nullable
    Path from;

    @Option(
            names = "--train",
            paramLabel = "PATTERN",
            split = ",",
            description = "With --model FILE.onnx: the tensors to train; * stands for any text. Default: all weights.")
    List<String> trainable = new ArrayList<>();

    @Option(
            names = "--steps",
            paramLabel = "N",
            description = "Steps of each solver in a round. Default: chosen for the model and the amount of data.")
    public @Nullable Integer steps;

    @Option(names = "--batch", paramLabel = "N", description = "Examples per step. Default: chosen for the model.")
    public @Nullable Integer batch;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seeds the initial weights and the order of examples (default: ${DEFAULT-VALUE}).")
    public long seed = 1;

    @Option(
            names = "--solvers",
            paramLabel = "N",
            description = "Solvers that train in each round (default: ${DEFAULT-VALUE}).")
    public int solvers = 3;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            description = "Coordinators that verify each round (default: ${DEFAULT-VALUE}).")
    public int coordinators = 3;

    public ModelDesigner.Choice choice() {
        return new ModelDesigner.Choice(
                Optional.ofNullable(model), loraRank, Optional.ofNullable(from), seed, trainable, loraTargets);
    }
}
