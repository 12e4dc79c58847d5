package computer.autonet.ml.model;

import computer.autonet.base.Tables;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The frozen tensors of a network, stored as safetensors blobs that are cut between tensors. */
public final class FrozenWeights {
    /** Keeps a blob under 32 MiB, unless one tensor is larger. */
    public static final int VALUES_PER_BLOB = 8_000_000;

    private final Map<String, int[]> shapes = new LinkedHashMap<>();
    private final Map<String, FloatMatrix> loaded = new ConcurrentHashMap<>();
    private final Set<String> undecoded = new HashSet<>();
    private final Map<String, StoredTensor> stored = new ConcurrentHashMap<>();
    private final Map<String, BlobRef> references;
    private Map<String, byte[]> unread;
    private Runnable ownReader = () -> {};

    /** Takes the contents of a manifest's frozen blobs by name, without reading them yet. */
    public FrozenWeights(Map<String, byte[]> blobs) {
        this(new FrozenBlobs(Map.of(), blobs));
    }

    /** The same with the references, which {@link #storedBytes} and {@link #declareReader} need. */
    public FrozenWeights(FrozenBlobs blobs) {
        this.references = blobs.references();
        this.unread = blobs.contents();
    }

    public long storedBytes() {
        return BlobRef.totalSize(references);
    }

    /** Leaves all blobs to a reader of another format. Its result is available after {@link #load}. */
    public <W> Supplier<W> declareReader(Function<FrozenBlobs, W> reader) {
        var result = new AtomicReference<W>();
        ownReader = () -> {
            result.set(reader.apply(new FrozenBlobs(references, unread)));
            unread = Map.of();
        };
        return () -> Objects.requireNonNull(result.get(), "the weights are not loaded");
    }

    /** Removes the blobs, in the order of their names. A family with a format of its own takes them before {@link #load}. */
    public List<byte[]> takeBlobs() {
        Map<String, byte[]> blobs = unread;
        unread = Map.of();
        return new ArrayList<>(new TreeMap<>(blobs).values());
    }

    /** Declares tensors that {@link #load} must find. */
    public void declare(Map<String, int[]> tensors) {
        shapes.putAll(tensors);
    }

    /** Like {@link #declare}, for tensors that stay in their blobs unless {@link #get} asks for them. */
    public void declareStored(Map<String, int[]> tensors) {
        declare(tensors);
        undecoded.addAll(tensors.keySet());
    }

    /** Decodes the blobs, which must hold exactly the declared tensors. */
    public void load() {
        ownReader.run();
        BlobTensors tensors = reader();
        unread = Map.of();
        for (String name : shapes.keySet()) {
            add(name, tensors.take(name));
        }
        tensors.requireEnd();
    }

    /** Instead of {@link #load}: reads no blob, and takes the declared tensors that the caller does not hold in another form. */
    public void loadFrom(Map<String, StoredTensor> tensors) {
        unread = Map.of();
        tensors.forEach(this::add);
    }

    private void add(String name, StoredTensor tensor) {
        stored.put(name, tensor);
        if (!undecoded.contains(name)) {
            loaded.put(name, decode(name));
        }
    }

    /** The declared tensors, in their order. */
    public Map<String, int[]> shapes() {
        return Collections.unmodifiableMap(shapes);
    }

    public Map<String, BlobRef> references() {
        return references;
    }

    /** Whether the blobs are produced at each access, and are not loaded yet. */
    public boolean isLazy() {
        return unread instanceof LazyBlobs;
    }

    /** A new pass over blobs that are not loaded yet. */
    public BlobTensors reader() {
        return new BlobTensors(shapes, unread);
    }

    /** Releases the tensor's blob, unless other tensors stay in it. */
    private FloatMatrix decode(String name) {
        float[] values = Objects.requireNonNull(stored.remove(name), name).values();
        int[] shape = Tables.at(shapes, name);
        int columns = shape[shape.length - 1];
        return new FloatMatrix(values.length / columns, columns, values);
    }

    /** A declared tensor, with its last dimension as columns. Available after {@link #load}. Thread-safe. */
    public FloatMatrix get(String name) {
        return loaded.computeIfAbsent(name, this::decode);
    }

    /** Hands over a tensor of {@link #declareStored} that {@link #get} has not read, and then lacks. Thread-safe. */
    public FloatMatrix remove(String name) {
        return decode(name);
    }

    /** A tensor of {@link #declareStored}. Available after {@link #load}. */
    public StoredTensor stored(String name) {
        return Objects.requireNonNull(stored.get(name), name);
    }

    /** A view of a declared matrix, which stays in its blob until a back end needs it as floats. Thread-safe. */
    public FrozenMatrix view(String name) {
        int[] shape = Tables.at(shapes, name);
        int columns = shape[1];
        return FrozenMatrix.view(shape[0], columns, new FrozenMatrix.PlainRows() {
            @Override
            public void read(int row, float[] target, int offset) {
                StoredTensor tensor = stored.get(name);
                if (tensor == null) {
                    System.arraycopy(get(name).values(), row * columns, target, offset, columns);
                } else {
                    tensor.decode(row * columns, columns, target, offset);
                }
            }

            @Override
            public Optional<FloatMatrix> decoded() {
                return Optional.of(get(name));
            }

            @Override
            public Optional<ByteBuffer> stored() {
                return Optional.ofNullable(stored.get(name))
                        .filter(tensor -> tensor.encoding() == StoredTensor.Encoding.F32)
                        .map(StoredTensor::bytes);
            }
        });
    }

    /** Encodes tensors as blobs by name, asking {@code source} for one tensor at a time. */
    public static Map<String, byte[]> encode(Map<String, int[]> shapes, BiFunction<String, int[], float[]> source) {
        return encodeInParts(
                shapes,
                (name, shape, target) -> target.put(new NamedTensor(name, shape, source.apply(name, shape)).values()));
    }

    /** The same for a source that writes each tensor into its blob. */
    public static Map<String, byte[]> encodeInParts(Map<String, int[]> shapes, Safetensors.Source source) {
        Map<String, byte[]> blobs = new TreeMap<>();
        plan(shapes).forEach((name, tensors) -> blobs.put(name, Safetensors.writeFrom(tensors, source)));
        return blobs;
    }

    /** The same blobs, encoded at each access by a thread-safe source. {@code hashes} spares the first encoding. */
    public static FrozenBlobs encodeLazily(
            Map<String, int[]> shapes, Safetensors.Source source, Optional<DerivedFile> hashes) {
        Map<String, Map<String, int[]>> plan = plan(shapes);
        List<String> names = List.copyOf(plan.keySet());
        return HashedBlobs.of(names, i -> Safetensors.writeFrom(Tables.at(plan, names.get(i)), source), hashes);
    }

    /** The tensors of each blob, in order. */
    private static Map<String, Map<String, int[]>> plan(Map<String, int[]> shapes) {
        Map<String, Map<String, int[]>> blobs = new LinkedHashMap<>();
        Map<String, int[]> last = new LinkedHashMap<>();
        long bytes = 0;
        for (var tensor : shapes.entrySet()) {
            long size = Safetensors.floatBytes(tensor.getValue());
            if (bytes > 0 && bytes + size > (long) Float.BYTES * VALUES_PER_BLOB) {
                blobs.put(blobName(blobs.size()), last);
                last = new LinkedHashMap<>();
                bytes = 0;
            }
            last.put(tensor.getKey(), tensor.getValue());
            bytes += size;
        }
        blobs.put(blobName(blobs.size()), last);
        return blobs;
    }

    private static String blobName(int index) {
        return String.format(Locale.ROOT, "base-%03d.safetensors", index + 1);
    }
}
