package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import computer.autonet.ml.tensor.cpu.TokenDistributions;
import computer.autonet.ml.tensor.cpu.TreeAttention;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import java.util.function.Function;

/**
 * Runs a language model over a tree of tokens that grows as they are sampled (GRPO-04). Sequences share the nodes of their common
 * prefix, and the pass that samples them is also the forward pass of their gradient. Thread-safe; a {@link Pass} is not.
 */
public final class TreeDecoder {
    /** Parameters, moments, gradients and trace points. */
    private static final int PARAMETER_COPIES = 10;

    private final LlamaModel model;
    private final int threads;

    /** Takes a model that {@link LlamaFamily} opened. */
    public TreeDecoder(TrainableModel opened, int threads) {
        this.model = (LlamaModel) opened;
        this.threads = threads;
    }

    public DecoderShape shape() {
        return model.shape();
    }

    /** The dimensions in a manifest of {@link LlamaFamily}. */
    public static DecoderShape shape(ModelManifest manifest) {
        return DecoderShape.of(manifest);
    }

    /** The heap that training on a tree of this many tokens needs beside the frozen weights, with LoRA on every projection. */
    public static long passBytes(ModelManifest manifest, long tokens) {
        DecoderShape shape = shape(manifest);
        long layer = 4L * shape.width() + 2L * shape.queryWidth() + 4L * shape.keyWidth() + 3L * shape.intermediate();
        long token = shape.layers() * (layer + shape.extraActivations()) + shape.vocabulary();
        return Float.BYTES * (tokens * token + (long) PARAMETER_COPIES * manifest.parameterCount());
    }

    /** Starts an empty tree. The adapter is at the start of {@code parameters}. */
    public Pass begin(float[] parameters, boolean needsGradient) {
        return new Pass(parameters, needsGradient);
    }

    /** One tree. */
    public final class Pass {
        private final CpuOps ops = new CpuOps(threads);
        private final TreeAttention attention = new TreeAttention(ops, shape().headSize());
        private final Function<String, CpuTensor> adapters;

        private Pass(float[] parameters, boolean needsGradient) {
            this.adapters = model.layout()
                    .bind(slot ->
                            needsGradient ? ops.parameter(slot.read(parameters)) : ops.constant(slot.read(parameters)));
        }

        /**
         * Adds tokens, which are numbered in the order of addition.
         *
         * @param parents the number of each token's predecessor, or -1
         * @param wanted ascending indices into {@code tokens}; the result has a row for the successor of each
         */
        public TokenDistributions extend(int[] parents, int[] tokens, int[] wanted) {
            return new TokenDistributions(
                    ops,
                    model.pass(ops, adapters)
                            .logits(tokens, attention.extend(parents), wanted, attention::attend)
                            .orElseThrow());
        }

        /** Adds the gradient of the losses that were set on this pass's distributions to {@code sum}. Ends the pass. */
        public void addGradient(float[] sum) {
            TokenDistributions.backpropagate(ops);
            for (ParameterLayout.Slot slot : model.layout().slots()) {
                float[] gradient = ops.gradient(adapters.apply(slot.name()));
                for (int i = 0; i < gradient.length; i++) {
                    sum[slot.offset() + i] += gradient[i];
                }
            }
        }
    }
}
