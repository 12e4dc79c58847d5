package computer.autonet.testkit;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.client.Verification;
import computer.autonet.client.Witness;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validators on one machine that make real checkpoints of a {@link VirtualNetwork}, whose gateway then serves proofs. */
public final class VirtualValidators {
    public static final String GATEWAY = "gateway.test:7070";

    private final VirtualNetwork network;
    private final NetworkClient client;
    private final List<SigningKey> members = new ArrayList<>();
    private final Certifier certifier;
    private boolean paused;

    /** @param keys each with 500 ATN to stake */
    public VirtualValidators(VirtualNetwork network, List<SigningKey> keys) {
        this.network = network;
        this.client = network.client();
        var disk = new MemorySnapshot();
        certifier = new Certifier(client, () -> members, () -> !paused, disk).withHeartbeats();
        network.serveStates(new StateServer(List.of(disk), certifier.proofs()));
        keys.forEach(key -> enrol(key, Amount.ofTokens(500)));
        network.clock.execute(this::turn);
    }

    public void enrol(SigningKey key, Amount stake) {
        NetworkInfo info = network.result(client.network());
        ProcessId account = info.owned(Kind.ACCOUNT, key.identity().address());
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            network.result(client.submit(key, account, AccountCommand.RegisterKey.derived(use, key, info.id(), 0)));
        }
        network.result(client.submit(
                key, account, CommitteeCommand.Enrol.stake(ProcessId.committee(info.id()), stake, info.nowMillis())));
        members.add(key);
    }

    private void turn() {
        certifier.turn();
        network.clock.after(500).execute(this::turn);
    }

    /** Stops or resumes checkpoints. The last one is still served. */
    public void pause(boolean pause) {
        paused = pause;
    }

    /** Runs the network until a checkpoint covers all entries so far. */
    public TrustedCheckpoint certify() {
        network.run("a checkpoint", () -> certifier.last().isPresent());
        NetworkClient verifying = client(newest(), network.gateway(), Verification.Listener.NONE);
        for (ProcessId process : network.processes()) {
            List<SealedEntry> log = network.log(process);
            if (process.kind() != Kind.COMMITTEE && !log.isEmpty()) {
                network.clock.await(
                        verifying.proofs().confirm(log.get(log.size() - 1)).toCompletableFuture());
            }
        }
        return newest();
    }

    private TrustedCheckpoint newest() {
        return network.clock
                .await(client.proofs().checkpoint().toCompletableFuture())
                .orElseThrow()
                .trusted();
    }

    /** A verifying client that trusts a checkpoint of all entries so far. */
    public NetworkClient client(GatewayApi gateway, Verification.Listener listener) {
        return client(certify(), gateway, listener);
    }

    public NetworkClient client(TrustedCheckpoint trusted, GatewayApi gateway, Verification.Listener listener) {
        return new NetworkClient(
                gateway, Witness.NONE, network.clock, new Verification(GATEWAY, Optional.of(trusted), listener));
    }
}
