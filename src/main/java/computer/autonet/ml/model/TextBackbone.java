package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.Quantization;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The architecture of a pretrained transformer that gives a state for each token of a text (KERNEL-08). */
public interface TextBackbone {
    /** The layers on their frozen weights. */
    interface Layers {
        void addAdapters(ParameterLayout layout);

        /** One row for each token. */
        <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch);
    }

    /** A Hugging Face folder whose weights are read only on request. */
    record Checkpoint(TextBackbone backbone, Supplier<FrozenBlobs> weights) {}

    int width();

    int vocabulary();

    /** The longest sequence, in tokens. */
    int positions();

    /** Multiply-adds of a forward pass over one sequence. */
    long cost(int tokens);

    Map<String, ?> toSettings();

    /** Throws ENGINE_UNAVAILABLE unless the heap suffices to train on texts of this length. */
    void requireRoom(int maxTokens, int loraRank);

    /** The same for passes without gradients. */
    void requireRoomToRun(int maxTokens);

    /** What a pass over this many tokens without gradients needs on a device (KERNEL-15). */
    DeviceFootprint inferenceFootprint(Quantization quantization, int tokens);

    /**
     * Declares the tensors. The layers can run once these are loaded.
     *
     * @param loraRank of the adapters on the query and value projections; 0 for none
     */
    Layers declare(FrozenWeights frozen, int loraRank);
}
