package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.TrainableModel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A language model with fixed parameters, which computes next-token logits for any number of concurrent sequences. */
public final class LlamaDecoder {
    private final LlamaModel model;
    private final Function<String, FloatMatrix> adapters;
    private final int threads;

    /** Takes a model that {@link LlamaFamily} opened. Attention runs on {@code threads} CPU threads, whatever the model's back end. */
    public LlamaDecoder(TrainableModel opened, float[] parameters, int threads) {
        this.model = (LlamaModel) opened;
        if (parameters.length != model.layout().size()) {
            throw ModelSettings.invalid("adapter has " + parameters.length + " parameters instead of "
                    + model.layout().size());
        }
        this.adapters = model.layout().bind(slot -> slot.read(parameters));
        this.threads = threads;
    }

    public DecoderShape shape() {
        return model.shape();
    }

    public long cacheBytesPerToken() {
        return 2L * Float.BYTES * shape().layers() * shape().keyWidth();
    }

    public Sequence newSequence() {
        return new Sequence();
    }

    /** The KV cache of one sequence. Its logits do not depend on how the tokens are divided among calls. */
    public final class Sequence {
        private final List<KeyValueCache> caches = Stream.generate(() -> new KeyValueCache(shape().headSize(), threads))
                .limit(shape().layers())
                .toList();
        private int length;

        private Sequence() {}

        /** Appends at least one token, and returns the logits of the next. */
        public float[] append(int... tokens) {
            return model.backend().run(ops -> logits(ops, tokens));
        }

        private <T> float[] logits(Ops<T> ops, int[] tokens) {
            int[] positions = IntStream.range(length, length + tokens.length).toArray();
            length += tokens.length;
            Function<T, FloatMatrix> matrix = tensor -> {
                float[] values = ops.values(tensor);
                return new FloatMatrix(tokens.length, values.length / tokens.length, values);
            };
            T hidden = new LlamaPass<T>(ops, shape(), model.frozen(), adapters.andThen(ops::constant))
                    .hidden(
                            tokens,
                            positions,
                            new int[] {tokens.length - 1},
                            (layer, queries, keys, values) -> ops.constant(caches.get(layer)
                                    .attend(matrix.apply(queries), matrix.apply(keys), matrix.apply(values))));
            return ops.values(ops.decoder().project(hidden, model.frozen().matrix(shape().head()), null));
        }
    }
}
