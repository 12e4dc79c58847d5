package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CachedAttention;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A language model with fixed parameters, which computes next-token logits for any number of concurrent sequences. */
public final class LlamaDecoder {
    private final LlamaModel model;
    private final Function<String, FloatMatrix> adapters;
    private final int threads;

    /** Takes a model that {@link LlamaFamily} opened. Attention runs on {@code threads} CPU threads, whatever the model's back end. */
    public LlamaDecoder(TrainableModel opened, float[] parameters, int threads) {
        this.model = ((LlamaModel) opened).forInference(parameters);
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
        return newSequence().cache.bytesPerToken();
    }

    public Sequence newSequence() {
        return new Sequence(new KeyValueCache(shape().layers(), shape().keyValueHeads(), shape().headSize()));
    }

    /** At least one token to append to a sequence. Logits are wanted after the last {@code wanted} of them. */
    public static final class Input {
        private final Sequence sequence;
        private final int[] tokens;
        private final int wanted;

        public Input(Sequence sequence, int[] tokens, int wanted) {
            if (tokens.length == 0 || wanted < 0 || wanted > tokens.length) {
                throw new IllegalArgumentException("logits for " + wanted + " of " + tokens.length + " tokens");
            }
            this.sequence = sequence;
            this.tokens = tokens;
            this.wanted = wanted;
        }
    }

    /**
     * Extends distinct sequences in one pass over the weights, and returns the wanted rows of logits for each. After an
     * exception the sequences are unusable.
     */
    public List<List<float[]>> append(List<Input> batch) {
        var attention = new CachedAttention(threads);
        IntStream.Builder tokens = IntStream.builder();
        IntStream.Builder positions = IntStream.builder();
        IntStream.Builder wanted = IntStream.builder();
        int rows = 0;
        for (Input input : batch) {
            int start = input.sequence.length();
            rows += input.tokens.length;
            Arrays.stream(input.tokens).forEach(tokens);
            IntStream.range(start, start + input.tokens.length).forEach(positions);
            IntStream.range(rows - input.wanted, rows).forEach(wanted);
            attention.add(input.sequence.cache, input.tokens.length);
        }
        float[] logits = model.backend()
                .run(ops -> logits(
                        ops,
                        tokens.build().toArray(),
                        positions.build().toArray(),
                        wanted.build().toArray(),
                        attention));
        int width = shape().vocabulary();
        List<List<float[]>> results = new ArrayList<>();
        int from = 0;
        for (Input input : batch) {
            List<float[]> own = new ArrayList<>();
            for (; own.size() < input.wanted; from += width) {
                own.add(logits.length == width ? logits : Arrays.copyOfRange(logits, from, from + width));
            }
            results.add(own);
        }
        return results;
    }

    private <T> float[] logits(Ops<T> ops, int[] tokens, int[] positions, int[] wanted, CachedAttention attention) {
        LlamaPass<T> pass = model.pass(ops, adapters.andThen(ops::constant));
        T hidden = pass.hidden(
                tokens,
                positions,
                // A tensor cannot be empty.
                wanted.length == 0 ? new int[] {0} : wanted,
                (layer, window, queries, keys, values) -> ops.constant(
                        attention.attend(layer, window, ops.values(queries), ops.values(keys), ops.values(values))));
        return wanted.length == 0 ? new float[0] : ops.values(pass.logits(hidden));
    }

    /**
     * The KV cache of one sequence, for one thread at a time. Its logits depend only on its tokens, and not on how they were
     * divided among calls, batches and forks (LLAMA-05).
     */
    public final class Sequence {
        private final KeyValueCache cache;

        private Sequence(KeyValueCache cache) {
            this.cache = cache;
        }

        public int length() {
            return cache.length();
        }

        /** The memory that this sequence holds, some of it together with its forks. */
        public List<KeyValueCache.Page> pages() {
            return cache.pages();
        }

        /** An independent sequence of this one's first {@code tokens}. */
        public Sequence fork(int tokens) {
            return new Sequence(cache.prefix(tokens));
        }

        /** Appends at least one token, and returns the logits of the next. */
        public float[] append(int... tokens) {
            return LlamaDecoder.this
                    .append(List.of(new Input(this, tokens, 1)))
                    .get(0)
                    .get(0);
        }
    }
}
