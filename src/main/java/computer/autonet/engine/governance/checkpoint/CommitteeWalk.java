package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.genesis.Genesis;
import java.util.List;
import java.util.Optional;

/** Reads the validators' log into a {@link LightClient} until a subclass has found what it needs. It blocks. */
abstract class CommitteeWalk {
    private static final int PAGE_ENTRIES = 256;

    final NetworkClient network;
    final Hash trusted;
    final Genesis genesis;
    final ProcessId committee;
    final LightClient light;
    private Replica replica;

    CommitteeWalk(NetworkClient network, Hash trusted) {
        this.network = network;
        this.trusted = trusted;
        this.genesis = NetworkLogs.await(network, network.genesis());
        this.committee = ProcessId.committee(genesis.networkId());
        this.light = new LightClient(Optional.of(trusted));
        this.replica = Replica.of(committee, genesis);
    }

    abstract boolean isDone();

    /** Called whenever {@link #state} has a new last checkpoint. */
    abstract void judge();

    void taken(SealedEntry entry) {}

    final Optional<CommitteeStart> fetch(Optional<Hash> checkpoint) {
        return NetworkLogs.await(network, CommitteeStart.fetch(network, genesis, checkpoint));
    }

    final void skipTo(CommitteeStart start) {
        light.skipTo(start.checkpoint().certificate());
        replica = Replica.from(start.state(), genesis);
        show();
        for (SealedEntry entry : start.entries()) {
            replica.take(entry);
            taken(entry);
            show();
        }
        judge();
    }

    /** Returns whether the log has grown. */
    final boolean readPage() {
        long from = replica.nextSlot();
        List<Bytes> page =
                NetworkLogs.await(network, network.stored(committee, from, PAGE_ENTRIES, LogSource.PART_BYTES));
        for (int i = 0; i < page.size() && !isDone(); i++) {
            SealedEntry entry = EntryCodec.read(committee, page.get(i));
            if (replica.take(entry)) {
                taken(entry);
                show();
                if (entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                    judge();
                }
            }
        }
        return replica.nextSlot() > from;
    }

    private void show() {
        light.shown(replica.nextSlot() - 1, replica.process().head(), state());
    }

    final CommitteeState state() {
        return (CommitteeState) replica.state();
    }
}
