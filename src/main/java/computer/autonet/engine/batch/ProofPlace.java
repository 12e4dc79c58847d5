package computer.autonet.engine.batch;

import computer.autonet.port.market.Pieces;

/**
 * Where a run finds the proof of a row's result. It is one number, so that it costs little to carry with each {@link RowResult}.
 *
 * @param reused whether the piece is from the {@link AnswerCache}, and not from the {@link BatchJournal}
 * @param piece its number there
 * @param row the row's index in the piece
 */
record ProofPlace(boolean reused, int piece, int row) {
    static ProofPlace of(long place) {
        long piece = place / Pieces.MAX_ROWS;
        return new ProofPlace(piece % 2 == 1, (int) (piece / 2), (int) (place % Pieces.MAX_ROWS));
    }

    long toLong() {
        return (2L * piece + (reused ? 1 : 0)) * Pieces.MAX_ROWS + row;
    }
}
