package computer.autonet.ml.data.dataset.advice;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** A row in a sample of {@link SplitProbe}. Samples keep the lowest hashes, so the order of a file does not decide them. */
final class ProbeRow {
    final float label;
    final float[] inputs;

    /** Equal for the rows that a random split keeps on one side. */
    final long inputHash;

    final long hash;

    ProbeRow(RecordLayout layout, ByteBuffer record) {
        label = layout.label(record);
        inputs = new float[layout.inputs().size()];
        long mixed = 0;
        for (int i = 0; i < inputs.length; i++) {
            inputs[i] = layout.inputs().get(i).read(record);
            mixed = mix(mixed + Float.floatToIntBits(inputs[i]));
        }
        inputHash = mixed;
        hash = mix(mixed + Float.floatToIntBits(label));
    }

    /** A hash that is never negative. */
    static long mix(long value) {
        return new SplittableRandom(value).nextLong() >>> 1;
    }
}
