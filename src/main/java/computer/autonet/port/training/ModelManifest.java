package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.DeclaredModel;
import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a model completely, except for the values of its trainable parameters (SEAM-01). It is small and travels inside the
 * recipe; everything large is a blob named by hash.
 *
 * @param family the {@link ModelFamily#name} that interprets it; a family whose arithmetic changes gets a new name
 * @param settings architecture and optimiser, in the family's own terms
 * @param frozen weights that are never trained, traced or averaged, under names that the family chooses
 * @param preprocessing the files that turn users' data into examples and name the classes; replay never reads them
 * @param parameterCount trainable parameters
 * @param costPerExample multiply-adds of one forward pass over a typical example
 */
public record ModelManifest(
        String family,
        ExampleSchema schema,
        Map<String, String> settings,
        Map<String, BlobRef> frozen,
        Map<String, BlobRef> preprocessing,
        int parameterCount,
        long costPerExample)
        implements ModelDefinition {
    /** The setting that admits weighted examples. A worker that cannot read them does not know it, and refuses the model. */
    public static final String ROW_WEIGHTS = "row_weights";

    private static final int MAGIC = 0x414d4d31;
    /** Names may become file names and appear in terminals. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    public ModelManifest {
        requireName(family);
        settings = sorted(settings);
        frozen = sorted(frozen);
        preprocessing = sorted(preprocessing);
        if (parameterCount < 1 || parameterCount > Parameters.MAX_COUNT || costPerExample < 1) {
            throw invalid("declares " + parameterCount + " parameters and a cost of " + costPerExample);
        }
        if (Stream.concat(frozen.values().stream(), preprocessing.values().stream())
                .anyMatch(blob -> blob.size() < 0)) {
            throw invalid("declares a negative blob size");
        }
    }

    private static <T> Map<String, T> sorted(Map<String, T> entries) {
        entries.keySet().forEach(ModelManifest::requireName);
        return Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw invalid("has a name that is not 1 to 64 letters, digits, dots, hyphens or underscores");
        }
    }

    private static TrainingException invalid(String problem) {
        return TrainingException.recipeInvalid("the model manifest " + problem, "create the model again with train");
    }

    /** The canonical bytes: magic {@code AMM1}, then the components in order, big-endian, maps sorted by key. */
    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(DeclaredModel.MAX_BYTES);
        try {
            putText(out.putInt(MAGIC), family).put(schema.toBytes()).putChar((char) settings.size());
            settings.forEach((name, value) -> putText(putText(out, name), value));
            for (Map<String, BlobRef> blobs : List.of(frozen, preprocessing)) {
                out.putChar((char) blobs.size());
                blobs.forEach((name, blob) ->
                        putText(out, name).put(blob.id().hash().toArray()).putInt(blob.size()));
            }
            out.putInt(parameterCount).putLong(costPerExample);
        } catch (BufferOverflowException e) {
            throw invalid("is larger than " + DeclaredModel.MAX_BYTES + " bytes");
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static ByteBuffer putText(ByteBuffer out, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return out.putChar((char) utf8.length).put(utf8);
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws TrainingException RECIPE_INVALID if the bytes are anything else
     */
    public static ModelManifest parse(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        try {
            if (in.getInt() != MAGIC) {
                throw invalid("does not start with AMM1");
            }
            Supplier<BlobRef> blob = () -> new BlobRef(new BlobId(Hash.of(take(in, Hash.SIZE))), in.getInt());
            var manifest = new ModelManifest(
                    text(in),
                    ExampleSchema.read(in),
                    map(in, () -> text(in)),
                    map(in, blob),
                    map(in, blob),
                    in.getInt(),
                    in.getLong());
            if (!Arrays.equals(manifest.toBytes(), encoded)) {
                throw invalid("is not in canonical form");
            }
            return manifest;
        } catch (BufferUnderflowException e) {
            throw invalid("is truncated");
        }
    }

    private static <T> Map<String, T> map(ByteBuffer in, Supplier<T> value) {
        Map<String, T> entries = new TreeMap<>();
        for (int left = in.getChar(); left > 0; left--) {
            entries.put(text(in), value.get());
        }
        return entries;
    }

    private static String text(ByteBuffer in) {
        return new String(take(in, in.getChar()), StandardCharsets.UTF_8);
    }

    private static byte[] take(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    public BlobId id() {
        return BlobId.of(toBytes());
    }

    /** The same model with other files. */
    public ModelManifest withFiles(Map<String, BlobRef> frozenFiles, Map<String, BlobRef> preprocessingFiles) {
        return new ModelManifest(
                family, schema, settings, frozenFiles, preprocessingFiles, parameterCount, costPerExample);
    }

    /** Whether its examples may have weights. */
    public boolean hasRowWeights() {
        return settings.containsKey(ROW_WEIGHTS);
    }

    /** The same model for examples with or without weights. */
    public ModelManifest withRowWeights(boolean weighted) {
        return weighted ? withSetting(ROW_WEIGHTS, "1") : withoutSetting(ROW_WEIGHTS);
    }

    /** The same model without that setting. */
    public ModelManifest withoutSetting(String name) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.remove(name);
        return new ModelManifest(family, schema, changed, frozen, preprocessing, parameterCount, costPerExample);
    }

    /** The same model with one setting added or replaced. */
    public ModelManifest withSetting(String name, String value) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.put(name, value);
        return new ModelManifest(family, schema, changed, frozen, preprocessing, parameterCount, costPerExample);
    }

    /** The form in which a recipe carries it. */
    public DeclaredModel declared() {
        List<BlobId> blobs = Stream.concat(frozen.values().stream(), preprocessing.values().stream())
                .map(BlobRef::id)
                .toList();
        return new DeclaredModel(Bytes.of(toBytes()), parameterCount, costPerExample, blobs);
    }

    @Override
    public boolean accepts(Examples examples) {
        return examples instanceof EncodedExamples encoded
                && encoded.schema().equals(schema)
                && (hasRowWeights() || !encoded.hasWeights());
    }

    @Override
    public long maxBytes(int count) {
        long weights = hasRowWeights() ? (long) Float.BYTES * count : 0;
        return Math.min(EncodedExamples.MAX_BYTES, EncodedExamples.maxBytes(schema, count) + weights);
    }

    @Override
    public String toString() {
        return family + ": " + schema;
    }
}
