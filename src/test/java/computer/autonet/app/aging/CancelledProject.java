package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** A project that its owner cancels with {@code project close} (PROJ-34). */
record CancelledProject(AgingNetwork network) {
    /** So that every phase leaves a round to skip. */
    private static final int ROUNDS = 3;

    /** Too few for an attempt. */
    private static final int SOME_MEMBERS = 4;

    /** In the order in which a project passes them. */
    enum Phase {
        FUNDED,
        JOINING,
        DRAWING,
        TRAINING,
        VOTING,
        AVERAGING,
        IN_ROUND_2;

        static Phase of(ProjectState.Founded project) {
            if (project.round() > 1) {
                return IN_ROUND_2;
            } else if (project.stage() instanceof Stage.Averaging) {
                return AVERAGING;
            } else if (project.stage() instanceof Stage.Running running) {
                return running.seats().isPresent() ? VOTING : TRAINING;
            } else if (project.stage().hasAttempt()) {
                return DRAWING;
            }
            return project.roster().size() < SOME_MEMBERS ? FUNDED : JOINING;
        }
    }

    /** Cancels in this phase, or in a later one if a single event of the simulation has covered it. */
    JobOutcome run(Phase wanted) throws IOException {
        var payments = new JobPayments(network);
        boolean disturbed = !network.workers.stream().allMatch(WorkerMachine::isAwake);
        ProcessId id = network.launch(ROUNDS);
        network.until(
                "the budget of " + id,
                () -> !network.ledger.accountOf(new Identity(id.hash())).total().isZero());
        network.until(id + " to reach " + wanted, id, state -> Phase.of(state).compareTo(wanted) >= 0);
        ProjectState.Founded cancelled = network.project(id);
        long bytes = close(network, id);

        ProjectState.Founded end = network.finish(id);
        // The last attempt can fail because a worker is down or asleep.
        boolean published = end.summaries().stream()
                .skip(cancelled.summaries().size())
                .noneMatch(summary -> summary.voided().isPresent() && disturbed);
        int rounds = cancelled.models().size() + (cancelled.stage().hasAttempt() && published ? 1 : 0);
        assertThat(end.settledRound())
                .as("final rounds of %s", id)
                .isEqualTo(rounds)
                .isLessThan(ROUNDS);
        assertThat(end.models()).as("models of %s", id).hasSize(rounds);
        Map<Identity, Amount> earnings = payments.earnings(id);
        end.summaries().stream()
                .filter(summary -> summary.model().isPresent())
                .forEach(summary -> assertThat(summary.accepted())
                        .as("solvers of round %d of %s, which must be paid", summary.round(), id)
                        .isNotEmpty()
                        .isSubsetOf(earnings.keySet()));
        assertThat(payments.assertSettled(id, earnings))
                .as("cost of %s", id)
                .isLessThanOrEqualTo(end.terms().reward().share(rounds, 1));
        String phase = Phase.of(cancelled).name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new JobOutcome("cancellations (" + phase + ")", id, bytes);
    }

    /** Returns the command's traffic. No time passes if the project has its budget. */
    static long close(AgingNetwork network, ProcessId project) {
        var clock = new AgingClock(network.ledger);
        var gateway = new InstantGateway(network.ledger, clock);
        try (Session session = gateway.session(clock)) {
            ProjectClosing.close(session, AgingNetwork.OWNER, project.toString());
        }
        return gateway.bytes();
    }
}
