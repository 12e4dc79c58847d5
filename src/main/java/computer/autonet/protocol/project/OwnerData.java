package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.HiddenTaskReport;
import computer.autonet.protocol.task.HiddenTaskTerms;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.ScalingTerms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data set that a project's owner supplies, and the schedule by which solvers train on it (OWNED-01).
 *
 * @param shards the training set; each blob holds one set of examples
 * @param validation the examples on which committees measure each round's model
 * @param membership present if the data is encrypted to named participants
 * @param reproducible whether the models depend on the terms alone, and not on the beacon (OWNED-04)
 * @param decay whether the learning rate falls linearly from round to round
 * @param taskProposers present if proposers set hidden tasks (PROPOSE-01)
 */
public record OwnerData(
        List<BlobId> shards,
        BlobId validation,
        Optional<NamedMembers> membership,
        boolean reproducible,
        boolean decay,
        Optional<ScalingTerms> scaling,
        Optional<TaskProposers> taskProposers) {
    /** The first version of the rules that accepts these terms. */
    public static final int RULES_VERSION = 2;

    public static final int MAX_SHARDS = 512;

    public OwnerData {
        shards = List.copyOf(shards);
    }

    public OwnerData withSchedule(boolean isReproducible, boolean decays) {
        return new OwnerData(shards, validation, membership, isReproducible, decays, scaling, taskProposers);
    }

    public OwnerData with(ScalingTerms terms) {
        return new OwnerData(shards, validation, membership, reproducible, decay, Optional.of(terms), taskProposers);
    }

    public OwnerData withProposers(Optional<TaskProposers> terms) {
        return new OwnerData(shards, validation, membership, reproducible, decay, scaling, terms);
    }

    /** The blob of the encrypted data key; empty if the data is public. */
    public Optional<BlobId> keys() {
        return membership.map(NamedMembers::keys);
    }

    /** OWNED-21. */
    public boolean isConfidential() {
        return membership.filter(NamedMembers::confidential).isPresent();
    }

    /** Who can read the blobs of a project that {@code owner} creates with this data. */
    public ProjectAccess access(Identity owner) {
        return new ProjectAccess(keys(), Optional.of(owner).filter(any -> isConfidential()));
    }

    /** Every blob that these terms name. */
    public List<BlobId> blobs() {
        return Stream.of(shards, List.of(validation), keys().stream().toList())
                .flatMap(List::stream)
                .toList();
    }

    /** OWNED-03: rounds take the shards in rotation, so all are trained on equally often. Slots count from 0. */
    public BlobId shard(int round, int slots, int slot) {
        return shards.get(((round - 1) * slots + slot) % shards.size());
    }

    /** OWNED-03, OWNED-04. */
    public DataAssignment assignment(ProjectState.Founded state, Proposal proposal, Hash beacon, long nowMillis) {
        Optional<Lineup> lineup = Lineup.current(state);
        return new DataAssignment(
                roundSeed(
                        proposal.recipe(),
                        state.scheduledRound(),
                        lineup.map(Lineup::beacon).orElse(beacon),
                        proposal.reference()),
                validation,
                keys(),
                scaling,
                scaling.filter(terms -> terms.momentumMicros() > 0).flatMap(terms -> state.previousModel()),
                access(state.owner()).confidentialOwner(),
                taskProposers.map(terms -> new HiddenTaskTerms(terms.tasks(), levelWeights(state))),
                lineup.map(drawn -> nowMillis - drawn.drawnMillis()).orElse(0L));
    }

    Hash roundSeed(Recipe recipe, int scheduledRound, Hash beacon, Hash reference) {
        Commitment seed = Commitment.tagged("autonet/round-seed/1")
                .with(Long.toString(recipe.seed()))
                .with(scheduledRound);
        return (reproducible ? seed : seed.with(beacon).with(reference)).hash();
    }

    /** PROPOSE-08. */
    private static List<Integer> levelWeights(ProjectState.Founded state) {
        return state.baseRound()
                .flatMap(RoundSummary::report)
                .flatMap(RoundReport::hiddenTasks)
                .map(HiddenTaskReport::levelWeights)
                .filter(weights -> weights.stream().anyMatch(weight -> weight > 0))
                .orElse(List.of());
    }

    /** The recipe of one round. */
    public Recipe recipe(Recipe first, int round, int rounds) {
        long decayed = (long) first.learningRateMicros() * (rounds - round + 1) / rounds;
        return decay ? first.withLearningRate((int) Math.max(1, decayed)) : first;
    }

    /** The refusal for a participant that {@link ProjectTerms#admits} excludes. */
    public static Refusal notAdmitted(MemberKey who) {
        return who.role() == Role.PROPOSER
                ? new Refusal(
                        Code.NOT_AUTHORISED,
                        "a project with owner-supplied data has no proposers",
                        "join in another role")
                : notNamed(who.identity());
    }

    public static Refusal notNamed(Identity who) {
        return new Refusal(
                Code.NOT_AUTHORISED,
                "the project's data is encrypted to named members, and " + who.brief() + " is not one of them",
                "join another project");
    }
}
