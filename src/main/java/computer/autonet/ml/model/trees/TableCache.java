package computer.autonet.ml.model.trees;

import computer.autonet.base.BlobId;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bins and scores of recently used example sets, so that a round evaluates only its new trees. Scores are summed in tree order,
 * so continuing from a cached prefix gives the bits of a fresh computation (TREE-03).
 */
final class TableCache {
    private static final int MAX_ENTRIES = 128;

    /** Enough for the start of every round that may still be checked. */
    private static final int MAX_SCORES_PER_SET = 6;

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private sealed interface Entry {
        long bytes();
    }

    private record Bins(BlobId examples, List<BinnedColumn> columns, long bytes) implements Entry {}

    /** @param unused whether these are the scores of an update from which nothing has continued yet */
    @SuppressWarnings("ArrayRecordComponent") // Compared by identity.
    private record Scores(BlobId examples, TreeEnsemble ensemble, float[][] values, boolean unused) implements Entry {
        @Override
        public long bytes() {
            long trees = (long) ensemble.steps() * ensemble.shape().stepSize();
            return Float.BYTES * ((long) values.length * values[0].length + trees);
        }
    }

    /** The least recently used entry comes first. */
    private final List<Entry> entries = new ArrayList<>();

    private final int numericBins;
    private final ParallelLoop loop;
    private @Nullable BinnedTable latest;
    private @Nullable BlobId latestId;

    TableCache(int numericBins, ParallelLoop loop) {
        this.numericBins = numericBins;
        this.loop = loop;
    }

    /** Only the latest table keeps its further layouts, which take twice the memory of its columns. */
    synchronized BinnedTable table(EncodedExamples examples) {
        if (latest == null || !examples.id().equals(latestId)) {
            latest = null;
            latest = BinnedTable.of(columns(examples), examples.count());
            latestId = examples.id();
        }
        return latest;
    }

    private List<BinnedColumn> columns(EncodedExamples examples) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Bins bins && bins.examples().equals(examples.id())) {
                entries.add(entries.remove(i));
                return bins.columns();
            }
        }
        List<BinnedColumn> columns = BinnedColumn.of(examples, numericBins, loop);
        add(new Bins(examples.id(), columns, columns.size() * (examples.count() + (long) Float.BYTES * numericBins)));
        return columns;
    }

    /** The ensemble's scores by output and row. The caller must not change them. */
    synchronized float[][] scores(TreeEnsemble ensemble, EncodedExamples examples) {
        int longest = -1;
        int known = 0;
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i) instanceof Scores cached
                    && cached.examples().equals(examples.id())
                    && cached.ensemble().trees().size() > known
                    && ensemble.startsWith(cached.ensemble())) {
                longest = i;
                known = cached.ensemble().trees().size();
            }
        }
        List<Tree> added = ensemble.trees().subList(known, ensemble.trees().size());
        if (longest < 0) {
            return extend(
                    new TreeEnsemble(ensemble.shape(), List.of()),
                    new float[ensemble.shape().outputs()][examples.count()],
                    added,
                    examples);
        }
        var prefix = (Scores) entries.remove(longest);
        addScores(new Scores(prefix.examples(), prefix.ensemble(), prefix.values(), false));
        return added.isEmpty() ? prefix.values() : extend(prefix.ensemble(), copy(prefix.values()), added, examples);
    }

    /** The new entry shares the prefix's trees, so the caller's copies of them can be collected. */
    private float[][] extend(TreeEnsemble prefix, float[][] scores, List<Tree> added, EncodedExamples examples) {
        if (!added.isEmpty()) {
            TreeScorer.add(added, examples, scores, loop);
            addScores(new Scores(examples.id(), prefix.append(added), scores, false));
        }
        return scores;
    }

    /**
     * Keeps the scores that growing an update has computed; the caller must not change them afterwards. Only a lone solver's update
     * becomes the next model, so a set keeps one such entry, and it displaces no other.
     */
    synchronized void keepGrown(TreeEnsemble update, EncodedExamples examples, float[][] scores) {
        addScores(new Scores(examples.id(), update, scores, true));
    }

    private void addScores(Scores scores) {
        List<Entry> alike = entries.stream()
                .filter(entry -> entry instanceof Scores other
                        && other.examples().equals(scores.examples())
                        && other.unused() == scores.unused())
                .toList();
        if (alike.size() >= (scores.unused() ? 1 : MAX_SCORES_PER_SET)) {
            entries.remove(alike.get(0));
        }
        add(scores);
    }

    static float[][] copy(float[][] scores) {
        return Arrays.stream(scores).map(float[]::clone).toArray(float[][]::new);
    }

    private void add(Entry entry) {
        entries.add(entry);
        while (entries.size() > MAX_ENTRIES
                || entries.stream().mapToLong(Entry::bytes).sum() > MAX_BYTES) {
            entries.remove(0);
        }
    }
}
