package computer.autonet.ml.model.trees;

import computer.autonet.base.BlobId;
import computer.autonet.ml.tensor.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

    @SuppressWarnings("ArrayRecordComponent") // Compared by identity.
    private record Scores(BlobId examples, TreeEnsemble ensemble, float[][] values, long bytes) implements Entry {}

    /** The least recently used entry comes first. */
    private final List<Entry> entries = new ArrayList<>();

    private final int numericBins;
    private final ParallelLoop loop;

    TableCache(int numericBins, ParallelLoop loop) {
        this.numericBins = numericBins;
        this.loop = loop;
    }

    synchronized List<BinnedColumn> columns(EncodedExamples examples) {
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
        entries.add(prefix);
        return added.isEmpty() ? prefix.values() : extend(prefix.ensemble(), copy(prefix.values()), added, examples);
    }

    /** The new entry shares the prefix's trees, so the caller's copies of them can be collected. */
    private float[][] extend(TreeEnsemble prefix, float[][] scores, List<Tree> added, EncodedExamples examples) {
        if (!added.isEmpty()) {
            TreeScorer.add(added, examples, scores, loop);
            TreeEnsemble ensemble = prefix.append(added);
            long floats = (long) scores.length * examples.count()
                    + (long) ensemble.steps() * ensemble.shape().stepSize();
            add(new Scores(examples.id(), ensemble, scores, Float.BYTES * floats));
            List<Entry> alike = entries.stream()
                    .filter(entry ->
                            entry instanceof Scores other && other.examples().equals(examples.id()))
                    .toList();
            if (alike.size() > MAX_SCORES_PER_SET) {
                entries.remove(alike.get(0));
            }
        }
        return scores;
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
