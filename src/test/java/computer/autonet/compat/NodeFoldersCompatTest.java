package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.node.Node;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node continues from the data folder of each release. {@code MigrateCommandTest} covers the format before them. */
@Tag("compat")
@Timeout(600)
class NodeFoldersCompatTest extends AtAReleasedNode {
    @ParameterizedTest
    @EnumSource
    void proc15AReleasedNodeKeepsItsEntriesAndBalancesAndAcceptsATransfer(Released release) throws Exception {
        assertContinues(release, release.expected(), unpackNode(release));
    }

    @Test
    void aReleasedBackupRestoresTheSameEntriesAndBalances() throws Exception {
        Released.A7C07034.unpack("backup", folder);
        Path settings = settings("backup");

        Printed.by("restore", folder.resolve("backup").toString(), "--config", settings.toString());

        assertContinues(Released.A7C07034, Released.A7C07034.expected(), settings);
    }

    @Test
    void aReleasedIncrementalBackupRestoresTheSameEntriesAndBalances() throws Exception {
        unpackNode(Released.V0_4);
        Folders.delete(folder.resolve("data"));
        Released.V0_4.unpack("backup", folder);
        Path settings = settings("backup");

        Printed.by("restore", folder.resolve("backup").toString(), "--config", settings.toString());

        assertContinues(Released.V0_4, Released.V0_4.expected().required("backup"), settings);
    }

    @Test
    void fed19AReleasedStudyKeepsItsModelAndLedgerAlsoOnceItsSecretIsErased() throws Exception {
        Released.D98CDFE3.unpack("node", folder);
        System.setProperty(
                "autonet.profiles", folder.resolve("m1/.autonet/profiles").toString());
        try (Node node = start(settings("net"))) {
            for (int run = 0; run < 2; run++) {
                JsonNode result = new ObjectMapper()
                        .readTree(Printed.by(
                                "train",
                                folder.resolve("m1/rows.csv").toString(),
                                "--federation=" + folder.resolve("study.conf"),
                                "--profile=m1",
                                "--out=" + folder.resolve("joint"),
                                "--gateway=127.0.0.1:" + port(node),
                                "--json"));
                assertThat(result.path("model").asText())
                        .isEqualTo("d9859f010e0dacea89a5643faa4278cc8ca9e7539cfa6617f48d8580d80049ff");
                assertThat(result.at("/local/studies").asInt()).isEqualTo(2);
                assertThat(result.required("readOnly").asBoolean()).isFalse();
                try (Stream<Path> files = Files.walk(folder.resolve("m1"))) {
                    assertThat(files.map(file -> String.valueOf(file.getFileName())))
                            .noneMatch(name -> name.startsWith("secret"));
                }
            }
        } finally {
            System.clearProperty("autonet.profiles");
        }
    }

    @ParameterizedTest
    @CsvSource({"D98CDFE3, 3", "V0_4, 4", "V0_5, 5", "V0_6, 6"})
    void law03AReleasedNodeEnactsTheNewestVersionAndThenReusesAStake(Released release, int recorded) throws Exception {
        List<String> later = FakeTime.afterTheEnactmentNotice();
        Path settings = unpackNode(release);
        try (Node node = start(settings)) {
            if (release == Released.D98CDFE3) {
                // The time divisor of this node would end the usual lock time after two minutes.
                String amendment = asOwner(port(node), "law propose --title Longer aggregator-lock=365d")
                        .path("amendment")
                        .asText();
                asOwner(port(node), "law judge " + amendment + " --support yes");
            }
            asOwner(port(node), "law upgrade");
        }
        int port = Local.freePort();
        try (Forked node = Forked.start(
                        folder.resolve("node.out"), later, "node", "--config=" + settings, "--gateway-port=" + port);
                RemoteGateway gateway = RemoteGateway.at(new HostPort("127.0.0.1", port), Duration.ofMinutes(2))) {
            node.awaitWords("joined", 120);
            ProcessId account =
                    ProcessId.parse(transfer(port, release).path("process").asText());

            assertThat(GatewayLogSource.of(gateway).entries(account, 0).stream()
                            .flatMap(entry -> EntryCodec.read(account, entry).draft().law().stream())
                            .map(Law::rulesVersion))
                    .containsExactly(recorded, RulesFeature.LATEST_VERSION);
            assertReusesAStake(new NetworkClient(gateway), account);
        }
    }

    /** STAKE-07: the owner's whole balance and its released stakes back two projects in a row. */
    private void assertReusesAStake(NetworkClient client, ProcessId account) throws IOException {
        SigningKey owner = TinyProject.owner(folder.resolve("net"));
        Supplier<AccountState> state = () ->
                Local.await(client.account(owner.identity().address()), 120).state();
        Amount stake = state.get().locks().values().stream()
                .filter(lock -> lock.released() && lock.holder().kind() == Kind.PROJECT)
                .map(lock -> lock.amount())
                .reduce(state.get().balance(), Amount::plus);
        var terms = new ProjectTerms(
                "reuse",
                new Recipe("mlp", 8, 8, 10, 1, 20, 32, 1_000, 10),
                Local.await(client.putBlob(owner, new byte[] {1}), 120),
                1,
                Amount.ofTokens(1),
                1,
                3,
                1,
                List.of(),
                1,
                PhaseTimes.each(60_000),
                false);
        for (int i = 0; i < 2; i++) {
            var create = new AccountCommand.Create(new ProjectCommand.Found(owner.identity(), terms));
            ProcessId project = Local.await(client.submit(owner, account, create), 120)
                    .created()
                    .get(0);
            long now = Local.await(client.network(), 120).nowMillis();
            Local.await(
                    client.submit(owner, account, ProjectCommand.Join.stake(project, Role.AGGREGATOR, stake, now)),
                    120);
            Patience.await(
                    "a member",
                    120,
                    () -> Local.await(
                            client.project(project)
                                    .handle((seen, absent) -> absent == null
                                            && seen.state() instanceof ProjectState.Founded founded
                                            && !founded.roster().isEmpty()),
                            120));
            Local.await(client.submit(owner, project, new ProjectCommand.Leave(Role.AGGREGATOR)), 120);
            Patience.await(
                    "the release",
                    120,
                    () -> state.get().locks().values().stream()
                            .anyMatch(lock -> lock.holder().equals(project) && lock.released()));
            assertThat(state.get().balance()).isEqualTo(Amount.ZERO);
        }
    }

    private void assertContinues(Released release, JsonNode expected, Path settings) throws IOException {
        try (Node node = start(settings)) {
            LogSource logs = GatewayLogSource.of(node.api());
            assertThat(expected.path("logs").properties()).isNotEmpty().allSatisfy(log -> {
                MessageDigest digest = Hash.sha256();
                logs.entries(ProcessId.parse(log.getKey()), 0).stream()
                        .limit(log.getValue().path("entries").asLong())
                        .forEach(entry -> digest.update(entry.toArray()));
                assertThat(Hash.of(digest.digest()))
                        .hasToString(log.getValue().path("sha256").asText());
            });
            assertThat(expected.path("balances").properties())
                    .isNotEmpty()
                    .allSatisfy(account -> assertThat(
                                    Local.await(node.client().account(Hash.ofHex(account.getKey())), 120)
                                            .state()
                                            .balance()
                                            .units())
                            .hasToString(account.getValue().asText()));
            assertThat(transfer(port(node), release).path("sent").asText()).isEqualTo("1.5");

            // Federations are recorded only in nodes, so those are replayed too.
            if (expected.path("logs")
                    .propertyStream()
                    .anyMatch(log -> log.getKey().startsWith("federation:"))) {
                Path export = folder.resolve("export");
                new Exporter(logs, progress -> {}).write(export);
                assertThat(new Verifier(new ExportFolder(export)).verify().problem())
                        .isEmpty();
            }
            if (release == Released.D98CDFE3) {
                assertImportsItsSnapshot(node);
            }
        }
    }

    /** CERT-19. A replay would save checkpoint 1 first. */
    private void assertImportsItsSnapshot(Node node) throws IOException {
        byte[] file = Files.readAllBytes(folder.resolve("data/certified.snapshot"));
        List<Long> saved = new ArrayList<>();
        var disk = new MemorySnapshot() {
            @Override
            public Optional<byte[]> legacyFile() {
                return Optional.of(file);
            }

            @Override
            public synchronized void write(Map<Bytes, Bytes> rows) {
                super.write(rows);
                get(SnapshotKeys.COMMITTED).map(SnapshotKeys::number).ifPresent(saved::add);
            }
        };
        try (var certifier = new Certifier(node.client(), List::of, () -> true, disk).servingWhile(() -> true)) {
            certifier.turn();
        }
        assertThat(saved).startsWith(LogsSnapshot.ofLegacyFile(file).number()).doesNotContain(1L);
    }

    private JsonNode transfer(int port, Released release) throws IOException {
        return asOwner(
                port,
                "account transfer 1.5 --new-account --to "
                        + release.expected().at("/transfer/to").asText());
    }
}
