package computer.autonet.ml.model;

import computer.autonet.port.training.BlobRef;
import java.util.Map;
import java.util.TreeMap;

/** The blobs of a model's frozen weights by name. The contents may be produced at each access. */
public record FrozenBlobs(Map<String, BlobRef> references, Map<String, byte[]> contents) {
    /** Hashes the contents. */
    public static FrozenBlobs of(Map<String, byte[]> contents) {
        Map<String, BlobRef> references = new TreeMap<>();
        contents.forEach((name, content) -> references.put(name, BlobRef.of(content)));
        return new FrozenBlobs(references, contents);
    }
}
