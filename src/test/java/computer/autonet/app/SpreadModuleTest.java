package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.PutBlobRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A blob that a log names, and that nodes keep as shards only, is used, exported and verified like any other. */
@org.junit.jupiter.api.Tag("integration")
class SpreadModuleTest {
    private static final long SECONDS = 60;
    private static final Ed25519Key ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    private static final Genesis GENESIS = FirstGenesis.of(
            "spread", 1, new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10))), ALICE.identity(), List.of());

    @TempDir
    private Path folder;

    private static DataItem item(Optional<Hash> target, Tag... own) {
        List<Tag> ao = List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1"));
        return DataItem.sign(
                ALICE,
                target,
                Optional.empty(),
                Stream.concat(ao.stream(), Stream.of(own)).toList(),
                Bytes.EMPTY);
    }

    private static BlobId spread(Node node, byte[] content) {
        BlobId id = BlobId.of(content);
        long now = System.currentTimeMillis();
        long until = now + Duration.ofHours(1).toMillis();
        Bytes keep = StorageCodec.sign(
                ALICE, GENESIS.networkId(), Wish.spread(id, content.length, Policy.TWO_COPIES, until), now);
        var stored = Local.await(
                node.api()
                        .putBlob(List.of(
                                PutBlobRequest.newBuilder()
                                        .setKeep(Ids.bytes(keep))
                                        .build(),
                                PutBlobRequest.newBuilder()
                                        .setChunk(ByteString.copyFrom(content))
                                        .build())),
                SECONDS);
        assertThat(stored.hasSpread()).isTrue();
        return id;
    }

    @Test
    void stor01AProgramWhoseModuleIsKeptAsShardsRunsAndItsExportHolds() throws IOException {
        byte[] counter;
        try (InputStream module = getClass().getResourceAsStream("/computer/autonet/app/bench/counter.wasm")) {
            counter = module.readAllBytes();
        }
        try (Node node = Node.start(
                NodeConfig.embedded(folder.resolve("node"), 0),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()))) {
            Local.await(node.joined(), SECONDS);
            BlobId module = spread(node, counter);
            assertThat(folder.resolve("node/blobs")).isDirectoryNotContaining("regex:.*" + module);

            var program = Local.await(
                            node.client()
                                    .submit(item(
                                            Optional.empty(),
                                            new Tag("Type", "Process"),
                                            new Tag("Module", ProgramState.text(module.hash())))),
                            SECONDS)
                    .process();
            DataItem add = item(Optional.of(program.hash()), new Tag("Action", "Add"));
            Local.await(node.client().submit(add), SECONDS);
            assertThat(Local.await(
                                    node.api()
                                            .getAnswer(GetAnswerRequest.newBuilder()
                                                    .setProgram(Ids.toProto(program))
                                                    .setMessage(Ids.bytes(add.id()))
                                                    .build()),
                                    SECONDS)
                            .toString())
                    .doesNotContain("Error");

            Path export = folder.resolve("export");
            Printed.by(
                    "export",
                    "--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort(),
                    "--out=" + export);
            try (Stream<Path> files = Files.walk(export)) {
                assertThat(files.map(file -> file.getFileName().toString())).contains(module.toString());
            }
            assertThat(Printed.by("verify", export.toString())).contains("holds");
        }
    }
}
