package computer.autonet.app.aging;

import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Disturbs one worker at a time while projects run. Every incident hits every role before any is repeated. The first worker of each role
 * is spared, so that its program runs from the first day to the last.
 */
final class Churn {
    private enum Incident {
        /** It is killed, and restarts within seconds. */
        CRASH,
        /** The same with an empty disk. */
        DISK_LOSS,
        /** It is killed, and stays down until the next incident. */
        OUTAGE,
        /** It finishes its duties and leaves, and a newcomer replaces it. */
        DEPARTURE,
        /** It is killed for good, and a newcomer replaces it. */
        DISAPPEARANCE,
        /** It falls asleep for eight hours. Only on a network with nights. */
        NAP,
        /** The node restarts instead, which takes up to five minutes. Only on a network with nights. */
        NODE_RESTART
    }

    private record Plan(Incident incident, Role role) {}

    /** About as many as a small project writes before it is complete. */
    private static final long STRIKE_ENTRIES = 140;

    private static final long STRIKE_MILLIS = 20_000;

    private static final long RESTART_MILLIS = 30_000;

    private static final long NODE_RESTART_MILLIS = 300_000;

    private final AgingNetwork network;
    private final AgingLedger ledger;
    private final Set<Incident> incidents;
    private final List<Plan> plans = new ArrayList<>();
    private final List<WorkerMachine> down = new ArrayList<>();
    private final List<WorkerMachine> departed = new ArrayList<>();

    Churn(AgingNetwork network, boolean nights) {
        incidents = EnumSet.range(Incident.CRASH, nights ? Incident.NODE_RESTART : Incident.DISAPPEARANCE);
        this.network = network;
        this.ledger = network.ledger;
    }

    /** Causes the next incident after a random entry of the projects that were just created. */
    void strike() {
        if (plans.isEmpty()) {
            AgingNetwork.ROLES.forEach(role -> incidents.forEach(incident -> plans.add(new Plan(incident, role))));
        }
        Plan plan = plans.remove(ledger.random.nextInt(plans.size()));
        List<WorkerMachine> candidates = network.workers.stream()
                .filter(worker -> worker.role == plan.role())
                .skip(1)
                .filter(WorkerMachine::isAwake)
                .toList();
        if (candidates.isEmpty()) {
            return;
        }
        WorkerMachine victim = candidates.get(ledger.random.nextInt(candidates.size()));
        long entry = ledger.audit.entries() + ledger.random.nextLong(STRIKE_ENTRIES);
        long latest = ledger.nowMillis() + STRIKE_MILLIS;
        network.sleep.postpone(true);
        network.until("an incident", () -> ledger.audit.entries() >= entry || ledger.nowMillis() >= latest);
        network.sleep.postpone(false);
        victim.log(plan.incident().name());
        switch (plan.incident()) {
            case CRASH, DISK_LOSS, OUTAGE -> interrupt(victim, plan.incident());
            case DEPARTURE -> {
                network.retire(victim);
                departed.add(victim);
                replace(victim);
            }
            case DISAPPEARANCE -> {
                kill(victim);
                victim.replaceDisk();
                network.workers.remove(victim);
                replace(victim);
            }
            case NAP -> network.sleep.nap(victim);
            case NODE_RESTART -> {
                ledger.audit.count("node restarts");
                ledger.restart(ledger.random.nextLong(1_000, NODE_RESTART_MILLIS));
                network.until("the node's restart", () -> !ledger.isDown());
            }
        }
    }

    private void interrupt(WorkerMachine victim, Incident incident) {
        kill(victim);
        down.add(victim);
        if (incident == Incident.DISK_LOSS) {
            victim.replaceDisk();
        }
        if (incident != Incident.OUTAGE) {
            network.pass(Duration.ofMillis(ledger.random.nextLong(RESTART_MILLIS)));
            recover();
        }
    }

    private void kill(WorkerMachine victim) {
        ledger.audit.count("crashes");
        ledger.audit.crashed(victim.key.identity());
        victim.stop();
    }

    private void replace(WorkerMachine gone) {
        ledger.audit.count(gone.role == Role.COORDINATOR ? "new validators" : "other new workers");
        WorkerMachine newcomer = network.invite(gone.role);
        newcomer.start();
        network.sleep.replace(gone, newcomer);
    }

    /** Ends an outage. */
    void recover() {
        for (WorkerMachine worker : down) {
            ledger.audit.recovered(worker.key.identity());
            worker.start();
        }
        down.clear();
    }

    /** Waits for the longest lock time, after which all who have left must be able to withdraw every stake. */
    void withdrawDeparted() {
        network.pass(Duration.ofMillis(ledger.genesis.law().get(Parameter.COMMITTEE_LOCK))
                .plusHours(1));
        departed.forEach(worker -> network.withdrawAll(worker.key));
    }
}
