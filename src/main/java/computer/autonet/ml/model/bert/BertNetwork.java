package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FeatureCache;
import computer.autonet.ml.model.FeatureSource;
import computer.autonet.ml.model.FeatureStore;
import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.training.EncodedExamples;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A {@link TextHead} on a {@link PooledEncoder}. Without LoRA the embeddings never change, so they are cached. */
final class BertNetwork implements NeuralNetwork, FrozenEncoder {
    static final int MICRO_BATCH_TOKENS = 512;

    /** A short text counts as this long, which bounds the logits of a micro-batch. */
    static final int MIN_TOKENS = 4;

    private final PooledEncoder encoder;
    private final TextHead head;
    private final int typicalTokens;
    private final ParameterLayout layout = new ParameterLayout();
    private volatile FeatureSource supplied = FeatureSource.NONE;
    private final FeatureStore<IntBuffer> embeddings = new FeatureStore<>(FeatureCache.maxBytes(), IntBuffer::capacity);

    BertNetwork(PooledEncoder encoder, TextHead head, int typicalTokens, int outputs) {
        this.encoder = encoder;
        this.head = head;
        this.typicalTokens = typicalTokens;
        encoder.layers().addAdapters(layout);
        head.addLayers(layout, encoder.backbone().width(), outputs);
    }

    PooledEncoder encoder() {
        return encoder;
    }

    @Override
    public ParameterLayout layout() {
        return layout;
    }

    @Override
    public long costPerExample() {
        return encoder.backbone().cost(typicalTokens) + layout.size();
    }

    @Override
    public List<int[]> microBatches(EncodedExamples examples, int[] indices) {
        return split(examples, indices, MICRO_BATCH_TOKENS);
    }

    @Override
    public List<int[]> inferenceBatches(EncodedExamples examples, int[] indices, Batching batching) {
        return split(examples, indices, batching.encoderTokens());
    }

    private static List<int[]> split(EncodedExamples examples, int[] indices, int tokens) {
        return NeuralNetwork.split(indices, index -> Math.max(MIN_TOKENS, examples.tokens(index).length), tokens);
    }

    private static List<int[]> sequences(EncodedExamples examples, int[] indices) {
        return Arrays.stream(indices).mapToObj(examples::tokens).toList();
    }

    @Override
    public <T> T forward(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        List<int[]> sequences = sequences(examples, indices);
        T pooled = encoder.loraRank() > 0
                ? encoder.encode(ops, parameters, sequences)
                : ops.constant(cached(ops, examples, indices, sequences));
        return head.apply(ops, parameters, pooled, examples, indices);
    }

    /** A new model's head ignores the embeddings, so validating it needs no encoder pass (KERNEL-06). */
    @Override
    public <T> T infer(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        for (String name : head.embeddingWeights()) {
            for (float weight : ops.values(parameters.apply(name))) {
                if (weight != 0) {
                    return forward(ops, parameters, examples, indices);
                }
            }
        }
        T zeros = ops.constant(
                FloatMatrix.zeros(indices.length, encoder.backbone().width()));
        return head.apply(ops, parameters, zeros, examples, indices);
    }

    @Override
    public void use(FeatureSource source) {
        supplied = source;
    }

    @Override
    public boolean isFrozen() {
        return encoder.loraRank() == 0;
    }

    @Override
    public List<float[]> features(Backend backend, EncodedExamples examples) {
        List<int[]> sequences =
                sequences(examples, IntStream.range(0, examples.count()).toArray());
        return encoder.embed(
                backend, SentenceEncoder.noAdapters(), sequences, true, () -> {}, UnaryOperator.identity());
    }

    /** The embeddings of some examples of a batch, in that batch's pass. */
    private <T> List<float[]> pass(Ops<T> ops, List<int[]> sequences) {
        int width = encoder.backbone().width();
        float[] values = ops.values(encoder.encode(ops, SentenceEncoder.noAdapters(), sequences));
        return IntStream.range(0, sequences.size())
                .mapToObj(i -> Arrays.copyOfRange(values, i * width, (i + 1) * width))
                .toList();
    }

    private FloatMatrix cached(Ops<?> ops, EncodedExamples examples, int[] indices, List<int[]> sequences) {
        int width = encoder.backbone().width();
        FloatMatrix rows = FloatMatrix.zeros(sequences.size(), width);
        List<Integer> missing = new ArrayList<>();
        embeddings.use(examples.id());
        for (int i = 0; i < sequences.size(); i++) {
            Optional<float[]> known = embeddings.find(IntBuffer.wrap(sequences.get(i)));
            if (known.isEmpty()) {
                missing.add(i);
            } else {
                System.arraycopy(known.get(), 0, rows.values(), i * width, width);
            }
        }
        if (!missing.isEmpty()) {
            List<float[]> computed = supplied.orCompute(
                    examples,
                    missing.stream().mapToInt(i -> indices[i]).toArray(),
                    rest -> rest.length == 0 ? List.of() : pass(ops, sequences(examples, rest)));
            for (int i = 0; i < missing.size(); i++) {
                System.arraycopy(computed.get(i), 0, rows.values(), missing.get(i) * width, width);
                embeddings.put(IntBuffer.wrap(sequences.get(missing.get(i))), computed.get(i));
            }
        }
        return rows;
    }

    @Override
    public Optional<byte[]> toOnnx(Function<String, NamedTensor> parameters) {
        return Optional.empty();
    }
}
