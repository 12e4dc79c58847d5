package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the rows that a job has to compute, and gives every row its result (BATCH-12). A row is <em>wanted</em> unless an equal
 * one comes earlier, or the cache has its answer. Everything that grows with the job is on disk, or bounded.
 */
public final class RowPlan implements AutoCloseable {
    /** The rows that a journal refers to by their positions, which therefore stay at the start of the wanted ones. */
    record Fixed(long count, LongUnaryOperator rowAt) {}

    /** Where a result comes from. It is stored with an index as one number, which is never {@link KeyTable#ABSENT}. */
    private enum State {
        /** Not decided yet; the index is that of the first such row. */
        OPEN(1),
        WANTED(2),
        KEPT(3);

        private static final int BITS = 2;

        private final int tag;

        State(int tag) {
            this.tag = tag;
        }

        long at(long index) {
            return (index << BITS) | tag;
        }

        boolean is(long stored) {
            return stored == at(index(stored));
        }

        static long index(long stored) {
            return stored >>> BITS;
        }
    }

    /** A table on disk takes a dozen system calls for each row, which is longer than a GPU takes to embed it. */
    private static final int TABLE_HEAP_BYTES =
            (int) Math.min(1 << 28, Runtime.getRuntime().maxMemory() / 16);

    /** Reading over this many rows is faster than seeking. */
    private static final int MAX_SKIPPED_ROWS = 256;

    private final RowSpool all;
    private final AnswerCache cache;
    private final long[] sampledRows;
    private final NumberFile states = new NumberFile();
    private final NumberFile originals = new NumberFile();
    private final Set<Hash> providers = new HashSet<>();
    private final ResultSpool kept = new ResultSpool();
    private final ResultSpool computed = new ResultSpool();
    private @Nullable RowSpool selected;
    private long reused;
    private long reusedUnits;
    private boolean unchanged = true;
    private boolean inOrder = true;

    /** For a job without a journal. */
    public RowPlan(RowSpool all, AnswerCache cache) {
        this(all, new Fixed(0, LongUnaryOperator.identity()), cache, false);
    }

    /** With {@code sampled}, the rows of an {@link EarlySample} come before the other wanted ones. */
    RowPlan(RowSpool all, Fixed fixed, AnswerCache cache, boolean sampled) {
        sampledRows = sampled && all.count() >= EarlySample.MIN_JOB_ROWS ? EarlySample.rows(all.count()) : new long[0];
        this.all = all;
        this.cache = cache;
        try (var table = new KeyTable(all.count(), TABLE_HEAP_BYTES);
                var names = new NumberFile()) {
            list(table, fixed, names);
            search(table);
            assign(table, names);
        } catch (IOException e) {
            close();
            throw failure(e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private static UserError failure(IOException cause) {
        return RecordBytes.failure(Path.of(System.getProperty("java.io.tmpdir")), cause);
    }

    private AnswerKey.Name name(BatchRow row) {
        requireRunning();
        return cache.identity().key(row).name();
    }

    private static void requireRunning() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted");
        }
    }

    /** Gives {@code names} both halves of each row's name, so that no row is read and hashed again. */
    private void list(KeyTable table, Fixed fixed, NumberFile names) throws IOException {
        for (long position = 0; position < fixed.count; position++) {
            long row = fixed.rowAt.applyAsLong(position);
            AnswerKey.Name name = name(all.get(row));
            if (table.get(name) == KeyTable.ABSENT) {
                table.put(name, State.WANTED.at(position));
            }
            want(row);
        }
        long index = 0;
        for (BatchRow row : all) {
            AnswerKey.Name name = name(row);
            if (table.get(name) == KeyTable.ABSENT) {
                table.put(name, State.OPEN.at(index));
            }
            names.add(name.high());
            names.add(name.low());
            index++;
        }
    }

    private void want(long row) throws IOException {
        unchanged &= row == originals.size();
        originals.add(row);
    }

    private void search(KeyTable table) throws IOException {
        cache.search(new AnswerCache.Search() {
            @Override
            public Optional<BatchRow> wanting(AnswerKey.Name name) throws IOException {
                long state = table.get(name);
                return State.OPEN.is(state) ? Optional.of(all.get(State.index(state))) : Optional.empty();
            }

            @Override
            public void found(AnswerKey.Name name, BatchRow row, RowResult answer, Hash provider) throws IOException {
                table.put(name, State.KEPT.at(kept.count()));
                kept.add(answer);
                providers.add(provider);
                reusedUnits += row.maxUnits();
            }
        });
    }

    private void assign(KeyTable table, NumberFile names) throws IOException {
        for (long row : sampledRows) {
            decide(table, name(all.get(row)));
        }
        long next = 0;
        for (long at = 0; at < names.size(); at += 2) {
            requireRunning();
            long state = decide(table, new AnswerKey.Name(names.get(at), names.get(at + 1)));
            if (State.KEPT.is(state)) {
                reused++;
            } else {
                inOrder &= State.index(state) == next++;
            }
            states.add(state);
        }
        unchanged &= originals.size() == all.count();
        if (!unchanged) {
            var copy = new RowSpool();
            selected = copy;
            copyWanted(copy);
        }
    }

    /** Most wanted rows are in ascending order. */
    private void copyWanted(RowSpool copy) {
        Iterator<BatchRow> rest = all.iterator();
        long next = 0;
        for (long position = 0; position < originals.size(); position++) {
            long row = originals.get(position);
            if (row < next || row > next + MAX_SKIPPED_ROWS) {
                rest = all.iterator(new RowRange(row, all.count()));
                next = row;
            }
            for (; next < row; next++) {
                rest.next();
            }
            copy.add(rest.next());
            next++;
        }
    }

    /** Wants the row if it is still open, and returns its state. */
    private long decide(KeyTable table, AnswerKey.Name name) throws IOException {
        long state = table.get(name);
        if (!State.OPEN.is(state)) {
            return state;
        }
        long wanted = State.WANTED.at(originals.size());
        table.put(name, wanted);
        want(State.index(state));
        return wanted;
    }

    /** Empty for a small job, and for one that an earlier run began without a sample. */
    public Optional<EarlySample> sample() {
        long positions = 0;
        List<RowResult> known = new ArrayList<>();
        for (long row : sampledRows) {
            long state = states.get(row);
            if (State.KEPT.is(state)) {
                known.add(kept.get(State.index(state)));
            } else {
                positions = Math.max(positions, State.index(state) + 1);
            }
        }
        return sampledRows.length > 0 && positions <= EarlySample.SIZE && originals.size() >= EarlySample.MIN_JOB_ROWS
                ? Optional.of(new EarlySample(positions, known))
                : Optional.empty();
    }

    /** The rows to compute. */
    public RowSpool wanted() {
        return selected == null ? all : selected;
    }

    /** Whether those are all rows, in their order. */
    boolean wantsAll() {
        return unchanged;
    }

    /** The index of a wanted row among all rows. */
    long original(long position) {
        return originals.get(position);
    }

    /** The same failure, at the row's index among all rows. */
    public RowFailedException original(RowFailedException failure) {
        return new RowFailedException(original(failure.row()), failure.reason());
    }

    /** The rows whose answer is from the cache. */
    public long reused() {
        return reused;
    }

    /** The most that the distinct ones of them could have been charged. */
    public long reusedUnits() {
        return reusedUnits;
    }

    /** The rows that share the answer of a wanted one. */
    public long duplicates() {
        return all.count() - reused - originals.size();
    }

    /** Whether a reused answer is from a provider that has been found false since this plan was made. */
    public boolean isTainted() {
        return providers.stream().anyMatch(cache::isFalse);
    }

    /** The results of all rows, for as long as there are results of the {@link #wanted} ones, which start at the first. */
    public Iterator<RowResult> results(Iterator<RowResult> fresh) {
        for (long known = 0; known < computed.count(); known++) {
            fresh.next();
        }
        return new Iterator<>() {
            private long row;

            /** The last result that this iterator has added to {@link #computed}, and its index there. */
            private @Nullable RowResult newest;

            private long newestIndex;

            @Override
            public boolean hasNext() {
                if (row == states.size()) {
                    return false;
                }
                long state = states.get(row);
                if (State.KEPT.is(state)) {
                    return true;
                }
                while (!inOrder && computed.count() <= State.index(state) && fresh.hasNext()) {
                    newest = fresh.next();
                    newestIndex = computed.count();
                    computed.add(newest);
                }
                return inOrder ? fresh.hasNext() : computed.count() > State.index(state);
            }

            @Override
            public RowResult next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                long state = states.get(row++);
                if (State.KEPT.is(state)) {
                    return kept.get(State.index(state));
                }
                if (inOrder) {
                    return fresh.next();
                }
                return newest != null && State.index(state) == newestIndex ? newest : computed.get(State.index(state));
            }
        };
    }

    @Override
    public void close() {
        RowSpool copy = selected;
        try (states;
                originals;
                kept;
                computed) {
            if (copy != null) {
                copy.close();
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
