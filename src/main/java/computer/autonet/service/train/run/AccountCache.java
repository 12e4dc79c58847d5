package computer.autonet.service.train.run;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.UserCache;
import computer.autonet.port.file.WholeFile;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the summaries of {@link OwnerPayments}, one file per account. A missing or damaged file only costs a read of the log. */
record AccountCache(Path folder) {
    /** Shorter logs, such as those of local runs, are not worth a file. */
    private static final int MIN_ENTRIES = 16;

    private static final Duration UNUSED = Duration.ofDays(180);

    /**
     * An account's log up to the entry with the hash {@code head}.
     *
     * @param projects ids by the keys of their names
     * @param paid ATN by project hash
     * @param commands fingerprints by the keys of the projects' names
     */
    record Summary(
            long entries,
            String head,
            Map<String, String> projects,
            Map<String, String> paid,
            Map<String, String> commands) {}

    static AccountCache ofUser() {
        return new AccountCache(UserCache.folder().resolve("accounts"));
    }

    Optional<Summary> read(ProcessId account) {
        try {
            List<String> lines = Files.readAllLines(file(account));
            return lines.size() == 2 && Hash.digest(lines.get(1)).toHex().equals(lines.get(0))
                    ? Optional.of(JsonMappers.JSON.readValue(lines.get(1), Summary.class))
                    : Optional.empty();
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    /** Also deletes the files of accounts that are no longer used. */
    void write(ProcessId account, Summary summary) {
        if (summary.entries() < MIN_ENTRIES) {
            return;
        }
        try {
            Folders.createPrivate(folder);
            String json = JsonMappers.JSON.writeValueAsString(summary);
            WholeFile.replaceShared(
                    file(account),
                    StandardCharsets.UTF_8.encode(Hash.digest(json).toHex() + "\n" + json));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.payments")) {
                for (Path file : files) {
                    if (Files.getLastModifiedTime(file)
                            .toInstant()
                            .isBefore(Instant.now().minus(UNUSED))) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        } catch (IOException unwritable) {
            // The next command reads more of the log.
        }
    }

    private Path file(ProcessId account) {
        return folder.resolve(account.hash().toHex() + ".payments");
    }
}
