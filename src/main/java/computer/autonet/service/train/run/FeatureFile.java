package computer.autonet.service.train.run;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchResults;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.ml.model.FeatureSource;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Bought features on disk, with only their index in memory. The file has the number of recomputed rows (8 bytes), and then each
 * row's hash and features.
 */
final class FeatureFile implements FeatureSource, AutoCloseable {
    static final String PREFIX = "features-";

    private final RandomAccessFile file;
    private final int width;
    private final Map<Hash, Long> offsets = new HashMap<>();
    private final long checked;
    private final Hash digest;
    private long hits;
    private long misses;

    FeatureFile(Path path, int width) throws IOException {
        this.width = width;
        MessageDigest content = Hash.sha256();
        byte[] record = new byte[recordBytes(width)];
        long size = Files.size(path);
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
            checked = in.readLong();
            for (long offset = Long.BYTES; offset < size; offset += record.length) {
                in.readFully(record);
                content.update(record);
                offsets.put(Hash.of(Arrays.copyOf(record, Hash.SIZE)), offset + Hash.SIZE);
            }
        }
        digest = Hash.of(content.digest());
        file = new RandomAccessFile(path.toFile(), "r");
    }

    private static int recordBytes(int width) {
        return Hash.SIZE + Float.BYTES * width;
    }

    static Hash key(Bytes row) {
        return Hash.digest(row.toArray());
    }

    /** The existing file for these rows with the largest checked share, in millionths, or a new one if none satisfies {@code share}. */
    static Path choose(Path folder, Hash rows, long share) throws IOException {
        String prefix = PREFIX + rows.brief() + "-";
        long best = share;
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, prefix + "[0-9]".repeat(7))) {
                for (Path file : files) {
                    long checked =
                            Long.parseLong(String.valueOf(file.getFileName()).substring(prefix.length()));
                    if (BatchPolicy.satisfies(checked, share)) {
                        best = Math.max(best, checked);
                    }
                }
            }
        }
        return folder.resolve(prefix + String.format(Locale.ROOT, "%07d", best));
    }

    static boolean isComplete(Path path, long rows, int width) {
        return path.toFile().length() == Long.BYTES + rows * recordBytes(width);
    }

    /** Writes the file atomically. */
    static void write(Path path, BatchResults bought) {
        try {
            OutputFile.write(path, draft -> {
                try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
                    out.writeLong(bought.checkedRows());
                    for (BatchRow row : bought.rows()) {
                        out.write(key(row.input()).toArray());
                        out.write(bought.results().next().output().toArray());
                    }
                }
                OutputFile.makePrivate(draft);
                return draft;
            });
            WholeFile.sync(path.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", path, e);
        }
    }

    /** Marks a file as used, and deletes the least recently used others beyond {@code maxBytes}. Returns the deleted ones. */
    static List<Path> retain(Path used, long maxBytes) throws IOException {
        var unused = used.toFile().setLastModified(System.currentTimeMillis());
        List<Path> others = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                used.toAbsolutePath().resolveSibling(""),
                file -> String.valueOf(file.getFileName()).matches("features-[0-9a-f]+-[0-9]{7}"))) {
            files.forEach(others::add);
        }
        others.remove(used.toAbsolutePath());
        others.sort(Comparator.comparingLong(file -> -file.toFile().lastModified()));
        List<Path> deleted = new ArrayList<>();
        long bytes = 0;
        for (Path file : others) {
            long size = file.toFile().length();
            // On Windows, a file that another training has open stays.
            if (bytes + size > maxBytes && file.toFile().delete()) {
                deleted.add(file);
            } else {
                bytes += size;
            }
        }
        return deleted;
    }

    @Override
    public synchronized Optional<float[]> find(EncodedExamples examples, int index) {
        Long offset = offsets.get(key(PieceRows.features(examples, index)));
        if (offset == null) {
            misses++;
            return Optional.empty();
        }
        hits++;
        byte[] features = new byte[Float.BYTES * width];
        try {
            file.seek(offset);
            file.readFully(features);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return PieceRows.floats(Bytes.of(features));
    }

    BoughtFeatures summary() {
        return new BoughtFeatures(offsets.size(), checked);
    }

    /** The hash of the rows and their features. */
    Hash digest() {
        return digest;
    }

    /** How often the file replaced a pass of the encoder. */
    synchronized long hits() {
        return hits;
    }

    /** How often a row was not in the file, and so went through the encoder here. */
    synchronized long misses() {
        return misses;
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
