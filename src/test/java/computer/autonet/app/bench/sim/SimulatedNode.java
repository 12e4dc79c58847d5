package computer.autonet.app.bench.sim;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Draft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node that hosts all processes and blobs and serves as every machine's gateway, with one core and a 1 Gbit/s link. */
public final class SimulatedNode extends SimulatedLedger<SimulatedProcess<?, ?, ?>> {
    private static final int MEGABITS = 1_000;

    final ProtocolCosts costs;
    final VirtualProcessor processor;
    final VirtualLink uplink = new VirtualLink(clock, MEGABITS);
    final VirtualLink downlink = new VirtualLink(clock, MEGABITS);
    final Map<Hash, byte[]> blobs = new HashMap<>();

    /** Lets the machines' work stores share the memory of identical files. */
    final Map<String, byte[]> workFiles = new HashMap<>();

    private final ConstitutionGuard guard = new ConstitutionGuard();
    private final Map<ProcessId, List<Runnable>> watchers = new HashMap<>();
    private final Runnable observer;

    /** @param observer called after each entry */
    public SimulatedNode(long seed, Genesis genesis, ProtocolCosts costs, Runnable observer) {
        super(seed, genesis);
        this.costs = costs;
        this.observer = observer;
        this.processor = new VirtualProcessor(clock, costs.meterNanos());
    }

    @Override
    protected SimulatedProcess<?, ?, ?> open(ProcessId id) {
        LawSchedule laws = LawSchedule.unchanged(genesis.law());
        return new SimulatedProcess<>(id, KindCodec.of(id.kind()).kernel(genesis, () -> laws, guard));
    }

    @Override
    protected boolean write(SimulatedProcess<?, ?, ?> host, Draft draft) {
        host.apply(persist(host, draft));
        processor.emit(observer);
        Optional.ofNullable(watchers.remove(host.id)).ifPresent(waiting -> waiting.forEach(processor::emit));
        return true;
    }

    @Override
    public void after(long millis, Runnable action) {
        processor.emit(() -> clock.afterMillis(millis, () -> processor.execute(action)));
    }

    void onNextEntry(ProcessId process, Runnable watcher) {
        watchers.computeIfAbsent(process, id -> new ArrayList<>()).add(watcher);
    }

    /** The size of all blobs and journals. */
    public long storedBytes() {
        return costs.blobScale()
                        * blobs.values().stream().mapToLong(blob -> blob.length).sum()
                + hosts.values().stream()
                        .flatMap(host -> host.journal.stream())
                        .mapToLong(entry -> entry.bytes().size())
                        .sum();
    }

    public double cpuSeconds() {
        return processor.usedMicros() / 1e6;
    }
}
