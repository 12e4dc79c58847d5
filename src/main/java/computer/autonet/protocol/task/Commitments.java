package computer.autonet.protocol.task;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.SortedMap;

/** TASK-02: everything that is committed to in a task. */
public final class Commitments {
    /** OWNED-09: stands in for a solver's commitment, or a seat's evidence, when the owner's data cannot be read. */
    public static final Hash NO_DATA = Hash.digest("autonet/no-data/1");

    private Commitments() {}

    /** Names one attempt at one round of a project. */
    public static Hash reference(ProcessId project, int round, int attempt) {
        return Commitment.tagged("autonet/attempt/1")
                .with(project.hash())
                .with(round)
                .with(attempt)
                .hash();
    }

    /** A proposer's, to a held-out set stored encrypted under a key from {@code salt}. */
    public static Hash truth(
            ProcessId project, int round, Identity proposer, BlobId ciphertext, BlobId plaintext, Hash salt) {
        return Commitment.tagged("autonet/truth/1")
                .with(project.hash())
                .with(round)
                .with(proposer.address())
                .with(ciphertext.hash())
                .with(plaintext.hash())
                .with(Hash.digest(salt.toArray()))
                .hash();
    }

    /** A solver's, to an update stored encrypted under a key from {@code salt}. */
    public static Hash update(
            ProcessId task, Identity solver, BlobId ciphertext, BlobId plaintext, Hash salt, Hash trace) {
        return Commitment.tagged("autonet/update/1")
                .with(task.hash())
                .with(solver.address())
                .with(ciphertext.hash())
                .with(plaintext.hash())
                .with(Hash.digest(salt.toArray()))
                .with(trace)
                .hash();
    }

    /** An aggregator's or a certifier's, to the model that it computed in an attempt. */
    public static Hash model(Hash reference, Identity who, BlobId model, Hash salt) {
        return Commitment.tagged("autonet/model/1")
                .with(reference)
                .with(who.address())
                .with(model.hash())
                .with(Hash.digest(salt.toArray()))
                .hash();
    }

    /** A coordinator's, to its vote. */
    public static Hash vote(ProcessId task, Identity coordinator, Vote vote, Hash salt) {
        Hash seal = vote.extend(Commitment.tagged("autonet/vote/1")
                .with(task.hash())
                .with(coordinator.address())
                .withAll(numbers("autonet/score/1", vote.scores()))
                .withAll(addresses(vote.unaveraged()))
                .withAll(addresses(vote.rejected()))
                .withAll(addresses(vote.unreadable()))
                .withAll(addresses(vote.forged()))
                .withAll(addresses(vote.unreadableTruths()))
                .withAll(addresses(vote.oddTruths()))
                .withAll(copied(vote))
                .with(vote.evidence())
                .with(Hash.digest(salt.toArray()))
                .hash());
        return vote.witnesses().isEmpty()
                ? seal
                : Commitment.tagged("autonet/witnessed-vote/1")
                        .with(seal)
                        .withAll(vote.witnesses().values())
                        .hash();
    }

    static List<Hash> copied(Vote vote) {
        return numbers("autonet/copied/1", vote.copied());
    }

    static List<Hash> numbers(String tag, SortedMap<Identity, Long> bySolver) {
        return bySolver.entrySet().stream()
                .map(row -> Commitment.tagged(tag)
                        .with(row.getKey().address())
                        .with(row.getValue())
                        .hash())
                .toList();
    }

    static List<Hash> addresses(List<Identity> members) {
        return members.stream().map(Identity::address).toList();
    }
}
