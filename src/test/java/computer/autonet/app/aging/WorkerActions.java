package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Measures what workers do on a settled network. CPU time includes the node's work on their requests. Live heap is what the end of
 * the program frees.
 *
 * @param measuresHeap off where CPU time counts
 */
record WorkerActions(AgingNetwork network, boolean measuresHeap) {
    /** Long enough for a scan for omitted entries (CERT-09), and for a turn as the proposer. */
    private static final int CHECKPOINTS = 16;

    private static final int MAX_CHECKPOINTS = 50;

    /** One validator's part in the checkpoint of one payment. */
    Cost checkpoint() {
        WorkerMachine validator = network.workers.get(0);
        Cost all = measure(validator, () -> IntStream.range(0, CHECKPOINTS).forEach(i -> certifyPayment()));
        return new Cost(all.cpuNanos() / CHECKPOINTS, all.bytes() / CHECKPOINTS, all.heapBytes());
    }

    /** A killed validator starts from its disk, and signs a checkpoint. */
    Cost restart() {
        WorkerMachine validator = network.workers.get(0);
        LongSupplier signatures = () -> network.ledger.audit.signatures(validator.key.identity());
        long before = signatures.getAsLong();
        validator.stop();
        validator.start();
        return measure(validator, () -> certifyUntil(() -> signatures.getAsLong() > before));
    }

    /** An invited solver looks for work, and verifies a newer checkpoint than that of its invitation. */
    Cost newWorker() {
        WorkerMachine solver = invite(Role.SOLVER);
        Optional<Hash> invitation = solver.trusted();
        Cost cost = measure(solver, () -> certifyUntil(() -> !solver.trusted().equals(invitation)));
        network.retire(solver);
        return cost;
    }

    /** A coordinator with an empty disk catches up, and enrols. */
    Cost newValidator() {
        WorkerMachine coordinator = invite(Role.COORDINATOR);
        Cost cost = measure(coordinator, () -> {
            coordinator.program().enrol(coordinator.key, network.ledger.committee());
            network.until(
                    "an enrolment",
                    () -> network.ledger.validators().members().containsKey(coordinator.key.identity()));
        });
        network.retire(coordinator);
        return cost;
    }

    private WorkerMachine invite(Role role) {
        WorkerMachine worker = network.invite(role);
        network.settle();
        worker.start();
        return worker;
    }

    private void certifyUntil(BooleanSupplier reached) {
        for (int made = 0; made == 0 || !reached.getAsBoolean(); made++) {
            assertThat(made).as("checkpoints without the measured worker").isLessThan(MAX_CHECKPOINTS);
            certifyPayment();
        }
    }

    private void certifyPayment() {
        AgingLedger ledger = network.ledger;
        network.submit(
                AgingNetwork.OWNER,
                ledger.account(AgingNetwork.OWNER.identity()),
                new AccountCommand.Transfer(ledger.genesis.treasury().address(), Amount.ofTokens(1)));
        network.until("a checkpoint", ledger.audit::isSettled);
        network.pass(Duration.ofSeconds(3));
    }

    private Cost measure(WorkerMachine worker, Runnable action) {
        long nanosBefore = worker.program().clock.meterNanos();
        long bytesBefore = worker.bytes();
        action.run();
        return new Cost(
                worker.program().clock.meterNanos() - nanosBefore,
                worker.bytes() - bytesBefore,
                measuresHeap ? heapBytes(worker) : 0);
    }

    private long heapBytes(WorkerMachine worker) {
        long running = JvmCosts.liveHeapBytes();
        worker.stop();
        long freed = running - JvmCosts.liveHeapBytes();
        worker.start();
        network.settle();
        return freed;
    }
}
