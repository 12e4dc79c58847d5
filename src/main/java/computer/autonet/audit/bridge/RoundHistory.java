package computer.autonet.audit.bridge;

import computer.autonet.audit.LogCursor;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import java.util.ArrayList;
import java.util.List;

/** Collects one project's published rounds from its log, because its state keeps only the latest summaries. */
final class RoundHistory {
    private final LogCursor cursor;
    private final List<FinalRound> published = new ArrayList<>();
    private Amount slashed = Amount.ZERO;

    RoundHistory(LogSource source, Genesis genesis, ProcessId project) {
        this.cursor = new LogCursor(source, genesis, project);
    }

    /** The rounds that are final in this state, which the log has after {@code entries} entries. */
    List<FinalRound> finalRounds(ProjectState.Founded state, long entries) {
        if (cursor.advance(entries, this::note).nextSlot() < entries) {
            throw new UnverifiedException(
                    RefereeVerdict.UNAVAILABLE, "the log of " + cursor.state().id() + " is incomplete");
        }
        return published.stream().filter(round -> state.isFinal(round.round())).toList();
    }

    private void note(Object before, Draft entry) {
        for (Event event : entry.events()) {
            if (event instanceof ProjectEvent.Charged charged) {
                slashed = slashed.plus(charged.amount());
            } else if (event instanceof ProjectEvent.AttemptEnded ended
                    && ended.summary().model().isPresent()) {
                RoundSummary summary = ended.summary();
                published.add(new FinalRound(
                        cursor.state().id().hash(),
                        summary.round(),
                        ((ProjectState.Founded) before).base(),
                        summary.model().orElseThrow(),
                        summary.earned(),
                        slashed));
                slashed = Amount.ZERO;
            } else if (event instanceof ProjectEvent.RoundSettled settled) {
                // A project with a challenge window pays only now.
                FinalRound held = published.get(settled.round() - 1);
                Amount paid = settled.earnings().stream().map(Earning::amount).reduce(Amount.ZERO, Amount::plus);
                published.set(
                        settled.round() - 1,
                        new FinalRound(held.project(), held.round(), held.base(), held.model(), paid, held.slashed()));
            }
        }
    }
}
