package computer.autonet.toy.calculator;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Event;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The stack after a program, as 8 bytes for each number.
 *
 * @param read blobs that the program used
 */
record Ran(Bytes stack, List<BlobId> read) implements Event {
    Bytes body() {
        ByteBuffer body = ByteBuffer.allocate(1 + read.size() * Hash.SIZE + stack.size());
        body.put((byte) read.size());
        read.forEach(blob -> body.put(blob.hash().toArray()));
        return Bytes.of(body.put(stack.toArray()).array());
    }

    static Ran read(Bytes body) {
        ByteBuffer in = ByteBuffer.wrap(body.toArray());
        List<BlobId> read = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            read.add(new BlobId(Hash.of(take(in, Hash.SIZE))));
        }
        return new Ran(Bytes.of(take(in, in.remaining())), read);
    }

    private static byte[] take(ByteBuffer in, int size) {
        byte[] bytes = new byte[size];
        in.get(bytes);
        return bytes;
    }
}
