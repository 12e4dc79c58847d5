package computer.autonet.engine.buying;

import computer.autonet.engine.batch.PieceFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** The rows that wait for a provider, and the pieces that are cut from them (BUY-03). It reads no clock. */
final class RowQueue {
    /** A large request is spread over the providers, and does not hold one of them for long. */
    private static final int MAX_ROWS = 256;

    /** A piece is answered when its longest text has ended. */
    private static final int MAX_PROMPTS = 8;

    /** Allows for the lengths that a format adds to a row. */
    private static final int FRAME_BYTES = 8;

    private final Deque<WantedRow> rows = new ArrayDeque<>();

    void add(WantedRow.Call call) {
        call.rows.forEach(row -> row.queued = true);
        rows.addAll(call.rows);
    }

    /** Rows that come back go first. */
    void putBack(List<WantedRow> returned, long now) {
        for (int i = returned.size() - 1; i >= 0; i--) {
            WantedRow row = returned.get(i);
            if (!row.queued && !row.isOver()) {
                row.queued = true;
                row.queuedMillis = now;
                rows.addFirst(row);
            }
        }
    }

    /** The rows that still need an answer. */
    Collection<WantedRow> waiting() {
        rows.removeIf(WantedRow::isOver);
        return rows;
    }

    /**
     * Takes the first rows that make one piece.
     *
     * @param maxUnits of the piece
     * @param softUnits the same, except that the first row may exceed it
     */
    List<WantedRow> cut(Predicate<WantedRow> allowed, long maxUnits, long softUnits) {
        List<WantedRow> piece = new ArrayList<>();
        int maxRows = Integer.MAX_VALUE;
        long units = 0;
        long bytes = 0;
        for (WantedRow row : rows) {
            PieceFormat format = row.call.format;
            if (row.isOver() || !allowed.test(row) || (!piece.isEmpty() && !format.equals(piece.get(0).call.format))) {
                continue;
            }
            PieceFormat.Sizes sizes = format.sizes();
            int usual = format.unit() == PieceFormat.Unit.TOKEN ? MAX_PROMPTS : MAX_ROWS;
            maxRows = Math.min(Math.min(maxRows, row.pieceRows), Math.min(usual, sizes.maxRows()));
            units += row.input.maxUnits();
            bytes += FRAME_BYTES + Math.max(row.input.input().size(), row.input.answerBytes());
            if (units > maxUnits
                    || (!piece.isEmpty()
                            && (piece.size() >= maxRows || units > softUnits || bytes > sizes.maxBytes()))) {
                break;
            }
            piece.add(row);
        }
        return piece;
    }

    void remove(List<WantedRow> piece) {
        piece.forEach(row -> row.queued = false);
        rows.removeIf(row -> !row.queued);
    }
}
