package computer.autonet.protocol.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WithdrawalFrontierTest {
    private static Hash leaf(long index) {
        return Hash.digest("leaf " + index);
    }

    @Test
    void everyPrefixHasTheRootOfTheWholeTreeFromEveryFrontier() {
        for (long count = 0; count <= 33; count++) {
            Hash root = MerkleTree.of(LongStream.range(0, count)
                            .mapToObj(WithdrawalFrontierTest::leaf)
                            .toList())
                    .root();
            for (long from = 0; from <= 33; from++) {
                WithdrawalFrontier frontier = WithdrawalFrontier.EMPTY.at(from, WithdrawalFrontierTest::leaf);
                assertThat(frontier.at(count, WithdrawalFrontierTest::leaf).root())
                        .as("from %s to %s", from, count)
                        .isEqualTo(root);
            }
        }
    }

    @Test
    void onlyNewLeavesAreRead() {
        WithdrawalFrontier frontier = WithdrawalFrontier.EMPTY.at(1_000, WithdrawalFrontierTest::leaf);
        List<Long> read = new ArrayList<>();
        WithdrawalFrontier next = frontier.at(1_002, index -> {
            read.add(index);
            return leaf(index);
        });
        assertThat(read).containsExactly(1_000L, 1_001L);
        assertThat(next.peaks()).hasSize(Long.bitCount(1_002));
    }
}
