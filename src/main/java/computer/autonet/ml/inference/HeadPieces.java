package computer.autonet.ml.inference;

import computer.autonet.base.Bytes;
import computer.autonet.ml.model.bert.TextHeadModel;
import computer.autonet.ml.model.vision.ImageHeadModel;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Answers pieces with a pretrained model's own head (FUNC-07). Any other request is invalid. */
final class HeadPieces {
    private HeadPieces() {}

    static MarketModel open(PretrainedHead head, SavedModel saved, ModelLoader loader, BlobOrigin origin) {
        ModelManifest manifest = saved.manifest();
        return switch (head) {
            case SEQUENCE, TOKEN -> texts(loader.backend(), head, manifest.schema(), loader.textHead(saved, origin));
            case IMAGE -> images(loader.backend(), manifest.schema(), loader.imageHead(saved));
            case POOLING -> MarketPredictor.unnormalized(saved, loader, origin);
        };
    }

    private static MarketModel images(Backend backend, ExampleSchema schema, ImageHeadModel model) {
        return answering(
                backend,
                (batch, checkTime) ->
                        batch.fillExamples(PieceRows.SAMPLE, schema, images -> model.predict(images, checkTime)));
    }

    private static MarketModel texts(Backend backend, PretrainedHead head, ExampleSchema schema, TextHeadModel model) {
        Function<Bytes, Optional<TokenRows.Input>> parser =
                row -> TokenRows.input(row, (ExampleSchema.Tokens) schema.input());
        if (head == PretrainedHead.SEQUENCE) {
            return answering(
                    backend,
                    (batch, checkTime) -> batch.fill(
                            parser,
                            inputs -> model.predict(inputs, checkTime),
                            (input, output) -> RowBatch.finite(output).map(PieceRows::ofFloats)));
        }
        return answering(
                backend,
                (batch, checkTime) -> batch.fill(
                        parser,
                        inputs -> model.label(inputs, checkTime),
                        (input, labels) -> labels.stream().allMatch(label -> Float.isFinite(label.probability()))
                                ? Optional.of(TokenRows.ofLabels(labels))
                                : Optional.empty()));
    }

    private static MarketModel answering(Backend backend, BiConsumer<RowBatch, Runnable> compute) {
        return (request, maxUnits, cancelled) -> RowBatch.answer(backend, request, maxUnits, cancelled, compute);
    }
}
