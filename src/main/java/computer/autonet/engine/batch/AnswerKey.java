package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** The hash of a function and an input. Its first half names the answer, and its second half encrypts it. */
record AnswerKey(Hash hash) {
    static final int ID_BYTES = 16;

    /** The half that may be stored. */
    record Name(long high, long low) {
        static Name read(ByteBuffer in) {
            return new Name(in.getLong(), in.getLong());
        }

        void write(ByteBuffer out) {
            out.putLong(high).putLong(low);
        }
    }

    Name name() {
        return Name.read(ByteBuffer.wrap(hash.toArray()));
    }

    SecretKey secret() {
        return new SecretKeySpec(Arrays.copyOfRange(hash.toArray(), ID_BYTES, Hash.SIZE), "AES");
    }
}
