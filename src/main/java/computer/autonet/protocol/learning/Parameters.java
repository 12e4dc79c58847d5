package computer.autonet.protocol.learning;

import computer.autonet.base.BlobId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** All trainable numbers of a model as one immutable run of finite float32, with one byte form (LEARN-01). */
public final class Parameters {
    /** 256 MiB as bytes; keeps a hostile header from reserving more. */
    public static final int MAX_COUNT = 1 << 26;

    /** No model multiplies so many of them that the product leaves the range of a float. */
    private static final float LARGEST_TRAINABLE = 1e4f;

    private static final VectorHeader HEADER = new VectorHeader("ATNP", "a parameter file", Parameters::size);

    /** How many bytes so many values have, encoded. */
    public static long size(int count) {
        return VectorHeader.BYTES + 4L * count;
    }

    private final float[] values;

    /** A round asks for it many times. */
    private volatile @Nullable BlobId id;

    private Parameters(float[] values) {
        this.values = values;
    }

    /**
     * Copies the values.
     *
     * @throws MalformedParameters if there are too many or one is not finite
     */
    public static Parameters of(float... values) {
        return owning(values.clone());
    }

    /** Takes the array as its own: the caller gives it up. */
    static Parameters owning(float[] values) {
        if (values.length > MAX_COUNT) {
            throw new MalformedParameters(
                    MalformedParameters.Reason.TOO_MANY, values.length + " parameters, at most " + MAX_COUNT);
        }
        for (int i = 0; i < values.length; i++) {
            if (!Float.isFinite(values[i])) {
                throw new MalformedParameters(
                        MalformedParameters.Reason.NOT_FINITE,
                        "parameter " + i + " is " + values[i] + "; train with a smaller learning rate");
            }
        }
        return new Parameters(values);
    }

    /**
     * Parses the canonical bytes. Every value that decodes encodes to the same bytes again.
     *
     * @throws MalformedParameters if they are not exactly of that form
     */
    public static Parameters decode(byte[] bytes) {
        float[] values = new float[HEADER.count(bytes)];
        VectorHeader.body(bytes).asFloatBuffer().get(values);
        return owning(values);
    }

    /**
     * Some of a model's values, as they stand in its bytes.
     *
     * @throws MalformedParameters if one is not finite, or the last one is cut off
     */
    public static Parameters ofValues(byte[] bytes) {
        if (bytes.length % Float.BYTES != 0) {
            throw new MalformedParameters(
                    MalformedParameters.Reason.LENGTH, bytes.length + " bytes, which is no number of values");
        }
        float[] values = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
        return owning(values);
    }

    public byte[] encode() {
        byte[] out = HEADER.allocate(values.length);
        VectorHeader.body(out).asFloatBuffer().put(values);
        return out;
    }

    /** The id of the canonical bytes: what a certificate names. */
    public BlobId id() {
        BlobId known = id;
        if (known == null) {
            known = BlobId.of(encode());
            id = known;
        }
        return known;
    }

    /** WORK-21: whether none is so large that a training from here may overflow. An average of such models is one, too. */
    public boolean isTrainable() {
        for (float value : values) {
            if (Math.abs(value) > LARGEST_TRAINABLE) {
                return false;
            }
        }
        return true;
    }

    /** The nearest value that {@link #isTrainable} allows. */
    static float clamped(double value) {
        return (float) Math.max(-LARGEST_TRAINABLE, Math.min(LARGEST_TRAINABLE, value));
    }

    public int count() {
        return values.length;
    }

    void requireCount(int count) {
        if (count != values.length) {
            throw new MalformedParameters(
                    MalformedParameters.Reason.LENGTH,
                    count + " parameters, and the model has " + values.length + "; train the recipe's model");
        }
    }

    public float at(int index) {
        return values[index];
    }

    /** A copy that the caller may change. */
    public float[] toArray() {
        return values.clone();
    }

    /** These parameters and a part of a step, rounded to binary32 once; what is beyond its range becomes its end. */
    public Parameters moved(double[] step, int parts) {
        return moved(i -> step[i] / parts);
    }

    Parameters moved(IntToDoubleFunction step) {
        float[] moved = new float[values.length];
        for (int i = 0; i < moved.length; i++) {
            double value = values[i] + step.applyAsDouble(i);
            moved[i] = (float) Math.max(-Float.MAX_VALUE, Math.min(Float.MAX_VALUE, value));
        }
        return owning(moved);
    }

    /** Equal bits; so 0.0 and -0.0 differ. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Parameters p && Arrays.equals(values, p.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return values.length + " parameters";
    }
}
