package computer.autonet.client.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowLeaf;

/**
 * What proves each row of an answer, given the row's input and result (MARKET-33).
 *
 * @param command the provider's signed message, which {@link SignedAnswer#verify} reads
 * @param seed gives every row's salt, so it must not be part of one row's proof. It decrypts nothing
 * @param inPiece false if the request is one leaf as a whole
 * @param tree has the root that the provider signed
 */
public record CommittedRows(Bytes command, Hash subject, Hash seed, boolean inPiece, MerkleTree tree) {
    /** The leaf of a row, counted from 0. It is in the tree only if input and result are that row's. */
    public RowLeaf leaf(int row, Bytes input, Pieces.Row result) {
        return new RowLeaf(subject, AnswerRows.salt(seed, row), inPiece, input, result);
    }
}
