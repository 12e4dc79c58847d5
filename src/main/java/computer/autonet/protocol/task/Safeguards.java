package computer.autonet.protocol.task;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.List;
import java.util.Optional;

/**
 * A project's optional terms against lazy seats, colluding committees and extreme updates (CHAL-01).
 *
 * @param forcedErrors whether each vote must prove its replay (FORCE-01)
 * @param consortium with private data, the only solvers; each accepted update earns a fixed share (REWARD-07)
 */
public record Safeguards(
        boolean forcedErrors, Aggregation aggregation, Optional<ChallengeTerms> challenges, List<Identity> consortium) {
    /** How a project without these terms behaves. */
    public static final Safeguards NONE = new Safeguards(false, Aggregation.FEDAVG, Optional.empty(), List.of());

    public Safeguards {
        consortium = List.copyOf(consortium);
    }

    /** The default of new projects: forced errors wherever there is replay and the rules allow them. */
    public static Safeguards usual(Law law, boolean privateData) {
        return new Safeguards(
                !privateData && RulesFeature.SAFEGUARDS.isEnacted(law),
                Aggregation.FEDAVG,
                Optional.empty(),
                List.of());
    }

    public boolean openData() {
        return challenges.filter(ChallengeTerms::openData).isPresent();
    }

    /** Without the list of members, which a task does not need. */
    public Safeguards forTask() {
        return new Safeguards(forcedErrors, aggregation, challenges, List.of());
    }

    /** Why these cannot be part of the project's terms, if so. */
    public Optional<Refusal> unfit(ProjectTerms terms, Law law) {
        return RulesFeature.SAFEGUARDS
                .unlessEnacted(law)
                .or(() -> unfitForData(terms))
                .or(() -> unfitReward(terms.reward()))
                .or(() -> unfitForSolvers(terms.solvers()))
                .or(() -> challenges.flatMap(window -> unfitWindow(window, law)));
    }

    private Optional<Refusal> unfitForData(ProjectTerms terms) {
        if (forcedErrors && terms.privateData()) {
            return invalid("forced errors need replay, and the data is private", "drop one of the two");
        }
        if (openData() && (terms.privateData() || terms.ownerData().isPresent())) {
            return invalid(
                    "open data applies only to solver-supplied data that is replayed", "do not ask for open data");
        }
        return consortium.isEmpty() || terms.privateData()
                ? Optional.empty()
                : invalid("a consortium applies only to private data", "make the data private, or list no members");
    }

    /** A seat's stake is a multiple of the reward, and must not overflow. */
    private static Optional<Refusal> unfitReward(Amount reward) {
        return reward.units().bitLength() > Amount.MAX_BITS - Byte.SIZE
                ? invalid("no stake could cover a reward of " + reward + " ATN", "lower the reward")
                : Optional.empty();
    }

    private Optional<Refusal> unfitForSolvers(int solvers) {
        if (solvers < aggregation.minSolvers()) {
            return invalid(
                    aggregation.label() + " cannot discard an outlier among " + solvers + " updates",
                    "draw at least " + aggregation.minSolvers() + " solvers, or use fedavg");
        }
        long members = consortium.stream().distinct().count();
        return consortium.isEmpty() || (members >= solvers && consortium.size() <= NamedMembers.MAX_MEMBERS)
                ? Optional.empty()
                : invalid(
                        "the consortium has " + members + " different members, and a round needs " + solvers
                                + " solvers",
                        "list " + solvers + " to " + NamedMembers.MAX_MEMBERS + " members");
    }

    private static Optional<Refusal> unfitWindow(ChallengeTerms terms, Law law) {
        if (!terms.court().kind().equals(Kind.COURT)) {
            return invalid(terms.court() + " is not a court", "name one that court list shows");
        }
        long shortest = law.get(Parameter.SHORTEST_PHASE);
        long longest = law.get(Parameter.LONGEST_PHASE);
        return terms.windowMillis() >= shortest && terms.windowMillis() <= longest
                ? Optional.empty()
                : invalid(
                        "the challenge window is " + terms.windowMillis() + " ms",
                        "give " + Unit.TIME.write(shortest) + " to " + Unit.TIME.write(longest));
    }

    private static Optional<Refusal> invalid(String detail, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, detail, remedy));
    }
}
