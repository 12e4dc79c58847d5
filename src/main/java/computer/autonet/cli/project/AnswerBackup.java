package computer.autonet.cli.project;

import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** CLI-15: a private CSV file of the answers paid for so far. It remains if the command fails or is killed. */
final class AnswerBackup implements AutoCloseable {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(5).toNanos();

    private final OutputOptions output;
    private final Path file;
    private final OutputStream stream;
    private long count;
    private long reportedNanos;
    private boolean delivered;

    AnswerBackup(OutputOptions output) {
        this.output = output;
        try {
            file = Files.createTempFile("autonet-answers-", ".csv");
            stream = Files.newOutputStream(file);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", Path.of(System.getProperty("java.io.tmpdir")), e);
        }
    }

    /** Appends one answer's CSV text, without buffering. */
    void add(String text) {
        try {
            stream.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", file, e);
        }
        count++;
        if (count == 1 || System.nanoTime() - reportedNanos > PROGRESS_NANOS) {
            reportedNanos = System.nanoTime();
            output.progress(
                    count == 1
                            ? "until the result is complete, paid answers are kept in " + file
                            : "buying: " + count + " answers so far");
        }
    }

    /** Marks the backup as unneeded, unless printing the result has failed. */
    void delivered() {
        delivered = !output.unread();
    }

    @Override
    public void close() {
        boolean needed = count > 0 && !delivered;
        if (needed) {
            output.progress("saved " + Report.count(count, "paid answer") + " in " + file);
        }
        try {
            stream.close();
            if (!needed) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", file, e);
        }
    }
}
