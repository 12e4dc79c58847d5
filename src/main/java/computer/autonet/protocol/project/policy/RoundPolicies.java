package computer.autonet.protocol.project.policy;

import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTermsValidator;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.BountyVerification;
import computer.autonet.protocol.task.DeferredVerification;
import computer.autonet.protocol.task.HoldoutVerification;
import computer.autonet.protocol.task.PledgedVerification;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ReplayScope;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.ShardVerification;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VerificationPolicy;
import computer.autonet.protocol.task.WitnessPolicy;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Derives a round's policies from its terms. Other code asks a policy to act or decide, and never reads the mode. Policies are
 * cheap to create and never stored. {@link ProjectTermsValidator} defines which combinations of terms are legal.
 */
public final class RoundPolicies {
    private RoundPolicies() {}

    public static DataPolicy data(ProjectTerms terms) {
        return select(
                terms,
                () -> new OwnerDataPolicy(terms, terms.ownerData().orElseThrow()),
                () -> new PledgedDataPolicy(terms),
                () -> terms.bounty().isPresent()
                        ? new BountyDataPolicy(terms, terms.bounty().orElseThrow())
                        : new PrivateDataPolicy(terms, terms.safeguardsOrNone().consortium()));
    }

    public static PayPolicy pay(ProjectTerms terms) {
        return select(
                terms,
                () -> terms.ownerData().flatMap(OwnerData::scaling).isPresent()
                        ? new PayPolicy.EqualSeats(new PayPolicy.FixedPrice(terms))
                        : new PayPolicy.FixedPrice(terms),
                () -> new PayPolicy.WorkAndUsefulness(terms),
                () -> terms.bounty()
                        .<PayPolicy>map(PayPolicy.Bounty::new)
                        .orElseGet(() -> terms.isConsortium()
                                ? new PayPolicy.EqualShares(terms)
                                : new PayPolicy.UsefulnessOnly(terms)));
    }

    public static VerificationPolicy verification(ProjectTerms terms) {
        var choices =
                new Verifications(terms.recipe(), terms.samples(), terms.safeguardsOrNone(), terms.scalingOrNone());
        return select(terms, choices::shards, choices::pledged, choices::holdoutOnly);
    }

    public static VerificationPolicy verification(TaskTerms terms) {
        var choices =
                new Verifications(terms.recipe(), terms.samples(), terms.safeguardsOrNone(), terms.scalingOrNone());
        return select(terms, choices::shards, choices::pledged, choices::holdoutOnly);
    }

    public static SettlementPolicy settlement(ProjectTerms terms) {
        return settlement(terms.safeguardsOrNone(), terms.scalingOrNone());
    }

    public static SettlementPolicy settlement(TaskTerms terms) {
        return settlement(terms.safeguardsOrNone(), terms.scalingOrNone());
    }

    private static SettlementPolicy settlement(Safeguards safeguards, ScalingTerms scaling) {
        if (scaling.checkers()) {
            return new CheckedSettlement();
        }
        return safeguards
                .challenges()
                .<SettlementPolicy>map(SettlementPolicy.AfterWindow::new)
                .orElseGet(SettlementPolicy.Immediate::new);
    }

    public static ProjectAccess access(ProjectState.Founded project) {
        return project.terms()
                .ownerData()
                .map(data -> data.access(project.owner()))
                .orElse(ProjectAccess.PUBLIC);
    }

    public static ProjectAccess access(TaskTerms terms) {
        return terms.assignment()
                .map(data -> new ProjectAccess(data.keys(), data.confidentialOwner()))
                .orElse(ProjectAccess.PUBLIC);
    }

    /** AHEAD-01: whether each round draws the solvers of the next. */
    public static boolean drawsLineups(ProjectTerms terms) {
        return terms.scalingOrNone().headStart();
    }

    /** The rule that closes phases early; empty if they wait for every member. */
    public static Optional<Quorum> quorum(ProjectTerms terms) {
        return terms.scalingOrNone().quorum();
    }

    /** The same rule for a task of that project. */
    public static Optional<Quorum> quorum(TaskTerms terms) {
        return terms.scalingOrNone().quorum();
    }

    /** Chooses by the source of data. Public only for the engines' policy, which this layer cannot name. */
    public static <T> T select(
            ProjectTerms terms, Supplier<T> ownerData, Supplier<T> pledgedData, Supplier<T> privateData) {
        return (terms.ownerData().isPresent() ? ownerData : terms.privateData() ? privateData : pledgedData).get();
    }

    /** The same choice for a task of that project. */
    public static <T> T select(
            TaskTerms terms, Supplier<T> ownerData, Supplier<T> pledgedData, Supplier<T> privateData) {
        return (terms.hasOwnerData() ? ownerData : terms.isPublic() ? pledgedData : privateData).get();
    }

    /** Builds verification policies from the terms that a project and its tasks have in common. */
    private record Verifications(Recipe recipe, int samples, Safeguards safeguards, ScalingTerms scaling) {
        VerificationPolicy shards() {
            return scaling.checkers()
                    ? new DeferredVerification(recipe)
                    : new ShardVerification(new ReplayScope(recipe, samples), witnesses());
        }

        VerificationPolicy pledged() {
            return new PledgedVerification(new ReplayScope(recipe, samples), witnesses(), safeguards.openData());
        }

        VerificationPolicy holdoutOnly() {
            return safeguards.bounty().isPresent() ? new BountyVerification(recipe) : new HoldoutVerification(recipe);
        }

        private WitnessPolicy witnesses() {
            return safeguards.forcedErrors() ? new WitnessPolicy.ForcedErrors() : new WitnessPolicy.Unwitnessed();
        }
    }
}
