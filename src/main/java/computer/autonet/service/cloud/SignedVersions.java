package computer.autonet.service.cloud;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.process.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The versions of one deployment that named members signed, read from the circle's log (CLOUD-14). The current charter cannot tell:
 * a proposal is decided under the charter of its time, which may have let delegates or jurors vote.
 */
final class SignedVersions {
    private final ProcessId deployment;
    /** Undecided proposals that were made under a circle's charter, by number. */
    private final Map<Long, List<Alternative>> proposed = new HashMap<>();

    private final Set<DeploymentCommand.Approve> signed = new HashSet<>();
    private boolean underCircleCharter;
    private long nextSlot;

    SignedVersions(ProcessId deployment) {
        this.deployment = deployment;
    }

    /** Whether only the signatures of named members decide (CHARTER-04). */
    static boolean isCircle(Charter charter) {
        return charter.procedure() instanceof Procedure.Signatures && charter.electorate() instanceof Electorate.Named;
    }

    /** Reads the entries that are new since the last call. */
    void catchUp(NetworkClient network, ProcessId circle) {
        CloudClient.await(network, network.entries(circle, this::nextSlot, this::take));
    }

    synchronized boolean contains(long version, ApprovedTerms terms) {
        return signed.stream()
                .anyMatch(approve ->
                        approve.version() == version && approve.terms().equals(terms));
    }

    private synchronized long nextSlot() {
        return nextSlot;
    }

    private synchronized void take(SealedEntry entry) {
        if (entry.draft().slot() == nextSlot) {
            entry.draft().events().forEach(this::apply);
            nextSlot++;
        }
    }

    private void apply(Event event) {
        if (event instanceof DaoEvent.Begun begun) {
            underCircleCharter = isCircle(begun.charter());
        } else if (event instanceof DaoEvent.Amended amended) {
            underCircleCharter = isCircle(amended.charter());
        } else if (event instanceof DaoEvent.Proposed proposal && underCircleCharter) {
            proposed.put(proposal.number(), proposal.tabled().alternatives());
        } else if (event instanceof DaoEvent.Concluded result) {
            List<Alternative> alternatives = proposed.remove(result.number());
            if (alternatives != null && result.adopted() > 0) {
                alternatives.get(result.adopted() - 1).measures().forEach(this::adopt);
            }
        }
    }

    private void adopt(Measure measure) {
        if (measure instanceof Measure.Entrust entrust
                && entrust.lock().holder().equals(deployment)
                && entrust.lock().act().orElse(null) instanceof DeploymentCommand.Approve approve) {
            signed.add(approve);
        }
    }
}
