package computer.autonet.ml.model;

import computer.autonet.base.Tables;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads tensors from safetensors blobs. It opens the blobs in the order of their names, only as far as needed, and keeps no tensor that was taken. */
public final class BlobTensors {
    private final Map<String, int[]> shapes;
    private final Map<String, byte[]> blobs;
    private final Iterator<String> unread;
    private final Set<String> found = new HashSet<>();
    private final Map<String, StoredTensor> waiting = new HashMap<>();

    /** The blobs must hold exactly the tensors of {@code shapes}; RECIPE_INVALID is thrown otherwise. */
    BlobTensors(Map<String, int[]> shapes, Map<String, byte[]> blobs) {
        this.shapes = shapes;
        this.blobs = blobs;
        this.unread = new TreeSet<>(blobs.keySet()).iterator();
    }

    /** Each tensor can be taken once. */
    public StoredTensor take(String name) {
        while (!waiting.containsKey(name) && unread.hasNext()) {
            readBlob();
        }
        StoredTensor tensor = waiting.remove(name);
        if (tensor == null) {
            throw ModelSettings.invalid("frozen weights lack tensor " + Safetensors.quote(name));
        }
        return tensor;
    }

    /** Checks the blobs that no tensor was taken from. */
    public void requireEnd() {
        while (unread.hasNext()) {
            readBlob();
        }
    }

    private void readBlob() {
        Safetensors file = Safetensors.read(ByteBuffer.wrap(Tables.at(blobs, unread.next())));
        for (String name : file.names()) {
            int[] shape = shapes.get(name);
            if (shape == null || !found.add(name)) {
                throw ModelSettings.invalid("frozen weights have a surplus tensor " + Safetensors.quote(name));
            }
            waiting.put(name, file.stored(name, shape));
        }
    }
}
