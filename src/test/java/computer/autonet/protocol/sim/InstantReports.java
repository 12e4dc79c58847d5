package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ReportedWorkshop.GUARDIAN;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.TrialState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A guardian whose reports and rulings reach a project without latency, and so hit even its shortest phases. */
record InstantReports(World world, ProcessId project) {
    ProcessId court() {
        return NetworkCourt.id(world.genesis.networkId());
    }

    ProjectState.Founded state() {
        return world.read(project, ProjectState.Founded.class).orElseThrow();
    }

    /** Returns the new trial. */
    ProcessId report() {
        return report(
                OwnerDataWorkshop.identity(GUARDIAN),
                (target, command) -> EndingSimulation.sign(world, GUARDIAN, target, command));
    }

    ProcessId report(Identity reporter, BiConsumer<ProcessId, Command> sign) {
        int earlier = courtState().trials().size();
        ProcessId account = world.account(reporter);
        sign.accept(
                account,
                CourtCommand.lock(
                        court(),
                        CourtCommand.Claim.PURPOSE,
                        Amount.ofTokens(21),
                        world.nowMillis(),
                        new CourtCommand.Report(project, "It breaks P3.")));
        deliverAlong(account, court(), project, court(), world.constitution(), court());
        return List.copyOf(courtState().trials().values()).get(earlier).trial();
    }

    void commit(ProcessId trial, int choice) {
        until(() -> world.read(trial, TrialState.Opened.class)
                .filter(state -> state.stage() == TrialState.Stage.SEALING)
                .isPresent());
        EndingSimulation.sign(
                world, GUARDIAN, trial, JuryDuty.commit(Workshop.key(GUARDIAN), trial, opened(trial), choice));
    }

    void reveal(ProcessId trial) {
        EndingSimulation.sign(
                world,
                GUARDIAN,
                trial,
                JuryDuty.reveal(Workshop.key(GUARDIAN), trial, opened(trial)).orElseThrow());
        deliverAlong(trial, court(), world.constitution(), project);
    }

    void until(BooleanSupplier reached) {
        long limit = world.nowMillis() + 60_000;
        while (!reached.getAsBoolean()) {
            assertThat(world.step(limit)).as("progress within a minute").isTrue();
        }
    }

    private CourtState.Founded courtState() {
        return (CourtState.Founded) world.host(court()).domain();
    }

    private TrialState.Opened opened(ProcessId trial) {
        return world.read(trial, TrialState.Opened.class).orElseThrow();
    }

    /** The world delivers the same messages again later, which receivers ignore. */
    private void deliverAlong(ProcessId... route) {
        for (int hop = 1; hop < route.length; hop++) {
            ProcessId receiver = route[hop];
            world.host(route[hop - 1]).outbox().owed().entrySet().stream()
                    .filter(owed -> owed.getKey().receiver().equals(receiver))
                    .map(Map.Entry::getValue)
                    .sorted(Comparator.comparingLong(Input.FromProcess::sequence))
                    .toList()
                    .forEach(message -> world.offer(receiver, message));
        }
    }
}
