package computer.autonet.api;

import java.util.List;

/**
 * What taking part in a federation would disclose and spend.
 *
 * @param epsilonBefore of the data's other studies together; infinite if one had no epsilon
 * @param epsilonAfter the same with this study
 * @param warnings those that the listener also received
 * @param json the output of {@code train --dry-run --json}, which lists the columns and the sums
 */
public record StudyDryRun(double epsilonBefore, double epsilonAfter, List<Progress.Warning> warnings, String json) {
    public StudyDryRun {
        warnings = List.copyOf(warnings);
    }
}
