package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Records on disk what a job has asked, bought and checked (BATCH-07). Results stay on disk. Thread-safe. */
public final class BatchJournal implements AutoCloseable {
    private enum Entry {
        SENT,
        UNPAID,
        BOUGHT,
        INVALID,
        /** A whole piece, up to release 0.6. */
        CHECKED,
        CHECKED_ROWS,
        SECRET,
        BANNED,
        CHALLENGED,
        TAB,
        LOCKS,
        /** A release that takes positions for rows fails at this entry, instead of misplacing answers. */
        PLANNED
    }

    /**
     * A request that may have reached the market.
     *
     * @param slot a slot of the market's log that is not after the request
     */
    public record Sent(Hash saltHash, Hash provider, RowRange rows, long slot) {}

    /** A paid answer. With {@code hasErrors}, one of its rows has an error for a result. */
    public record Bought(
            Sent sent,
            long request,
            int units,
            Amount cost,
            Hash answer,
            boolean hasErrors,
            long position,
            int number,
            int proofBytes) {
        public int size() {
            return (int) sent.rows.size();
        }
    }

    /** The tab of the latest run, and whether that run ended for lack of money. */
    public record Tab(long number, boolean spent) {}

    /** Where the job locks its budgets, and the purpose that tells its locks from the buyer's others. */
    public record Locks(ProcessId market, String purpose) {}

    private final Path path;
    private final Map<Hash, Sent> unresolved = new LinkedHashMap<>();
    private final List<Bought> bought = new ArrayList<>();
    private final NavigableMap<Long, Long> invalidRows = new TreeMap<>();
    private final Set<Long> checkedWhole = new HashSet<>();
    private final Map<Long, BitSet> checked = new HashMap<>();
    private final Set<Hash> banned = new HashSet<>();
    private final Map<Long, OptionalInt> unchallenged = new TreeMap<>();
    private final List<Long> disputed = new ArrayList<>();
    private final JournalFile file;
    private Optional<Tab> tab = Optional.empty();
    private Optional<Locks> locks = Optional.empty();
    private Optional<Hash> secret = Optional.empty();
    private Amount cost = Amount.ZERO;
    private long extent;
    private boolean planned;

    /** Opens or creates the file, which no other process may use. */
    public BatchJournal(Path path) throws IOException {
        this.path = path;
        file = new JournalFile(path, this::apply);
    }

    private void apply(ByteBuffer in, long position) {
        switch (Entry.valueOf(RecordBytes.text(in))) {
            case SENT -> {
                var sent = new Sent(
                        RecordBytes.hash(in),
                        RecordBytes.hash(in),
                        new RowRange(in.getLong(), in.getLong()),
                        in.getLong());
                unresolved.put(sent.saltHash, sent);
                extent = Math.max(extent, sent.rows.to());
            }
            case UNPAID -> unresolved.remove(RecordBytes.hash(in));
            case BOUGHT -> {
                var head = ByteBuffer.wrap(RecordBytes.bytes(in));
                var piece = new Bought(
                        Objects.requireNonNull(unresolved.remove(RecordBytes.hash(head))),
                        head.getLong(),
                        (int) head.getLong(),
                        new Amount(new BigInteger(RecordBytes.text(head))),
                        RecordBytes.hash(head),
                        head.getLong() != 0,
                        position,
                        bought.size(),
                        head.remaining());
                bought.add(piece);
                cost = cost.plus(piece.cost);
            }
            case INVALID ->
                invalidRows.put(ByteBuffer.wrap(RecordBytes.bytes(in)).getLong(), position);
            case CHECKED -> checkedWhole.add(in.getLong());
            case CHECKED_ROWS ->
                checked.computeIfAbsent(in.getLong(), request -> new BitSet())
                        .or(BitSet.valueOf(RecordBytes.bytes(in)));
            case SECRET -> secret = Optional.of(RecordBytes.hash(in));
            case BANNED -> {
                banned.add(RecordBytes.hash(in));
                if (in.hasRemaining()) {
                    long request = in.getLong();
                    disputed.add(request);
                    unchallenged.put(
                            request, in.hasRemaining() ? OptionalInt.of((int) in.getLong()) : OptionalInt.empty());
                }
            }
            case CHALLENGED -> unchallenged.remove(in.getLong());
            case LOCKS -> locks = Optional.of(new Locks(ProcessId.parse(RecordBytes.text(in)), RecordBytes.text(in)));
            case PLANNED -> planned = true;
            case TAB -> tab = Optional.of(new Tab(in.getLong(), in.getLong() != 0));
        }
    }

    private static RecordBytes entry(Entry type) {
        return new RecordBytes().put(type.name());
    }

    private synchronized void append(RecordBytes entry) {
        byte[] record = entry.toArray();
        try {
            apply(ByteBuffer.wrap(record), file.append(record));
        } catch (IOException e) {
            throw RecordBytes.failure(path, e);
        }
    }

    void addSent(Sent sent) {
        append(entry(Entry.SENT)
                .put(sent.saltHash.bytes())
                .put(sent.provider.bytes())
                .put(sent.rows.from())
                .put(sent.rows.to())
                .put(sent.slot));
    }

    void addUnpaid(Hash saltHash) {
        append(entry(Entry.UNPAID).put(saltHash.bytes()));
    }

    synchronized Bought addBought(Hash saltHash, PaidAnswer answer, List<Pieces.Row> results) {
        var head = new RecordBytes()
                .put(saltHash.bytes())
                .put(answer.request())
                .put(answer.units())
                .put(answer.cost().units().toString())
                .put(Hash.digest(answer.output().toArray()).bytes())
                .put(results.stream().anyMatch(Pieces.Row::failed) ? 1 : 0);
        // RECEIPT-05: the proof ends the head, where release 0.6 has nothing.
        Bytes proof = answer.rows()
                .filter(rows -> rows.inPiece() && rows.tree().size() == results.size())
                .map(rows -> PieceProof.of(rows).toBytes())
                .orElse(Bytes.EMPTY);
        RecordBytes entry = entry(Entry.BOUGHT).put(Bytes.join(Bytes.of(head.toArray()), proof));
        results.forEach(row -> entry.put(row.code()).put(row.bytes()));
        append(entry);
        return bought.get(bought.size() - 1);
    }

    /** Records a row that a provider declined, and that this machine finds invalid too. */
    void addInvalid(long row, CodedException error) {
        append(entry(Entry.INVALID)
                .put(Bytes.of(new RecordBytes().put(row).toArray()))
                .put(error.code())
                .put(error.problem())
                .put(error.remedy()));
    }

    /** The secret of the job's sample, which its first run draws. */
    synchronized Hash secret(RandomGenerator random) {
        if (secret.isEmpty()) {
            byte[] drawn = new byte[Hash.SIZE];
            random.nextBytes(drawn);
            append(entry(Entry.SECRET).put(Bytes.of(drawn)));
        }
        return secret.orElseThrow();
    }

    synchronized Optional<Hash> secret() {
        return secret;
    }

    /** Records rows of a piece that this machine has recomputed, and found true. */
    void addChecked(long request, BitSet rows) {
        append(entry(Entry.CHECKED_ROWS).put(request).put(Bytes.of(rows.toByteArray())));
    }

    void addBanned(Hash provider, long request, OptionalInt row) {
        RecordBytes entry = entry(Entry.BANNED).put(provider.bytes()).put(request);
        row.ifPresent(entry::put);
        append(entry);
    }

    /** Bans a provider that was found false outside this job, so there is nothing to challenge. */
    public void exclude(Hash provider) {
        append(entry(Entry.BANNED).put(provider.bytes()));
    }

    synchronized void setPlanned() {
        if (!planned) {
            append(entry(Entry.PLANNED));
        }
    }

    /** Whether its rows are positions in a {@link JournalPlan}. */
    synchronized boolean isPlanned() {
        return planned;
    }

    /** No request was made for a row from this one on. */
    synchronized long extent() {
        return extent;
    }

    synchronized List<Bought> boughtFrom(int index) {
        return List.copyOf(bought.subList(index, bought.size()));
    }

    /** The requests that caused a ban. */
    synchronized List<Long> disputed() {
        return List.copyOf(disputed);
    }

    void addChallenged(long request) {
        append(entry(Entry.CHALLENGED).put(request));
    }

    /** The requests that caused a ban, and whose challenge has no recorded outcome, with their false rows. */
    synchronized Map<Long, OptionalInt> unchallenged() {
        return new TreeMap<>(unchallenged);
    }

    public void setLocks(Locks planned) {
        append(entry(Entry.LOCKS).put(planned.market.toString()).put(planned.purpose));
    }

    public synchronized Optional<Locks> locks() {
        return locks;
    }

    public void setTab(Tab latest) {
        append(entry(Entry.TAB).put(latest.number).put(latest.spent ? 1 : 0));
    }

    public synchronized Optional<Tab> tab() {
        return tab;
    }

    /** The requests whose outcome is not recorded. */
    public synchronized List<Sent> unresolved() {
        return List.copyOf(unresolved.values());
    }

    /** Every paid answer, including the discarded ones. */
    public synchronized List<Bought> bought() {
        return List.copyOf(bought);
    }

    /** The answers of the providers that are not banned. */
    public synchronized List<Bought> kept() {
        return bought.stream()
                .filter(piece -> !banned.contains(piece.sent.provider))
                .toList();
    }

    /** The indexes of a piece's rows that were recomputed. */
    public synchronized BitSet checkedRows(Bought piece) {
        var rows = new BitSet();
        if (checkedWhole.contains(piece.request)) {
            rows.set(0, piece.size());
        } else if (checked.containsKey(piece.request)) {
            rows.or(checked.get(piece.request));
        }
        return rows;
    }

    /** Whether all of its rows were recomputed. */
    boolean isChecked(Bought piece) {
        return checkedRows(piece).cardinality() == piece.size();
    }

    /** The number of distinct rows in the kept answers that were recomputed. */
    public long checkedRows() {
        var rows = new RowRanges();
        for (Bought piece : kept()) {
            long from = piece.sent.rows.from();
            BitSet recomputed = checkedRows(piece);
            for (int start = recomputed.nextSetBit(0); start >= 0; ) {
                int end = recomputed.nextClearBit(start);
                rows.add(new RowRange(from + start, from + end));
                start = recomputed.nextSetBit(end);
            }
        }
        return rows.size();
    }

    public synchronized Set<Hash> banned() {
        return Set.copyOf(banned);
    }

    public synchronized Amount cost() {
        return cost;
    }

    /** Whether a later run could use anything in it. */
    public boolean hasPurchases() {
        return !kept().isEmpty() || !unresolved().isEmpty();
    }

    /** The rows that have a result; the ranges may overlap. */
    synchronized List<RowRange> ranges() {
        return Stream.concat(
                        kept().stream().map(piece -> piece.sent.rows),
                        invalidRows.keySet().stream().map(row -> new RowRange(row, row + 1)))
                .toList();
    }

    private RowRanges covered() {
        var covered = new RowRanges();
        ranges().forEach(covered::add);
        return covered;
    }

    /** The number of rows that have a result. */
    public long rows() {
        return covered().size();
    }

    /** The results up to the first row that has none. */
    public Iterator<RowResult> results() {
        RowRanges covered = covered();
        long count = covered.size() > 0 && covered.first().from() == 0
                ? covered.first().to()
                : 0;
        return results(count);
    }

    /** The results of the first rows. One without a result is {@link JobSupervisor#unanswered}. */
    public Iterator<RowResult> results(long count) {
        RowRanges covered = covered();
        Iterator<Bought> pieces = kept().stream()
                .sorted(Comparator.comparingLong(piece -> piece.sent.rows.from()))
                .iterator();
        return new ChunkIterator<>(new RowRange(0, count), rest -> {
            if (covered.overlapping(rest.first(1)).isEmpty()) {
                return List.of(JobSupervisor.unanswered());
            }
            Optional<CodedException> error = invalid(rest.from());
            if (error.isPresent()) {
                return List.of(new RowResult(Bytes.EMPTY, error));
            }
            Bought piece = pieces.next();
            while (piece.sent.rows.to() <= rest.from()) {
                piece = pieces.next();
            }
            List<RowResult> results = results(piece);
            return results.subList((int) (rest.from() - piece.sent.rows.from()), results.size());
        });
    }

    List<RowResult> results(Bought piece) {
        List<RowResult> results = new ArrayList<>();
        for (Pieces.Row row : answeredRows(piece)) {
            RowResult result = RowResult.of(row);
            results.add(
                    piece.proofBytes == 0 ? result : result.at(new ProofPlace(false, piece.number, results.size())));
        }
        return results;
    }

    synchronized Bought bought(int number) {
        return bought.get(number);
    }

    /** Empty unless the provider has committed to each row. It lacks the rows' seeds. */
    Optional<PieceProof> proof(Bought piece) {
        if (piece.proofBytes == 0) {
            return Optional.empty();
        }
        ByteBuffer in = body(piece.position);
        byte[] stored = new byte[piece.proofBytes];
        in.get(in.position() - stored.length, stored);
        return Optional.of(PieceProof.parse(Bytes.of(stored)));
    }

    List<Pieces.Row> answeredRows(Bought piece) {
        ByteBuffer in = body(piece.position);
        List<Pieces.Row> rows = new ArrayList<>();
        while (in.hasRemaining()) {
            rows.add(new Pieces.Row(RecordBytes.text(in), Bytes.of(RecordBytes.bytes(in))));
        }
        return rows;
    }

    synchronized Optional<RowFailedException> firstInvalid() {
        return invalidRows.keySet().stream()
                .findFirst()
                .map(row -> new RowFailedException(row, invalid(row).orElseThrow()));
    }

    private synchronized Optional<CodedException> invalid(long row) {
        return Optional.ofNullable(invalidRows.get(row))
                .map(this::body)
                .map(in -> new UserError(RecordBytes.text(in), RecordBytes.text(in), RecordBytes.text(in)));
    }

    /** What follows an entry's type and head. */
    private synchronized ByteBuffer body(long position) {
        try {
            ByteBuffer in = file.read(position).orElseThrow(() -> new IOException("the journal is damaged"));
            RecordBytes.bytes(in);
            RecordBytes.bytes(in);
            return in;
        } catch (IOException e) {
            throw RecordBytes.failure(path, e);
        }
    }

    /** No request can be sent afterwards, because it cannot be recorded. */
    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
