package computer.autonet.engine.sync;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import java.nio.ByteBuffer;

/** The key layout of a snapshot store. Only the keys of records are sent to other machines (docs/spec/sync.md). */
public final class SnapshotKeys {
    /** The number of the checkpoint whose states are complete. */
    public static final Bytes COMMITTED = table('m');

    /** The position in the gateway's list of changes. */
    public static final Bytes CURSOR = table('c');

    /** Prefix of one row per process, with its certified head and the location of its state. */
    public static final Bytes HEADS = table('h');

    /** Prefix of the states and the manifest, ordered by the checkpoint at which they were saved. */
    public static final Bytes RECORDS = table('s');

    static final Bytes NEWEST_VALIDATORS = table('l');
    static final Bytes OLDER_VALIDATORS = table('a');
    static final Bytes NUMBER_BY_ID = table('i');
    static final Bytes ID_RING = table('n');

    public static final int PROCESS_BYTES = Integer.BYTES + Hash.SIZE;

    /** Rows are read and sent in chunks of about this size. */
    public static final int CHUNK_BYTES = 256 << 10;

    private SnapshotKeys() {}

    private static Bytes table(char letter) {
        return Bytes.of(new byte[] {(byte) letter});
    }

    /** A key after all those of a table. */
    public static Bytes end(Bytes table) {
        return table((char) (table.at(0) + 1));
    }

    public static Bytes bytes(long number) {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** The number at the start of a value. */
    public static long number(Bytes value) {
        return ByteBuffer.wrap(value.toArray()).getLong();
    }

    /** The key between the records of this checkpoint and those of later ones. */
    public static Bytes recordsAfter(long number) {
        return Bytes.join(RECORDS, bytes(number + 1));
    }

    public static Bytes name(ProcessId process) {
        return Bytes.of(ByteBuffer.allocate(PROCESS_BYTES)
                .putInt(process.kind().number())
                .put(process.hash().toArray())
                .array());
    }

    /** Reads a {@link #name}. */
    public static ProcessId process(ByteBuffer in) {
        int kind = in.getInt();
        return new ProcessId(
                Kind.ofNumber(kind).orElseThrow(() -> new CodecException("there is no kind " + kind)), hash(in));
    }

    public static Hash hash(ByteBuffer in) {
        return Hash.of(take(in, Hash.SIZE).toArray());
    }

    public static Bytes take(ByteBuffer in, int count) {
        byte[] taken = new byte[count];
        in.get(taken);
        return Bytes.of(taken);
    }
}
