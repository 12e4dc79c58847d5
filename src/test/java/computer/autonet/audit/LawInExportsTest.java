package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AUDIT-09: what an export says of the law, for all processes and for one. */
class LawInExportsTest {
    @TempDir
    Path temp;

    private final Scene scene = new Scene();
    private final KernelNetwork network = scene.network;
    private final SigningKey owner = scene.keys.get(0);
    private final ProcessId constitution = network.owned(Kind.CONSTITUTION, network.genesis.networkId());

    private void changeAndPay() {
        changeAndPay(1);
    }

    /**
     * The guardian has dearer solvers adopted, and pays somebody when that is in force.
     *
     * @param amendment the number that it gets
     */
    private void changeAndPay(long amendment) {
        network.submit(
                owner,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Dearer",
                        "work",
                        "",
                        Tables.copyOf(Map.of("solver-stake", 60_000_000L)),
                        Optional.empty(),
                        Optional.empty()));
        network.submit(owner, constitution, new ConstitutionCommand.GiveOpinion(amendment, true, ""));
        network.nowMillis += network.genesis.law().get(Parameter.ENACTMENT_NOTICE);
        network.submit(
                owner,
                network.account(owner),
                new AccountCommand.Transfer(Hash.digest("somebody"), Amount.ofTokens(1), Asset.ATN));
    }

    private AuditReport verify(Path folder) {
        return new Verifier(new ExportFolder(folder)).verify();
    }

    @Test
    void audit21IncrementsAndProjectsAreJudgedByTheChangedLaw() throws Exception {
        Path folder = temp.resolve("series");
        try (var series = BackupSeries.open(folder)) {
            series.add(network, line -> {}, (part, stored) -> {});
            changeAndPay();
            series.add(network, line -> {}, (part, stored) -> {});
            network.settle();
            assertThat(series.add(network, line -> {}, (part, stored) -> {})
                            .exported()
                            .entries())
                    .isPositive();
        }
        assertThat(verify(folder).problem()).isEmpty();

        Path project = temp.resolve("project");
        new Exporter(network, line -> {}).writeProjects(project, List.of(scene.project));
        assertThat(new ExportFolder(project).processes()).contains(constitution);
        assertThat(verify(project).problem()).isEmpty();
    }

    @Test
    void audit09OneProcessIsExportedWithWhatItReceivedAndWithTheLaw() throws Exception {
        changeAndPay();
        Path folder = temp.resolve("one");
        new Exporter(network, line -> {}).write(folder, List.of(scene.project));
        new Exporter(network, line -> {}).write(temp.resolve("paid"), List.of(network.account(owner)));
        assertThat(new ExportFolder(folder).processes())
                .contains(scene.project, network.account(owner), constitution)
                .hasSizeLessThan(network.processes().size());
        assertThat(verify(folder).problem()).isEmpty();
        assertThat(verify(temp.resolve("paid")).problem()).isEmpty();
        assertThatThrownBy(() -> new Exporter(network, line -> {})
                        .write(temp.resolve("none"), List.of(network.owned(Kind.SOLVER, Hash.digest("nobody")))))
                .isInstanceOf(ExportException.class)
                .hasMessageContaining("has no log");
    }

    @Test
    void audit09WithoutTheConstitutionsLogTheFindingSaysWhatIsMissing() throws Exception {
        changeAndPay();
        Path folder = temp.resolve("export");
        new Exporter(network, line -> {}).write(folder);
        assertThat(verify(folder).problem()).isEmpty();
        Files.delete(folder.resolve("log").resolve(constitution.toString().replace(':', '-')));
        assertThat(verify(folder).problem())
                .get()
                .asString()
                .contains(constitution.toString(), "its log is missing", "export again");
    }

    @Test
    void audit09ALawThatComesIntoForceWhileOthersAreReadIsExportedToo() {
        network.submit(
                owner,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Clarity", "Say it.", "", Tables.empty(), Optional.empty(), Optional.empty()));
        network.submit(owner, constitution, new ConstitutionCommand.GiveOpinion(1, false, ""));
        var slow = new RelayedLogs(network) {
            private boolean changed;

            @Override
            public List<ProcessId> processes() {
                return List.of(constitution, network.account(owner));
            }

            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                List<Bytes> now = super.entries(process, fromSlot);
                if (!changed) {
                    changed = true;
                    changeAndPay(2);
                }
                return now;
            }
        };
        Path folder = temp.resolve("slow");
        new Exporter(slow, line -> {}).write(folder);
        assertThat(network.log(constitution)).hasSize(4);
        assertThat(verify(folder).problem()).isEmpty();
    }
}
