package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteOperator;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetAnswerResponse;
import computer.autonet.v1.GetClusterResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A network that has lost its journal and its disks goes on from a backup (AUDIT-11, JRN-16, JRN-17, LEASE-11). */
@Timeout(900)
class RestoreTest {
    private static final SigningKey ALICE = key("alice");
    private static final SigningKey BOB = key("bob");
    private static final Hash LATE = Hash.digest("who is paid last");
    private static final Genesis GENESIS = FirstGenesis.of(
            "restored",
            1,
            new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10), BOB.identity(), Amount.ofTokens(10))),
            ALICE.identity(),
            List.of());

    @TempDir
    private Path folder;

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private Node node(String name) {
        Node node = Node.start(
                NodeConfig.embedded(folder.resolve(name), 0),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        Local.await(node.joined(), 60);
        return node;
    }

    private String[] restoring(String backup, String name) throws IOException {
        return writing("restore", backup, name);
    }

    private void aChangedLogIsRefused() throws IOException {
        Path log;
        try (Stream<Path> logs = Files.list(folder.resolve("backups/one/log"))) {
            log = logs.max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
        byte[] written = Files.readAllBytes(log);
        byte[] changed = written.clone();
        changed[changed.length - 1] ^= 1;
        Files.write(log, changed);
        assertThat(SingleNode.refused(writing("restore", "backups/one", "second")))
                .contains("\nEXPORT_UNUSABLE: ", "fails verification");
        Files.write(log, written);
    }

    private String[] writing(String command, String backup, String name) throws IOException {
        Path settings = folder.resolve(name + ".conf");
        Files.writeString(settings, "autonet.data-dir = \"" + folder.resolve(name) + "\"");
        return new String[] {command, folder.resolve(backup) + "", "--config", settings + "", "--json"};
    }

    @Test
    @org.junit.jupiter.api.Tag("integration")
    void audit11Jrn16Lease11WhatWasAcknowledgedBeforeABackupIsThereOnceAndTheNetworkGoesOn() throws Exception {
        Payments before;
        try (Node first = node("first")) {
            before = new Payments(first.client(), ALICE, 1);
            before.await(20, 60);
            before.stop();
            // Messages go on while the backup is made.
            var meanwhile = new Payments(first.client(), BOB, 1);
            meanwhile.await(5, 60);
            Path keystore = folder.resolve("first/keystore.p12");
            String gateway = "127.0.0.1:" + first.gateway().orElseThrow().getPort();
            Printed.by("backup", "--gateway", gateway, "--out", folder + "/backups/one", "--keystore", keystore + "");
            meanwhile.stop();
            assertThat(folder.resolve("backups/one/keys/keystore.p12")).hasSameBinaryContentAs(keystore);
            assertThat(SingleNode.refused("backup", "--gateway", gateway, "--out", folder + "/backups/one"))
                    .startsWith("FOLDER_EXISTS: ");
            String account = ProcessId.owned(
                            Kind.ACCOUNT, GENESIS.networkId(), ALICE.identity().address())
                    .toString();
            Printed.by("export", "--gateway", gateway, "--out", folder + "/backups/part", "--process", account);
        }
        assertThat(folder.resolve("backups")).isDirectoryNotContaining("glob:**unfinished*");
        assertThat(SingleNode.refused(restoring("backups/part", "second")))
                .contains("\nEXPORT_UNUSABLE: ", "only some of the network's processes", "counted twice");
        assertThat(SingleNode.refused(restoring("backups/one", "first"))).contains("\nJOURNAL_NOT_EMPTY: ");
        aChangedLogIsRefused();

        // Its end is missing: the disk takes no blobs.
        Path inTheWay = folder.resolve("second/blobs");
        Files.createDirectories(folder.resolve("second"));
        Files.writeString(inTheWay, "");
        assertThat(SingleNode.refused(restoring("backups/one", "second"))).contains("\nDATA_DIR_UNUSABLE: ");
        assertThatThrownBy(() -> node("second").close())
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("RESTORE_UNFINISHED: ");
        Files.delete(inTheWay);
        JsonNode restored = new ObjectMapper().readTree(Printed.by(restoring("backups/one", "second")));

        try (Node second = node("second")) {
            var after = new Payments(second.client(), ALICE, 1);
            var others = new Payments(second.client(), BOB, 1);
            after.await(5, 60);
            others.await(5, 60);
            leases(second, restored.get("epoch").asLong());
            Payments.stop(List.of(after, others));
            LogSource source = GatewayLogSource.of(second.api());
            Payments.check(source, folder.resolve("whole"), List.of(before, after, others));
            ProcessId alice = ProcessId.owned(
                    Kind.ACCOUNT, GENESIS.networkId(), ALICE.identity().address());
            List<Bytes> log = source.entries(alice, 0);
            assertThat(EntryCodec.read(alice, log.get(log.size() - 1)).draft().epoch())
                    .as("above that of any node of before")
                    .isGreaterThan(restored.get("epoch").asLong())
                    .isGreaterThan(EntryCodec.read(alice, log.get(0)).draft().epoch() + 1_000_000);
        }
    }

    /** NODE-13: the operator sees who holds what, and how far readers are behind. */
    private void leases(Node node, long epoch) throws IOException {
        String token = Files.readString(folder.resolve("second/operator-token")).strip();
        var at = new HostPort("127.0.0.1", node.operator().orElseThrow().getPort());
        try (var operator = new RemoteOperator(at, token, Duration.ofSeconds(60))) {
            GetClusterResponse cluster = Local.await(operator.cluster(), 60);
            String here = cluster.getMembers(0).getAddress();
            assertThat(cluster.getLeasesList())
                    .filteredOn(lease -> lease.getName().contains("-shard-account-"))
                    .isNotEmpty()
                    .allSatisfy(lease -> {
                        assertThat(lease.getAddress()).isEqualTo(here);
                        assertThat(lease.getEpoch()).isGreaterThan(epoch);
                        assertThat(lease.getRenewedMillis()).isNotNegative();
                    });
            assertThat(cluster.getLawLagMillis()).isNotNegative();
            assertThat(cluster.getCertifiedLagMillis()).as("no committee").isZero();
        }
    }

    /** An export of the moment before a process had logged its first message. */
    private record Before(LogSource now, ProcessId late) implements LogSource {
        @Override
        public String genesisJson() {
            return now.genesisJson();
        }

        @Override
        public List<ProcessId> processes() {
            return now.processes().stream().filter(any -> !any.equals(late)).toList();
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            return process.equals(late) ? List.of() : now.entries(process, fromSlot);
        }

        @Override
        public Optional<byte[]> blob(BlobId id) {
            return now.blob(id);
        }
    }

    @Test
    void jrn17WhatWasUnderWayArrivesAfterARestoreWithoutBeingAskedFor() throws Exception {
        ProcessId late = ProcessId.owned(Kind.ACCOUNT, GENESIS.networkId(), LATE);
        ProcessId alice = ProcessId.owned(
                Kind.ACCOUNT, GENESIS.networkId(), ALICE.identity().address());
        try (Node first = node("first")) {
            var payment = new AccountCommand.Transfer(LATE, Amount.ofTokens(3));
            Local.await(first.client().submit(ALICE, alice, payment), 60);
            new Exporter(new Before(GatewayLogSource.of(first.api()), late), note -> {})
                    .write(folder.resolve("backup"));
        }
        // JRN-16: the other name of the command.
        assertThat(Main.run(writing("restore", "backup", "second"))).isZero();
        try (Node second = node("second")) {
            NetworkClient client = second.client();
            while (Local.await(client.account(LATE), 60).state().balance().isZero()) {
                Thread.onSpinWait();
            }
            assertThat(Local.await(client.account(LATE), 60).state().balance()).isEqualTo(Amount.ofTokens(3));
            while (Files.exists(folder.resolve("second/journal/restore"))) {
                Thread.onSpinWait();
            }
        }
    }

    private static DataItem toProgram(Optional<ProcessId> target, String data, String action, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Action", action)));
        tags.addAll(List.of(own));
        return DataItem.sign(
                ALICE,
                target.map(ProcessId::hash),
                Optional.empty(),
                tags,
                Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonNode show(Node node, ProcessId program) throws IOException {
        String gateway = "127.0.0.1:" + node.gateway().orElseThrow().getPort();
        String id = ProgramState.text(program.hash());
        return new ObjectMapper().readTree(Printed.by("program", "show", id, "--gateway", gateway, "--json"));
    }

    @Test
    @org.junit.jupiter.api.Tag("integration")
    void audit12AProgramWhoseNetworkIsGoneLivesOnInAnEmptyNode() throws Exception {
        String source = "n = 0 Handlers.add('a', 'Add', function(m) n = n + 1 m.reply({Data = tostring(n)}) end)";
        Tag lua = new Tag(
                "Module",
                ProgramState.text(Evaluators.library("lua").orElseThrow().hash()));
        ProcessId program;
        JsonNode before;
        try (Node first = node("first")) {
            NetworkClient client = first.client();
            program = Local.await(
                            client.submit(toProgram(
                                    Optional.empty(),
                                    source,
                                    "Begin",
                                    lua,
                                    new Tag("Type", "Process"),
                                    new Tag("On-Boot", "Data"))),
                            60)
                    .process();
            Local.await(
                    client.submit(
                            ALICE,
                            ProcessId.owned(
                                    Kind.ACCOUNT,
                                    GENESIS.networkId(),
                                    ALICE.identity().address()),
                            new AccountCommand.Transfer(program.hash(), Amount.ofTokens(3))),
                    60);
            for (int i = 0; i < 3; i++) {
                Local.await(client.submit(toProgram(Optional.of(program), "" + i, "Add")), 60);
            }
            do {
                before = show(first, program);
            } while (before.get("answered").asInt() < 4 || before.get("balance").asInt() < 3);
            String gateway = "127.0.0.1:" + first.gateway().orElseThrow().getPort();
            String id = ProgramState.text(program.hash());
            Printed.by("program", "export", id, "--gateway", gateway, "--out", folder + "/program");
        }
        Path settings = folder.resolve("second.conf");
        Files.writeString(settings, "autonet.data-dir = \"" + folder.resolve("second") + "\"");
        JsonNode resurrected = new ObjectMapper()
                .readTree(Printed.by("program", "resurrect", folder + "/program", "--config", settings + "", "--json"));
        assertThat(resurrected.at("/programs/0/memory")).isEqualTo(before.get("memory"));
        try (Node second = node("second")) {
            assertThat(show(second, program).get("memory")).isEqualTo(before.get("memory"));
            assertThat(show(second, program).get("balance")).isEqualTo(before.get("balance"));
            Local.await(second.client().submit(toProgram(Optional.of(program), "3", "Add")), 60);
            GetAnswerResponse answer = Local.await(
                    second.api()
                            .getAnswer(GetAnswerRequest.newBuilder()
                                    .setProgram(Ids.toProto(program))
                                    .setNumber(4)
                                    .build()),
                    60);
            assertThat(answer.getAnswer().getAnswer().getReply().toStringUtf8())
                    .as("it remembers the three before")
                    .contains("\"4\"");
        }
    }
}
