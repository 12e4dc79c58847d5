package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.port.training.ExampleSchema;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Training data together with the preprocessing by which it will be encoded. */
public final class DataAnalysis {
    public final Path path;
    public final ExampleSource source;

    /** For a new model, the columns that have more values than codes, with those values by frequency. */
    public final Map<String, List<Occurrence>> cutCategories;

    private final Map<String, byte[]> files;
    private final Preprocessing preprocessing;
    private final DataSummary summary;

    public DataAnalysis(Path path, ExampleSource source, Map<String, byte[]> files, DataSummary summary) {
        this(path, source, files, summary, Map.of());
    }

    public DataAnalysis(
            Path path,
            ExampleSource source,
            Map<String, byte[]> files,
            DataSummary summary,
            Map<String, List<Occurrence>> cutCategories) {
        this.cutCategories = cutCategories;
        this.path = path;
        this.source = source;
        this.files = Map.copyOf(files);
        this.preprocessing = Preprocessing.from(files);
        this.summary = summary;
    }

    /** The same table with another encoding of its columns. */
    public DataAnalysis with(Preprocessing other, DataSummary described) {
        TableSource table = ((TableSource) source).with(other);
        return new DataAnalysis(path, table, table.files(), described);
    }

    /** With the constants that were fitted on the training side of this data's split. */
    public DataAnalysis fittedOn(ImportedData split) {
        return split.fitted().map(other -> with(other, summary)).orElse(this);
    }

    /** The preprocessing files of the model manifest, by name. */
    public Map<String, byte[]> files() {
        return files;
    }

    public Preprocessing preprocessing() {
        return preprocessing;
    }

    public ExampleSchema schema() {
        return preprocessing.schema();
    }

    /** Either {@code classification} or {@code regression}. */
    public String task() {
        return preprocessing.task().toString();
    }

    public DataSummary summary() {
        return summary;
    }

    /** How the data is read, as lines for people. */
    public List<String> description() {
        return summary.lines();
    }
}
