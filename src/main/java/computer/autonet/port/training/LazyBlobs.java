package computer.autonet.port.training;

import computer.autonet.support.ProgressMeter;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Blobs by name, in the order of their names, that are produced again at each access. A reader that takes one at a time therefore
 * never holds a whole model. An access may block and may fail. Like an array, this map is equal only to itself.
 */
public final class LazyBlobs extends AbstractMap<String, byte[]> {
    /** Up to this total size, keeping blobs in memory costs less than reading and hashing them again. */
    private static final long MAX_KEPT_BYTES = 128L << 20;

    private final SortedMap<String, Supplier<byte[]>> sources;

    private LazyBlobs(Map<String, Supplier<byte[]>> sources) {
        this.sources = new TreeMap<>(sources);
    }

    /** Each supplier must always give the same bytes. */
    public static LazyBlobs of(Map<String, Supplier<byte[]>> sources) {
        return new LazyBlobs(sources);
    }

    /** Like {@link #of}, but reads the sources at once if {@code blobs}, which describes them, is small. */
    public static Map<String, byte[]> keptIfSmall(Map<String, Supplier<byte[]>> sources, Map<String, BlobRef> blobs) {
        if (suits(blobs)) {
            return of(sources);
        }
        Map<String, byte[]> kept = new TreeMap<>();
        try (var meter = ProgressMeter.start("fetching the weights", BlobRef.totalSize(blobs), ProgressMeter.BYTES)) {
            of(sources).forEach((name, content) -> {
                kept.put(name, content);
                meter.advance(content.length);
            });
        }
        return kept;
    }

    /** Whether these blobs are too large to keep in memory beside the model that is built from them. */
    static boolean suits(Map<String, BlobRef> blobs) {
        return BlobRef.totalSize(blobs) > MAX_KEPT_BYTES;
    }

    @Override
    public byte @Nullable [] get(Object name) {
        Supplier<byte[]> source = sources.get(name);
        return source == null ? null : source.get();
    }

    @Override
    public boolean containsKey(Object name) {
        return sources.containsKey(name);
    }

    @Override
    public Set<String> keySet() {
        return Collections.unmodifiableSet(sources.keySet());
    }

    @Override
    public Set<Entry<String, byte[]>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, byte[]>> iterator() {
                return sources.entrySet().stream()
                        .map(source ->
                                Map.entry(source.getKey(), source.getValue().get()))
                        .iterator();
            }

            @Override
            public int size() {
                return sources.size();
            }
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return sources.keySet().toString();
    }
}
