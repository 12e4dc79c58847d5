package computer.autonet.ml.model;

import computer.autonet.base.Tables;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.BlobRef;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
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
        List<byte[]> blobs = new ArrayList<>();
        takeEach(blobs::add);
        return blobs;
    }

    /** Reads one blob at a time, so that a map that loads them on demand never has them all in memory. */
    private void takeEach(Consumer<byte[]> reader) {
        Map<String, byte[]> blobs = unread;
        unread = Map.of();
        new TreeSet<>(blobs.keySet()).forEach(name -> reader.accept(blobs.get(name)));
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
        Set<String> found = new HashSet<>();
        takeEach(blob -> {
            Safetensors file = Safetensors.read(ByteBuffer.wrap(blob));
            for (String name : file.names()) {
                int[] shape = shapes.get(name);
                if (shape == null || !found.add(name)) {
                    throw ModelSettings.invalid("frozen weights have a surplus tensor " + Safetensors.quote(name));
                }
                stored.put(name, file.stored(name, shape));
                if (!undecoded.contains(name)) {
                    loaded.put(name, decode(name));
                }
            }
        });
        for (String name : shapes.keySet()) {
            if (!found.contains(name)) {
                throw ModelSettings.invalid("frozen weights lack tensor " + Safetensors.quote(name));
            }
        }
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
        Map<String, int[]> pending = new LinkedHashMap<>();
        shapes.forEach((name, shape) -> {
            long bytes =
                    pending.values().stream().mapToLong(Safetensors::floatBytes).sum();
            if (bytes > 0 && bytes + Safetensors.floatBytes(shape) > (long) Float.BYTES * VALUES_PER_BLOB) {
                flush(pending, source, blobs);
            }
            pending.put(name, shape);
        });
        flush(pending, source, blobs);
        return blobs;
    }

    private static void flush(Map<String, int[]> pending, Safetensors.Source source, Map<String, byte[]> blobs) {
        blobs.put(
                String.format(Locale.ROOT, "base-%03d.safetensors", blobs.size() + 1),
                Safetensors.writeFrom(pending, source));
        pending.clear();
    }
}
