package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose network was down for three days, and whose committee has no member that could certify anything. */
@Tag("faults")
@Timeout(900)
class LongOutageTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");
    private static final AccountCommand PAYMENT = new AccountCommand.Transfer(Hash.digest("bob"), Amount.ofTokens(1));

    @TempDir
    private Path folder;

    private final KernelNetwork before =
            new KernelNetwork(List.of(ALICE), Law.FIRST.with(Parameter.STAMP_LEAD, 10_000));

    private Node restored() throws IOException {
        before.nowMillis = System.currentTimeMillis() - Duration.ofDays(3).toMillis();
        before.submit(ALICE, ProcessId.committee(before.genesis.networkId()), new CommitteeCommand.MarkTime());
        before.submit(ALICE, before.account(ALICE), PAYMENT);
        new Exporter(before, note -> {}).write(folder.resolve("backup"));
        Path settings =
                Files.writeString(folder.resolve("a.conf"), "autonet.data-dir = \"" + folder.resolve("a") + "\"");
        Printed.by("restore", folder.resolve("backup").toString(), "--config", settings.toString());
        return Node.start(
                NodeConfig.embedded(folder.resolve("a"), 0),
                before.genesis,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
    }

    /** What the entry of a new payment names. */
    private TimeMark pay(Node node, LogSource logs) {
        long slot = Local.await(node.client().submit(ALICE, before.account(ALICE), PAYMENT), 60)
                .slot();
        return EntryCodec.read(logs.entries(before.account(ALICE), slot).get(0))
                .draft()
                .mark()
                .orElseThrow();
    }

    @Test
    void host26Cert14ItHasTheTimeMarkedAgainAndAgainAndWhatItRecordsHolds() throws IOException {
        try (Node node = restored()) {
            Patience.await("the node serves", 60, node::isServing);
            LogSource logs = GatewayLogSource.of(node.api());
            TimeMark first = pay(node, logs);
            long deadline = Patience.until(30);
            while (pay(node, logs).equals(first)) {
                Patience.pauseBefore(deadline, "a second mark");
            }
            new Exporter(logs, note -> {}).write(folder.resolve("after"));
        }
        assertThat(new Verifier(new ExportFolder(folder.resolve("after")))
                        .verify()
                        .problem())
                .isEmpty();
    }
}
