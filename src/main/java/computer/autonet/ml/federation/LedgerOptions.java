package computer.autonet.ml.federation;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where a member's privacy ledger is, and the member's own rules for it. No study file can change them.
 *
 * @param folder gets this study's entry, and a copy of every entry in the other folders
 * @param mirror also gets this study's entry
 * @param others further ledgers, which are only read
 * @param cohort the member's name for the people in its data
 * @param maxEpsilon the most that all studies of the data may spend together, at delta 1e-6
 * @param mayResume false if the study is new here, so that an entry with its name is another study's
 */
public record LedgerOptions(
        Path folder,
        Path mirror,
        List<Path> others,
        Optional<String> cohort,
        Optional<Double> maxEpsilon,
        boolean mayResume) {
    public LedgerOptions {
        others = List.copyOf(others);
    }

    /** One folder, without a ceiling. */
    public static LedgerOptions in(Path folder) {
        return new LedgerOptions(folder, folder, List.of(), Optional.empty(), Optional.empty(), true);
    }

    public LedgerOptions withMayResume(boolean value) {
        return new LedgerOptions(folder, mirror, others, cohort, maxEpsilon, value);
    }
}
