package computer.autonet.service.migrate;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The new network's files, and the commands that its users still have to run.
 *
 * @param nodeSettings starts a node that serves the migrated blobs
 */
public record MigrationResult(
        LegacyHistory.Summary history,
        Hash network,
        Path genesis,
        Path archive,
        Path nodeSettings,
        List<Keystore> keystores,
        List<Mandate> mandates,
        List<Project> projects) {
    /** @param names empty unless the password beside it opens the keystore */
    public record Keystore(Path file, Optional<List<String>> names) {}

    /** A mandate that has not ended, and the command that grants it again. */
    public record Mandate(Hash owner, long number, Optional<Instant> notBefore, String command) {}

    /** A project with rounds left, and the command that creates it again. */
    public record Project(Hash owner, ProcessId id, String command) {}
}
