package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a federation's member found in its data besides the examples. None of it is sent.
 *
 * @param columns the keys of all columns of the file; empty for images
 * @param identifiers the keys of the inputs that look like identifiers
 */
public record MemberReading(List<String> columns, List<String> identifiers, Persons persons) {
    /** For data that a model's preprocessing reads. Later passes skip the rows without a person. */
    public static MemberReading of(DataAnalysis data, Optional<String> person, Consumer<String> progress) {
        Optional<TableFile> table = data.source.table();
        Persons persons = Persons.EACH_ROW;
        if (person.isPresent()) {
            if (!(data.source instanceof TableSource rows)) {
                throw new DataException(
                        DataException.Reason.OPTIONS_INVALID,
                        "person needs a table with a label",
                        "leave out person, and give one example per person");
            }
            var reader = new Persons.Reader(table.orElseThrow(), person.get(), progress);
            rows.forEachLabelled(reader::add);
            persons = reader.finish();
        }
        return new MemberReading(table.map(MemberReading::keys).orElse(List.of()), List.of(), persons);
    }

    /** Leaves out the images of other classes, which would otherwise stop the member (FEDL-12). */
    public static DataAnalysis withKnownClasses(DataAnalysis data, Consumer<String> progress) {
        if (data.source.table().isPresent()) {
            return data;
        }
        Set<String> classes = Set.copyOf(data.preprocessing().labels());
        Set<String> reported = new HashSet<>();
        ExampleSource known = sink -> data.source.forEach(example -> {
            if (classes.contains(example.label)) {
                sink.accept(example);
            } else if (reported.add(example.label)) {
                progress.accept(
                        "warning: " + example.place.get() + " is in no class of the study; such images are left out");
            }
        });
        return new DataAnalysis(data.path, known, data.files(), data.summary());
    }

    static List<String> keys(TableFile table) {
        return table.columns().stream()
                .map(Cells::columnKey)
                .filter(key -> !key.isEmpty())
                .toList();
    }
}
