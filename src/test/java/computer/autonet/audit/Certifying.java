package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.BatchCodec;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.List;

/** The committee of a scene, which makes a certificate when a test says so. */
final class Certifying {
    final CertifiedLogs logs;

    private final KernelNetwork network;
    private final ProcessId committee;
    private final List<SigningKey> members;

    Certifying(Scene scene) {
        this.network = scene.network;
        this.committee = ProcessId.committee(network.genesis.networkId());
        this.members = scene.keys.subList(5, 8);
        this.logs = new CertifiedLogs(network.genesis, network, network.marks(), 1);
    }

    SigningKey proposer() {
        return members.get(0);
    }

    CommitteeState state() {
        return network.state(committee, CommitteeState.class);
    }

    Certificate certify() {
        return certify(() -> {});
    }

    /** @param agreed runs before anybody has signed */
    Certificate certify(Runnable agreed) {
        var made = logs.next(state().certification().number(), network.nowMillis, state().beacon(), any -> true);
        byte[] content = BatchCodec.encode(made.batch());
        BlobId blob = BlobId.of(content);
        network.blobs.put(blob, content);
        Certificate next = CertifiedHeads.next(
                logs.heads(), made.batch(), state().certification().parent(), blob);
        network.submit(proposer(), committee, new CommitteeCommand.Propose(next, network.nowMillis));
        for (SigningKey member : members.subList(1, 3)) {
            network.submit(member, committee, new CommitteeCommand.Approve(next.id(), 0));
        }
        agreed.run();
        for (SigningKey member : members.subList(0, 2)) {
            var signature = DerivedKeys.chain(member, network.account(member), 0)
                    .signDigest(next.id().toArray());
            network.submit(member, committee, new CommitteeCommand.Sign(next.id(), Bytes.of(signature)));
        }
        assertThat(state().certification().last().orElseThrow().certificate()).isEqualTo(next);
        logs.take(made.batch(), made.part());
        return next;
    }
}
