package computer.autonet.cli.bridge;

import static computer.autonet.cli.bridge.BridgeTerminal.address;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.compat.FakeTime;
import computer.autonet.compat.Released;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose data was written by the release that had only version 1 of the rules. */
@Tag("contracts-long")
class BridgeUpgradeTest {
    private static final String SIGNER = "signer-1";

    @Test
    void bridge01ARecordedNetworkEnactsVersion2AndAnchorsItsOldLogs(@TempDir Path folder) throws Exception {
        List<String> later = FakeTime.afterTheEnactmentNotice();
        Released.A7C07034.unpack("node", folder);
        Path net = folder.resolve("net");
        String keys = " --keystore " + net.resolve("owner.p12") + " --password-file " + net.resolve("owner.password");
        String keystore = "--keystore-file=" + net.resolve("a.p12");
        String password = "--keystore-password-file=" + net.resolve("a.password");
        String create = "bridge create --as owner --outside 200000 --signer " + address(SIGNER) + " --referee "
                + address("referee-1") + keys;
        try (var host = new BridgeHost(folder, net.resolve("genesis.json"));
                var terminal = new BridgeTerminal(folder, (place, timeout) -> host.connect())) {
            host.restart(List.of(), keystore, password);
            terminal.ok("export --out " + folder.resolve("before"));
            assertThat(terminal.error(create)).startsWith("WRONG_PHASE").contains("version 2");
            String amendment = terminal.ok("law propose --title Upgrade rules-version=2 --as owner" + keys)
                    .get("amendment")
                    .asText();
            terminal.ok("law judge " + amendment + " --support yes --as owner" + keys);

            host.restart(later, keystore, password);
            ProcessId bridge = ProcessId.parse(terminal.ok(create).get("bridge").asText());
            terminal.ok("bridge send --atn 500 " + address(SIGNER));
            terminal.ok(SIGNER, "bridge bond");
            host.restart(
                    later,
                    keystore,
                    password,
                    "--bridge=" + bridge,
                    "--chain-rpc=" + terminal.local.anvil().rpc(),
                    "--chain-wallet=" + terminal.walletFile(SIGNER),
                    "--chain-password-file=" + folder.resolve("password"),
                    "--auto");
            host.await(bridge, BridgeState::isActive);
            terminal.ok("bridge deposit 100 --to carol" + keys);
            host.await(bridge, state -> state.deposits().size() == 2);
            // The recording gave carol 330 ATN.
            terminal.ok("bridge withdraw 400 --as carol --to " + address("carol") + keys);
            host.awaitWithdrawal(bridge, AnchorStatus.PENDING);
            terminal.local.anvil().passTime(200);
            host.awaitWithdrawal(bridge, AnchorStatus.FINAL);

            assertThat(terminal.ok("bridge claim 0").get("paid").asText()).isEqualTo("400");
            assertThat(terminal.ok("bridge show").get("sumsAgree").asBoolean()).isTrue();
            Path after = folder.resolve("after");
            terminal.ok("export --out " + after);
            assertThat(terminal.ok("verify " + after).get("holds").asBoolean()).isTrue();
            try (Stream<Path> logs = Files.list(folder.resolve("before/log"))) {
                assertThat(logs)
                        .isNotEmpty()
                        .allSatisfy(log -> assertThat(Files.readAllBytes(after.resolve("log/" + log.getFileName())))
                                .startsWith(Files.readAllBytes(log)));
            }
        }
    }
}
