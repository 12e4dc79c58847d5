package computer.autonet.lies;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.testkit.ManualLedger;
import computer.autonet.v1.SpreadBlob;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A ledger with its blobs and validators, which can be forked cheaply. Threads that share it hold its monitor. */
final class SimulatedWorld {
    /** The validators act this often. */
    static final long TICK_MILLIS = 1_000;

    final ManualLedger ledger;
    final Map<Hash, byte[]> blobs = new HashMap<>();
    final Map<ByteString, SpreadBlob> spread = new HashMap<>();
    final List<Runnable> watches = new CopyOnWriteArrayList<>();

    /** The latest process of each kind, by the kind's label. */
    final Map<String, ProcessId> newest = new HashMap<>();

    Checkpoint checkpoint;
    private boolean uncertified;

    SimulatedWorld() {
        SignatureScheme.hasten();
        ledger = new ManualLedger(Cast.GENESIS);
        register(ledger, Cast.LIAR, KeyUse.ENCRYPTION);
        register(ledger, Cast.VALIDATOR, KeyUse.VRF);
        register(ledger, Cast.VALIDATOR, KeyUse.CHAIN);
        ledger.submit(
                Cast.key(Cast.VALIDATOR),
                Cast.account(Cast.VALIDATOR),
                CommitteeCommand.Enrol.stake(ledger.committee(), Amount.ofTokens(90_000), ledger.nowMillis));
        ledger.settle();
        checkpoint = Checkpoint.make(ledger, blobs, CertifiedHeads.NONE);
    }

    /** Continues from a world that never changes again. */
    SimulatedWorld(SimulatedWorld parent) {
        ledger = parent.ledger.fork();
        blobs.putAll(parent.blobs);
        spread.putAll(parent.spread);
        newest.putAll(parent.newest);
        checkpoint = parent.checkpoint;
        ledger.onEntry(entry -> {
            uncertified |= entry.process().kind() != Kind.COMMITTEE;
            if (entry.draft().slot() == 0) {
                newest.put(entry.process().kind().label(), entry.process());
            }
            watches.forEach(Runnable::run);
        });
    }

    private static void register(ManualLedger ledger, String name, KeyUse use) {
        ledger.submit(
                Cast.key(name),
                Cast.account(name),
                AccountCommand.RegisterKey.derived(use, Cast.key(name), Cast.GENESIS.networkId(), 0));
    }

    /** Lets deadlines pass. Then the validators make the beacon and the checkpoint that are due. */
    synchronized void elapse(long millis) {
        ledger.elapse(millis);
        if (!Checkpoint.committee(ledger).awaited().isEmpty()) {
            Cast.NAMES.forEach(this::contributeToBeacon);
        }
        long age = ledger.nowMillis - checkpoint.signed().atMillis();
        if (age >= (uncertified ? TICK_MILLIS : Cast.GENESIS.law().get(Parameter.HEARTBEAT))) {
            uncertified = false;
            checkpoint = Checkpoint.make(ledger, blobs, checkpoint.heads());
        }
    }

    private void contributeToBeacon(String name) {
        CommitteeState state = Checkpoint.committee(ledger);
        if (state.awaited().contains(Cast.key(name).identity())) {
            Bytes proof = DerivedKeys.vrf(Cast.key(name), Cast.account(name), 0)
                    .prove(state.beacon().nextInput(Cast.GENESIS.networkId()))
                    .proof();
            ledger.submit(Cast.key(name), ledger.committee(), new CommitteeCommand.HandIn(state.epoch(), proof));
            ledger.settle();
        }
    }
}
