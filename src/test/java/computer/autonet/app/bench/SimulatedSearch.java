package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.service.train.search.SuccessiveHalving;
import java.util.List;

/**
 * The time of {@code train --search} on a simulated network, where each trial has its own workers. All trials cost the same per round,
 * so the time does not depend on which of them survive.
 *
 * @param localSeconds the same halving on one machine without any protocol: one solver's steps, and one validation per trial and rung
 */
record SimulatedSearch(SimulatedTraining network, double localSeconds) {
    static SimulatedSearch run(SimulatedJob trial, int trials, ProtocolCosts costs, long seed) {
        var schedule = new SuccessiveHalving(trials, trial.recipe().rounds());
        List<SuccessiveHalving.Rung> rungs = schedule.rungs();
        var network = new SimulatedTraining(trial, trials, costs, seed);
        ProjectTerms terms = network.upload();
        for (int i = 0; i < trials; i++) {
            network.launch(terms, rungs.get(0).lastRound());
        }
        for (int i = 1; i < rungs.size(); i++) {
            promote(network, rungs.get(i - 1), rungs.get(i));
        }
        network.finish();
        return new SimulatedSearch(
                network,
                trial.costs()
                        .localSeconds(
                                (long) schedule.totalRounds() * trial.recipe().steps(),
                                rungs.stream()
                                        .mapToInt(SuccessiveHalving.Rung::trials)
                                        .sum()));
    }

    private static void promote(SimulatedTraining network, SuccessiveHalving.Rung from, SuccessiveHalving.Rung to) {
        List<ProcessId> running = network.projects().subList(0, from.trials());
        running.forEach(project -> network.until(() -> network.state(project).stage() instanceof Stage.Paused));
        running.subList(0, to.trials()).forEach(project -> network.resume(project, to.lastRound() - from.lastRound()));
        running.subList(to.trials(), from.trials()).forEach(network::close);
    }
}
