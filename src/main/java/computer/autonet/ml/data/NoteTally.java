package computer.autonet.ml.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Folds a finding that recurs into one note, with its count and its first places. */
public final class NoteTally {
    private static final int LISTED_PLACES = 10;

    private final Map<String, List<String>> places = new LinkedHashMap<>();
    private final Map<String, Long> counts = new HashMap<>();

    public void add(String finding, String place) {
        if (counts.merge(finding, 1L, Long::sum) <= LISTED_PLACES) {
            places.computeIfAbsent(finding, key -> new ArrayList<>()).add(place);
        }
    }

    public void forEach(Consumer<String> notes) {
        places.forEach((finding, first) -> {
            long more = counts.getOrDefault(finding, 0L) - first.size();
            notes.accept(finding + ": " + String.join(", ", first) + (more > 0 ? " and " + more + " more" : ""));
        });
    }
}
