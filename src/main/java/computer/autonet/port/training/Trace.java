package computer.autonet.port.training;

import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.util.List;

/**
 * The Merkle commitment to a training run (TRAIN-06): the roots of its {@link TrainingPoint}s from start to end. Each
 * can be proved against {@link #root}.
 */
public record Trace(List<Hash> points) {
    public Trace {
        points = List.copyOf(points);
    }

    public Hash root() {
        return MerkleTree.of(points.stream()
                        .map(point -> MerkleTree.leaf(point.toArray()))
                        .toList())
                .root();
    }
}
