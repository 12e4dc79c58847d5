package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.TinyTask;
import computer.autonet.base.BlobId;
import computer.autonet.client.NetworkInfo;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.node.Node;
import computer.autonet.testkit.Printed;
import computer.autonet.v1.ProlongBlobRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The uploads and the arithmetic that an owner is spared, on a real node. */
@Tag("faults")
@Timeout(300)
class NetworkSavingsTest {
    private static final SigningKey STRANGER = Town.key(StaffedNode.STRANGER);

    @TempDir
    Path folder;

    private static void claim(Node node, SigningKey key, Wish wish) {
        NetworkInfo network = Town.get(node.client().network());
        node.api()
                .prolongBlob(ProlongBlobRequest.newBuilder()
                        .setKeep(Ids.bytes(StorageCodec.sign(key, network.id(), wish, network.nowMillis())))
                        .build())
                .toCompletableFuture()
                .join();
    }

    private List<Object> asOwner(Node node) {
        return List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
    }

    @Test
    void blob18APublishedBaseIsClaimedWithoutItsBytes() throws Exception {
        new StaffedNode(folder, "autonet.blobs.retention = 30d", Optional.empty()).run(KnownVersions.latest(), node -> {
            Path model = TinyTask.writeModel(folder.resolve("base"));
            MarketFunction base = BaseFunctions.of(model.toString(), line -> {}).function();
            List<Wish> wishes = base.blobs().stream()
                    .map(blob -> wish(blob.id(), blob.size()))
                    .toList();
            Wish first = wishes.get(0);
            assertThatThrownBy(() -> claim(node, STRANGER, first)).hasMessageContaining("NO_SUCH_BLOB");

            assertThat(Printed.by(TrainRuns.words("model", "publish", model, asOwner(node))))
                    .contains(base.id().hash().toHex());

            wishes.forEach(wish -> claim(node, STRANGER, wish));
            assertThatThrownBy(() -> claim(node, STRANGER, wish(first.blob(), 1)))
                    .hasMessageContaining("COMMITMENT_MISMATCH");
            assertThatThrownBy(() -> claim(node, Town.key(StaffedNode.STRANGER + 2), first))
                    .hasMessageContaining("quota");
        });
    }

    private static Wish wish(BlobId id, long size) {
        return new Wish(Optional.empty(), id, size, Optional.empty(), 0, Optional.empty());
    }

    @Test
    void aSearchHasOneSolver() throws Exception {
        new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> job = List.of(
                    TrainRuns.PENGUINS,
                    "--label=species",
                    "--search=2",
                    "--rounds=1",
                    "--steps=8",
                    "--budget=60",
                    "--wait-for-workers",
                    StaffedNode.members(),
                    asOwner(node));

            assertThat(runs.train("one", job, "--seed=2")
                            .at("/rounds/0/accepted")
                            .asInt())
                    .isEqualTo(1);
        });
    }
}
