package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestSystems;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node's disk after a program has been busy. */
@Timeout(120)
class SnapshotCollectorTest {
    private static final SigningKey ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());

    /** So much in messages makes an image. */
    private static final int BIG = 17;

    private final HeldBlobs blobs = new HeldBlobs();

    private static DataItem item(Optional<ProcessId> target, byte[] data, Tag... own) {
        List<Tag> tags = new java.util.ArrayList<>(List.of(new Tag("Data-Protocol", "ao")));
        tags.addAll(List.of(own));
        return DataItem.sign(ALICE, target.map(ProcessId::hash), Optional.empty(), tags, Bytes.of(data));
    }

    private BlobId image(ProcessId program, long next) {
        Bytes image = Bytes.join(new Image.Head(program.hash(), next).bytes(), Bytes.of(new byte[100]));
        return Local.await(blobs.put(new ByteArrayInputStream(image.toArray())), 60);
    }

    private boolean has(BlobId blob) {
        return Local.await(blobs.has(blob), 60);
    }

    @Test
    void prog18AnImageIsDeletedWhenTheLogNamesANewerOne() {
        ActorSystem system = TestSystems.classic("images");
        try {
            var materializer = SystemMaterializer.get(system).materializer();
            var genesis = FirstGenesis.of(
                    "images",
                    1_000,
                    new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10))),
                    ALICE.identity(),
                    List.of());
            var client = new NetworkClient(new NodeGateway(new InMemoryNetwork(genesis, materializer), materializer));
            String lua =
                    ProgramState.text(Evaluators.library("lua").orElseThrow().hash());
            ProcessId program = Local.await(
                            client.submit(item(
                                    Optional.empty(), new byte[0], new Tag("Type", "Process"), new Tag("Module", lua))),
                            60)
                    .process();
            for (int i = 0; i < BIG; i++) {
                var unused = Local.await(
                        client.submit(item(Optional.of(program), new byte[250_000], new Tag("Number", i + ""))), 60);
            }
            BlobId old = image(program, 1);
            // A host makes an image first, and records then that it is there.
            BlobId next = image(program, 1_000);
            BlobId another = Local.await(blobs.put(new ByteArrayInputStream(new byte[] {1, 2, 3})), 60);
            try (var images = new SnapshotCollector(client, blobs, blobs::list, () -> true, Duration.ofMillis(20))) {
                while (has(old)) {
                    Thread.onSpinWait();
                }
            }
            assertThat(has(next)).isTrue();
            assertThat(has(another)).isTrue();
        } finally {
            system.terminate();
        }
    }
}
