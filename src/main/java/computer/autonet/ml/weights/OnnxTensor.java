package computer.autonet.ml.weights;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.Stream;

/** A constant of an ONNX file. It is validated when it is read, and decoded to floats on demand (ONNX-01). */
public record OnnxTensor(String name, ElementType type, int[] shape, ByteBuffer data) {
    public static final int MAX_RANK = 8;
    public static final int MAX_SIZE = 1 << 28;

    /** The supported element types, with their codes in onnx.proto. */
    public enum ElementType {
        FLOAT(1, 4),
        INT32(6, 4),
        INT64(7, 8),
        BOOL(9, 1),
        DOUBLE(11, 8);

        final int code;
        private final int bytes;

        ElementType(int code, int bytes) {
            this.code = code;
            this.bytes = bytes;
        }

        /** The type with that code; the error for any other names {@code user}. */
        public static ElementType of(long code, String user) {
            return Stream.of(values())
                    .filter(type -> type.code == code)
                    .findFirst()
                    .orElseThrow(() -> OnnxFile.invalid(
                            "has the unsupported element type " + code + " in " + user,
                            "export the model in float32, without quantization"));
        }

        public boolean isIntegral() {
            return this != FLOAT && this != DOUBLE;
        }
    }

    static OnnxTensor read(ProtoFields tensor) throws IOException {
        String name = tensor.text(8);
        String label = "tensor " + Safetensors.quote(name);
        if (tensor.isTruncated()) {
            throw OnnxFile.damaged("is truncated in " + label);
        }
        if (tensor.has(13) || tensor.integer(14) != 0) {
            throw OnnxFile.invalid(
                    "keeps " + label + " in another file (external data)", "export with external_data=False");
        }
        ElementType type = ElementType.of(tensor.integer(2), label);
        int[] shape = checkedShape(tensor.integers(1), label);
        if (type.isIntegral() && !tensor.has(9)) {
            return ofIntegers(name, shape, tensor.integers(type == ElementType.INT64 ? 7 : 5, MAX_SIZE));
        }
        int typedField = type == ElementType.FLOAT ? 4 : 10;
        return new OnnxTensor(name, type, shape, tensor.payload(tensor.has(9) ? 9 : typedField)).validated();
    }

    static OnnxTensor ofIntegers(String name, int[] shape, long... values) {
        ByteBuffer data = ByteBuffer.allocate(Long.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        data.asLongBuffer().put(values);
        return new OnnxTensor(name, ElementType.INT64, shape, data).validated();
    }

    /** Refuses a shape unless the product of any of its dimensions is within the limit. */
    public static int[] checkedShape(long[] shape, String user) {
        double size = Arrays.stream(shape)
                .mapToDouble(length -> Math.max(1.0, (double) length))
                .reduce(1, (a, b) -> a * b);
        if (shape.length > MAX_RANK || size > MAX_SIZE || Arrays.stream(shape).anyMatch(length -> length < 0)) {
            throw OnnxFile.invalid(
                    "has " + (shape.length > MAX_RANK ? shape.length + " axes" : "the shape " + Arrays.toString(shape))
                            + " in " + user,
                    "keep each tensor within " + MAX_RANK + " axes and " + MAX_SIZE + " values");
        }
        return Arrays.stream(shape).mapToInt(Math::toIntExact).toArray();
    }

    OnnxTensor validated() {
        int size = size();
        if (data.limit() != (long) size * type.bytes) {
            throw OnnxFile.damaged("has " + data.limit() + " bytes for tensor " + Safetensors.quote(name) + " of shape "
                    + Arrays.toString(shape));
        }
        for (int i = 0; i < size; i++) {
            if (Float.isNaN(get(i))) {
                throw OnnxFile.damaged("has a NaN in tensor " + Safetensors.quote(name));
            }
        }
        return this;
    }

    public int size() {
        return Arrays.stream(shape).reduce(1, Math::multiplyExact);
    }

    public float get(int index) {
        return switch (type) {
            case FLOAT -> data.getFloat(index * Float.BYTES);
            case DOUBLE -> (float) data.getDouble(index * Double.BYTES);
            case INT32 -> (float) data.getInt(index * Integer.BYTES);
            case INT64 -> (float) data.getLong(index * Long.BYTES);
            case BOOL -> data.get(index) == 0 ? 0 : 1;
        };
    }

    public float[] values() {
        float[] values = new float[size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = get(i);
        }
        return values;
    }
}
