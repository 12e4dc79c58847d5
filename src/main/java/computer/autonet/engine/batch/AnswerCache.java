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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One job's view of the kept answers of one function (BATCH-13). It stores no input, and an answer can be read only with its input.
 * A cache that cannot be written only costs a warning. One thread may {@link #add} while another does the rest.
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

        void found(AnswerKey.Name name, BatchRow row, RowResult answer, Hash provider) throws IOException;
    }

    private final AnswerFolder folder;
    private final RowIdentity identity;
    private final Predicate<Source> trusted;
    private final Consumer<String> progress;
    private final Set<Hash> foundFalse = new HashSet<>();
    private final SecureRandom random = new SecureRandom();
    private final AnswerCipher reading = new AnswerCipher();
    private final AnswerCipher writing = new AnswerCipher();

    /** The proofs of the reused pieces, whose files another job may delete. */
    private final ResultSpool proofs = new ResultSpool();

    private boolean needsProofs;
    private @Nullable OutputStream out;
    private long written;
    private volatile boolean broken;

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

    /** RECEIPT-07: from now on, no answer without a proof is reused. */
    public void requireProofs() {
        needsProofs = true;
    }

    /** The proof of a reused piece, by its number in a {@link ProofPlace}. */
    Bytes proof(int piece) {
        return proofs.get(piece).output();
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
     * Recomputed answers come first, so that a run with a full check replaces a false answer that escaped a sample. Among equally
     * checked ones, those with a proof come first.
     */
    void search(Search search) throws IOException {
        Map<Source, Boolean> usable = new HashMap<>();
        var ranks = new TreeSet<>(Set.of(0));
        while (!ranks.isEmpty()) {
            int current = ranks.pollFirst();
            search(search, block -> {
                int rank = (block.origin().share == Law.WHOLE ? 0 : 2) + (block.hasProof() ? 0 : 1);
                boolean wanted = (block.hasProof() || !needsProofs)
                        && usable.computeIfAbsent(block.origin(), key -> trusted.test(key) && !isFalse(key.provider));
                if (wanted && rank > current) {
                    ranks.add(rank);
                }
                return wanted && rank == current;
            });
        }
    }

    private void search(Search search, Predicate<AnswerBlock> usable) throws IOException {
        for (Path path : files()) {
            try (var file = new RandomAccessFile(path.toFile(), "r")) {
                long size = file.length();
                boolean used = false;
                Optional<AnswerBlock> next = AnswerBlock.read(file, 0, size);
                while (next.isPresent()) {
                    used |= usable.test(next.get()) && search(file, next.get(), search);
                    next = AnswerBlock.read(file, next.get().end(), size);
                }
                if (used) {
                    AnswerFolder.touch(path);
                }
            } catch (FileNotFoundException deleted) {
                // Another job has made room.
            }
        }
    }

    /** Returns whether the block had a wanted answer. One with a damaged proof has none. */
    private boolean search(RandomAccessFile file, AnswerBlock block, Search search) throws IOException {
        int piece = Math.toIntExact(proofs.count());
        boolean used = false;
        for (AnswerBlock.Item item : block.items()) {
            Optional<BatchRow> row = search.wanting(item.name());
            Optional<Bytes> answer =
                    row.isPresent() ? block.answer(file, item, identity.key(row.get()), reading) : Optional.empty();
            if (answer.isEmpty()) {
                continue;
            }
            if (!used && block.hasProof()) {
                Optional<Bytes> proof = block.proof(file);
                if (proof.isEmpty()) {
                    return false;
                }
                proofs.add(new RowResult(proof.get(), Optional.empty()));
            }
            long place = block.hasProof() ? new ProofPlace(true, piece, item.index()).toLong() : RowResult.NO_PLACE;
            search.found(
                    item.name(),
                    row.get(),
                    new RowResult(answer.get(), Optional.empty(), place),
                    block.origin().provider);
            used = true;
        }
        return used;
    }

    /** Keeps a piece's results, except errors, which end a job only after they are recomputed. They survive a kill from now on. */
    public void add(Source origin, RowSpool rows, RowRange range, List<RowResult> results) {
        add(origin, rows, range, results, Bytes.EMPTY);
    }

    /** The same with the piece's proof, which is empty if it has none. */
    void add(Source origin, RowSpool rows, RowRange range, List<RowResult> results, Bytes proof) {
        if (!isEnabled() || results.stream().allMatch(result -> result.error().isPresent())) {
            return;
        }
        List<AnswerKey> keys = new ArrayList<>();
        rows.iterator(range.first(results.size())).forEachRemaining(row -> keys.add(identity.key(row)));
        try {
            append(AnswerBlock.encode(origin, keys, results, proof, writing, random.nextLong()));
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
                if (isEnabled()) {
                    // The provider's first answers may still be on their way to the folder.
                    Folders.createPrivate(folder.path());
                }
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

    private synchronized void fail(IOException cause) {
        if (!broken) {
            progress.accept("warning: answers are not kept for later jobs, because " + folder.path()
                    + " cannot be used (" + IoFailure.reason(cause) + "); choose another folder with --cache-dir");
        }
        broken = true;
    }

    @Override
    public void close() {
        try (proofs) {
            endFile();
        } catch (IOException e) {
            fail(e);
        }
    }
}
