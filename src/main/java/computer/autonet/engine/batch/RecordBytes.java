package computer.autonet.engine.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.UserError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Writes and reads the fields of the records in a job's own files. */
final class RecordBytes {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    RecordBytes put(long number) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return this;
    }

    RecordBytes put(Bytes bytes) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.size()).array());
        out.writeBytes(bytes.toArray());
        return this;
    }

    RecordBytes put(String text) {
        return put(Bytes.of(text.getBytes(UTF_8)));
    }

    byte[] toArray() {
        return out.toByteArray();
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
