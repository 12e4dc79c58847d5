package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.SignedCertificate;
import java.util.function.Predicate;

/**
 * A light client's newest trusted checkpoint, as an immutable value for other threads (CERT-15).
 *
 * @param validators tests whether enough of the validators that it trusts have signed a later checkpoint
 * @param readUntil the number of the last checkpoint that the light client has read
 */
record TrustAnchor(long number, Hash id, Predicate<SignedCertificate> validators, long readUntil) {
    /** Of a node, and of a worker that knows no checkpoint yet. */
    static final TrustAnchor ANY = new TrustAnchor(0, Certificate.NO_PARENT, any -> true, 0);

    /** Until the gateway has shown the known checkpoint, and after it has contradicted one. */
    static final TrustAnchor NONE = new TrustAnchor(Long.MAX_VALUE, Certificate.NO_PARENT, any -> false, 0);

    /** Whether a checkpoint is this one or could follow it. */
    boolean admits(Certificate checkpoint) {
        return checkpoint.number() > number || checkpoint.id().equals(id);
    }

    boolean vouchesFor(SignedCertificate signed) {
        return admits(signed.certificate()) && (signed.certificate().id().equals(id) || validators.test(signed));
    }
}
