package computer.autonet.protocol.trial;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.List;

/**
 * The part of a {@link Matter} that makes it the report of a project.
 *
 * @param jurors the named people who form the last panel, without the parties (REPORT-02)
 * @param bond what the reporter loses if the report is dismissed
 * @param voteMillis the jurors' time to commit, and again to reveal
 * @param screened whether a panel of the court's enlisted judges votes first (REPORT-04)
 */
public record ReportedProject(
        ProcessId project, Hash owner, List<Identity> jurors, Amount bond, long voteMillis, boolean screened) {
    /** The ruling that the project respects the constitution. */
    public static final int DISMISSED = 1;

    /** The ruling that bans the project. */
    public static final int UPHELD = 2;

    public ReportedProject {
        jurors = List.copyOf(jurors);
    }

    /** Whether these are the named jurors, who are never drawn for the first panel. */
    public boolean isLast(Panel panel) {
        return jury().is(panel);
    }

    /** REPORT-04: a drawn panel can only dismiss. 0 stands for no ruling. */
    public int ruling(Panel panel, CourtTerms terms) {
        return isLast(panel) ? panel.ruling(UPHELD, 0) : panel.ruling(DISMISSED, terms.models());
    }

    NamedJury jury() {
        return new NamedJury(jurors, voteMillis);
    }
}
