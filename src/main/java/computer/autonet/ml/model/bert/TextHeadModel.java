package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.TableLookup;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainableModel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A text encoder with its pretrained head (FUNC-07). A result does not depend on the rest of its batch. Thread-safe. */
public final class TextHeadModel {
    /** The type embedding of the second text of a pair. */
    static final String SECOND_TYPE = "head.second_token_type";

    private final TextBackbone shape;
    private final FrozenWeights frozen;
    private final TextBackbone.Layers encoder;
    private final HeadLayers head;
    private final Objective objective;
    private final Backend backend;
    private final int threads;

    /** Empty if each token has its own logits. */
    private final Optional<Pooling> pooling;

    /** Opens an untrusted manifest; throws RECIPE_INVALID if it is inconsistent. */
    public TextHeadModel(
            ModelManifest manifest, Map<String, byte[]> blobs, BlobOrigin origin, Backend backend, int threads) {
        KnownAnswer.requireOnce(new BertFamily());
        var settings = new ModelSettings(Quantization.NONE
                .apply(manifest)
                .withoutSetting(PretrainedHead.SETTING)
                .settings());
        boolean perToken = PretrainedHead.of(manifest).orElseThrow() == PretrainedHead.TOKEN;
        shape = Backbones.read(settings, BlobRef.totalSize(manifest.frozen()));
        head = HeadLayers.read(settings);
        pooling = perToken ? Optional.empty() : Optional.of(Pooling.read(settings));
        settings.requireAllRead();
        ExampleSchema schema = manifest.schema();
        if (!(schema.input() instanceof ExampleSchema.Tokens tokens)
                || !(perToken ? schema.target() instanceof ExampleSchema.Classes : schema.hasLabels())) {
            throw ModelSettings.invalid("head cannot compute " + schema);
        }
        BertFamily.requireFits(shape, tokens, 0);
        objective = Objective.of(schema);
        if (shape instanceof EncoderShape) {
            frozen = new FrozenWeights(new FrozenBlobs(manifest.frozen(), blobs));
            encoder = shape.declare(frozen, 0);
        } else {
            byte[] headBlob = blobs.get(DeclaredHead.BLOB);
            if (headBlob == null || head != HeadLayers.LINEAR || !pooling.equals(Optional.of(Pooling.LAST))) {
                throw ModelSettings.invalid("decoder has no linear head on its last token");
            }
            // A decoder's reader takes all blobs that it is given.
            var layers = new FrozenWeights(DeclaredHead.withoutHead(new FrozenBlobs(manifest.frozen(), blobs)));
            encoder = shape.declare(layers, 0);
            layers.load();
            frozen = new FrozenWeights(Map.of(DeclaredHead.BLOB, headBlob));
        }
        frozen.declare(head.tensors(shape.width(), objective.outputs()));
        if (encoder instanceof BertEncoder) {
            frozen.declare(Map.of(SECOND_TYPE, new int[] {1, shape.width()}));
        }
        EncoderCache.ofUser(origin).load(encoder, frozen, Quantization.of(manifest), threads);
        this.backend = backend;
        this.threads = threads;
    }

    /** The embeddings of the encoder under the head. The two share their weights. */
    public SentenceEncoder embeddings() {
        return SentenceEncoder.of(new PooledEncoder(shape, encoder, 0, Pooling.MEAN), backend, threads);
    }

    /**
     * For a sequence head: the probabilities or the score of each input. All are NaN if a logit is not finite.
     *
     * @param beforeBatch may throw to cancel the rest, and is called on any thread
     */
    public List<float[]> predict(List<TokenRows.Input> inputs, Runnable beforeBatch) {
        return compute(inputs, beforeBatch, rows -> rows.get(0));
    }

    /** For a token head: the most probable class of each token of each input. */
    public List<List<TokenRows.Label>> label(List<TokenRows.Input> inputs, Runnable beforeBatch) {
        return compute(
                inputs,
                beforeBatch,
                rows -> rows.stream()
                        .map(probabilities -> {
                            int best = TrainableModel.mostProbable(probabilities);
                            return new TokenRows.Label(best, probabilities[best]);
                        })
                        .toList());
    }

    /** {@code result} gets the predictions of one input: one, or one for each token. */
    private <R> List<R> compute(List<TokenRows.Input> inputs, Runnable beforeBatch, Function<List<float[]>, R> result) {
        int[] lengths = inputs.stream().mapToInt(input -> input.ids().length).toArray();
        var results = new AtomicReferenceArray<R>(inputs.size());
        new SequencePasses(backend).run(lengths, (own, part) -> {
            beforeBatch.run();
            List<TokenRows.Input> texts =
                    Arrays.stream(part).mapToObj(inputs::get).toList();
            PackedSequences batch =
                    PackedSequences.of(texts.stream().map(TokenRows.Input::ids).toList());
            List<float[]> rows = DeclaredHead.predictions(objective, own.infer(ops -> logits(ops, texts, batch)));
            int start = 0;
            for (int input : part) {
                int end = start + (pooling.isPresent() ? 1 : lengths[input]);
                results.set(input, result.apply(rows.subList(start, end)));
                start = end;
            }
        });
        return IntStream.range(0, inputs.size()).mapToObj(results::get).toList();
    }

    private <T> float[] logits(Ops<T> ops, List<TokenRows.Input> inputs, PackedSequences batch) {
        boolean firstOnly = encoder instanceof BertEncoder && pooling.equals(Optional.of(Pooling.CLS));
        T states = encoder instanceof BertEncoder bert
                ? bert.states(ops, SentenceEncoder.noAdapters(), batch, types(bert, inputs), firstOnly)
                : encoder.states(ops, SentenceEncoder.noAdapters(), batch);
        T pooled = firstOnly || pooling.isEmpty() ? states : pooling.get().apply(ops, states, batch.lengths());
        return ops.values(head.apply(ops, frozen, shape, pooled));
    }

    private static TableLookup types(BertEncoder bert, List<TokenRows.Input> inputs) {
        return new TableLookup(
                bert.weights().table(EncoderShape.TOKEN_TYPE, SECOND_TYPE),
                inputs.stream()
                        .flatMapToInt(input -> IntStream.range(0, input.ids().length)
                                .map(token -> token < input.firstSegment() ? 0 : 1))
                        .toArray());
    }
}
