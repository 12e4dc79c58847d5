package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.table.TableRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Carries each record's weight through a shuffle, in four more bytes. Without weights, records keep their bytes and so their order. */
public record WeightedRecords(Optional<ToDoubleFunction<TableRow>> weights) {
    public static final WeightedRecords EQUAL = new WeightedRecords(Optional.empty());

    float weightOf(RawExample example) {
        return weights.isEmpty() ? 1 : (float) weights.get().applyAsDouble(example.row.orElseThrow());
    }

    byte[] pack(RawExample example, byte[] record) {
        return weights.isEmpty() ? record : append(record, weightOf(example));
    }

    static byte[] append(byte[] record, float weight) {
        return ByteBuffer.allocate(record.length + Float.BYTES)
                .put(record)
                .putFloat(weight)
                .array();
    }

    byte[] record(byte[] packed) {
        return weights.isEmpty() ? packed : Arrays.copyOf(packed, packed.length - Float.BYTES);
    }

    float weight(byte[] packed) {
        return weights.isEmpty() ? 1 : ByteBuffer.wrap(packed).getFloat(packed.length - Float.BYTES);
    }
}
