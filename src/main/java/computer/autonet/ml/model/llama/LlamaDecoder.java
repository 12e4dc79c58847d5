package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.NextToken;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.TransformerOps;
import computer.autonet.ml.tensor.cpu.HeapPages;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * A language model with fixed parameters, which computes next-token logits for any number of concurrent sequences. It runs wholly on
 * the model's back end, which also holds the keys and values.
 */
public final class LlamaDecoder implements AutoCloseable {
    private final LlamaModel model;
    private final Function<String, FloatMatrix> adapters;
    private final PageStore pages;

    /** Takes a model that {@link LlamaFamily} opened. */
    public LlamaDecoder(TrainableModel opened, float[] parameters) {
        this.model = ((LlamaModel) opened).forInference(parameters);
        if (parameters.length != model.layout().size()) {
            throw ModelSettings.invalid("adapter has " + parameters.length + " parameters instead of "
                    + model.layout().size());
        }
        this.adapters = model.layout().bind(slot -> slot.read(parameters));
        this.pages = model.backend()
                .openPages(
                        DecoderFootprint.pages(model.shape()),
                        DecoderFootprint.ofGeneration(
                                model.shape(),
                                model.frozen().bytes(),
                                parameters.length,
                                model.backend().batching()));
    }

    /** What generation with a manifest's model needs on a device (KERNEL-15). */
    public static DeviceFootprint footprint(ModelManifest manifest, Batching batching) {
        DecoderShape shape = DecoderShape.of(manifest);
        Quantization quantization = Quantization.of(manifest);
        long weights = quantization == Quantization.NONE
                ? BlobRef.totalSize(manifest.frozen())
                : DecoderMemory.quantizedBytes(shape, quantization);
        return DecoderFootprint.ofGeneration(shape, weights, manifest.parameterCount(), batching);
    }

    public DecoderShape shape() {
        return model.shape();
    }

    public Batching batching() {
        return model.backend().batching();
    }

    /** The pages that all sequences may hold together; empty if they are on the heap. */
    public OptionalInt devicePages() {
        return pages.capacity();
    }

    /** The pages that fit into this much of the heap. */
    public int heapPages(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / HeapPages.pageBytes(DecoderFootprint.pages(shape())));
    }

    public Sequence newSequence() {
        return new Sequence(new KeyValueCache(pages));
    }

    /** Frees a device's memory of all sequences. */
    @Override
    public void close() {
        pages.close();
    }

    /** At least one token to append to a sequence. Logits are wanted after the last {@code wanted} of them, and only the best token if {@code greedy}. */
    public static final class Input {
        private final Sequence sequence;
        private final int[] tokens;
        private final int wanted;
        private final boolean greedy;

        public Input(Sequence sequence, int[] tokens, int wanted, boolean greedy) {
            if (tokens.length == 0 || wanted < 0 || wanted > tokens.length) {
                throw new IllegalArgumentException("logits for " + wanted + " of " + tokens.length + " tokens");
            }
            this.sequence = sequence;
            this.tokens = tokens;
            this.wanted = wanted;
            this.greedy = greedy;
        }
    }

    /**
     * Extends distinct sequences in one pass over the weights, and returns the wanted rows of logits for each. After an
     * exception the sequences are unusable.
     */
    public List<List<NextToken>> append(List<Input> batch) {
        CacheStep step = CacheStep.extend(
                batch.stream().map(input -> input.sequence.cache).toList(),
                batch.stream().mapToInt(input -> input.tokens.length).toArray());
        int[] tokens = new int[step.rows()];
        int[] positions = new int[step.rows()];
        int[] wanted = new int[batch.stream().mapToInt(input -> input.wanted).sum()];
        boolean[] greedy = new boolean[wanted.length];
        for (int i = 0, next = 0; i < batch.size(); i++) {
            Input input = batch.get(i);
            CacheStep.Span span = step.spans().get(i);
            for (int j = 0; j < span.tokens(); j++) {
                tokens[span.firstRow() + j] = input.tokens[j];
                positions[span.firstRow() + j] = span.firstPosition() + j;
                if (j >= span.tokens() - input.wanted) {
                    wanted[next] = span.firstRow() + j;
                    greedy[next++] = input.greedy;
                }
            }
        }
        List<NextToken> rows = model.backend().infer(ops -> pass(ops, step, tokens, positions, wanted, greedy));
        List<List<NextToken>> results = new ArrayList<>();
        int from = 0;
        for (Input input : batch) {
            results.add(rows.subList(from, from + input.wanted));
            from += input.wanted;
        }
        return results;
    }

    private <T> List<NextToken> pass(
            Ops<T> ops, CacheStep step, int[] tokens, int[] positions, int[] wanted, boolean[] greedy) {
        TransformerOps<T> steps = ops.transformer();
        return model.pass(ops, adapters.andThen(ops::frozen))
                .logits(
                        tokens,
                        positions,
                        wanted,
                        (layer, window, queries, keys, values) ->
                                steps.cachedAttention(step, layer, window, queries, keys, values))
                .map(logits -> steps.nextTokens(logits, greedy))
                .orElse(List.of());
    }

    /**
     * The KV cache of one sequence, for one thread at a time. Its logits depend only on its tokens, and not on how they were
     * divided among calls, batches and forks (LLAMA-05). On a device it holds memory until it is closed.
     */
    public final class Sequence implements AutoCloseable {
        private final KeyValueCache cache;

        private Sequence(KeyValueCache cache) {
            this.cache = cache;
        }

        public int length() {
            return cache.length();
        }

        /** The memory that this sequence holds, some of it together with its forks. */
        public List<PageStore.Page> pages() {
            return cache.pages();
        }

        /** An independent sequence of this one's first {@code tokens}. */
        public Sequence fork(int tokens) {
            return new Sequence(cache.prefix(tokens));
        }

        /** Appends at least one token, and returns the logits of the next. */
        public float[] append(int... tokens) {
            NextToken row = LlamaDecoder.this
                    .append(List.of(new Input(this, tokens, 1, false)))
                    .get(0)
                    .get(0);
            return ((NextToken.Logits) row).values();
        }

        @Override
        public void close() {
            cache.close();
        }
    }
}
