package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.law.Law;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * One job's view of the kept answers of one function (BATCH-13). It stores no input, and an answer can be read only with its input.
 * A cache that cannot be written only costs a warning. For one thread at a time.
 */
public final class AnswerCache implements AutoCloseable {
    /** The unit in which old answers are deleted. */
    private static final long MAX_FILE_BYTES = 32 << 20;

    /** Who computed an answer, and the probability, in millionths, with which it was recomputed here. */
    public record Source(Hash provider, long share) {
        public static final Source LOCAL = new Source(Hash.of(new byte[Hash.SIZE]), Law.WHOLE);
    }

    /** What a job still lacks. */
    interface Search {
        /** The row that wants this answer, if there is one. */
        Optional<BatchRow> wanting(AnswerKey.Name name) throws IOException;

        void found(AnswerKey.Name name, BatchRow row, Bytes answer, Hash provider) throws IOException;
    }

    private final AnswerFolder folder;
    private final RowIdentity identity;
    private final Predicate<Source> trusted;
    private final Consumer<String> progress;
    private final Set<Hash> foundFalse = new HashSet<>();
    private final SecureRandom random = new SecureRandom();
    private @Nullable Cipher cipher;
    private @Nullable OutputStream out;
    private long written;
    private boolean broken;

    /** Deletes expired answers. Only {@code trusted} ones are reused. */
    public AnswerCache(
            AnswerFolder folder, RowIdentity identity, Predicate<Source> trusted, Consumer<String> progress) {
        this.folder = folder;
        this.identity = identity;
        this.trusted = trusted;
        this.progress = progress;
        try {
            folder.sweep();
        } catch (IOException e) {
            fail(e);
        }
    }

    public AnswerFolder folder() {
        return folder;
    }

    RowIdentity identity() {
        return identity;
    }

    public boolean isEnabled() {
        return folder.maxBytes() > 0 && !broken;
    }

    private Cipher cipher() {
        if (cipher == null) {
            cipher = AnswerBlock.newCipher();
        }
        return cipher;
    }

    private List<Path> files() {
        try {
            return isEnabled() ? folder.files(identity) : List.of();
        } catch (IOException e) {
            fail(e);
            return List.of();
        }
    }

    /**
     * Reads the names of all of the function's answers, and the answers that are wanted. A file that has one counts as used.
     * Recomputed answers come first, so that a run with a full check replaces a false answer that escaped a sample.
     */
    void search(Search search) throws IOException {
        Map<Source, Boolean> usable = new HashMap<>();
        Predicate<Source> once =
                source -> usable.computeIfAbsent(source, key -> trusted.test(key) && !isFalse(key.provider));
        search(search, once.and(source -> source.share == Law.WHOLE));
        if (usable.keySet().stream().anyMatch(once.and(source -> source.share < Law.WHOLE))) {
            search(search, once);
        }
    }

    private void search(Search search, Predicate<Source> usable) throws IOException {
        for (Path path : files()) {
            try (var file = new RandomAccessFile(path.toFile(), "r")) {
                if (search(file, search, usable)) {
                    AnswerFolder.touch(path);
                }
            } catch (FileNotFoundException deleted) {
                // Another job has made room.
            }
        }
    }

    private boolean search(RandomAccessFile file, Search search, Predicate<Source> usable) throws IOException {
        long size = file.length();
        boolean used = false;
        Optional<AnswerBlock> next = AnswerBlock.read(file, 0, size);
        while (next.isPresent()) {
            AnswerBlock block = next.get();
            for (AnswerBlock.Item item : usable.test(block.origin()) ? block.items() : List.<AnswerBlock.Item>of()) {
                Optional<BatchRow> row = search.wanting(item.name());
                Optional<Bytes> answer = row.isPresent()
                        ? block.answer(file, item, identity.key(row.get()), cipher())
                        : Optional.empty();
                if (answer.isPresent()) {
                    search.found(item.name(), row.get(), answer.get(), block.origin().provider);
                    used = true;
                }
            }
            next = AnswerBlock.read(file, block.end(), size);
        }
        return used;
    }

    /** Keeps a piece's results, except errors, which end a job only after they are recomputed. They survive a kill from now on. */
    public void add(Source origin, RowSpool rows, RowRange range, List<RowResult> results) {
        if (!isEnabled()) {
            return;
        }
        List<AnswerKey> keys = new ArrayList<>();
        List<Bytes> answers = new ArrayList<>();
        Iterator<BatchRow> inputs = rows.iterator(range);
        for (RowResult result : results) {
            BatchRow row = inputs.next();
            if (result.error().isEmpty()) {
                keys.add(identity.key(row));
                answers.add(result.output());
            }
        }
        try {
            if (!keys.isEmpty()) {
                append(AnswerBlock.encode(origin, keys, answers, cipher(), random.nextLong()));
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void append(byte[] block) throws IOException {
        if (out == null) {
            out = new FileOutputStream(
                    folder.newFile(identity, random.nextLong()).toFile());
        }
        out.write(block);
        written += block.length;
        if (written >= Math.min(MAX_FILE_BYTES, folder.maxBytes() / 8)) {
            endFile();
        }
    }

    private void endFile() throws IOException {
        OutputStream open = out;
        out = null;
        written = 0;
        if (open != null) {
            open.close();
            folder.sweep();
        }
    }

    /** No job of this user will reuse this provider's answers, even if this job's own cache is disabled. */
    public void markFalse(Hash provider) {
        try {
            if (foundFalse.add(provider)) {
                folder.markFalse(provider);
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    public boolean isFalse(Hash provider) {
        return foundFalse.contains(provider) || isFalseSince(provider, 0);
    }

    /** Whether a provider was found false after a time, in milliseconds since 1970. */
    public boolean isFalseSince(Hash provider, long millis) {
        return folder.falseSinceMillis(provider) > millis;
    }

    /**
     * Follows the log in which providers are convicted, from where the function's last job left it.
     *
     * @param end gives a slot that is not after the log's end, at which the first job starts
     * @param read marks the convicted from a slot on, and returns the next slot
     */
    public void followConvictions(LongSupplier end, LongUnaryOperator read) {
        if (!isEnabled()) {
            return;
        }
        Path file = folder.courtFile(identity);
        try {
            Folders.createPrivate(folder.path());
            long next;
            if (file.toFile().length() == Long.BYTES) {
                next = read.applyAsLong(
                        ByteBuffer.wrap(Files.readAllBytes(file)).getLong());
            } else {
                next = files().isEmpty() ? end.getAsLong() : read.applyAsLong(0);
            }
            if (!broken) {
                WholeFile.replaceShared(
                        file, ByteBuffer.allocate(Long.BYTES).putLong(next).flip());
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void fail(IOException cause) {
        if (!broken) {
            progress.accept("warning: answers are not kept for later jobs, because " + folder.path()
                    + " cannot be used (" + IoFailure.reason(cause) + "); choose another folder with --cache-dir");
        }
        broken = true;
    }

    @Override
    public void close() {
        try {
            endFile();
        } catch (IOException e) {
            fail(e);
        }
    }
}
