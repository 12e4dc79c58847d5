package computer.autonet.service.batch;

import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.support.Plural;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The rows that a job does not compute.
 *
 * @param reused rows with an earlier job's answer
 * @param duplicates rows with the answer of an equal row
 */
public record RowReuse(long reused, long duplicates) {
    static final RowReuse NONE = new RowReuse(0, 0);

    static RowReuse of(RowPlan plan) {
        return new RowReuse(plan.reused(), plan.duplicates());
    }

    static Optional<String> describe(RowPlan plan, RowSpool rows, AnswerCache cache) {
        var parts = new StringJoiner(", and ", "of " + Plural.count(rows.count(), "row") + ", ", "");
        if (plan.reused() > 0) {
            parts.add(plan.reused() + " reuse" + ending(plan.reused()) + " an earlier job's answer from "
                    + cache.folder().path());
        }
        if (plan.duplicates() > 0) {
            parts.add(plan.duplicates() + " share" + ending(plan.duplicates()) + " the answer of an equal row");
        }
        return plan.reused() + plan.duplicates() == 0 ? Optional.empty() : Optional.of(parts.toString());
    }

    private static String ending(long count) {
        return count == 1 ? "s" : "";
    }
}
