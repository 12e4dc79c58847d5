package computer.autonet.protocol.market;

import computer.autonet.base.BlobId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A deterministic function that a market sells (MARKET-18). The rules never read its blobs.
 *
 * @param files the blobs that the description names, such as weights, so that nodes keep them
 * @param name what the market's founder calls the model; no part of the function (MARKET-40)
 */
public record SoldFunction(BlobId description, List<BlobId> files, Optional<ModelName> name) {
    /** The round that offers and requests name, since a function has only one version. */
    public static final int ROUND = 1;

    /** The terms are part of every read of a market. */
    static final int MAX_FILES = 1_024;

    public SoldFunction {
        files = List.copyOf(files);
    }

    /** Sorts the files, so that equal functions have equal terms. */
    public static SoldFunction of(BlobId description, Collection<BlobId> files) {
        return new SoldFunction(description, files.stream().distinct().sorted().toList(), Optional.empty());
    }

    public SoldFunction named(Optional<ModelName> claim) {
        return new SoldFunction(description, files, claim);
    }

    /** The description and the files. */
    public List<BlobId> blobs() {
        return Stream.concat(Stream.of(description), files.stream()).toList();
    }
}
