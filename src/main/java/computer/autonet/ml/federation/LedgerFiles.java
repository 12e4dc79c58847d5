package computer.autonet.ml.federation;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The folder of a privacy ledger. Each run has one JSON file, whose name is the same in every ledger. */
record LedgerFiles(Path folder) {
    private static final String SUFFIX = ".json";
    private static final int MAX_BYTES = 4 << 20;

    /** The entries by run. An unreadable folder is an error, because it could hide a study. */
    Map<String, PrivacyLedger.Entry> read() {
        Map<String, PrivacyLedger.Entry> entries = new TreeMap<>();
        // macOS adds a hidden file for each one that it copies to another file system.
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[!.]*" + SUFFIX)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                entries.put(name.substring(0, name.length() - SUFFIX.length()), entry(file));
            }
        } catch (NoSuchFileException | NotDirectoryException noLedger) {
            return Map.of();
        } catch (IOException e) {
            throw DataException.unreadable(folder.toString(), e);
        }
        return entries;
    }

    private static PrivacyLedger.Entry entry(Path file) {
        try {
            JsonNode json = JSON.readTree(BoundedInput.read(file, MAX_BYTES, "an entry of the privacy ledger"));
            if (!json.path("rho").isNumber()
                    || json.path("rho").asDouble() < 0
                    || !json.path("content").isTextual()) {
                throw new IOException("a field is missing");
            }
            List<String> aliases = new ArrayList<>();
            json.path("aliases").forEach(alias -> aliases.add(alias.asText()));
            return new PrivacyLedger.Entry(
                    json.path("study").asText(),
                    json.path("path").asText(),
                    json.path("content").asText(),
                    json.path("rho").asDouble(),
                    json.path("person").asText(),
                    aliases);
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.DATASET_MALFORMED,
                    file + " is not a readable entry of the privacy ledger",
                    "restore it; if you remove it, its study no longer counts",
                    e);
        }
    }

    /** Writes the entries that the folder lacks, or has in another form. */
    void write(Map<String, PrivacyLedger.Entry> entries) {
        Map<String, PrivacyLedger.Entry> stored = read();
        try {
            Files.createDirectories(folder);
            for (Map.Entry<String, PrivacyLedger.Entry> run : entries.entrySet()) {
                if (!run.getValue().equals(stored.get(run.getKey()))) {
                    WholeFile.replacePrivate(
                            folder.resolve(run.getKey() + SUFFIX),
                            ByteBuffer.wrap(JSON.writeValueAsBytes(run.getValue())));
                }
            }
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    /** Runs a change while other threads and processes wait with theirs. */
    void exclusively(Runnable change) {
        synchronized (LedgerFiles.class) {
            try (FileChannel file = FileChannel.open(
                            Files.createDirectories(folder).resolve(".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                change.run();
            } catch (IOException e) {
                throw notWritten(e);
            }
        }
    }

    private DataException notWritten(IOException cause) {
        return new DataException(
                DataException.Reason.FILE_NOT_WRITTEN,
                "the privacy ledger in " + folder + " cannot be written: " + IoFailure.reason(cause),
                "make the folder writable, and run the same command again",
                cause);
    }
}
