package computer.autonet.service.batch;

import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.UserCache;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The private folder of one job's journal, which one process uses at a time. */
record JournalFolder(Path path, OwnedFile lock, BatchJournal journal) {
    private static final Duration RETENTION = Duration.ofDays(30);
    private static final String PREFIX = "job-";
    private static final String LOCK = "lock";
    private static final String JOURNAL = "journal";

    /**
     * A user without a writable cache can still buy, and is told how to resume.
     *
     * @param exclusive whether to refuse a job that is running, which otherwise gets a second journal
     */
    static JournalFolder open(Optional<Path> chosen, Hash job, boolean exclusive, Consumer<String> progress) {
        Path parent = chosen.orElseGet(() -> UserCache.folder().resolve("jobs"));
        try {
            try {
                return open(parent, job, exclusive);
            } catch (FileSystemException e) {
                if (chosen.isPresent()) {
                    throw e;
                }
                Path temporary = Files.createTempDirectory("autonet-jobs-");
                temporary.toFile().deleteOnExit();
                progress.accept("warning: " + parent + " cannot be written; to continue after a failure, add --journal "
                        + temporary);
                return open(temporary, job, exclusive);
            }
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", parent, e);
        }
    }

    private static JournalFolder open(Path parent, Hash job, boolean exclusive) throws IOException {
        Path path = Files.createDirectories(parent).resolve(PREFIX + job.toHex().substring(0, 32));
        Folders.createPrivate(path);
        Optional<OwnedFile> taken = OwnedFile.take(path, LOCK);
        if (taken.isEmpty() && !exclusive) {
            return open(parent, Hash.digest(job.toArray()), false);
        }
        OwnedFile lock = taken.orElseThrow(() -> CliException.users(
                "JOB_RUNNING",
                "another command is buying the same rows",
                "wait for it, or give another --journal to buy them twice"));
        try {
            deleteExpired(parent);
            return new JournalFolder(path, lock, new BatchJournal(path.resolve(JOURNAL)));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void deleteExpired(Path parent) throws IOException {
        long oldest = System.currentTimeMillis() - RETENTION.toMillis();
        try (DirectoryStream<Path> jobs = Files.newDirectoryStream(parent, PREFIX + "[0-9a-f]".repeat(32))) {
            for (Path job : jobs) {
                long used = Math.max(
                        job.resolve(LOCK).toFile().lastModified(),
                        job.resolve(JOURNAL).toFile().lastModified());
                if (used > 0 && used < oldest) {
                    Folders.delete(job);
                }
            }
        }
    }

    void close(boolean delete) {
        try {
            try (lock) {
                journal.close();
            }
            if (delete) {
                Folders.delete(path);
            }
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", path, e);
        }
    }
}
