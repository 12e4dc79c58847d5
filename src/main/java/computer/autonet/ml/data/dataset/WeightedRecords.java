package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.TableRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Carries each record's weight through a shuffle, in four more bytes. Without weights, records keep their bytes and so their order. */
record WeightedRecords(Optional<ToDoubleFunction<TableRow>> weights) {

    byte[] pack(RawExample example, byte[] record) {
        return weights.map(column -> ByteBuffer.allocate(record.length + Float.BYTES)
                        .put(record)
                        .putFloat((float) column.applyAsDouble(example.row.orElseThrow()))
                        .array())
                .orElse(record);
    }

    byte[] record(byte[] packed) {
        return weights.isEmpty() ? packed : Arrays.copyOf(packed, packed.length - Float.BYTES);
    }

    float weight(byte[] packed) {
        return weights.isEmpty() ? 1 : ByteBuffer.wrap(packed).getFloat(packed.length - Float.BYTES);
    }
}
