package computer.autonet.adapter.blob;

import computer.autonet.base.Hash;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.storage.ShardFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.Stream;

/** A folder with a file for each shard; unfinished ones stand in {@code incoming}. */
public final class ShardFolder implements ShardFiles {
    private final Path folder;
    private final Path incoming;

    /** The running total (BLOB-17); negative until it is counted. Guarded by this. */
    private long total = -1;

    /** Makes the folder if it is not there, and removes what broken transfers left in it. */
    public ShardFolder(Path folder) throws IOException {
        this.folder = folder;
        this.incoming = Files.createDirectories(folder.resolve("incoming"));
        try (Stream<Path> left = Files.list(incoming)) {
            for (Path file : left.toList()) {
                Files.delete(file);
            }
        }
    }

    private Path file(Hash root) {
        return folder.resolve(root.toHex());
    }

    @Override
    public Draft begin() throws IOException {
        Path draft = Files.createTempFile(incoming, "shard-", ".part");
        return new Writing(draft, FileChannel.open(draft, StandardOpenOption.WRITE));
    }

    private final class Writing implements Draft {
        private final Path draft;
        private final FileChannel out;

        Writing(Path draft, FileChannel out) {
            this.draft = draft;
            this.out = out;
        }

        @Override
        public void append(byte[] segment) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(segment);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
        }

        @Override
        public void finish(Hash root) throws IOException {
            out.force(true);
            out.close();
            synchronized (ShardFolder.this) {
                long next = total < 0 || Files.exists(file(root)) ? -1 : total + Files.size(draft);
                Renames.move(draft, file(root), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                total = next;
            }
            WholeFile.sync(folder);
        }

        @Override
        public void close() throws IOException {
            out.close();
            Files.deleteIfExists(draft);
        }
    }

    @Override
    public byte[] read(Hash root, long from, int length) throws IOException {
        try (FileChannel in = FileChannel.open(file(root), StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining() && in.read(bytes, from + bytes.position()) >= 0) {
                // until all has come, or the file ends
            }
            return bytes.hasRemaining() ? Arrays.copyOf(bytes.array(), bytes.position()) : bytes.array();
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    @Override
    public synchronized void delete(Hash root) throws IOException {
        // A corrupt fragment may have lost the size with which it was counted.
        total = -1;
        if (Files.deleteIfExists(file(root))) {
            WholeFile.sync(folder);
        }
    }

    @Override
    public synchronized long usedBytes() throws IOException {
        if (total < 0) {
            total = count();
        }
        return total;
    }

    private long count() throws IOException {
        long sum = 0;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                sum += Files.isRegularFile(file) ? Files.size(file) : 0;
            }
        }
        return sum;
    }
}
