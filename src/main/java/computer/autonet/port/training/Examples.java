package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** An immutable, non-empty list of examples with exactly one encoding: a training set, a shard or a held-out set. */
public sealed interface Examples permits GreyImages, EncodedExamples {
    /**
     * Reads either format, and checks every value against the set's own schema.
     *
     * @throws TrainingException if the bytes are malformed
     */
    static Examples parse(byte[] encoded) {
        return encoded.length >= Integer.BYTES && ByteBuffer.wrap(encoded).getInt() == EncodedExamples.MAGIC
                ? EncodedExamples.parse(encoded)
                : GreyImages.parse(encoded);
    }

    ExampleSchema schema();

    int count();

    /** The chosen examples in the given order; one may be chosen more than once. */
    Examples select(int[] indices);

    /** TRAIN-11: the distinct examples, sorted by their leaf hashes. */
    Examples canonical();

    /** TRAIN-11: the leaf hashes of {@link #canonical}. */
    Stream<Hash> leaves();

    /** TRAIN-11: the Merkle root over {@link #leaves}. */
    Hash root();

    byte[] toBytes();

    /** The hash of {@link #toBytes}. */
    BlobId id();

    /** Approximate heap use in bytes, once the leaves are hashed. */
    long memory();
}
