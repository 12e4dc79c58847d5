package computer.autonet.service.migrate;

import static computer.autonet.service.migrate.RecordedSets.fingerprint;
import static computer.autonet.service.migrate.RecordedSets.refused;
import static computer.autonet.service.migrate.RecordedSets.run;
import static computer.autonet.service.migrate.RecordedSets.unpack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.cli.migrate.MigrateCommand;
import computer.autonet.cli.migrate.MigrationReport;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SlowPhases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The recorded node and demo of commit d170c4c become networks that work. */
@Tag("compat")
@Timeout(900)
class MigrateCommandTest {
    private static final String DEMO_EXPORT = "demo/export-025958-207";

    /** The recorded mandates end 30 days after this day. */
    private static final long RECORDED_MILLIS =
            Instant.parse("2026-12-29T03:00:00Z").toEpochMilli();

    @TempDir
    private Path folder;

    private static Node start(Path network) throws IOException {
        Config config = Settings.load(
                Settings.parseFile(network.resolve("node.conf")),
                Map.of("gateway.port", 0, "operator.port", 0),
                Map.of());
        Genesis genesis = GenesisCodec.fromJson(Files.readString(Path.of(config.getString("autonet.genesis"))));
        Node node = Node.start(config, genesis, new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        Local.await(node.joined(), 120);
        return node;
    }

    private static JsonNode ask(Node node, String line) throws IOException {
        return run(line + " --timeout 120 --gateway 127.0.0.1:"
                + node.gateway().orElseThrow().getPort());
    }

    private static Amount balance(Node node, JsonNode address) {
        return Local.await(node.client().account(Hash.ofHex(address.asText())), 120)
                .state()
                .balance();
    }

    private static void assertTransfers(Node node, Path keystore, String name, JsonNode address) throws IOException {
        Amount before = balance(node, address);
        ask(
                node,
                "account transfer 7 --new-account --to " + Hash.digest("shop") + " --keystore " + keystore
                        + ".p12 --password-file " + keystore + ".password --as " + name);
        assertThat(balance(node, address)).isEqualTo(before.minus(Amount.ofTokens(7)));
    }

    private Path download(Node node, String blob) throws IOException {
        ask(node, "blob get " + blob + " --out " + folder.resolve(blob));
        return folder.resolve(blob);
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .readTree(text);
    }

    @Test
    void migrate03Migrate06TheNodeKeepsItsBalancesKeysAndBlobsAndThePrintedCommandsRun() throws Exception {
        Path old = unpack("node", folder);
        JsonNode recorded = json(Files.readString(old.resolve("recorded.json")));
        Path out = folder.resolve("new");
        JsonNode result;
        try (LegacySource source = LegacySource.open(old.resolve("data"), Optional.empty());
                var phases = new SlowPhases()) {
            new Migration(source, out, progress -> {})
                    .run(
                            RECORDED_MILLIS,
                            migrated -> MigrationReport.of(migrated).json());
            result = json(Files.readString(out.resolve("migration.json")));
            assertThat(phases.completed()).contains("copying");
        }
        assertThat(result.get("oldNetwork")).isEqualTo(recorded.at("/node/network"));
        JsonNode exported = run("migrate " + old.resolve("export") + " --out " + folder.resolve("exported"));
        long owned = recorded.at("/account show/total").asLong()
                + recorded.at("/escrow show/total").asLong();
        assertThat(exported.get("entries")).isEqualTo(recorded.at("/export/entries"));
        assertThat(exported.at("/balances/0/balance").asLong()).isEqualTo(owned);
        assertThat(result.get("found").asText()).isEqualTo("1120000");

        try (Node node = start(out)) {
            JsonNode owner = recorded.at("/account show/owner");
            JsonNode alice = recorded.at("/key create/address");
            JsonNode bob = recorded.at("/key create 2/address");
            // After the export, the owner sent 2,000 ATN to a key that is in no keystore, and got 1 back.
            assertThat(balance(node, owner)).isEqualTo(Amount.ofTokens(owned - 1_999));
            assertThat(balance(node, alice)).isEqualTo(Amount.ofTokens(970));
            assertThat(balance(node, bob)).isEqualTo(Amount.ofTokens(30));
            assertTransfers(node, out.resolve("owner"), "alice", alice);
            assertTransfers(node, out.resolve("owner"), "bob", bob);
            assertThat(download(node, Hash.digest("hello").toHex())).hasContent("hello");
            String model = recorded.at("/project create/initialModel").asText();
            assertThat(download(node, model)).hasSameBinaryContentAs(old.resolve("export/blobs/" + model));

            List<JsonNode> signed = new ArrayList<>();
            List<String> commands = result.findValuesAsText("command");
            assertThat(commands).hasSize(4).last().asString().contains("--as NAME_OF_5337b018");
            for (String command : commands.subList(0, 3)) {
                signed.add(ask(node, command.substring(command.indexOf(' ') + 1)));
            }
            assertThat(signed).map(answer -> answer.path("cap").asText()).containsExactly("5", "70", "");
            for (String term : List.of("name", "model", "rounds", "reward", "funded")) {
                assertThat(signed.get(2).get(term)).isEqualTo(recorded.at("/project create/" + term));
            }
        }
    }

    @Test
    void migrate03TheDemoKeepsItsEarningsAndItsModelEvenWithoutItsExport() throws Exception {
        Path old = unpack("demo", folder);
        JsonNode recorded = json(Files.readString(old.resolve("demo.out")));
        Genesis before = LegacyGenesis.parse(Files.readString(old.resolve(DEMO_EXPORT + "/genesis.json")))
                .terms();
        Folders.delete(old.resolve(DEMO_EXPORT));
        Path out = folder.resolve("new");

        JsonNode result = run("migrate " + old.resolve("demo") + " --out " + out);

        assertThat(result.get("found").asText())
                .isEqualTo(recorded.at("/ledger/held").asText());
        assertThat(result.get("entries")).isEqualTo(recorded.at("/log/entries"));
        assertThat(result.get("projectsToSign")).isEmpty();
        try (Node node = start(out)) {
            assertThat(recorded.get("participants")).hasSize(8).allSatisfy(participant -> {
                Amount funds = Tables.at(
                        before.allocations(),
                        Identity.ofHex(participant.get("address").asText()));
                Amount earned = Amount.parseTokens(
                        participant.get("earned").decimalValue().toPlainString());
                assertThat(balance(node, participant.get("address"))).isEqualTo(funds.plus(earned));
            });
            assertTransfers(node, out.resolve("demo"), "solver-1", recorded.at("/participants/1/address"));
            assertThat(download(node, result.at("/models/2/blob").asText()))
                    .hasSameBinaryContentAs(old.resolve("model.bin"));
        }
        assertThat(refused("migrate --check " + out.resolve("data"))).startsWith("NOTHING_TO_MIGRATE: ");
    }

    @Test
    void migrate04Migrate05FolderAndExportGiveTheSameNetworkAndStayUnchanged() throws Exception {
        Path old = unpack("demo", folder);
        var before = fingerprint(old);

        JsonNode fromFolder = run("migrate " + old.resolve("demo") + " --out " + folder.resolve("a"));
        JsonNode fromExport = run("migrate " + old.resolve(DEMO_EXPORT) + " --out " + folder.resolve("b"));

        assertThat(fingerprint(old)).isEqualTo(before);
        assertThat(fromExport.get("network")).isEqualTo(fromFolder.get("network"));
        Path archive = folder.resolve("a/archive");
        for (Path log : LegacySource.list(old.resolve(DEMO_EXPORT).resolve("log"))) {
            assertThat(archive.resolve("log").resolve(log.getFileName())).hasSameBinaryContentAs(log);
        }
        assertThat(run("migrate --check " + archive).get("balances")).isEqualTo(fromFolder.get("balances"));
        assertThat(Printed.by("migrate", "--entries", archive.toString())
                        .lines()
                        .filter(line -> line.startsWith("{")))
                .hasSize(fromFolder.get("entries").asInt())
                .anyMatch(line -> line.contains("\"role\":\"ROLE_SOLVER\""));
    }

    @Test
    void migrate02AChangedTruncatedOrMissingFileStopsTheMigration() throws Exception {
        Path export = unpack("node", folder).resolve("export");
        List<Path> files = new ArrayList<>(LegacySource.list(export.resolve("log")));
        files.addAll(LegacySource.list(export.resolve("blobs")));
        for (Path file : files) {
            byte[] original = Files.readAllBytes(file);
            byte[] changed = original.clone();
            changed[changed.length / 2] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(original, original.length - 1))) {
                Files.write(file, damaged);
                assertDoesNotHold(export, "is damaged");
            }
            Files.delete(file);
            assertDoesNotHold(export, "is damaged");
            Files.write(file, original);
        }
        Path genesis = export.resolve("genesis.json");
        Files.writeString(genesis, Files.readString(genesis).replace("\"20000\"", "\"90000\""));
        assertDoesNotHold(export, "genesis.json is not");
    }

    private void assertDoesNotHold(Path export, String cause) {
        var command = CommandLine.populateCommand(
                new MigrateCommand(),
                export.toString(),
                "--out",
                folder.resolve("new").toString());
        assertThatThrownBy(command::call)
                .hasMessageStartingWith("DOES_NOT_HOLD: ")
                .hasMessageContaining(cause);
        assertThat(folder.toFile().list()).containsExactly("node");
    }

    @Test
    void migrate04AWrongFolderOrGenesisAndARunningNodeAreRefused() throws Exception {
        Path data = unpack("node", folder).resolve("data");
        assertThat(refused("migrate " + data)).startsWith("USAGE: ");
        assertThat(refused("migrate " + data + " --out " + folder)).startsWith("FOLDER_EXISTS: ");
        Path link = Files.createSymbolicLink(folder.resolve("link"), data);
        assertThat(refused("migrate " + data + " --out " + link.resolve("a/b"))).contains("is inside");
        assertThat(refused("migrate --check " + folder)).startsWith("NOTHING_TO_MIGRATE: ");
        assertThat(refused("migrate --check src/test/resources/logs/v1/acts")).contains("current format");
        assertThat(refused("migrate --check " + data + " --genesis src/test/resources/logs/v1/acts/genesis.json"))
                .startsWith("GENESIS_INVALID: ");
        OwnedFile running =
                OwnedFile.take(data.resolve("journal"), "owner.lock").orElseThrow();
        try (running) {
            assertThat(refused("migrate --check " + data)).startsWith("DATA_DIR_IN_USE: ");
        }
        assertThat(refused("migrate --check " + Files.move(data, folder.resolve("alone"))))
                .startsWith("GENESIS_MISSING: ");
    }
}
