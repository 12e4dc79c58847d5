package computer.autonet.ml.federation;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What a study would take from a member's data. It is computed locally and never sent.
 *
 * @param used the columns that enter sums, including the label
 * @param leftOut the reason for each other column
 */
public record StudyPreview(List<String> used, SortedMap<String, String> leftOut, List<Sum> sums) {
    /** A kind of sum, and what its total shows to every member. */
    public record Sum(String name, String discloses) {}

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("uses       " + used.stream().map(Cells::quote).collect(Collectors.joining(", ")));
        leftOut.forEach((column, reason) -> lines.add("leaves out " + Cells.quote(column) + ": " + reason));
        sums.forEach(sum -> lines.add("sum        " + sum.name() + ": " + sum.discloses()));
        return lines;
    }

    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("usedColumns", used);
        json.put("leftOutColumns", List.copyOf(leftOut.keySet()));
        json.put(
                "sums",
                sums.stream().map(sum -> sum.name() + ": " + sum.discloses()).toList());
        return json;
    }
}
