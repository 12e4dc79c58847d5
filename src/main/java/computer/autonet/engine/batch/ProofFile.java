package computer.autonet.engine.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.UserError;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the untrusted file beside a bought result, which has every row's answer and its piece's proof (RECEIPT-05). A malformed file
 * gives an {@link IOException}.
 */
public final class ProofFile implements Closeable {
    /** No text starts with its first byte. */
    static final long MAGIC = 0xfe4152435054530aL;

    static final int VERSION = 1;
    static final byte PIECE = 'P';
    static final byte SALT = 'S';
    static final byte ANSWERED = 'A';
    static final byte FAILED = 'F';
    static final byte END = 'E';
    static final long NO_PIECE = 0;
    static final int ROW_HEAD_BYTES = 1 + Long.BYTES + Short.BYTES + Integer.BYTES;
    static final int END_BYTES = 1 + Long.BYTES + Integer.BYTES;
    static final int BUFFER_BYTES = 1 << 16;

    /** Tells which result file the proofs belong to. It finds mistakes, and proves nothing. */
    public record Checksum(long bytes, int crc) {
        public static Checksum of(Path file) throws IOException {
            var crc = new CRC32C();
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            try (FileChannel in = FileChannel.open(file)) {
                while (in.read(buffer.clear()) >= 0) {
                    crc.update(buffer.flip());
                }
                return new Checksum(in.position(), (int) crc.getValue());
            }
        }
    }

    /**
     * One row.
     *
     * @param piece identifies its piece's proof in this file
     * @param index the row's in that piece
     * @param salt the row's, if the file withholds the seed of its piece
     */
    public record Entry(RowResult result, long piece, int index, Optional<Hash> salt) {
        public boolean hasProof() {
            return piece != NO_PIECE;
        }
    }

    private final RandomAccessFile pieces;
    private final DataInputStream in;
    private final Bytes job;
    private final List<byte[]> files = new ArrayList<>();
    private @Nullable PieceProof lastProof;
    private long lastPiece;

    public ProofFile(Path file) throws IOException {
        in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
        try {
            require(in.readLong() == MAGIC, "it is not a file of receipts");
            require(in.readInt() == VERSION, "a later release of Autonet has written it");
            job = Bytes.of(field(in));
            long room = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 4);
            for (long left = in.readLong(); left > 0; left--) {
                try (var packed = new InflaterInputStream(new ByteArrayInputStream(bytes(in, in.readInt(), room)))) {
                    byte[] content = packed.readNBytes((int) room);
                    room -= content.length;
                    require(room > 0, "its model files do not fit in the heap");
                    files.add(content);
                }
            }
            pieces = new RandomAccessFile(file.toFile(), "r");
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Whether it starts like such a file, of any version. */
    public static boolean isOne(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream start = Files.newInputStream(file)) {
            byte[] magic = start.readNBytes(Long.BYTES);
            return magic.length == Long.BYTES && ByteBuffer.wrap(magic).getLong() == MAGIC;
        }
    }

    /** The checksum of the result that a file belongs to; empty if the file is cut off. */
    public static Optional<Checksum> result(Path file) throws IOException {
        try (var end = new RandomAccessFile(file.toFile(), "r")) {
            end.seek(Math.max(0, end.length() - END_BYTES));
            return end.read() == END ? Optional.of(new Checksum(end.readLong(), end.readInt())) : Optional.empty();
        }
    }

    /** The job's description. */
    public Bytes job() {
        return job;
    }

    /** The model's preprocessing files. */
    public List<byte[]> files() {
        return files;
    }

    /** Empty after the last row, and must then not be called again. */
    public Optional<Entry> next() throws IOException {
        byte type = in.readByte();
        if (type == PIECE) {
            field(in);
            type = in.readByte();
        }
        Optional<Hash> salt = Optional.empty();
        if (type == SALT) {
            salt = Optional.of(Hash.of(bytes(in, Hash.SIZE, Hash.SIZE)));
            type = in.readByte();
        }
        if (type == END) {
            return Optional.empty();
        }
        require(type == ANSWERED || type == FAILED, "it is damaged");
        long piece = in.readLong();
        int index = in.readUnsignedShort();
        Bytes output = Bytes.of(field(in));
        Optional<CodedException> error =
                type == FAILED ? Optional.of(new UserError(text(), text(), text())) : Optional.empty();
        return Optional.of(new Entry(new RowResult(output, error), piece, index, salt));
    }

    /** The proof of a row that has one. Nothing in it has been checked, except that it has a leaf for the row. */
    public PieceProof proof(Entry row) throws IOException {
        if (lastProof == null || lastPiece != row.piece) {
            pieces.seek(row.piece);
            try {
                lastProof = PieceProof.parse(Bytes.of(field(pieces)));
            } catch (IllegalArgumentException e) {
                throw new IOException("it is damaged", e);
            }
            lastPiece = row.piece;
        }
        require(row.index < lastProof.size(), "it is damaged");
        return lastProof;
    }

    private String text() throws IOException {
        return new String(field(in), UTF_8);
    }

    private static byte[] field(DataInput from) throws IOException {
        return bytes(from, from.readInt(), Pieces.MAX_BYTES);
    }

    private static byte[] bytes(DataInput from, int size, long limit) throws IOException {
        require(size >= 0 && size <= limit, "it is damaged");
        byte[] bytes = new byte[size];
        from.readFully(bytes);
        return bytes;
    }

    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException(problem);
        }
    }

    /** Words the failure of any method here. */
    public static UserError failure(Path file, IOException cause) {
        return new UserError(
                "RECEIPT_INVALID",
                file + " cannot be read: "
                        + (cause instanceof EOFException ? "it is cut off" : IoFailure.reason(cause)),
                "use the file that infer wrote, with that release or a later one",
                cause);
    }

    @Override
    public void close() throws IOException {
        try (in) {
            pieces.close();
        }
    }
}
