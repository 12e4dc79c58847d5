package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.aging.CancelledProject.Phase;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.protocol.market.MarketEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The owner's bounties, batch jobs, banned projects and cancellations, one at a time in a fixed cycle. Each batch job runs the model of the bounty before
 * it. A worker may be down during a job, but no new incident strikes one.
 */
final class OtherJobs {
    /** Whether a holder falls asleep in every other full bounty, and a provider in every batch job. */
    private static final boolean NAPS = Boolean.getBoolean("autonet.soak.naps");

    private interface Job {
        JobOutcome run() throws IOException;
    }

    private final AgingNetwork network;
    private final GrowthReport growth;
    private final List<Job> cycle;
    private final List<JobOutcome> outcomes = new ArrayList<>();
    private final JobCosts costs = new JobCosts();
    private Optional<MarketFunction.Model> model = Optional.empty();

    OtherJobs(AgingNetwork network, GrowthReport growth) {
        this.network = network;
        this.growth = growth;
        Job batch = this::batch;
        // A short run has only the first few, so these differ most.
        cycle = List.of(
                () -> bounty(false),
                batch,
                cancellation(Phase.JOINING),
                cancellation(Phase.TRAINING),
                () -> new Bounty(network).run(true),
                () -> new UpheldReport(network).run(),
                cancellation(Phase.FUNDED),
                () -> bounty(NAPS),
                batch,
                cancellation(Phase.DRAWING),
                cancellation(Phase.VOTING),
                cancellation(Phase.AVERAGING),
                cancellation(Phase.IN_ROUND_2));
    }

    private Job cancellation(Phase phase) {
        return () -> new CancelledProject(network).run(phase);
    }

    private JobOutcome batch() throws IOException {
        if (NAPS) {
            napOnRequest();
        }
        JobOutcome outcome = new BatchInference(network).run(model.orElseThrow());
        network.ledger.observer = event -> {};
        return outcome;
    }

    /** One provider falls asleep when it is sent its second piece, and so has pay that a fine can take. */
    private void napOnRequest() {
        Set<Hash> asked = new HashSet<>();
        network.ledger.observer = event -> {
            if (event instanceof MarketEvent.Asked request
                    && !asked.add(request.state().provider())) {
                for (WorkerMachine worker : network.workers) {
                    if (worker.key.identity().address().equals(request.state().provider())
                            && network.sleep.nap(worker)) {
                        network.ledger.audit.count("providers asleep on a piece");
                        network.ledger.observer = later -> {};
                    }
                }
            }
        };
    }

    private JobOutcome bounty(boolean holderSleeps) throws IOException {
        var bounty = new Bounty(network);
        bounty.holderSleeps = holderSleeps;
        JobOutcome outcome = bounty.run(false);
        model = Optional.of(bounty.result(outcome.process()));
        return outcome;
    }

    /** Runs jobs on a settled network until this many have ended in all. */
    void runUpTo(long count) {
        while (outcomes.size() < count) {
            Map<String, Double> cost = growth.measureApart(this::runNext);
            JobOutcome outcome = outcomes.get(outcomes.size() - 1);
            cost.put("kB traffic of clients", outcome.clientBytes() / 1e3);
            costs.add(outcome.kind(), cost);
            network.ledger.audit.count(outcome.kind());
        }
    }

    private void runNext() {
        network.sleep.postpone(true);
        network.awaitCheckpoints();
        try {
            outcomes.add(cycle.get(outcomes.size() % cycle.size()).run());
        } catch (RefusedException e) {
            throw new AssertionError(network.report(String.valueOf(e.getMessage())), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        network.sleep.postpone(false);
    }

    /** After the longest lock time, the owner and the holders can withdraw everything, and workers have done so by themselves. */
    void assertLocksEnded() {
        network.withdrawAll(AgingNetwork.OWNER);
        network.holders.forEach(holder -> network.withdrawAll(holder.key));
        network.settle();
        Set<ProcessId> jobs = outcomes.stream().map(JobOutcome::process).collect(Collectors.toSet());
        for (WorkerMachine worker : network.workers) {
            assertThat(network.ledger.accountOf(worker.key.identity()).locks().values())
                    .as("locks of %s", worker.name)
                    .noneMatch(lock -> jobs.contains(lock.holder()));
        }
    }

    void assertLevelCosts() {
        costs.assertLevel();
    }
}
