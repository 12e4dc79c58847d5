package computer.autonet.protocol.charter;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.DistinctEntries;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * How an organisation decides (CHARTER-01).
 *
 * @param delayMillis from a decision to its effect
 * @param changeDelayMillis the same for what changes the members or this charter
 * @param spending how much the organisation can pay of an asset in each period; nothing of those that are not named
 * @param spendingMillis how long that period is
 * @param topics by which members can delegate their votes
 * @param moderators who can hide remarks in discussions
 * @param judges the court of language models that checks each proposal before the vote (VOTE-15)
 */
public record Charter(
        Electorate electorate,
        Procedure procedure,
        long delayMillis,
        long changeDelayMillis,
        SortedMap<Asset, Amount> spending,
        long spendingMillis,
        Optional<VetoRight> veto,
        List<String> topics,
        List<Identity> moderators,
        Optional<ProcessId> judges) {
    /** Of identities, assets or topics in one charter, which is part of every proposal. */
    public static final int MOST = 100;

    private static final long YEAR = Duration.ofDays(365).toMillis();

    /** A majority: with less, two decisions that contradict each other could be taken by different halves. */
    private static final long MAJORITY = 500_001;

    private static final Pattern TOPIC = Pattern.compile("[a-z0-9-]{1,32}");

    public Charter {
        spending = Tables.copyOf(spending);
        topics = List.copyOf(topics);
        moderators = List.copyOf(moderators);
    }

    /** Why the network's rules are too old for this charter. */
    public Optional<Refusal> unsupported(Law law) {
        return judges.flatMap(court -> RulesFeature.CHARTER_JUDGES.unlessEnacted(law));
    }

    /** CHARTER-13: the refusal of a new charter with a repeated entry. A charter that is in force keeps its repeats. */
    public Optional<Refusal> repeats(Law law) {
        return veto.flatMap(right -> DistinctEntries.refusal(law, "veto holders", right.holders()))
                .or(() -> DistinctEntries.refusal(law, "registrars", electorate.registrars()))
                .or(() -> DistinctEntries.refusal(law, "moderators", moderators))
                .or(() -> DistinctEntries.refusal(law, "topics", topics));
    }

    /** How long a proposal binds members' pledges. With judges, the referral and the trial each get as long as the procedure. */
    public long bindingMillis() {
        return (judges.isPresent() ? 3 : 1) * procedure.longestMillis();
    }

    /** Why nobody could decide by this charter, or one part could decide alone against the rest; names the field and what is allowed. */
    public Optional<Refusal> unfit() {
        return procedure instanceof Procedure.Vote vote
                ? unfit(vote)
                : procedure instanceof Procedure.Approval approval
                        ? unfit(approval)
                        : procedure instanceof Procedure.Jury jury
                                ? unfit(jury)
                                : unfit((Procedure.Signatures) procedure);
    }

    /** CHARTER-09. */
    private Optional<Refusal> unfit(Procedure.Approval approval) {
        if (electorate.locks().isEmpty()) {
            return refuse("approval", "of members who lock nothing", "let members vote, sign, or lock something");
        }
        if (veto.isPresent()) {
            return refuse("veto", "where members approve", "leave it out: members stop it by approving something else");
        }
        return time("within", approval.withinMillis(), 1)
                .or(() -> share("approval", approval.quorum(), 1))
                // With none, votes that are borrowed for a moment would decide.
                .or(() -> time("delay", delayMillis, 1))
                .or(this::unfitRest);
    }

    /** CHARTER-11. */
    private Optional<Refusal> unfit(Procedure.Jury jury) {
        return (jury.court().kind() == Kind.COURT
                        ? Optional.<Refusal>empty()
                        : refuse("court", jury.court().brief(), "name a court"))
                .or(() -> time("within", jury.withinMillis(), 1))
                .or(this::unfitRest);
    }

    private Optional<Refusal> unfit(Procedure.Vote vote) {
        return time("discussion", vote.discussionMillis(), 0)
                .or(() -> time("voting", vote.votingMillis(), 1))
                .or(() -> time("steady", vote.steadyMillis(), 0))
                .or(() -> share("quorum", vote.quorum(), 1))
                .or(() -> share("threshold", vote.threshold(), MAJORITY))
                .or(this::unfitRest);
    }

    private Optional<Refusal> unfit(Procedure.Signatures signatures) {
        if (electorate.locks().isPresent() || electorate instanceof Electorate.Members) {
            return refuse("signatures", "counted where votes weigh differently", "let members be equal, or vote");
        }
        return time("within", signatures.withinMillis(), 1)
                .or(() -> number("signatures", signatures.needed(), 1, Integer.MAX_VALUE))
                .or(this::unfitRest);
    }

    private Optional<Refusal> unfitRest() {
        if (judges.isPresent()
                && (judges.get().kind() != Kind.COURT
                        || procedure instanceof Procedure.Jury
                        || procedure instanceof Procedure.Approval)) {
            return refuse("judges", judges.get().brief(), "name a court, in a charter whose members vote or sign");
        }
        Optional<Refusal> first = time("delay", delayMillis, 0)
                .or(() -> time("change-delay", changeDelayMillis, 0))
                .or(() -> time("spending-period", spendingMillis, 1))
                .or(() -> number("spending", spending.size(), 0, MOST))
                .or(() -> number("topics", topics.size(), 0, MOST))
                .or(() -> number("moderators", moderators.size(), 0, MOST));
        if (first.isPresent()) {
            return first;
        }
        for (String topic : topics) {
            if (!TOPIC.matcher(topic).matches()) {
                return refuse("topics", "'" + topic + "'", "name it with 1 to 32 letters a to z, digits and hyphens");
            }
        }
        if (electorate.locks().filter(deposit -> deposit.least().isZero()).isPresent()) {
            return refuse("least", "0", "ask for more than nothing, since keys cost nothing");
        }
        if (electorate instanceof Electorate.Members members) {
            long others = members.organisations().stream()
                    .filter(id -> id.kind() == Kind.DAO)
                    .distinct()
                    .count();
            if (others != members.organisations().size()) {
                return refuse(
                        "organisations",
                        members.organisations().toString(),
                        "name organisations, and each of them once");
            }
            Optional<Refusal> many = number("organisations", others, 1, Electorate.Members.MOST);
            if (many.isPresent()) {
                return many;
            }
        }
        boolean people = electorate instanceof Electorate.People || electorate instanceof Electorate.StakingPeople;
        return (people ? number("registrars", electorate.registrars().size(), 1, MOST) : Optional.<Refusal>empty())
                .or(() -> veto.flatMap(Charter::unfit));
    }

    private static Optional<Refusal> unfit(VetoRight veto) {
        return number("veto holders", veto.holders().size(), 1, MOST)
                .or(() -> number("veto needed", veto.needed(), 1, veto.holders().size()))
                .or(() -> share("veto immune", veto.immune(), MAJORITY));
    }

    private static Optional<Refusal> time(String field, long millis, long least) {
        return millis >= least && millis <= YEAR
                ? Optional.empty()
                : refuse(
                        field,
                        millis < 0 ? millis + " ms" : Unit.TIME.write(millis),
                        "take " + Unit.TIME.write(least) + " to " + Unit.TIME.write(YEAR));
    }

    private static Optional<Refusal> share(String field, long value, long least) {
        return value >= least && value <= Law.WHOLE
                ? Optional.empty()
                : refuse(
                        field,
                        Unit.SHARE.write(value),
                        "take " + Unit.SHARE.write(least) + " to " + Unit.SHARE.write(Law.WHOLE));
    }

    private static Optional<Refusal> number(String field, long value, long least, long most) {
        return value >= least && value <= most
                ? Optional.empty()
                : refuse(
                        field,
                        Long.toString(value),
                        most == Integer.MAX_VALUE ? "take at least " + least : "take " + least + " to " + most);
    }

    private static Optional<Refusal> refuse(String field, String value, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, "the charter's " + field + ": " + value, remedy));
    }

    /** Whether an organisation can go on with another charter: its members stay what they are. */
    public boolean canBecome(Charter next) {
        return electorate.getClass() == next.electorate.getClass()
                && electorate
                        .locks()
                        .map(Deposit::asset)
                        .equals(next.electorate.locks().map(Deposit::asset));
    }

    /** How long a decision waits before it takes effect. */
    public long delayMillis(Alternative decided) {
        if (decided.measures().isEmpty()) {
            return 0;
        }
        return decided.changesTheOrganisation() ? Math.max(delayMillis, changeDelayMillis) : delayMillis;
    }
}
