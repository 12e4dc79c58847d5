package computer.autonet.service.batch;

import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.terminal.output.Report;
import java.util.Optional;
import java.util.StringJoiner;

/** Tells the user which rows a job does not compute. */
final class RowReuse {
    private RowReuse() {}

    static Optional<String> describe(RowPlan plan, RowSpool rows, AnswerCache cache) {
        var parts = new StringJoiner(", and ", "of " + Report.count(rows.count(), "row") + ", ", "");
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

    /** Adds the counts that are not zero. */
    static Report addTo(Report report, RowPlan plan) {
        return report.with("reused", Optional.of(plan.reused()).filter(count -> count > 0))
                .with("duplicates", Optional.of(plan.duplicates()).filter(count -> count > 0));
    }
}
