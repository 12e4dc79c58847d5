package computer.autonet.engine.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.ProviderQuote;
import java.util.List;

/** Rows that one provider has got as one request. Its buyer's lock guards it. */
final class SentPiece {
    final ProviderQuote quote;
    final List<WantedRow> rows;
    final long sentMillis;

    /** Whether its rows have been offered to other providers. */
    boolean late;

    SentPiece(ProviderQuote quote, List<WantedRow> rows, long sentMillis) {
        this.quote = quote;
        this.rows = rows;
        this.sentMillis = sentMillis;
    }

    Hash provider() {
        return quote.provider();
    }

    PieceFormat format() {
        return rows.get(0).call.format;
    }

    int units() {
        return rows.stream().mapToInt(row -> row.input.maxUnits()).sum();
    }

    Amount reserved() {
        return quote.price().share(units(), 1);
    }

    Bytes request() {
        return format().request(rows.stream().map(row -> row.input.input()).toList());
    }
}
