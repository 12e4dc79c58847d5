package computer.autonet.toy.postbox;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.process.Act;

/** Signed by anyone: a data item, of which the data is kept. */
record Post(DataItem item) implements Act {
    static Post read(Bytes raw) {
        if (DataItem.decode(raw.toArray()) instanceof DataItem item) {
            return new Post(item);
        }
        throw new IllegalArgumentException("these bytes are no data item");
    }
}
