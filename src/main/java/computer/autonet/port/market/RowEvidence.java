package computer.autonet.port.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.market.RowRoot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One row and its path to the answer's root: all that the jurors of a row's challenge see (MARKET-35). */
public record RowEvidence(RowLeaf leaf, List<Hash> path) {
    public RowEvidence {
        path = List.copyOf(path);
    }

    /** The number of hashes in one byte, the path, and the leaf's bytes. */
    public Bytes toBytes() {
        byte[] contents = leaf.toBytes();
        ByteBuffer out = ByteBuffer.allocate(1 + path.size() * Hash.SIZE + contents.length);
        out.put((byte) path.size());
        path.forEach(hash -> out.put(hash.toArray()));
        return Bytes.of(out.put(contents).array());
    }

    /** Reads untrusted evidence. Empty unless the root has it as this row, counted from 0, of this subject. */
    public static Optional<RowLeaf> open(Bytes evidence, Hash subject, RowRoot rows, int row) {
        return parse(ByteBuffer.wrap(evidence.toArray()))
                .filter(shown -> shown.leaf.subject().equals(subject)
                        && MerkleTree.includes(shown.leaf.hash(), row, rows.count(), shown.path, rows.root()))
                .map(RowEvidence::leaf);
    }

    private static Optional<RowEvidence> parse(ByteBuffer in) {
        try {
            int hashes = Byte.toUnsignedInt(in.get());
            List<Hash> path = Stream.generate(() -> hash(in)).limit(hashes).toList();
            Hash salt = hash(in);
            Hash subject = hash(in);
            boolean inPiece = in.get() == 1;
            Bytes input = Bytes.of(take(in, in.getInt()));
            String code = new String(take(in, in.getInt()), UTF_8);
            var result = new Pieces.Row(code, Bytes.of(take(in, in.remaining())));
            return Optional.of(new RowEvidence(new RowLeaf(subject, salt, inPiece, input, result), path));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Hash hash(ByteBuffer in) {
        return Hash.of(take(in, Hash.SIZE));
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
