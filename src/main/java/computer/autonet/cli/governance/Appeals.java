package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.util.Optional;

/** Describes and files the appeal of a ruling, for commands and the console. */
public final class Appeals {
    private Appeals() {}

    /** Empty unless the ruling can be appealed now. */
    public static Optional<String> command(ProcessId id, TrialState.Opened trial) {
        return trial.stage() == Stage.RULED
                ? Optional.of(Program.called() + " jury appeal " + id.brief() + " --as NAME")
                : Optional.empty();
    }

    static int seats(TrialState.Opened trial) {
        return trial.matter().appealSeats(trial.round() + 1);
    }

    static Amount fees(TrialState.Opened trial) {
        return trial.matter().terms().fee().share(seats(trial), 1);
    }

    static Report file(Session session, SigningKey key, TrialState.Opened trial) {
        return Reports.applied(session.submit(
                        key,
                        CourtCommand.lock(
                                trial.matter().court(),
                                CourtCommand.Claim.PURPOSE,
                                fees(trial),
                                session.nowMillis(),
                                new CourtCommand.Contest(trial.matter().number()))))
                .with("locked", fees(trial))
                .with("jurors", seats(trial));
    }

    /** Whether the named jurors gave the final ruling. Without their majority, the judges' ruling stands. */
    static boolean decidedByJurors(TrialState.Opened trial) {
        return trial.stage() == Stage.OVER
                && !trial.panels().isEmpty()
                && trial.matter().isNamedPanel(trial.panel())
                && trial.matter().ruling(trial.panel(), 0) > 0;
    }
}
