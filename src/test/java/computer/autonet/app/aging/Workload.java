package computer.autonet.app.aging;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Spreads small projects over a number of days. Some run at once, and some have two rounds. A twelfth of the time, in the middle, is
 * idle: a month of a year.
 *
 * @param incidentEvery one in this many arrivals of projects meets an incident; at least 2
 * @param otherJobs the number of {@link OtherJobs}, which {@link #verify} spreads between the projects
 * @param nights whether workers sleep a third of the time, and the node restarts
 */
record Workload(int days, int projects, int incidentEvery, int otherJobs, boolean nights) {
    static final int USUAL_INCIDENTS = Integer.getInteger("autonet.soak.incident-every", 8);

    /** Projects only. */
    Workload(int days, int projects, int incidentEvery) {
        this(days, projects, incidentEvery, 0, false);
    }

    /** Returns the churn that it caused. {@code progress} runs whenever projects have ended and are certified. */
    Churn run(AgingNetwork network, Runnable progress) throws IOException {
        AgingLedger ledger = network.ledger;
        var churn = new Churn(network, nights);
        if (nights) {
            network.beginNights();
        }
        long start = ledger.nowMillis();
        for (int arrival = 1; network.finished() < projects; arrival++) {
            if ((arrival + 1) % incidentEvery == 0) {
                // One project earlier, so that a returning validator is active before the next one fails.
                churn.recover();
            }
            int together = Math.min(projects - network.finished(), arrival % 7 == 0 ? 2 : 1);
            for (int i = 0; i < together; i++) {
                network.launch(arrival % 5 == 0 ? 2 : 1);
            }
            if (arrival % incidentEvery == 0) {
                churn.strike();
            }
            network.finishProjects();
            network.settle();
            network.pass(Duration.ofMillis(start + dueMillis(network.finished()) - ledger.nowMillis()));
            progress.run();
        }
        network.sleep.end();
        churn.recover();
        network.settle();
        return churn;
    }

    private long dueMillis(int project) {
        long all = Duration.ofDays(days).toMillis();
        long idle = all / 12;
        return (all - idle) * project / projects + (2 * project >= projects ? idle : 0);
    }

    /** Runs on a new network, checks all invariants, and returns a summary. */
    String verify(long seed, Path folder, int reports) throws IOException {
        try (var network = new AgingNetwork(seed, folder, otherJobs > 0)) {
            var growth = new GrowthReport(network);
            var others = new OtherJobs(network, growth);
            Churn churn = run(network, () -> {
                others.runUpTo((long) otherJobs * network.finished() / projects);
                if ((long) growth.unreported() * reports >= projects) {
                    network.settle();
                    network.ledger.audit.assertLedgerSums();
                    growth.print();
                    network.ledger.income.print();
                }
            });
            String summary = growth.summary();
            System.out.println("autonet.soak " + summary);
            churn.withdrawDeparted();
            others.assertLocksEnded();
            network.settle();
            network.ledger.audit.assertLedgerSums();
            network.ledger.income.print();
            network.ledger.income.assertPaidByStake();
            if (nights) {
                network.ledger.income.assertNobodyIsPoorer();
            }
            others.assertLevelCosts();
            return summary;
        }
    }
}
