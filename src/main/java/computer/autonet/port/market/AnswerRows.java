package computer.autonet.port.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.market.RowRoot;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Splits a request and its answer into the leaves that the provider commits to (MARKET-33). */
public final class AnswerRows {
    private AnswerRows() {}

    /**
     * One leaf for each row of a piece. Any other request, and a piece whose answer is malformed, is one leaf.
     *
     * @param seed from which the rows' salts follow
     */
    public static List<RowLeaf> of(Hash subject, Hash seed, Bytes request, Bytes answer) {
        Optional<List<Bytes>> inputs = Pieces.split(request, Pieces.MAX_ROWS);
        return inputs.flatMap(rows -> Pieces.results(answer, rows.size())
                        .map(results -> IntStream.range(0, rows.size())
                                .mapToObj(i -> new RowLeaf(subject, salt(seed, i), true, rows.get(i), results.get(i)))
                                .toList()))
                .orElseGet(() -> List.of(new RowLeaf(subject, salt(seed, 0), false, request, Pieces.Row.of(answer))));
    }

    public static MerkleTree tree(List<RowLeaf> leaves) {
        return MerkleTree.of(leaves.stream().map(RowLeaf::hash).toList());
    }

    public static RowRoot root(MerkleTree tree) {
        return new RowRoot(tree.root(), tree.size());
    }

    /** The salt of a row, counted from 0 in its piece. It reveals neither the seed nor another row's salt. */
    public static Hash salt(Hash seed, int row) {
        return Hash.digest(
                seed.toArray(), ByteBuffer.allocate(Integer.BYTES).putInt(row).array());
    }
}
