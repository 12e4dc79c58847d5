package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.done;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.v1.Held;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** STOR-19 */
@Tag("faults")
class AlignedBlobTest {
    /** The second is also the end of an uploaded chunk. */
    private static final List<Long> CUTS = List.of(200_000L, 393_216L, 900_001L);

    @TempDir
    Path folder;

    private static Manifest put(Storers nodes, byte[] content) throws IOException {
        return nodes.put(0, claim(ADA, content, "4+1", System.currentTimeMillis() + 3_600_000, CUTS), content)
                .manifest();
    }

    private static void assertRange(Storers nodes, int node, byte[] content, int from, int to) throws IOException {
        try (InputStream range =
                done(nodes.all.get(node).peer().storage().get(BlobId.of(content), from, to - from)).stream()) {
            assertThat(range.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, from, to));
        }
    }

    /** With a short last stripe, and with a filled one. */
    @ParameterizedTest
    @ValueSource(ints = {1_100_000, 1_900_000})
    void aProlongedBlobIsRepairedAndGivesEveryRangeWithoutItsPadding(int size) throws IOException {
        try (var nodes = new Storers(folder, 5)) {
            byte[] content = Storers.content(size);
            Manifest manifest = put(nodes, content);
            var storage = nodes.all.get(0).peer().storage();
            assertThat(done(storage.prolong(claim(ADA, content, "4+1")))
                            .manifest()
                            .cuts())
                    .isEqualTo(CUTS);

            nodes.kill(nodes.all.get(4));
            assertThat(done(storage.repair(manifest.blob())).get(0).keepers()).hasSize(5);

            int[] offsets = {0, 199_999, 200_000, 393_217, 900_001, size};
            for (int from = 0; from < offsets.length; from++) {
                for (int to = from + 1; to < offsets.length; to++) {
                    assertRange(nodes, 1, content, offsets[from], offsets[to]);
                }
            }
        }
    }

    @Test
    void aPartTravelsInOneSegmentAndAKeeperThatReportsOtherCutsIsOutvoted() throws IOException {
        try (var nodes = new Storers(folder, 5)) {
            byte[] content = Storers.content(1_900_000);
            Manifest manifest = put(nodes, content);
            var reports = new ShardLocations(Storers.NETWORK);
            for (int node = 0; node < 5; node++) {
                long before = nodes.wire.movedBytes();
                assertRange(nodes, node, content, 200_000, 393_216);
                assertThat(nodes.wire.movedBytes() - before).isLessThan(2L * Layout.SEGMENT);

                var held = Held.newBuilder();
                held.addBlobsBuilder()
                        .addShards(node)
                        .setManifest(
                                StorageCodec.toProto(manifest).toBuilder().setCuts(0, node == 0 ? 200_004 : 200_000));
                reports.add(nodes.all.get(node).overlay().card(), held.build());
            }
            assertThat(reports.spreads().get(0).manifest()).isEqualTo(manifest);
        }
    }
}
