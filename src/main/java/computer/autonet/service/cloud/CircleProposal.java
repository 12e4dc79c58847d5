package computer.autonet.service.cloud;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.proposal.Motion;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a circle's proposal that concern a provider. All but the id are covered by the digest.
 *
 * @param basis of the signers to whom it was proposed; see {@link CircleSigners#basis}
 * @param changes of the members or the charter
 */
record CircleProposal(
        ProcessId id,
        ProcessId circle,
        long number,
        Hash digest,
        int threshold,
        Hash basis,
        List<Measure> changes,
        Optional<Build> build) {
    /** A version of a deployment that may run until {@code endMillis}. */
    record Build(ProcessId deployment, long version, ApprovedTerms terms, long endMillis) {}

    /** Empty unless named members sign it, and it changes the circle or approves a build. */
    static Optional<CircleProposal> of(ProcessId id, Motion motion) {
        if (!SignedVersions.isCircle(motion.charter()) || motion.alternatives().size() != 1) {
            return Optional.empty();
        }
        int threshold = CircleSigners.thresholdOf(motion.charter());
        List<Measure> measures = motion.alternatives().get(0).measures();
        List<Measure> changes =
                measures.stream().filter(Measure::changesTheOrganisation).toList();
        Optional<Build> build = measures.size() == 1
                        && measures.get(0) instanceof Measure.Entrust entrust
                        && entrust.lock().act().orElse(null) instanceof DeploymentCommand.Approve approve
                ? Optional.of(new Build(
                        entrust.lock().holder(),
                        approve.version(),
                        approve.terms(),
                        DeploymentCommand.Approve.endMillis(entrust.lock())))
                : Optional.empty();
        return changes.isEmpty() && build.isEmpty()
                ? Optional.empty()
                : Optional.of(new CircleProposal(
                        id,
                        motion.dao(),
                        motion.number(),
                        VoteDigests.of(motion),
                        threshold,
                        CircleSigners.basis(motion.roll(), threshold),
                        changes,
                        build));
    }
}
