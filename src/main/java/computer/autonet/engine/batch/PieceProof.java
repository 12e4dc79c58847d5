package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.client.market.CommittedRows;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowLeaf;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * What proves each row of a bought piece, in the form that the journal, the cache and a {@link ProofFile} store (RECEIPT-05). It has
 * no input, and nothing that decrypts the piece.
 *
 * @param command the provider's signed message
 * @param saltSeed gives each row's salt
 * @param leaves the hash of each row
 * @param rowSeeds each row's sampling seed, because equal rows may differ in one that has no effect; empty if they have none
 */
public record PieceProof(Bytes command, Hash subject, Hash saltSeed, Bytes leaves, Bytes rowSeeds) {
    public static PieceProof of(CommittedRows rows) {
        ByteBuffer leaves = ByteBuffer.allocate(Hash.SIZE * rows.tree().size());
        rows.tree().leaves().forEach(leaf -> leaves.put(leaf.toArray()));
        return new PieceProof(rows.command(), rows.subject(), rows.seed(), Bytes.of(leaves.array()), Bytes.EMPTY);
    }

    /** Throws {@link IllegalArgumentException} for malformed bytes. */
    static PieceProof parse(Bytes stored) {
        var in = ByteBuffer.wrap(stored.toArray());
        return new PieceProof(
                field(in), Hash.of(field(in).toArray()), Hash.of(field(in).toArray()), field(in), field(in));
    }

    private static Bytes field(ByteBuffer in) {
        int size = in.remaining() < Integer.BYTES ? -1 : in.getInt(in.position());
        if (size < 0 || size > in.remaining() - Integer.BYTES) {
            throw new IllegalArgumentException("a field is longer than its proof");
        }
        return Bytes.of(RecordBytes.bytes(in));
    }

    Bytes toBytes() {
        return Bytes.of(new RecordBytes()
                .put(command)
                .put(subject.bytes())
                .put(saltSeed.bytes())
                .put(leaves)
                .put(rowSeeds)
                .toArray());
    }

    /** Adds the seeds of the rows that were sent. */
    PieceProof withSeeds(RowIdentity identity, RowSpool rows, RowRange range) {
        return identity.seed()
                .map(seed -> {
                    var seeds = new RecordBytes();
                    rows.iterator(range).forEachRemaining(row -> seeds.put(seed.applyAsLong(row.input())));
                    return new PieceProof(command, subject, saltSeed, leaves, Bytes.of(seeds.toArray()));
                })
                .orElse(this);
    }

    public int size() {
        return leaves.size() / Hash.SIZE;
    }

    public Hash leafHash(int row) {
        return Hash.of(slice(leaves, row, Hash.SIZE));
    }

    public OptionalLong rowSeed(int row) {
        return rowSeeds.size() < (row + 1) * Long.BYTES
                ? OptionalLong.empty()
                : OptionalLong.of(
                        ByteBuffer.wrap(slice(rowSeeds, row, Long.BYTES)).getLong());
    }

    private static byte[] slice(Bytes all, int index, int size) {
        byte[] part = new byte[size];
        for (int i = 0; i < size; i++) {
            part[i] = all.at(index * size + i);
        }
        return part;
    }

    /** With the seed of the salts and the leaves' hashes, a reader could test a guess of any row of the piece. */
    PieceProof withoutSaltSeed() {
        return new PieceProof(command, subject, Hash.of(new byte[Hash.SIZE]), leaves, rowSeeds);
    }

    /** It has {@link #leafHash} only if input and result are that row's. */
    public RowLeaf leaf(ProofFile.Entry row, Bytes input, Pieces.Row result) {
        Hash salt = row.salt().orElseGet(() -> AnswerRows.salt(saltSeed, row.index()));
        return new RowLeaf(subject, salt, true, input, result);
    }

    public MerkleTree tree() {
        return MerkleTree.of(IntStream.range(0, size()).mapToObj(this::leafHash).toList());
    }
}
