package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Answers pieces for a model of a family that does not generate (FUNC-03).
 *
 * @param texts present if the model embeds texts
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PredictedPieces(ExampleSchema schema, TrainableModel model, float[] parameters, Optional<Texts> texts) {
    /** {@code normalized} says whether the embeddings are scaled to length 1. */
    record Texts(SentenceEncoder encoder, Supplier<SentenceTokenizer> tokenizer, boolean normalized) {}

    MarketModel.Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        return RowBatch.answer(request, maxUnits, cancelled, (batch, checkTime) -> {
            batch.fillExamples(PieceRows.SAMPLE, schema, examples -> List.of(model.predict(parameters, examples)));
            FrozenEncoder.of(model).ifPresent(features -> batch.fillExamples(PieceRows.FEATURES, schema, features));
            texts.ifPresent(reader -> fillTexts(batch, reader, checkTime));
        });
    }

    private static void fillTexts(RowBatch batch, Texts texts, Runnable checkTime) {
        SentenceEncoder encoder = texts.encoder;
        batch.fill(
                row -> text(row).map(text -> texts.tokenizer.get().encode(text)).filter(encoder::reads),
                (List<int[]> sequences) -> encoder.embed(sequences, texts.normalized, checkTime),
                (ids, output) ->
                        RowBatch.finite(output).map(vector -> new PieceRows.Embedding(ids.length, vector).toBytes()));
    }

    private static Optional<String> text(Bytes row) {
        return Optional.of(new String(row.toArray(), UTF_8))
                .filter(text -> PieceRows.text(text).equals(row));
    }
}
