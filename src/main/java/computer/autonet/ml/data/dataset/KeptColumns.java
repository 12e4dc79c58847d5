package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The columns of an input table that are copied to its predictions. */
record KeptColumns(List<String> header, List<Integer> indices) {
    static final KeptColumns NONE = new KeptColumns(List.of(), List.of());

    /** Each name is a column, or else a list of columns with commas. The empty name is the unnamed index that pandas and R write. */
    static KeptColumns find(TableFile table, List<String> names) {
        List<String> header = table.columns();
        return new KeptColumns(
                header,
                names.stream()
                        .flatMap(
                                name -> table.find(name).isPresent() ? Stream.of(name) : Stream.of(name.split(",", -1)))
                        .map(name -> header.contains(name) ? header.indexOf(name) : table.require(name))
                        .toList());
    }

    Map<String, String> cells(TableRow row) {
        return cells(row.originals());
    }

    /** A malformed row may lack some. */
    Map<String, String> cells(List<String> row) {
        Map<String, String> cells = new LinkedHashMap<>();
        indices.forEach(index -> cells.put(header.get(index), index < row.size() ? row.get(index) : ""));
        return cells;
    }
}
