package computer.autonet.ml.federation;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Adds up what one data file has spent over all its studies (FEDL-09). Each run has a file of its own in the ledger's folder, so
 * concurrent studies need no lock and a resumed one counts once.
 *
 * @param path where the data is; data with the same path or the same content is the same
 */
record PrivacyLedger(Path folder, String path, Hash content) {
    /** @param rho the study's whole budget; 0 if it has none */
    record Entry(String study, String path, String content, double rho) {}

    /** Identifies a regular file by its bytes, and other data by its {@code fingerprint}. */
    static PrivacyLedger of(Path folder, Path data, Hash fingerprint) {
        try {
            if (!Files.isRegularFile(data)) {
                return new PrivacyLedger(
                        folder, Files.isDirectory(data) ? data.toRealPath().toString() : "", fingerprint);
            }
            MessageDigest digest = Hash.sha256();
            try (InputStream in = new DigestInputStream(Files.newInputStream(data), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return new PrivacyLedger(folder, realPath(data), Hash.of(digest.digest()));
        } catch (IOException e) {
            throw DataException.unreadable(data.toString(), e);
        }
    }

    /** Empty for an open file that has no name, such as a frame from the Python SDK. */
    private static String realPath(Path file) throws IOException {
        try {
            return file.toRealPath().toString();
        } catch (NoSuchFileException unnamed) {
            return "";
        }
    }

    /** Charges the whole budget, before the run's first sum. */
    void charge(Hash run, String study, Optional<PrivacyBudget> budget) {
        Entry entry = entry(study, budget);
        try {
            Files.createDirectories(folder);
            WholeFile.replacePrivate(
                    folder.resolve(run.toHex() + ".json"), ByteBuffer.wrap(JSON.writeValueAsBytes(entry)));
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.FILE_NOT_WRITTEN,
                    "the privacy ledger in " + folder + " cannot be written: " + IoFailure.reason(e),
                    "make the folder writable, and run the same command again",
                    e);
        }
    }

    Entry entry(String study, Optional<PrivacyBudget> budget) {
        return new Entry(
                study, path, content.toHex(), budget.map(PrivacyBudget::rho).orElse(0.0));
    }

    /** The studies of this data. */
    List<Entry> entries() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
            files.forEach(file -> entries.add(read(file)));
        } catch (IOException e) {
            throw DataException.unreadable(folder.toString(), e);
        }
        return entries.stream()
                .filter(entry -> entry.content().equals(content.toHex())
                        || (!path.isEmpty() && entry.path().equals(path)))
                .toList();
    }

    private static Entry read(Path file) {
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(file));
            if (!json.path("rho").isNumber()
                    || json.path("rho").asDouble() < 0
                    || !json.path("content").isTextual()) {
                throw new IOException("a field is missing");
            }
            return new Entry(
                    json.path("study").asText(),
                    json.path("path").asText(),
                    json.path("content").asText(),
                    json.path("rho").asDouble());
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.DATASET_MALFORMED,
                    file + " is not a readable entry of the privacy ledger",
                    "restore it; if you remove it, its study no longer counts",
                    e);
        }
    }

    /** The guarantee of all these studies together; infinite if one had no budget. */
    static double epsilon(List<Entry> entries, double delta) {
        return entries.stream().anyMatch(entry -> entry.rho() == 0)
                ? Double.POSITIVE_INFINITY
                : PrivacyAccountant.epsilon(
                        entries.stream().mapToDouble(Entry::rho).sum(), delta);
    }

    static String describe(List<Entry> entries, double delta) {
        double epsilon = epsilon(entries, delta);
        String studies = entries.size() == 1 ? "1 study" : entries.size() + " studies";
        return Double.isFinite(epsilon)
                ? String.format(
                        Locale.ROOT, "this data is in %s: epsilon %.2f in all, at delta %.1e", studies, epsilon, delta)
                : "this data is in " + studies + ", "
                        + entries.stream().filter(entry -> entry.rho() == 0).count()
                        + " without epsilon, so no bound holds in all";
    }
}
