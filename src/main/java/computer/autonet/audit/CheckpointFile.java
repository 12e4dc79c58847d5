package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.codec.CertificateCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.port.file.IoFailure;
import computer.autonet.protocol.committee.Certificate;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The file {@code checkpoints} of a project's export: checkpoints and their batches in turn, each after its length (AUDIT-24). */
record CheckpointFile(Path path) {
    static final String NAME = "checkpoints";

    /** Decoding a batch can take twenty times its size. */
    private static final long MAX_RECORD = Runtime.getRuntime().maxMemory() / 24;

    CheckpointFile(ExportFolder folder) {
        this(folder.root().resolve(NAME));
    }

    /** Leaves an empty file. */
    void clear() {
        try {
            Files.write(path, new byte[0]);
        } catch (IOException e) {
            throw ExportException.unwritable(path, e);
        }
    }

    Appender append() {
        try {
            return new Appender(
                    path,
                    new DataOutputStream(
                            new BufferedOutputStream(Files.newOutputStream(path, StandardOpenOption.APPEND))));
        } catch (IOException e) {
            throw ExportException.unwritable(path, e);
        }
    }

    /** Adds checkpoints to the end of the file. */
    record Appender(Path path, DataOutputStream out) implements AutoCloseable {
        /** A lost batch is written as an empty record. */
        void add(Certificate checkpoint, Optional<byte[]> batch) {
            try {
                for (byte[] bytes : List.of(CertificateCodec.encode(checkpoint), batch.orElse(new byte[0]))) {
                    out.writeInt(bytes.length);
                    out.write(bytes);
                }
            } catch (IOException e) {
                throw ExportException.unwritable(path, e);
            }
        }

        @Override
        public void close() {
            try {
                out.close();
            } catch (IOException e) {
                throw ExportException.unwritable(path, e);
            }
        }
    }

    /**
     * Passes each checkpoint and its batch to the visitor, while that returns true.
     *
     * @throws CodecException if the file is damaged, or is not one hash chain
     */
    void read(BiPredicate<Certificate, Optional<byte[]>> visitor) {
        if (Files.notExists(path())) {
            return;
        }
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path())))) {
            Optional<Hash> parent = Optional.empty();
            for (boolean more = true; more && in.available() > 0; ) {
                Certificate checkpoint = CertificateCodec.decode(next(in));
                if (!parent.orElse(checkpoint.parent()).equals(checkpoint.parent())) {
                    throw new CodecException(
                            "checkpoint " + checkpoint.number() + " does not follow the one before it");
                }
                parent = Optional.of(checkpoint.id());
                Optional<byte[]> batch = Optional.of(next(in)).filter(bytes -> bytes.length > 0);
                if (batch.isPresent() && !BlobId.of(batch.get()).equals(checkpoint.batch())) {
                    throw new CodecException(
                            "the batch of checkpoint " + checkpoint.number() + " does not match its hash");
                }
                more = visitor.test(checkpoint, batch);
            }
        } catch (EOFException e) {
            throw new CodecException("the file ends within a record", e);
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, path()).toString(), e);
        }
    }

    private static byte[] next(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_RECORD) {
            throw new CodecException("a record's length is damaged, or too large for this AUTONET_HEAP");
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }
}
