package computer.autonet.cli.governance;

import computer.autonet.base.Tables;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code law upgrade} (LAW-11). A version can be proposed only once the one before it is adopted, so proposals and votes alternate.
 * Each step follows from the constitution's state, which makes a repetition safe.
 */
final class RulesUpgrade {
    private static final int TARGET = RulesFeature.LATEST_VERSION;

    private final Session session;
    private final SigningKey key;
    private final List<Report> steps = new ArrayList<>();

    RulesUpgrade(Session session, SigningKey key) {
        this.session = session;
        this.key = key;
    }

    Report run() {
        ConstitutionState state = GuardianView.read(session);
        for (int version = adopted(state) + 1; version <= TARGET; version = adopted(state) + 1) {
            long number = support(state, version);
            state = GuardianView.read(session);
            if (adopted(state) < version) {
                return report(state).with("next", undecided(number, Tables.at(state.amendments(), number)));
            }
        }
        Report report = report(state);
        if (inForce() >= TARGET) {
            return report.with("next", "nothing: the network has the newest rules of this release");
        }
        long fromMillis = state.enacted().entrySet().stream()
                .filter(enacted -> enacted.getValue().rulesVersion() >= TARGET)
                .findFirst()
                .orElseThrow()
                .getKey();
        return report.with("in force from", Instant.ofEpochMilli(fromMillis))
                .with(
                        "next",
                        "upgrade every node and participant before then, or it stops; " + Program.called()
                                + " law show says whether a node is ready");
    }

    private int inForce() {
        return session.await(session.client().law()).rulesVersion();
    }

    private static int adopted(ConstitutionState state) {
        return state.laws().latest().rulesVersion();
    }

    /** Proposes the version unless that is done, and votes for it unless this guardian has voted. Returns the amendment's number. */
    private long support(ConstitutionState state, int version) {
        requireGuardian(state, version);
        SortedMap<String, Long> change = Tables.copyOf(Map.of(Parameter.RULES_VERSION.label(), (long) version));
        Optional<Long> open = state.amendments().entrySet().stream()
                .filter(entry -> isOpenFor(entry.getValue(), change))
                .map(Map.Entry::getKey)
                .findFirst();
        if (open.isEmpty()) {
            String title = "Rules version " + version;
            var proposal = new ConstitutionCommand.ProposeAmendment(
                    title, title, "", change, Optional.empty(), Optional.empty());
            long number = LawCommands.amendmentNumber(
                    session, session.submit(key, LawCommands.constitution(session), proposal));
            vote(new BoundCommand(yes(number), VoteDigests.of(proposal)));
            steps.add(step(version, number, "proposed and voted for"));
            return number;
        }
        long number = open.get();
        Amendment amendment = Tables.at(state.amendments(), number);
        if (!amendment.opinions().containsKey(key.identity())) {
            vote(new BoundCommand(yes(number), VoteDigests.of(amendment)));
            steps.add(step(version, number, "voted for"));
        }
        return number;
    }

    /** An amendment that changes anything else needs the guardian's own judgement. */
    private static boolean isOpenFor(Amendment amendment, SortedMap<String, Long> change) {
        return amendment.verdict() == ConstitutionState.Verdict.OPEN
                && amendment.changes().equals(change)
                && amendment.governor().isEmpty()
                && amendment.court().isEmpty();
    }

    private static ConstitutionCommand.GiveOpinion yes(long number) {
        return new ConstitutionCommand.GiveOpinion(number, true, "");
    }

    private void vote(BoundCommand opinion) {
        session.submit(key, LawCommands.constitution(session), opinion);
    }

    private void requireGuardian(ConstitutionState state, int version) {
        if (state.membersDecide()) {
            throw CliException.users(
                    Code.NOT_AUTHORISED.name(),
                    "members have taken the guardians' place, and vote on one version at a time",
                    "run " + Program.called() + " proposal create "
                            + state.governor().orElseThrow().brief() + " --title Upgrade --ratify --law rules-version="
                            + version);
        }
        if (!session.await(session.client().genesis()).guardians().contains(key.identity())) {
            throw CliException.users(
                    Code.NOT_AUTHORISED.name(),
                    key.identity().brief() + " is no guardian of this network",
                    "ask the guardians to run this command; a new network's only guardian is its owner");
        }
    }

    private static Report step(int version, long number, String action) {
        return new Report().with("version", version).with("amendment", number).with("action", action);
    }

    private static String undecided(long number, Amendment amendment) {
        return amendment.verdict() == ConstitutionState.Verdict.OPEN
                ? "amendment " + number + " needs more votes: every guardian runs " + Program.called()
                        + " law upgrade, in turn, until it prints a date"
                : "the guardians have rejected amendment " + number + "; run this command again to propose it anew";
    }

    private Report report(ConstitutionState state) {
        return new Report()
                .with("version in force", inForce())
                .with("version adopted", adopted(state))
                .with("newest version", TARGET)
                .with("steps", steps);
    }
}
