package computer.autonet.ml.data.column;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.nio.ByteBuffer;

/** Numbers categories by their hash, so that the members of a federation can count them without sending a spelling (FEDL-02). */
public final class CategoryHash {
    public static final int BUCKETS = 4_096;

    private CategoryHash() {}

    /** Equal numbers and booleans share a bucket, as do words that differ only in case, spacing or a final full stop. */
    public static int bucket(String cell, CellType type, DecimalMark mark) {
        byte[] hash = Hash.digest(CategoryMatcher.fold(CategoryMatcher.key(cell, type, mark)))
                .toArray();
        return ByteBuffer.wrap(hash).getChar() % BUCKETS;
    }

    /** A model lists its buckets as categories. */
    public static int bucketNamed(String category) {
        return Integer.parseInt(category);
    }
}
