package computer.autonet.api;

import computer.autonet.service.batch.InputFindings;
import computer.autonet.service.batch.RowReuse;

/**
 * What a batch job found in its file, and which rows it did not have to compute.
 *
 * @param cut inputs of which the model reads only the beginning
 * @param overlong inputs that exceed a limit, and so get an error
 * @param cutAnswers answers that ended at the limit of tokens; 0 in an estimate
 * @param reused rows with an earlier job's answer
 * @param duplicates rows with the answer of an equal row in the same file
 */
public record InputSummary(
        long cut, long empty, long unreadable, long overlong, long cutAnswers, long reused, long duplicates) {
    static InputSummary of(InputFindings found, RowReuse reuse) {
        return new InputSummary(
                found.cut(),
                found.empty(),
                found.unreadable(),
                found.overlong(),
                found.cutAnswers(),
                reuse.reused(),
                reuse.duplicates());
    }
}
