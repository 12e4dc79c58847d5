package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Leaves out the examples of classes that the model lacks. Larger data than the model was designed on often has such a class. */
record KnownClasses(DataAnalysis data, Consumer<String> progress) implements ExampleSource {
    @Override
    public void forEach(Consumer<RawExample> sink) {
        List<String> labels = data.preprocessing().labels();
        Set<String> classes = Set.copyOf(labels);
        var unknown = new CellTally();
        var kept = new AtomicLong();
        data.source.forEach(example -> {
            if (classes.isEmpty() || example.label.isEmpty() || classes.contains(example.label)) {
                kept.incrementAndGet();
                sink.accept(example);
            } else {
                unknown.add(0, example.label);
            }
        });
        if (unknown.count() == 0) {
            return;
        }
        String problem = ScratchFolder.nameOf(data.path) + ": the model has no class " + unknown.describe();
        if (unknown.count() > kept.get()) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    problem + ", which is most of the data",
                    "check that the label means the same, and spell it as one of " + Cells.list(labels));
        }
        progress.accept("warning: " + problem + ", so those are left out; its classes are " + Cells.list(labels));
    }

    @Override
    public Optional<TableFile> table() {
        return data.source.table();
    }
}
