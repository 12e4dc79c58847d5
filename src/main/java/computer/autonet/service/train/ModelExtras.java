package computer.autonet.service.train;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a measurement of the finished model adds to its folder and result. Verification recomputes the files and figures (PROV-04).
 *
 * @param files by name in the folder
 * @param figures finite numbers for the record and the JSON {@code metrics}, by names such as {@code log loss}
 * @param lines for the terminal, the card and the report
 */
record ModelExtras(Map<String, byte[]> files, Map<String, Double> figures, List<String> lines) {
    static final ModelExtras NONE = new ModelExtras(Map.of(), Map.of(), List.of());

    ModelExtras plus(ModelExtras more) {
        return new ModelExtras(
                union(files, more.files),
                union(figures, more.figures),
                Stream.concat(lines.stream(), more.lines.stream()).toList());
    }

    private static <T> Map<String, T> union(Map<String, T> first, Map<String, T> second) {
        Map<String, T> all = new LinkedHashMap<>(first);
        all.putAll(second);
        return all;
    }
}
