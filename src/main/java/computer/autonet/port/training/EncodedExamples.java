package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.port.environment.Environment;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Preprocessed table rows, images or token sequences with their targets (SEAM-02). Immutable.
 *
 * <p>Format, big-endian: magic {@code AEX2}, the schema, the count (4 bytes), then each example: its target (int32 or float32) and
 * its input (float32 numbers followed by uint16 codes; pixel bytes; or a uint16 length followed by int32 token ids). A row with a text
 * has the first of these and then the last. A task's target is its level less one, and its input is followed by its truth (a uint16
 * length and UTF-8). Tags are a bit each, from the lowest bit of the first byte on, padded with zeros to a multiple of 4 bytes.
 * Unless all weights are 1, the set ends with a float32 weight for each example.
 */
public final class EncodedExamples implements Examples {
    public static final int MAX_COUNT = 1 << 20;
    /** A coordinator holds several sets in memory at once. Larger data sets are split into shards. */
    public static final int MAX_BYTES = 64 << 20;

    /** Of a shard that only its owner's machine trains on (LEARN-17). No worker of a network accepts it. */
    public static final int MAX_LOCAL_BYTES = 2 * MAX_BYTES;

    /** Of a count or an amount, in average labels. It keeps every gradient finite. */
    public static final float MAX_AMOUNT = 1e12f;

    static final int MAGIC = 0x41455832;
    private static final int CHUNK_BYTES = 1 << 18;

    /** Weights average 1, and no table has more rows than this. */
    private static final float MAX_WEIGHT = 1 << 27;
    /** Heap per example for its offset, leaf hash and tree node. */
    private static final int INDEX_MEMORY = 128;

    private final ExampleSchema schema;
    private final ByteBuffer bytes;
    /** Where each example starts, and where the last one ends. */
    private final int[] offsets;
    /** Where the input starts within an example. */
    private final int inputOffset;

    /** Where the category codes start within an example. */
    private final int codesOffset;
    /** Where the text starts within an example. */
    private final int textOffset;

    private volatile @Nullable SortedMap<Hash, Integer> leafIndex;
    private volatile @Nullable BlobId id;

    private EncodedExamples(byte[] encoded) {
        bytes = ByteBuffer.wrap(encoded);
        require(bytes.getInt() == MAGIC, "the bytes do not start with AEX2");
        schema = ExampleSchema.read(bytes);
        Optional<ExampleSchema.Features> row = schema.input().featurePart();
        inputOffset = targetBytes(schema);
        codesOffset = inputOffset
                + Float.BYTES * row.map(ExampleSchema.Features::numeric).orElse(0);
        textOffset = inputOffset + row.map(ExampleSchema.Features::maxBytes).orElse(0);
        int count = bytes.getInt();
        require(count >= 1 && count <= Math.min(MAX_COUNT, bytes.remaining()), count + " examples are out of range");
        offsets = new int[count + 1];
        for (int i = 0; i < count; i++) {
            offsets[i] = bytes.position();
            checkTarget();
            checkInput(schema.input());
            if (schema.hasRewards()) {
                checkTruth();
            }
        }
        offsets[count] = bytes.position();
        if (bytes.remaining() == Float.BYTES * count) {
            checkWeights();
        }
        require(!bytes.hasRemaining(), "bytes follow the last example");
    }

    private void checkWeights() {
        require(schema.hasLabels(), "examples without a label have weights");
        boolean needed = false;
        while (bytes.hasRemaining()) {
            float weight = bytes.getFloat();
            require(weight > 0 && weight <= MAX_WEIGHT, "a weight is out of range");
            needed |= weight != 1;
        }
        require(needed, "weights that are all 1 are spelled out");
    }

    private void checkTarget() {
        if (schema.target() instanceof ExampleSchema.Classes classes) {
            require(Integer.compareUnsigned(bytes.getInt(), classes.count()) < 0, "a label is out of range");
        } else if (schema.hasPreferences()) {
            long excess = bytes.getInt();
            int length = bytes.duplicate().getChar();
            long preferred = length / 2 + excess;
            int limit = schema.input().textPart().orElseThrow().maxLength() / 2;
            require(
                    Math.min(preferred, length - preferred) >= 2 && Math.max(preferred, length - preferred) <= limit,
                    "a sequence of a pair is too short or too long");
        } else if (schema.target() instanceof ExampleSchema.NextToken) {
            int unscored = bytes.getInt();
            require(unscored >= 0 && unscored < bytes.duplicate().getChar() - 1, "a sequence has no token to predict");
        } else if (schema.target() instanceof ExampleSchema.Reward reward) {
            require(Integer.compareUnsigned(bytes.getInt(), reward.levels()) < 0, "a level is out of range");
        } else if (schema.target() instanceof ExampleSchema.Unlabelled) {
            // Any other value would give a copied example a new hash.
            require(bytes.getInt() == 0, "an unlabelled example has a target");
        } else if (schema.target() instanceof ExampleSchema.Tags tags) {
            byte[] bits = new byte[inputOffset];
            bytes.get(bits);
            require(BitSet.valueOf(bits).length() <= tags.count(), "a tag is out of range");
        } else {
            float target = bytes.getFloat();
            require(Float.isFinite(target), "a target is not finite");
            require(
                    !schema.hasLogLink() || (target >= 0 && target <= MAX_AMOUNT),
                    "a count or an amount is out of range");
        }
    }

    private void checkTruth() {
        byte[] truth = new byte[bytes.getChar()];
        require(truth.length <= Environment.MAX_TRUTH_BYTES, "a truth is too long");
        bytes.get(truth);
        require(
                Arrays.equals(truth, new String(truth, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8)),
                "a truth is not UTF-8");
    }

    /** The size of an example's encoded target. */
    public static int targetBytes(ExampleSchema schema) {
        return schema.target() instanceof ExampleSchema.Tags tags ? tags.bytes() : Integer.BYTES;
    }

    private static int maxExampleBytes(ExampleSchema schema) {
        int truth = schema.hasRewards() ? Short.BYTES + Environment.MAX_TRUTH_BYTES : 0;
        return targetBytes(schema) + schema.input().maxBytes() + truth;
    }

    private void checkInput(ExampleSchema.Input input) {
        if (input instanceof ExampleSchema.TextAndFeatures both) {
            checkInput(both.features());
            checkInput(both.text());
        } else if (input instanceof ExampleSchema.Features features) {
            for (int i = 0; i < features.numeric(); i++) {
                require(Float.isFinite(bytes.getFloat()), "a feature is not finite");
            }
            for (int categories : features.categories()) {
                require(bytes.getChar() < categories, "a category code is out of range");
            }
        } else if (input instanceof ExampleSchema.Tokens tokens) {
            int length = bytes.getChar();
            require(length >= 1 && length <= tokens.maxLength(), "a sequence length is out of range");
            for (int i = 0; i < length; i++) {
                require(Integer.compareUnsigned(bytes.getInt(), tokens.vocabulary()) < 0, "a token id is out of range");
            }
        } else {
            require(bytes.remaining() >= schema.input().maxBytes(), "an image is truncated");
            bytes.position(bytes.position() + schema.input().maxBytes());
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw malformed(problem);
        }
    }

    private static TrainingException malformed(String problem) {
        return new TrainingException(TrainingException.Reason.EXAMPLES_MALFORMED, problem, "import the data again");
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws TrainingException if the bytes are anything else
     */
    public static EncodedExamples parse(byte[] encoded) {
        return wrap(encoded.clone());
    }

    /** As {@link #parse}, without a copy. The caller must not change the array afterwards. */
    public static EncodedExamples wrap(byte[] encoded) {
        return wrap(encoded, MAX_BYTES);
    }

    /** As {@link #wrap}, up to {@link #MAX_LOCAL_BYTES}. */
    public static EncodedExamples wrapLocal(byte[] encoded) {
        return wrap(encoded, MAX_LOCAL_BYTES);
    }

    private static EncodedExamples wrap(byte[] encoded, int maxBytes) {
        require(encoded.length <= maxBytes, "the set is larger than " + (maxBytes >> 20) + " MiB");
        try {
            return new EncodedExamples(encoded);
        } catch (BufferUnderflowException e) {
            throw malformed("the set is truncated");
        }
    }

    /** An upper bound on the encoded size of {@code count} examples. */
    public static long maxBytes(ExampleSchema schema, int count) {
        long each = maxExampleBytes(schema);
        return Math.min(MAX_BYTES, 2L * Integer.BYTES + schema.toBytes().length + count * each);
    }

    /** How many examples of this schema always fit in one set. */
    public static int maxCount(ExampleSchema schema) {
        return (int) Math.min(MAX_COUNT, (MAX_BYTES - maxBytes(schema, 0)) / maxExampleBytes(schema));
    }

    public static Builder builder(ExampleSchema schema) {
        return new Builder(schema, MAX_BYTES);
    }

    /** For up to {@link #MAX_LOCAL_BYTES}. */
    public static Builder localBuilder(ExampleSchema schema) {
        return new Builder(schema, MAX_LOCAL_BYTES);
    }

    @Override
    public ExampleSchema schema() {
        return schema;
    }

    @Override
    public int count() {
        return offsets.length - 1;
    }

    /** The class of an example, or its unscored predictions under {@link ExampleSchema.NextToken}. */
    public int label(int index) {
        return bytes.getInt(offsets[index]);
    }

    /** The standardised regression target of an example. */
    public float target(int index) {
        return bytes.getFloat(offsets[index]);
    }

    public boolean hasTag(int index, int tag) {
        return ((bytes.get(offsets[index] + tag / Byte.SIZE) >> (tag % Byte.SIZE)) & 1) != 0;
    }

    public BitSet tags(int index) {
        return BitSet.valueOf(bytes.slice(offsets[index], inputOffset));
    }

    /** Whether any example has a weight other than 1. */
    public boolean hasWeights() {
        return offsets[count()] < bytes.capacity();
    }

    /** The positive factor of an example's loss. */
    public float weight(int index) {
        return hasWeights() ? bytes.getFloat(offsets[count()] + Float.BYTES * index) : 1;
    }

    public float numeric(int index, int feature) {
        return bytes.getFloat(offsets[index] + inputOffset + Float.BYTES * feature);
    }

    /** The code in a categorical column; these columns are numbered from 0. */
    public int category(int index, int column) {
        return bytes.getChar(offsets[index] + codesOffset + Short.BYTES * column);
    }

    /** Writes an image, each value divided by 255, to {@code target} from {@code offset} on. */
    public void copyImage(int index, float[] target, int offset) {
        int start = offsets[index] + inputOffset;
        for (int at = start; at < offsets[index + 1]; at++) {
            target[offset + at - start] = Byte.toUnsignedInt(bytes.get(at)) / 255f;
        }
    }

    public int[] tokens(int index) {
        int start = offsets[index] + textOffset;
        int[] ids = new int[bytes.getChar(start)];
        Arrays.setAll(ids, i -> bytes.getInt(start + Short.BYTES + Integer.BYTES * i));
        return ids;
    }

    /** A task's level, from 1. */
    public int level(int index) {
        return label(index) + 1;
    }

    /** The text against which answers to a task are scored. */
    public String truth(int index) {
        int text = offsets[index] + textOffset;
        int start = text + Short.BYTES + Integer.BYTES * bytes.getChar(text) + Short.BYTES;
        return new String(bytes.array(), start, offsets[index + 1] - start, StandardCharsets.UTF_8);
    }

    @Override
    public EncodedExamples select(int[] indices) {
        Builder selected = builder(schema);
        for (int index : indices) {
            selected.add(this, index);
        }
        return selected.build();
    }

    @Override
    public EncodedExamples canonical() {
        int[] order = leafIndex().values().stream().mapToInt(Integer::intValue).toArray();
        return Arrays.equals(order, IntStream.range(0, count()).toArray()) ? this : select(order);
    }

    @Override
    public Hash root() {
        return MerkleTree.of(leaves().toList()).root();
    }

    @Override
    public Stream<Hash> leaves() {
        return leafIndex().keySet().stream();
    }

    /** A leaf is the hash of the schema followed by the example's bytes, and by its weight unless that is 1. */
    private SortedMap<Hash, Integer> leafIndex() {
        SortedMap<Hash, Integer> index = leafIndex;
        if (index == null) {
            index = new TreeMap<>();
            byte[] leaf = Arrays.copyOf(
                    Hash.digest(schema.toBytes()).toArray(), Hash.SIZE + maxExampleBytes(schema) + Float.BYTES);
            for (int i = 0; i < count(); i++) {
                int length = offsets[i + 1] - offsets[i];
                bytes.get(offsets[i], leaf, Hash.SIZE, length);
                if (weight(i) != 1) {
                    ByteBuffer.wrap(leaf).putFloat(Hash.SIZE + length, weight(i));
                    length += Float.BYTES;
                }
                index.putIfAbsent(MerkleTree.leaf(leaf, 0, Hash.SIZE + length), i);
            }
            leafIndex = index;
        }
        return index;
    }

    @Override
    public byte[] toBytes() {
        byte[] copy = new byte[bytes.capacity()];
        bytes.get(0, copy);
        return copy;
    }

    /** The bytes of {@link #toBytes}, without a copy. */
    public ByteBuffer asBuffer() {
        return bytes.asReadOnlyBuffer().clear();
    }

    @Override
    public BlobId id() {
        BlobId known = id;
        if (known == null) {
            known = BlobId.of(bytes.array());
            id = known;
        }
        return known;
    }

    @Override
    public long memory() {
        return bytes.capacity() + (long) count() * INDEX_MEMORY;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EncodedExamples examples && id().equals(examples.id());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return count() + " examples (" + schema + ")";
    }

    /** Collects examples. A target is a class number or a standardised value; use 0 for inputs that are only predicted. */
    public static final class Builder {
        private final ExampleSchema schema;

        /** In chunks, because a growing array would take three times the size of a large set. */
        private final List<byte[]> chunks = new ArrayList<>();

        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private final byte[] row;
        private final int maxBytes;

        /** Examples beyond its end have weight 1. */
        private float[] weights = {};

        /** Replaces the target of the next example. */
        private byte @Nullable [] nextTarget;

        private int size;
        private int count;

        private Builder(ExampleSchema schema, int maxBytes) {
            this.maxBytes = maxBytes;
            this.schema = schema;
            this.row = new byte[maxExampleBytes(schema)];
        }

        /** Gives the next example these tags; its {@code target} argument is ignored. */
        public Builder withTags(BitSet tags) {
            require(
                    schema.target() instanceof ExampleSchema.Tags known && tags.length() <= known.count(),
                    "tags do not match the schema");
            nextTarget = Arrays.copyOf(tags.toByteArray(), targetBytes(schema));
            return this;
        }

        /** Gives the next example the target of another, whatever its kind; its {@code target} argument is ignored. */
        public Builder withTargetOf(EncodedExamples source, int index) {
            require(source.schema.target().equals(schema.target()), "the sets have different targets");
            nextTarget = new byte[source.inputOffset];
            source.bytes.get(source.offsets[index], nextTarget);
            return this;
        }

        public Builder addFeatures(float[] numeric, int[] codes, float target) {
            require(
                    schema.input() instanceof ExampleSchema.Features features
                            && features.numeric() == numeric.length
                            && features.categories().size() == codes.length,
                    "a row does not match the schema");
            return append(putFeatures(start(target), numeric, codes).position());
        }

        /** Adds a row with a text; {@code codes} has the categories and then the token ids. */
        public Builder addTextAndFeatures(float[] numeric, int[] codes, float target) {
            if (!(schema.input() instanceof ExampleSchema.TextAndFeatures both)
                    || both.features().numeric() != numeric.length
                    || codes.length < both.minCodes()
                    || codes.length > both.maxCodes()) {
                throw malformed("a row does not match the schema");
            }
            int columns = both.features().categories().size();
            ByteBuffer out = putFeatures(start(target), numeric, Arrays.copyOf(codes, columns));
            return append(putTokens(out, Arrays.copyOfRange(codes, columns, codes.length))
                    .position());
        }

        private static ByteBuffer putFeatures(ByteBuffer out, float[] numeric, int[] codes) {
            for (float value : numeric) {
                out.putFloat(value);
            }
            for (int code : codes) {
                require(code == (char) code, "a category code is out of range");
                out.putChar((char) code);
            }
            return out;
        }

        public Builder addImage(byte[] pixels, float target) {
            require(
                    schema.input() instanceof ExampleSchema.Pixels shape && shape.maxBytes() == pixels.length,
                    "an image does not match the schema");
            return append(start(target).put(pixels).position());
        }

        /** Under {@link ExampleSchema.Reward}, adds a task of the first level with an empty truth. */
        public Builder addTokens(int[] ids, float target) {
            if (schema.hasRewards()) {
                return addTask(ids, 1, "");
            }
            require(
                    schema.input() instanceof ExampleSchema.Tokens tokens && ids.length <= tokens.maxLength(),
                    "a sequence does not match the schema");
            return append(putTokens(start(target), ids).position());
        }

        public Builder addTask(int[] prompt, int level, String truth) {
            byte[] utf8 = truth.getBytes(StandardCharsets.UTF_8);
            require(
                    schema.hasRewards()
                            && schema.input() instanceof ExampleSchema.Tokens tokens
                            && prompt.length <= tokens.maxLength()
                            && utf8.length <= Environment.MAX_TRUTH_BYTES,
                    "a task does not match the schema");
            return append(putTokens(ByteBuffer.wrap(row).putInt(level - 1), prompt)
                    .putChar((char) utf8.length)
                    .put(utf8)
                    .position());
        }

        private static ByteBuffer putTokens(ByteBuffer out, int[] ids) {
            out.putChar((char) ids.length);
            Arrays.stream(ids).forEach(out::putInt);
            return out;
        }

        /** Copies one example of another set. */
        public Builder add(EncodedExamples source, int index) {
            require(source.schema.equals(schema), "the sets have different schemas");
            int length = source.offsets[index + 1] - source.offsets[index];
            source.bytes.get(source.offsets[index], row, 0, length);
            return append(length).weigh(source.weight(index));
        }

        /** Sets the weight of the example that was added last. The default is 1. */
        public Builder weigh(float weight) {
            int known = weights.length;
            if (count > known && weight != 1) {
                weights = Arrays.copyOf(weights, 2 * count);
                Arrays.fill(weights, known, weights.length, 1);
            }
            if (count <= weights.length) {
                weights[count - 1] = weight;
            }
            return this;
        }

        private ByteBuffer start(float target) {
            ByteBuffer out = ByteBuffer.wrap(row);
            if (nextTarget != null || schema.hasTags()) {
                out.put(nextTarget != null ? nextTarget : new byte[targetBytes(schema)]);
                nextTarget = null;
                return out;
            }
            return schema.target() instanceof ExampleSchema.Classes
                            || schema.target() instanceof ExampleSchema.NextToken
                    ? out.putInt((int) target)
                    : out.putFloat(target);
        }

        private Builder append(int length) {
            if (count >= MAX_COUNT || size + length > maxBytes) {
                throw malformed("a set holds at most 1,048,576 examples and " + (maxBytes >> 20) + " MiB");
            }
            body.write(row, 0, length);
            size += length;
            if (body.size() >= CHUNK_BYTES) {
                chunks.add(body.toByteArray());
                body.reset();
            }
            count++;
            return this;
        }

        public ExampleSchema schema() {
            return schema;
        }

        public int count() {
            return count;
        }

        /**
         * The examples added so far.
         *
         * @throws TrainingException EXAMPLES_MALFORMED if there is none, or a value is out of range
         */
        public EncodedExamples build() {
            byte[] header = schema.toBytes();
            boolean weighted = IntStream.range(0, weights.length).anyMatch(i -> weights[i] != 1);
            ByteBuffer tail = ByteBuffer.allocate(weighted ? Float.BYTES * count : 0);
            for (int i = 0; tail.hasRemaining(); i++) {
                tail.putFloat(i < weights.length ? weights[i] : 1);
            }
            ByteBuffer all = ByteBuffer.allocate(2 * Integer.BYTES + header.length + size + tail.capacity())
                    .putInt(MAGIC)
                    .put(header)
                    .putInt(count);
            chunks.forEach(all::put);
            return wrap(all.put(body.toByteArray()).put(tail.array()).array(), maxBytes);
        }
    }
}
