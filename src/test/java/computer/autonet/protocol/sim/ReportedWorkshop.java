package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A workshop whose project is reported at the network's court. The guardian is the only juror. */
final class ReportedWorkshop extends OwnerDataWorkshop {
    static final int REPORTER = 12;
    static final int RIVAL = 13;
    static final int GUARDIAN = 14;

    final ProcessId court = NetworkCourt.id(world.genesis.networkId());

    ReportedWorkshop(long seed, World.Faults faults) {
        super(seed, faults, 300, GUARDIAN, withShortReports(LAW), identity(GUARDIAN));
    }

    /** The newest rules without the network fee, so that each participant gets its whole pay. */
    static Law withShortReports(Law law) {
        return law.with(Parameter.RULES_VERSION, RulesFeature.LATEST_VERSION)
                .with(Parameter.REPORT_TIME, 2_000)
                .with(Parameter.NETWORK_FEE, 0);
    }

    /** A network whose logs have every command of a report. */
    static World played() {
        var played = new ReportedWorkshop(1, World.Faults.NONE);
        played.start();
        ProcessId trial = played.report(REPORTER);
        played.await(played.lock(OWNER, new CourtCommand.Answer(1, "It sorts stripes.")));
        played.rule(trial, UPHELD);
        return played.finish().world;
    }

    CompletionStage<Receipt> lock(int person, Backed command) {
        return client().submit(
                        key(person),
                        world.account(identity(person)),
                        CourtCommand.lock(
                                court, CourtCommand.Claim.PURPOSE, Amount.ofTokens(21), world.nowMillis(), command));
    }

    ProcessId report(int person) {
        int earlier = trials().size();
        await(lock(person, new CourtCommand.Report(project(), "It breaks P3.")));
        until(() -> trials().size() > earlier);
        return trials().get(earlier);
    }

    List<ProcessId> trials() {
        return logged(court, CourtEvent.Claimed.class).stream()
                .map(claimed -> claimed.docket().trial())
                .toList();
    }

    private TrialState.Opened at(ProcessId trial, TrialState.Stage stage) {
        until(() -> world.read(trial, TrialState.Opened.class)
                .filter(state -> state.stage() == stage)
                .isPresent());
        return world.read(trial, TrialState.Opened.class).orElseThrow();
    }

    void commit(ProcessId trial, int choice) {
        await(client().submit(
                        key(GUARDIAN),
                        trial,
                        JuryDuty.commit(key(GUARDIAN), trial, at(trial, TrialState.Stage.SEALING), choice)));
    }

    /** Ends the trial. */
    void reveal(ProcessId trial) {
        await(client().submit(
                        key(GUARDIAN),
                        trial,
                        JuryDuty.reveal(key(GUARDIAN), trial, at(trial, TrialState.Stage.OPENING))
                                .orElseThrow()));
    }

    void rule(ProcessId trial, int choice) {
        commit(trial, choice);
        reveal(trial);
        until(() -> choice != UPHELD || state().bannedBy().isPresent());
    }
}
