package computer.autonet.ml.model;

import computer.autonet.base.Tables;
import computer.autonet.port.training.BlobRef;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The blobs of a model's frozen weights by name. The contents may be produced at each access. */
public record FrozenBlobs(Map<String, BlobRef> references, Map<String, byte[]> contents) {
    /** Hashes the contents. */
    public static FrozenBlobs of(Map<String, byte[]> contents) {
        Map<String, BlobRef> references = List.copyOf(contents.keySet()).parallelStream()
                .collect(Collectors.toMap(name -> name, name -> BlobRef.of(Tables.at(contents, name))));
        return new FrozenBlobs(new TreeMap<>(references), contents);
    }

    /** A supplier for each blob, in a new map. No blob is read before its supplier is called. */
    public Map<String, Supplier<byte[]>> sources() {
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        contents.keySet().forEach(name -> sources.put(name, () -> Tables.at(contents, name)));
        return sources;
    }
}
