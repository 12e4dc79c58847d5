package computer.autonet.adapter.journal;

import computer.autonet.base.Bytes;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * A position in a journal's index of changes.
 *
 * @param origin a random number, replaced whenever the index may have missed a write
 * @param stamp a time, in the unit of that index
 */
record ChangeCursor(long origin, long stamp) {
    static long newOrigin() {
        return new SecureRandom().nextLong();
    }

    static Optional<ChangeCursor> parse(Bytes cursor) {
        ByteBuffer in = ByteBuffer.wrap(cursor.toArray());
        return cursor.size() == 2 * Long.BYTES
                ? Optional.of(new ChangeCursor(in.getLong(), in.getLong()))
                : Optional.empty();
    }

    Bytes bytes() {
        return Bytes.of(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(origin)
                .putLong(stamp)
                .array());
    }
}
