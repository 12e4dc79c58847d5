package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The digest of the losses of replayed steps. Solvers never publish it, so a seat learns it only by replaying (FORCE-01). */
public final class LossDigest {
    private LossDigest() {}

    /** Of these segments' losses, in order. */
    public static Hash of(List<float[]> segments) {
        return Hash.digest(bytes(segments));
    }

    /** Of the steps of a whole training that the present committee replays. */
    public static Hash of(TaskState.Evidence evidence, Identity solver, float[] losses) {
        int length = evidence.terms().recipe().segmentSteps();
        return of(evidence.sample(solver)
                .map(sample -> sample.segments().stream()
                        .map(index -> Arrays.copyOfRange(
                                losses,
                                Math.min(losses.length, index * length),
                                Math.min(losses.length, (index + 1) * length)))
                        .toList())
                .orElse(List.of(losses)));
    }

    /** FORCE-02: whether the replayed losses fit the solver's checks. */
    static boolean fitsChecks(TaskState.Evidence evidence, Identity solver, Hash digest) {
        return RoundPolicies.verification(evidence.terms()).witnesses().acceptsReplay(evidence.checks(solver), digest);
    }

    /** The vote with this seat's witnesses, if the task has forced errors. */
    public static Vote witnessed(Vote vote, TaskState.Evidence evidence, Identity seat, Map<Identity, Hash> digests) {
        return vote.withWitnesses(solver ->
                evidence.checks(solver).map(checks -> checks.witness(Tables.at(digests, solver), seat)));
    }

    /** Big-endian, with one bit pattern for every NaN. */
    public static byte[] bytes(List<float[]> segments) {
        ByteBuffer bits = ByteBuffer.allocate(
                Float.BYTES * segments.stream().mapToInt(part -> part.length).sum());
        for (float[] segment : segments) {
            for (float loss : segment) {
                bits.putInt(Float.floatToIntBits(loss));
            }
        }
        return bits.array();
    }
}
