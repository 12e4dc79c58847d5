package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CertifiedStatesTest {
    private final Law law = new Scene().network.genesis.law();
    private final Map<ProcessId, ProcessState<?>> disk = new HashMap<>();
    private final List<ProcessId> reads = new ArrayList<>();
    private final CertifiedStates states = new CertifiedStates(process -> {
        reads.add(process);
        return Tables.at(disk, process);
    });

    @Test
    void cert19AShortIdleLogLeavesMemoryBeforeALongOne() {
        ProcessState<?> finished = save("finished", 40, Duration.ZERO);
        ProcessState<?> worker = save("worker", 4_000, Duration.ZERO);
        ProcessState<?> recent = save("recent", 1, Duration.ofHours(1));

        for (ProcessState<?> state : List.of(finished, worker, recent, finished)) {
            assertThat(states.get(state.id())).isEqualTo(state);
        }
        assertThat(reads).containsExactly(finished.id());

        save("recent", 2, Duration.ofDays(3));
        assertThat(states.get(worker.id())).isEqualTo(worker);
        assertThat(reads).containsExactly(finished.id(), worker.id());
    }

    private ProcessState<?> save(String name, long entries, Duration time) {
        var id = new ProcessId(Kind.ACCOUNT, Hash.digest(name));
        var state = new ProcessState<>(
                id,
                law,
                entries,
                0,
                time.toMillis(),
                id.hash(),
                Nonces.NONE,
                Receipts.NONE,
                Tables.empty(),
                Tables.empty(),
                name);
        states.put(state);
        states.unsaved().forEach(each -> disk.put(each.id(), each));
        states.saved();
        return state;
    }
}
