package computer.autonet.protocol.task;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;

/**
 * Proofs of replay from a hash chain, as in Lamport's one-time passwords (CHECK-02). The chain starts at a secret that only the
 * training yields, and the solver commits to its end. Each verifier discloses an earlier link, so it cannot copy a previous proof.
 */
public final class ReplayProof {
    /** One link each for a check, a recheck and four panels. */
    public static final int LINKS = 6;

    private ReplayProof() {}

    /** The end of the chain, which the solver commits to as its trace. */
    public static Hash lock(ProcessId task, Identity solver, Hash secret) {
        return lockOf(at(task, solver, secret, 0), 0);
    }

    /** The proof at a depth from 0 to {@code LINKS - 1}. */
    public static Hash at(ProcessId task, Identity solver, Hash secret, int depth) {
        Hash start = Commitment.tagged("autonet/replay-chain/1")
                .with(task.hash())
                .with(solver.address())
                .with(secret)
                .hash();
        return follow(start, LINKS - 1 - depth);
    }

    /** The lock that a proof at this depth opens. */
    public static Hash lockOf(Hash proof, int depth) {
        return follow(proof, depth + 1);
    }

    private static Hash follow(Hash start, int links) {
        Hash link = start;
        for (int i = 0; i < links; i++) {
            link = Commitment.tagged("autonet/replay-link/1").with(link).hash();
        }
        return link;
    }
}
