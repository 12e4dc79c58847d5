package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MerklePrefixTest {
    @Test
    void aTreeFindsEachOfItsEarlierRootsAndNoOther() {
        List<Hash> leaves =
                IntStream.range(0, 37).mapToObj(i -> Hash.digest("leaf " + i)).toList();
        for (int size = 0; size <= leaves.size(); size++) {
            assertThat(MerkleTree.of(leaves)
                            .prefixWithRoot(
                                    MerkleTree.of(leaves.subList(0, size)).root()))
                    .map(MerkleTree::size)
                    .contains(size);
        }
        assertThat(MerkleTree.of(leaves).prefixWithRoot(leaves.get(1))).isEmpty();
    }
}
