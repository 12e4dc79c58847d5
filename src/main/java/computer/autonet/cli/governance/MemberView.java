package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RollBook;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Standing;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.proposal.Ballot;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A proposal as a member sees it in the console. Votes and comments are signed by the code of the commands. */
public final class MemberView implements PersonalView {
    private static final String APPROVE = "approve";

    private final Session session;
    private final SigningKey key;
    private final ProcessId id;
    private final Optional<ProposalAssistant> assistant;
    private final ProposalState.Put put;
    private final Motion motion;
    private final RollBook book;
    private final DaoState.Founded organisation;

    public MemberView(Session session, SigningKey key, ProcessId id, Optional<ProposalAssistant> assistant) {
        this.session = session;
        this.key = key;
        this.id = id;
        this.assistant = assistant;
        this.put = ProposalCommands.read(session, id);
        this.motion = put.motion();
        this.book = ProposalCommands.book(session, motion);
        DaoState.Founded page = DaoCommands.founded(session, motion.dao());
        // An approval replaces the member's whole list, which may be beyond the first rows.
        this.organisation = put instanceof ProposalState.Approving && Inbox.isTruncated(page)
                ? new IdLookup(session).wholeState(motion.dao(), DaoState.Founded.class)
                : page;
    }

    @Override
    public Report view() {
        return ProposalReport.of(id, put, ProposalTrial.find(session, id, motion))
                .with("organisation name", organisation.name())
                .with("facts", (Object) List.copyOf(ProposalFacts.of(motion).values()))
                .with("standing", standing())
                .with("choices", PersonalView.buttons(choices()))
                .with("ranks", ranks())
                .with("continuous", put instanceof ProposalState.Approving)
                .with("judging", put instanceof ProposalState.Judging)
                .with("comments", PersonalView.buttons(comments()))
                .with("assistant", assistant.map(writer -> writer.read(put)));
    }

    private boolean isCircle() {
        return motion.charter().procedure() instanceof Procedure.Signatures;
    }

    private boolean mayVote() {
        return put instanceof ProposalState.Voting
                && !motion.excludes(key.identity())
                && OpenVote.isEligible(book, motion, key.identity());
    }

    private boolean ranks() {
        return mayVote() && !isCircle() && motion.alternatives().size() > 1;
    }

    /** The member's continuous approvals that can still be named. */
    private List<Long> approvals() {
        Standing standing = organisation.standing();
        return Stream.ofNullable(standing.slates().get(key.identity()))
                .flatMap(slate -> slate.numbers().stream())
                .filter(number -> number == 0
                        || number == standing.leading()
                        || Tables.at(organisation.proposals(), number).stage() == Tabled.Stage.STANDING)
                .toList();
    }

    private String standing() {
        if (put instanceof ProposalState.Voting voting) {
            Ballot own = voting.ballots().get(key.identity());
            if (own != null) {
                return "Your vote: "
                        + inWords(own.pile()
                                .chars()
                                .mapToObj(Character::getNumericValue)
                                .toList()) + ".";
            }
            if (voting.represented().containsKey(key.identity())) {
                return "Your delegate has voted for you. Your own vote replaces that.";
            }
            return mayVote() ? "You have not decided yet." : "You have no vote on this proposal.";
        }
        return put instanceof ProposalState.Approving && approvals().contains(motion.number()) ? "You approve it." : "";
    }

    private String inWords(List<Integer> ranking) {
        return ranking.isEmpty()
                ? "abstain"
                : ranking.stream().map(this::alternative).collect(Collectors.joining(", then "));
    }

    private String alternative(int number) {
        if (motion.alternatives().size() == 1) {
            return number == 0 ? "no" : "yes";
        }
        return number == 0
                ? "none of them"
                : number + " (" + motion.alternatives().get(number - 1).text() + ")";
    }

    private Map<String, String> choices() {
        var labels = new LinkedHashMap<String, String>();
        if (put instanceof ProposalState.Approving && organisation.members().containsKey(key.identity())) {
            return approvals().contains(motion.number())
                    ? Map.of("withdraw", "Withdraw approval")
                    : Map.of(APPROVE, "Approve");
        } else if (mayVote() && isCircle()) {
            labels.put(APPROVE, "Approve");
            labels.put("decline", "Decline");
        } else if (mayVote()) {
            if (!ranks()) {
                labels.put("yes", "Vote yes");
                labels.put("no", "Vote no");
            }
            labels.put("abstain", "Abstain");
        }
        return labels;
    }

    /** By the name of the side that they take (VOTE-13). */
    private Map<String, String> comments() {
        boolean decided = put instanceof ProposalState.Adopted
                || put instanceof ProposalState.Carrying
                || put instanceof ProposalState.Closed;
        if (decided || book.entry(key.identity()).isEmpty() || motion.excludes(key.identity())) {
            return Map.of();
        }
        return put instanceof ProposalState.Discussing
                        && motion.charter().procedure() instanceof Procedure.Vote vote
                        && vote.debate()
                ? new TreeMap<>(
                        Map.of(Remark.Side.FOR.name(), "Argue for", Remark.Side.AGAINST.name(), "Argue against"))
                : Map.of(Remark.Side.NEITHER.name(), "Comment");
    }

    @Override
    public SigningRequest prepare(String action, String text) {
        String comment = comments().get(action);
        if (comment != null) {
            PersonalView.requireText(text);
            return new SigningRequest(
                    comment,
                    motion.title(),
                    text,
                    List.of("The comment is public, and stays in the log."),
                    () -> ProposalCommands.comment(session, key, id, text, 0, Remark.Side.valueOf(action)));
        }
        String label = choices().get(action);
        if (ranks() && action.matches(ProposalCommands.VOTE_SYNTAX)) {
            List<Integer> ranking = ProposalCommands.ranked(action);
            if (!Count.isRanking(ranking, motion.alternatives().size())) {
                throw CliException.users(
                        "INVALID_ARGUMENT", "the ranking is " + action, "name each alternative at most once");
            }
            label = "Vote: " + inWords(ranking);
        } else if (label == null) {
            throw PersonalView.unavailable();
        }
        return put instanceof ProposalState.Approving ? approval(label, action.equals(APPROVE)) : vote(label, action);
    }

    private SigningRequest vote(String label, String action) {
        Optional<String> digest = Optional.of(VoteDigests.of(motion).toHex());
        List<String> facts = effects();
        if (isCircle()) {
            return new SigningRequest(
                    label,
                    motion.title(),
                    "",
                    facts,
                    () -> CircleCommands.sign(session, key, id, action.equals(APPROVE) ? 1 : 0, digest));
        }
        int delegators = book.chains(key.identity()).size();
        if (delegators > 0) {
            facts.add("By delegation, your vote also counts for up to " + Plural.count(delegators, "member") + ".");
        }
        return new SigningRequest(
                label, motion.title(), "", facts, () -> ProposalCommands.cast(session, key, id, action, digest));
    }

    private SigningRequest approval(String label, boolean approves) {
        List<Long> numbers = new ArrayList<>(approvals());
        numbers.remove(Long.valueOf(motion.number()));
        List<String> facts = effects();
        numbers.forEach(kept -> facts.add("You still approve "
                + (kept == 0
                        ? "no change"
                        : "proposal " + kept + ": "
                                + Tables.at(organisation.proposals(), kept).title())
                + "."));
        if (approves) {
            numbers.add(motion.number());
        }
        List<String> digests = numbers.stream()
                .filter(number -> number != 0)
                .map(number -> number == motion.number()
                        ? motion
                        : ProposalCommands.motion(
                                session,
                                Tables.at(organisation.proposals(), number).proposal()))
                .map(content -> VoteDigests.of(content).toHex())
                .toList();
        BoundCommand command = BoundApproval.of(session, motion.dao(), numbers, digests);
        return new SigningRequest(label, motion.title(), "", facts, () -> session.submit(key, motion.dao(), command));
    }

    /** Without the author's text, which could bury or imitate them. */
    private List<String> effects() {
        List<String> facts = new ArrayList<>(ProposalFacts.of(motion)
                .tailMap(motion.text().isBlank() ? 1L : 2L)
                .values());
        motion.alternatives().stream()
                .flatMap(each -> each.measures().stream())
                .flatMap(MeasureDetails::lines)
                .forEach(facts::add);
        facts.add("It is decided in " + motion.dao() + ".");
        return facts;
    }
}
