package computer.autonet.ml.hub;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.llama.DecoderMemory;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.Quantization;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Reports a lack of disk space for a language model before its weights are downloaded (LLAMA-11).
 *
 * @param heapBytes also the JVM's limit for quantized weights that are not mapped from the cache
 */
record DiskRoom(ModelHub hub, ModelCache cache, ToLongFunction<File> freeBytes, long heapBytes) {
    /** Some file systems report no size. */
    static DiskRoom ofUser(ModelHub hub) {
        return new DiskRoom(
                hub,
                ModelCache.ofUser(),
                folder -> folder.getTotalSpace() == 0 ? Long.MAX_VALUE : folder.getUsableSpace(),
                Runtime.getRuntime().maxMemory());
    }

    /** Throws if the download cannot fit, and warns if the quantized weights cannot be cached afterwards. */
    void check(PretrainedDecoder model, Quantization planned) {
        long missing = model.hubName().isEmpty() ? 0 : missingBytes(model);
        File folder = model.folder().toFile();
        if (missing <= 0) {
            return;
        }
        long free = freeBytes.applyAsLong(folder);
        if (missing > free) {
            throw new DataException(
                    DataException.Reason.FILE_NOT_WRITTEN,
                    "the download of " + model.hubName() + " needs " + (missing >> 20) + " MiB in " + folder + ", and "
                            + (free >> 20) + " are free",
                    "free some space, or set HF_HOME to a folder on another disk");
        }
        if (planned == Quantization.NONE) {
            return;
        }
        long packed = DecoderMemory.quantizedBytes(model.shape(), planned);
        if (!cache.couldHold(packed, model.folder(), missing)) {
            String result = packed < heapBytes
                    ? "so every start will pack them again"
                    : "and they exceed the heap, so the model will not start";
            hub.note("warning: after the download, " + cache.folder() + " has no room for " + (packed >> 20)
                    + " MiB of quantized weights, " + result + "; free some space, raise"
                    + " AUTONET_MODEL_CACHE_GIB, or set XDG_CACHE_HOME to a folder on another disk");
        }
    }

    /** A lower bound, which counts interrupted downloads and the files in Python's cache. */
    private long missingBytes(PretrainedDecoder model) {
        long needed = DecoderMemory.checkpointBytes(model.shape());
        if (size(model.folder().toFile()) >= needed) {
            return 0;
        }
        try {
            // Finding a file links it into the folder.
            Optional<Path> index = hub.localFile(model.hubName(), DecoderCheckpoint.INDEX);
            for (String file : index.map(DecoderCheckpoint::shards).orElse(List.of(ModelHub.WEIGHTS))) {
                var unused = hub.localFile(model.hubName(), file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return needed - size(model.folder().toFile());
    }

    /** Another process may rename its files meanwhile. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(DiskRoom::size).sum();
    }
}
