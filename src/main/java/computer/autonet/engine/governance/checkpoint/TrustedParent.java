package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.SignedCertificate;
import java.util.List;
import java.util.Optional;

/**
 * Advances a validator's logs, and decides whether it may build on the checkpoint that they have reached (CERT-21).
 *
 * <p>Signatures alone would halt an honest network whose validators are all replaced at once. Trust therefore also passes from a
 * checkpoint to a successor that this machine has checked itself.
 */
final class TrustedParent {
    private final CheckpointValidator validator;
    private final GatewayTrust gateway;
    private final SigningGuard guard;
    private Optional<SignedCertificate> reached;
    private boolean proven;

    /** @param validator has taken no checkpoint since it was restored */
    TrustedParent(CheckpointValidator validator, GatewayTrust gateway, SigningGuard guard) {
        this.validator = validator;
        this.gateway = gateway;
        this.guard = guard;
        this.reached = validator.committee().state().certification().last();
    }

    boolean isTrusted() {
        TrustAnchor anchor = gateway.anchor();
        if (reached.isEmpty()) {
            return anchor.number() == 0;
        }
        Certificate parent = reached.get().certificate();
        proven = anchor.admits(parent) && (proven || isKnown(anchor, reached.get()));
        return proven && validator.hasRootsOf(parent);
    }

    private boolean isKnown(TrustAnchor anchor, SignedCertificate signed) {
        return anchor.vouchesFor(signed)
                || (anchor.admits(signed.certificate())
                        && guard.trustedIds().contains(signed.certificate().id()));
    }

    /** The trusted checkpoint from which a replay could prove the reached one, once the light client has failed to. */
    Optional<Hash> replayStart() {
        TrustAnchor anchor = gateway.anchor();
        return reached.filter(signed -> !anchor.vouchesFor(signed))
                .map(signed -> signed.certificate().number())
                .filter(number -> number > anchor.number() && number <= anchor.readUntil())
                .map(number -> anchor.id());
    }

    /** Takes one or more of the next checkpoints, and returns them. */
    List<Certificate> take(List<SignedCertificate> next) {
        TrustAnchor anchor = gateway.anchor();
        int known = next.size();
        while (known > 0 && !isKnown(anchor, next.get(known - 1))) {
            known--;
        }
        boolean replays = known == 0 && isTrusted() && areSuccessors(next);
        CheckpointValidator.Taken taken = validator.take(known == 0 ? next : next.subList(0, known), replays);
        reached = Optional.of(next.get(taken.count() - 1));
        proven = taken.count() == known || (replays && taken.checked());
        return next.stream()
                .limit(taken.count())
                .map(SignedCertificate::certificate)
                .toList();
    }

    /** Whether a checkpoint directly follows the reached one. */
    boolean isParentOf(Certificate checkpoint) {
        return follows(reached, checkpoint);
    }

    private boolean areSuccessors(List<SignedCertificate> next) {
        for (int i = 0; i < next.size(); i++) {
            if (!follows(
                    i == 0 ? reached : Optional.of(next.get(i - 1)), next.get(i).certificate())) {
                return false;
            }
        }
        return true;
    }

    private static boolean follows(Optional<SignedCertificate> before, Certificate checkpoint) {
        Optional<Certificate> parent = before.map(SignedCertificate::certificate);
        return checkpoint.number() == parent.map(Certificate::number).orElse(0L) + 1
                && checkpoint.parent().equals(parent.map(Certificate::id).orElse(Certificate.NO_PARENT));
    }
}
