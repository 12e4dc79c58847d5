package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.v1.SpreadBlob;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which blobs one agreement can pay for. */
class AgreementGroupTest {
    /** @param keepers of the shards, in their order; a dash where there is none */
    private static SpreadBlob blob(String keepers) {
        var blob = SpreadBlob.newBuilder()
                .setRoot(Ids.bytes(Hash.digest(keepers)))
                .setStored(9_000)
                .setData(keepers.length() - 1)
                .setParity(1);
        for (int shard = 0; shard < keepers.length(); shard++) {
            if (keepers.charAt(shard) != '-') {
                blob.addKeepers(
                        SpreadBlob.Keeper.newBuilder().setShard(shard).setNode(keepers.substring(shard, shard + 1)));
            }
        }
        return blob.build();
    }

    private static List<List<List<Integer>>> groups(String... blobs) {
        return AgreementGroup.of(
                        List.of(blobs).stream().map(AgreementGroupTest::blob).toList())
                .stream()
                .map(group -> group.kept().stream().map(KeptBlob::shards).toList())
                .toList();
    }

    @Test
    void agree09NodesThatHaveAShardOfEachBlobAnswerForAllOfThem() {
        assertThat(groups("abc", "cab", "abc"))
                .as("who has which shard of each")
                .containsExactly(List.of(List.of(), List.of(1, 2, 0), List.of(0, 1, 2)));
        assertThat(groups("abc", "abd", "ab", "dba")).hasSize(3);
        assertThat(groups("aab", "aba", "abb"))
                .containsExactly(List.of(List.of(), List.of(0, 2, 1)), List.of(List.of()));
        assertThat(groups("a-", "-a")).as("on the only node").containsExactly(List.of(List.of(), List.of(1, 0)));
    }
}
