package computer.autonet.ml.data.dataset;

import computer.autonet.port.training.ExampleSchema;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Training data together with the preprocessing by which it will be encoded. */
public final class DataAnalysis {
    final Path path;
    final ExampleSource source;
    private final Map<String, byte[]> files;
    private final Preprocessing preprocessing;
    private final DataSummary summary;

    DataAnalysis(Path path, ExampleSource source, Map<String, byte[]> files, DataSummary summary) {
        this.path = path;
        this.source = source;
        this.files = Map.copyOf(files);
        this.preprocessing = Preprocessing.from(files);
        this.summary = summary;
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
