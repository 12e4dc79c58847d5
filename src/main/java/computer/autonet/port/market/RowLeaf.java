package computer.autonet.port.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One row as its provider commits to it (MARKET-33).
 *
 * @param subject what computed it: a function's id, or a hash of a project and round
 * @param salt hides the row from those who know only the leaf's hash
 * @param inPiece false if the input is a whole request, and the result has its whole answer
 * @param input with any settings and seed
 */
public record RowLeaf(Hash subject, Hash salt, boolean inPiece, Bytes input, Pieces.Row result) {
    /** The salt, the subject, 1 for a row of a piece or else 0, the input and the error code each after its length, and the output. */
    public byte[] toBytes() {
        byte[] code = result.code().getBytes(UTF_8);
        ByteBuffer out = ByteBuffer.allocate(2 * Hash.SIZE
                        + 1
                        + 2 * Integer.BYTES
                        + input.size()
                        + code.length
                        + result.bytes().size())
                .put(salt.toArray())
                .put(subject.toArray())
                .put((byte) (inPiece ? 1 : 0))
                .putInt(input.size());
        input.writeTo(out).putInt(code.length).put(code);
        return result.bytes().writeTo(out).array();
    }

    public Hash hash() {
        return MerkleTree.leaf(toBytes());
    }

    /** A request for this row alone. */
    public Bytes request() {
        return inPiece ? Pieces.request(List.of(input)) : input;
    }

    /** The answer to {@link #request} that this leaf claims. */
    public Bytes answer() {
        return inPiece ? Pieces.answer(List.of(result)) : result.bytes();
    }

    /**
     * Computes this row alone, on the CPU. The leaf is true if the output has the bytes of {@link #answer}.
     *
     * @throws MarketModel.InvalidRequestException as {@link MarketModel#answer} does
     */
    public MarketModel.Output recompute(MarketModel model, int maxUnits, BooleanSupplier cancelled) {
        return model.recompute(request(), maxUnits, answer(), cancelled);
    }
}
