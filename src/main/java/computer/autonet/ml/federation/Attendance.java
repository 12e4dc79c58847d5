package computer.autonet.ml.federation;

import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Who took part in a study's sums.
 *
 * @param missed the number of sums without a member, by its short address
 */
record Attendance(int sums, SortedMap<String, Integer> missed) {
    String describe() {
        return missed.isEmpty()
                ? "every member was in all " + sums + " sums"
                : missed.entrySet().stream()
                        .map(member -> member.getKey() + " missed " + member.getValue() + " of " + sums + " sums")
                        .collect(Collectors.joining("; "));
    }

    Optional<String> warning() {
        return missed.isEmpty()
                ? Optional.empty()
                : Optional.of(describe() + ", so the result rests on fewer rows than the members have");
    }
}
