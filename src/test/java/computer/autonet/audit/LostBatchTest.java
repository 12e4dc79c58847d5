package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups of a network that has lost batches. Each checkpoint is the only one that names some account. */
class LostBatchTest extends GrowingHistory {
    private final List<Certificate> checkpoints = new ArrayList<>();

    @BeforeEach
    void certifyFour() {
        for (int number = 1; number <= 4; number++) {
            send("receiver " + number);
            checkpoints.add(certify());
        }
    }

    private AuditReport verifyAgainst(int number) {
        return new Verifier(
                        new ExportFolder(temp),
                        Optional.of(checkpoints.get(number - 1).id()),
                        false)
                .verify();
    }

    private void backUpWithout(int... numbers) {
        for (int number : numbers) {
            network.blobs.remove(checkpoints.get(number - 1).batch());
        }
        new Exporter(network, line -> {}).write(temp);
    }

    @Test
    void audit19ALaterCheckpointCoversWhatLostBatchesNamed() {
        backUpWithout(1, 3);

        assertThat(verifyAgainst(4).problem()).isEmpty();
        assertThat(Backup.open(temp).notCovered())
                .containsExactly("lost checkpoint batches: 2 (the logs match checkpoint 4 of 4)");
    }

    @Test
    void audit19WithoutTheNewestBatchTheCheckpointBeforeItCounts() {
        backUpWithout(4);

        assertThat(Backup.open(temp).notCovered()).singleElement().asString().contains("checkpoint 3 of 4");
        assertThat(verifyAgainst(3).problem()).isEmpty();
        assertThat(verifyAgainst(4).problem()).isPresent();
    }

    @Test
    void audit19DeclaringABatchLostHidesNoLog() throws IOException {
        backUpWithout(2);
        var folder = new ExportFolder(temp);
        ProcessId hidden = network.owned(Kind.ACCOUNT, Hash.digest("receiver 2"));
        folder.writeManifest(folder.manifest().toBuilder()
                .removeProcesses(folder.processes().indexOf(hidden))
                .build());
        Files.delete(folder.log(hidden));

        assertThat(verifyAgainst(4).problem().orElseThrow().what()).contains("checkpoint 4 cannot be compared");
        assertThat(verify(temp).certified().orElseThrow().number()).isOne();
        assertThat(verify(temp).problem().orElseThrow().what()).contains("do not give the roots of checkpoint 4");
        assertThat(verifyAgainst(1).holds()).isFalse();
        assertThat(Backup.open(temp).notCovered()).singleElement().asString().contains("do not give the roots");
    }
}
