package computer.autonet.engine.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes and reads the fields of the records in a job's own files. */
final class RecordBytes {
    private ByteBuffer out = ByteBuffer.allocate(128);

    RecordBytes put(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    RecordBytes put(Bytes bytes) {
        bytes.writeTo(room(Integer.BYTES + bytes.size()).putInt(bytes.size()));
        return this;
    }

    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(Math.max(2 * out.capacity(), out.position() + bytes))
                    .put(out.flip());
        }
        return out;
    }

    RecordBytes put(String text) {
        return put(Bytes.of(text.getBytes(UTF_8)));
    }

    byte[] toArray() {
        return Arrays.copyOf(out.array(), out.position());
    }

    static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    static String text(ByteBuffer in) {
        return new String(bytes(in), UTF_8);
    }

    static Hash hash(ByteBuffer in) {
        return Hash.of(bytes(in));
    }

    static UserError failure(Path file, IOException cause) {
        IoFailure failure = IoFailure.of(cause, file);
        return new UserError("FILE_NOT_WRITTEN", file + ": " + failure.cause(), failure.remedy(), cause);
    }
}
