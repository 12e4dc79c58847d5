package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.service.node.Node;
import computer.autonet.testkit.FolderCopy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node whose journal is put back from a copy, as docs/operate/recovery.md describes. */
@Tag("integration")
class EmbeddedRollbackTest {
    @TempDir
    private Path folder;

    @Test
    void jrn29AnOlderJournalIsRefusedUntilItsOperatorAcceptsIt() throws Exception {
        try (var members = new LocalMembers(folder, "")) {
            Node first = members.join("a");
            LocalMembers.pay(first, 1);
            LocalMembers.awaitPage(first, "/metrics", "autonet_journal_write_seconds_bucket");
            assertThat(members.refusal("b", LocalMembers.seeds(LocalMembers.port(first))))
                    .startsWith("SETTINGS_DIFFER: the node at autonet.cluster.seeds has an embedded journal");
            members.stop(first);
            FolderCopy journal = FolderCopy.take(members.data("a").resolve("journal"), folder.resolve("copy"));

            Node second = members.join("a");
            LocalMembers.pay(second, 2);
            // As a tool does that overwrites the files of a running node.
            Files.write(
                    journal.original().resolve("heartbeat"),
                    Files.readAllBytes(journal.copy().resolve("heartbeat")));
            assertThat(members.end(second)).startsWith("JOURNAL_BEHIND: the embedded journal ");

            journal.putBack();
            assertThat(members.refusal("a")).startsWith("JOURNAL_BEHIND: ").contains("restore --in-place");
            assertThat(members.restoreInPlace("a")).contains("entries");
            assertThat(members.refusal("a", "process.shards = 8"))
                    .startsWith("SETTINGS_DIFFER: autonet.process.shards is 8");
            LocalMembers.pay(members.join("a"), 2);
        }
    }
}
