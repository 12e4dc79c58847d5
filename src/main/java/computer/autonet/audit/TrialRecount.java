package computer.autonet.audit;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialEvent;
import computer.autonet.protocol.trial.TrialRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** TRIAL-08: counts the votes of jurors again from the messages in a trial's log alone; the ruling that it has recorded is only compared. */
public final class TrialRecount {
    private Optional<Matter> matter = Optional.empty();
    private Panel panel = new Panel(List.of());
    private int counted;
    private Optional<Integer> recorded = Optional.empty();

    private TrialRecount() {}

    /**
     * What a log comes to.
     *
     * @param counted the ruling by the jurors' votes, from 1; 0: none
     * @param recorded when the trial was over; absent before
     */
    public record Result(ProcessId trial, Matter matter, int counted, Optional<Integer> recorded) {
        public boolean agrees() {
            return recorded.isEmpty() || recorded.get() == counted;
        }
    }

    /** Of all trials in an export, in the order of their logs' names. */
    public static List<Result> of(ExportFolder export) {
        List<Result> results = new ArrayList<>();
        for (ProcessId process : Recount.processes(export)) {
            if (process.kind() == TrialRules.KIND) {
                var recount = new TrialRecount();
                Recount.read(export, process, recount::take);
                recount.matter.ifPresent(
                        about -> results.add(new Result(process, about, recount.counted, recount.recorded)));
            }
        }
        return results;
    }

    private void take(Draft entry) {
        if (entry.bounced().isPresent()) {
            return;
        }
        if (entry.input() instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask) {
            if (ask.command() instanceof TrialCommand.Open open) {
                matter = Optional.of(open.matter());
            } else if (ask.command() instanceof TrialCommand.Summon summon) {
                panel = new Panel(summon.seats());
            }
        } else if (entry.input() instanceof Input.Signed signed
                && signed.command() instanceof TrialCommand.Reveal reveal) {
            vote(signed.sender(), reveal.choice());
        }
        for (Event event : entry.events()) {
            if (event instanceof TrialEvent.Ended ended) {
                recorded = Optional.of(ended.ruling());
            } else if (event instanceof TrialEvent.Summoned summoned
                    && matter.orElseThrow().isNamedPanel(summoned.panel())) {
                // No message summons the named jurors. On a report, no earlier ruling survives them (REPORT-04).
                panel = summoned.panel();
                counted = matter.orElseThrow().report().isPresent() ? 0 : counted;
            }
        }
    }

    private void vote(Identity juror, int choice) {
        panel = new Panel(panel.seats().stream()
                .map(seat -> seat.juror().equals(juror) ? seat.opened(choice, Optional.empty()) : seat)
                .toList());
        counted = matter.orElseThrow().ruling(panel, counted);
    }
}
