package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers pieces for a model of a family that does not generate (FUNC-03).
 *
 * @param texts present if the model embeds texts
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PredictedPieces(ExampleSchema schema, TrainableModel model, float[] parameters, Optional<Texts> texts) {
    /** {@code normalized} says whether the embeddings are scaled to length 1. */
    record Texts(SentenceEncoder encoder, Supplier<SentenceTokenizer> tokenizer, boolean normalized) {
        /** Empty for a text that the encoder cannot read, or whose embedding is not finite. */
        List<Optional<PieceRows.Embedding>> embed(List<String> texts, Runnable checkTime) {
            int[][] ids = encoder.tokenize(texts, tokenizer.get()::encode);
            Iterator<float[]> vectors = encoder.embed(
                            Stream.of(ids).filter(encoder::reads).toList(), normalized, checkTime)
                    .iterator();
            List<Optional<PieceRows.Embedding>> embeddings = new ArrayList<>();
            for (int[] own : ids) {
                embeddings.add(
                        encoder.reads(own)
                                ? RowBatch.finite(vectors.next())
                                        .map(vector -> new PieceRows.Embedding(own.length, vector))
                                : Optional.empty());
            }
            return embeddings;
        }
    }

    MarketModel.Output answer(Backend backend, Bytes request, int maxUnits, BooleanSupplier cancelled) {
        return RowBatch.answer(backend, request, maxUnits, cancelled, (batch, checkTime) -> {
            batch.fillExamples(PieceRows.SAMPLE, schema, this::predict);
            FrozenEncoder.of(model).ifPresent(features -> batch.fillExamples(PieceRows.FEATURES, schema, features));
            texts.ifPresent(reader -> fillTexts(batch, reader, checkTime));
        });
    }

    private List<float[]> predict(EncodedExamples examples) {
        synchronized (model) {
            return List.of(model.predict(parameters, examples));
        }
    }

    private static void fillTexts(RowBatch batch, Texts texts, Runnable checkTime) {
        batch.fill(
                PredictedPieces::text,
                (List<String> valid) -> texts.embed(valid, checkTime),
                (text, embedding) -> embedding.map(PieceRows.Embedding::toBytes));
    }

    private static Optional<String> text(Bytes row) {
        return Optional.of(new String(row.toArray(), UTF_8))
                .filter(text -> PieceRows.text(text).equals(row));
    }
}
