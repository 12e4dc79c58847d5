package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup has the files that users stored. */
@Tag("faults")
@Timeout(600)
class FileBackupTest {
    private static final SigningKey ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    private static final SigningKey BOB = Ed25519Key.ofSeed(Hash.digest("bob").toArray());
    private static final Genesis GENESIS = FirstGenesis.of(
            "files",
            1,
            new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10), BOB.identity(), Amount.ofTokens(10))),
            ALICE.identity(),
            List.of());
    private static final long SECONDS = 60;

    @TempDir
    private Path folder;

    @Test
    void audit14FilesComeBackWithTheirOwnersAndExpiryAndABackupWithoutClaimsStillRestores() throws Exception {
        byte[] aligned = new byte[1_500_000];
        new Random(1).nextBytes(aligned);
        byte[] compressible = "a line of text\n".repeat(100_000).getBytes(StandardCharsets.UTF_8);
        byte[] small = "small".getBytes(StandardCharsets.UTF_8);
        List<byte[]> files = List.of(aligned, compressible, small);
        Path backup = folder.resolve("backup");
        List<SpreadBlob> before;
        try (Node first = node("first")) {
            put(first, wish(aligned, new Policy(2, 1), 30).cutAt(List.of(200_000L)), aligned);
            put(first, wish(compressible, new Policy(4, 1), 2), compressible);
            put(first, wish(small, Policy.TWO_COPIES, 7), small);
            // The claims of both owners now lack the cuts.
            pin(first, ALICE, wish(aligned, new Policy(2, 1), 60));
            pin(first, BOB, wish(aligned, new Policy(2, 1), 365));
            before = listed(first, ALICE);
            assertThat(before).hasSize(files.size());
            String gateway = "127.0.0.1:" + first.gateway().orElseThrow().getPort();
            assertThat(Printed.by("backup", "--gateway", gateway, "--out", backup + "", "--json"))
                    .containsPattern("\"files\" ?: ?3");
        }

        Path claims = backup.resolve("claims/" + BlobId.of(small));
        byte[] written = Files.readAllBytes(claims);
        Files.write(claims, Files.readAllBytes(backup.resolve("claims/" + BlobId.of(aligned))));
        assertThat(SingleNode.refused(restore(backup, "second"))).contains("EXPORT_UNUSABLE: ", "claims of blob");
        Files.write(claims, written);

        assertThat(Main.run(restore(backup, "second"))).isZero();
        try (Node second = node("second")) {
            assertThat(listed(second, ALICE)).isEqualTo(before);
            assertThat(listed(second, BOB)).hasSize(1);
            requireReadable(second, files);
        }

        Folders.delete(backup.resolve("claims"));
        assertThat(Main.run(restore(backup, "third"))).isZero();
        try (Node third = node("third")) {
            assertThat(listed(third, ALICE)).isEmpty();
            requireReadable(third, files);
        }
    }

    @Test
    void audit20AnIncrementalBackupRestoresTheLatestBalancesFilesAndClaims() throws Exception {
        byte[] early = "early".getBytes(StandardCharsets.UTF_8);
        byte[] deleted = "deleted".getBytes(StandardCharsets.UTF_8);
        byte[] late = "late".getBytes(StandardCharsets.UTF_8);
        Path backup = folder.resolve("backup");
        var payment = new AccountCommand.Transfer(BOB.identity().address(), Amount.ofTokens(1));
        var account = ProcessId.owned(
                Kind.ACCOUNT, GENESIS.networkId(), ALICE.identity().address());
        List<SpreadBlob> before;
        try (Node first = node("first")) {
            String[] command = {
                "backup",
                "--incremental",
                "--json",
                "--out=" + backup,
                "--gateway=127.0.0.1:" + first.gateway().orElseThrow().getPort()
            };
            put(first, wish(deleted, Policy.TWO_COPIES, 7), deleted);
            for (byte[] file : List.of(early, late)) {
                put(first, wish(file, Policy.TWO_COPIES, 7), file);
                Local.await(first.client().submit(ALICE, account, payment), SECONDS);
                assertThat(Main.run(command)).isZero();
            }
            var release = StorageCodec.signRelease(
                    ALICE, GENESIS.networkId(), BlobId.of(deleted), System.currentTimeMillis());
            Local.await(
                    first.api()
                            .releaseBlob(ReleaseBlobRequest.newBuilder()
                                    .setRelease(Ids.bytes(release))
                                    .build()),
                    SECONDS);
            pin(first, BOB, wish(early, Policy.TWO_COPIES, 30));
            assertThat(Printed.by(command))
                    .contains("\"part\":3", "\"files\":2", "\"messages\":0", "\"droppedFiles\":1");
            before = listed(first, ALICE);
        }
        assertThat(backup.resolve("000003/claims").toFile().list())
                .containsExactlyInAnyOrder(
                        BlobId.of(early).toString(), BlobId.of(deleted).toString());
        assertThat(backup.resolve("000003/stored")).doesNotExist();

        Folders.delete(folder.resolve("first/shards"));
        Folders.delete(folder.resolve("first/shard-records"));
        try (Node damaged = node("first")) {
            String gateway =
                    "--gateway=127.0.0.1:" + damaged.gateway().orElseThrow().getPort();
            assertThat(Printed.by("backup", "--incremental", "--json", "--out=" + backup, gateway))
                    .contains("\"droppedFiles\":0", "\"unlistedFiles\":2");
        }

        assertThat(Main.run("verify", backup + "")).isZero();
        assertThat(Main.run(restore(backup, "second"))).isZero();
        try (Node second = node("second")) {
            assertThat(listed(second, ALICE)).isEqualTo(before);
            requireReadable(second, List.of(early, late));
            assertThat(Local.await(second.client().account(ALICE.identity().address()), SECONDS)
                            .state()
                            .balance())
                    .isEqualTo(Amount.ofTokens(8));
        }
    }

    private Node node(String name) {
        Node node = Node.start(
                NodeConfig.embedded(folder.resolve(name), 0),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        Local.await(node.joined(), SECONDS);
        return node;
    }

    private String[] restore(Path backup, String name) throws IOException {
        Path settings = folder.resolve(name + ".conf");
        Files.writeString(settings, "autonet.data-dir = \"" + folder.resolve(name) + "\"");
        return new String[] {"restore", backup + "", "--config", settings + ""};
    }

    private static Wish wish(byte[] content, Policy policy, int days) {
        long until = System.currentTimeMillis() + Duration.ofDays(days).toMillis();
        return Wish.spread(BlobId.of(content), content.length, policy, until);
    }

    private static void put(Node node, Wish wish, byte[] content) {
        Local.await(node.client().putBlob(ALICE, wish, content), SECONDS);
    }

    private static void pin(Node node, SigningKey owner, Wish wish) {
        var keep = StorageCodec.sign(owner, GENESIS.networkId(), wish, System.currentTimeMillis());
        Local.await(
                node.api()
                        .prolongBlob(ProlongBlobRequest.newBuilder()
                                .setKeep(Ids.bytes(keep))
                                .build()),
                SECONDS);
    }

    /** Root, policy, cuts, owners and expiry, without the keepers. */
    private static List<SpreadBlob> listed(Node node, SigningKey owner) {
        var request = ListBlobsRequest.newBuilder()
                .setOwner(Ids.bytes(owner.identity().address()))
                .build();
        return Local.await(node.api().listBlobs(request), SECONDS).getBlobsList().stream()
                .map(blob -> blob.toBuilder()
                        .clearKeepers()
                        .clearClaims()
                        .addAllClaims(blob.getClaimsList().stream()
                                .sorted(Comparator.comparingLong(SpreadBlob.Claim::getUntilMillis))
                                .toList())
                        .build())
                .toList();
    }

    private static void requireReadable(Node node, List<byte[]> files) {
        for (byte[] content : files) {
            assertThat(Local.await(node.client().getBlob(BlobId.of(content)), SECONDS))
                    .isEqualTo(content);
        }
    }
}
