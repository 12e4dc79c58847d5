package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The export that {@code train} writes. */
class ProjectExportTest extends GrowingHistory {
    private ExportFolder export(LogSource source, ProcessId project) {
        return new ExportFolder(new Exporter(source, line -> {})
                .cachingCheckpointsIn(temp.resolve("cache"))
                .writeProjects(temp.resolve(project.hash().brief()), List.of(project))
                .path());
    }

    @Test
    void audit18ALaterProjectFetchesNothingOfEarlierOnesAndNoMoreBytes() {
        days(1);
        export(network, found(newModel()));
        var young = new CountedLogs(network);
        export(young, found(newModel()));
        days(10);
        export(network, found(newModel()));
        var old = new CountedLogs(network);
        BlobId model = newModel();
        ProcessId project = found(model);
        ExportFolder folder = export(old, project);

        assertThat(folder.blobs()).containsExactly(model.toString());
        assertThat(folder.processes()).containsExactlyInAnyOrder(project, network.owned(Kind.ACCOUNT, project.hash()));
        assertThat(old.listed).isZero();
        assertThat(old.requests).isEqualTo(young.requests);
        assertThat(old.bytes).isLessThan(young.bytes + 100);
    }

    @Test
    void audit18VerificationSaysWhatItDoesNotCoverAndNothingIsRestoredFromIt() {
        certify();
        ExportFolder folder = export(network, scene.project);
        AuditReport report = verify(folder.root());

        assertThat(folder.processes())
                .extracting(ProcessId::kind)
                .contains(Kind.TASK)
                .doesNotContain(Kind.COMMITTEE, Kind.SOLVER);
        assertThat(report.problem()).isEmpty();
        assertThat(report.held()).isEmpty();
        assertThat(report.notCovered().toString()).contains("9 account", "1 committee", "checkpoints", "money");
        assertThatThrownBy(() -> Backup.openPart(folder.root())).hasMessageContaining("only a project's own logs");
    }

    @Test
    void audit18ATaskCannotBePassedOffAsAnOutsideSender() throws IOException {
        ExportFolder folder = export(network, scene.project);
        int index = folder.processes().stream().map(ProcessId::kind).toList().indexOf(Kind.TASK);
        ProcessId task = folder.processes().get(index);
        Files.delete(folder.log(task));
        folder.writeManifest(
                folder.manifest().toBuilder().removeProcesses(index).build());

        assertThat(verify(folder.root()).problem())
                .contains(new Finding(task.toString(), -1, "its log is missing from the project's export"));
    }

    @Test
    void audit18OtherLogsCannotEscapeTheirChecksAsPartOfAProject() {
        var folder = new ExportFolder(new Exporter(network, line -> {})
                .write(temp, List.of(scene.project))
                .path());
        folder.writeManifest(folder.manifest().toBuilder()
                .addProjects(scene.project.toString())
                .build());

        assertThat(verify(temp).problem().orElseThrow().what()).isEqualTo("it belongs to no exported project");
    }
}
