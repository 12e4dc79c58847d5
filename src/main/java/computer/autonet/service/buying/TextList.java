package computer.autonet.service.buying;

import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.service.batch.ModelFormats;
import computer.autonet.service.predict.SampleJson;
import java.util.List;
import java.util.Optional;

/** Asks for embeddings in the JSON of MARKET-12, at a market that takes no pieces. Its results state no tokens. */
record TextList() implements PieceFormat {
    /** A provider declines a request with too many tokens, which is then halved. */
    private static final int MAX_TEXTS = 32;

    static BatchRow row(String text, int width) {
        return new BatchRow(
                MarketJson.write(TextNode.valueOf(text)), 1, width * SampleJson.BYTES_PER_NUMBER, Bytes.EMPTY);
    }

    @Override
    public Sizes sizes() {
        return new Sizes(1, 1, MAX_TEXTS, MAX_TEXTS, ModelFormats.MAX_JSON_BYTES);
    }

    @Override
    public Unit unit() {
        return Unit.ROW;
    }

    @Override
    public Bytes request(List<Bytes> inputs) {
        return MarketJson.write(MarketJson.object()
                .put("embed", true)
                .putPOJO("texts", inputs.stream().map(MarketJson::read).toList()));
    }

    @Override
    public Optional<List<Pieces.Row>> results(Bytes answer, int rows) {
        List<Pieces.Row> results = MarketJson.read(answer)
                .path("predictions")
                .valueStream()
                .map(prediction ->
                        new PieceRows.Embedding(0, SampleJson.floats(prediction.path("embedding"))).toBytes())
                .filter(output -> PieceRows.embedding(output).isPresent())
                .map(Pieces.Row::of)
                .toList();
        return Optional.of(results).filter(all -> all.size() == rows);
    }
}
