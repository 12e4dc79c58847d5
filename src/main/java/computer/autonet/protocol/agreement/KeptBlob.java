package computer.autonet.protocol.agreement;

import computer.autonet.base.Hash;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A blob that is kept as shards.
 *
 * @param manifest the root over its shards (STOR-04)
 * @param chunks of each shard (STOR-03)
 * @param shards which of them is at each place, since nodes do not have the same one of each blob; empty where place {@code i} has shard
 *     {@code i}
 */
public record KeptBlob(Hash manifest, long chunks, List<Integer> shards) {
    public KeptBlob {
        shards = List.copyOf(shards);
    }

    /** AGREE-09: the one that whoever takes a place keeps. */
    public int shardAt(int place) {
        return shards.isEmpty() ? place : shards.get(place);
    }

    /** Whether each place has a shard of its own. */
    boolean fills(int places) {
        return shards.isEmpty()
                || shards.stream()
                        .sorted()
                        .toList()
                        .equals(IntStream.range(0, places).boxed().toList());
    }
}
