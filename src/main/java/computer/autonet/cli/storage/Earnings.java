package computer.autonet.cli.storage;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.terminal.output.Report;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A storage provider's income and penalties, summed from the logs of its agreements. */
final class Earnings {
    private final Identity provider;
    private int passed;
    private int failed;
    private Amount earned = Amount.ZERO;
    private Amount charged = Amount.ZERO;

    Earnings(Identity provider) {
        this.provider = provider;
    }

    /** @param agreement all that has happened to one, from its founding on */
    void add(List<Event> agreement) {
        Set<Integer> own = new HashSet<>();
        for (Event event : agreement) {
            if (event instanceof AgreementEvent.Taken taken && taken.keeper().equals(provider)) {
                own.add(taken.place());
            } else if (event instanceof AgreementEvent.Freed freed) {
                own.remove(freed.place());
            } else if (event instanceof AgreementEvent.Shown shown && own.contains(shown.place())) {
                passed++;
                earned = earned.plus(shown.earned());
            } else if (event instanceof AgreementEvent.Charged charge && own.contains(charge.place())) {
                failed++;
                charged = charged.plus(charge.amount());
            }
        }
    }

    Report addTo(Report report) {
        return report.with("audits passed", passed)
                .with("audits failed", failed)
                .with("earned", earned)
                .with("charged", charged);
    }
}
