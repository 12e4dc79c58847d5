package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.MemberReading;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.federation.StudySettings;
import java.util.List;
import java.util.function.Consumer;

/** Decides what happens to a member's columns that look like identifiers (FEDL-11). */
final class Identifiers {
    private Identifiers() {}

    /** Those that the study does not name. */
    private static List<String> unexpected(StudySettings study, MemberReading reading) {
        PublicSchema declared = PublicSchema.of(study);
        List<String> allowed =
                study.options().identifiers().stream().map(Cells::columnKey).toList();
        return reading.identifiers().stream()
                .filter(key -> !allowed.contains(key) && !declared.declares(key))
                .toList();
    }

    static List<String> withheld(StudySettings study, MemberReading reading) {
        return StudyPolicy.of(study).withholdsIdentifiers() ? unexpected(study, reading) : List.of();
    }

    /** Warns of each, and gives the table that may enter sums. */
    static MemberTable screen(StudySettings study, MemberTable table, Consumer<String> lines) {
        List<String> withheld = withheld(study, table.reading());
        for (String key : unexpected(study, table.reading())) {
            lines.accept("warning: the column " + Cells.quote(key) + " looks like a row identifier"
                    + (withheld.contains(key)
                            ? ", so your cells enter no sum; to use them, name it under identifiers in the study file"
                            : "; if it is one, name it under ignore in the study file"));
        }
        return table.withholding(withheld);
    }
}
