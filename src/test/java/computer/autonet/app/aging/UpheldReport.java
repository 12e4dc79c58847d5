package computer.autonet.app.aging;

import static computer.autonet.app.aging.AgingNetwork.JUROR;
import static computer.autonet.app.aging.AgingNetwork.REPORTER;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialState;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A waiting bounty that is reported at the network's court, and banned by the second guardian. */
record UpheldReport(AgingNetwork network) {
    private static final Duration STATEMENTS = Duration.ofHours(23);

    JobOutcome run() throws IOException {
        AgingLedger ledger = network.ledger;
        ProcessId project = new Bounty(network).post();
        ProcessId court = NetworkCourt.id(ledger.genesis.networkId());
        long number = state(court).trialCount() + 1;
        Amount deposit = ReportTrial.deposit(court, state(court).terms(), ledger.genesis, ledger.genesis.law());
        var report = new CourtCommand.Report(project, "It breaks P3.");
        network.submit(
                REPORTER,
                ledger.account(REPORTER.identity()),
                CourtCommand.lock(court, CourtCommand.Claim.PURPOSE, deposit, ledger.nowMillis(), report));
        network.until("the trial of " + project, () -> state(court).trials().containsKey(number));
        ProcessId trial = Tables.at(state(court).trials(), number).trial();

        network.sleep.postpone(false);
        network.pass(STATEMENTS);
        network.submit(
                JUROR,
                trial,
                JuryDuty.commit(JUROR, trial, at(trial, TrialState.Stage.SEALING), ReportedProject.UPHELD));
        network.submit(
                JUROR,
                trial,
                JuryDuty.reveal(JUROR, trial, at(trial, TrialState.Stage.OPENING))
                        .orElseThrow());
        assertThat(network.finish(project).bannedBy()).contains(trial);
        network.settle();
        assertThat(ledger.income.paidBy(project)).as("payees of %s", project).containsOnlyKeys(JUROR.identity());
        return new JobOutcome("upheld reports", project, 0);
    }

    private CourtState.Founded state(ProcessId court) {
        return (CourtState.Founded) network.ledger.host(court).domain();
    }

    private TrialState.Opened at(ProcessId trial, TrialState.Stage stage) {
        Supplier<Optional<TrialState.Opened>> reached =
                () -> network.ledger.read(trial, TrialState.Opened.class).filter(state -> state.stage() == stage);
        network.until(trial + " to reach " + stage, () -> reached.get().isPresent());
        return reached.get().orElseThrow();
    }
}
