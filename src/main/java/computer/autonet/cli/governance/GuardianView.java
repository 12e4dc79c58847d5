package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionRules;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The constitution in the console: anybody reads its amendments, and guardians vote on them. */
public final class GuardianView implements PersonalView {
    private static final String YES = "yes ";
    private static final String NO = "no ";

    private final Session session;
    private final SigningKey key;
    private final ConstitutionState state;
    private final boolean guardian;

    public GuardianView(Session session, SigningKey key) {
        this.session = session;
        this.key = key;
        this.state = read(session);
        this.guardian = isGuardian(session, key.identity());
    }

    /** The amendments on which this person can still vote. */
    static List<Amendment> waitingFor(Session session, Identity person) {
        if (!isGuardian(session, person)) {
            return List.of();
        }
        ConstitutionState state = read(session);
        return state.amendments().values().stream()
                .filter(amendment -> lacksVote(state, amendment, person))
                .toList();
    }

    private static boolean isGuardian(Session session, Identity person) {
        return session.await(session.client().genesis()).guardians().contains(person);
    }

    private static boolean lacksVote(ConstitutionState state, Amendment amendment, Identity guardian) {
        return !state.membersDecide()
                && amendment.verdict() == Verdict.OPEN
                && !amendment.opinions().containsKey(guardian);
    }

    /** Guardians can propose beyond the limit, and a state has only the first rows. */
    static ConstitutionState read(Session session) {
        ConstitutionState page = LawCommands.constitutionOf(session);
        return page.amendments().size() < ConstitutionRules.MAX_AMENDMENTS
                ? page
                : new IdLookup(session).wholeState(LawCommands.constitution(session), ConstitutionState.class);
    }

    @Override
    public Report view() {
        List<Report> rows = new ArrayList<>();
        state.amendments().forEach((number, amendment) -> rows.add(row(number, amendment)));
        return new Report().with("principles", (Object) state.principles()).with("amendments", rows);
    }

    private Report row(long number, Amendment amendment) {
        boolean open = amendment.verdict() == Verdict.OPEN;
        return new Report()
                .with("number", number)
                .with("title", amendment.title())
                .with("text", amendment.text())
                .with("author", amendment.author())
                .with("open", open)
                .with(
                        "stage",
                        amendment.verdict() == Verdict.ADOPTED ? "adopted" : LawCommands.told(amendment.verdict()))
                .with("facts", (Object) (open ? effects(amendment) : List.of()))
                .with(
                        "standing",
                        Optional.ofNullable(amendment.opinions().get(key.identity()))
                                .map(own -> own.support() ? "Your vote: yes." : "Your vote: no."))
                .with("choices", PersonalView.buttons(choices(number, amendment)));
    }

    private Map<String, String> choices(long number, Amendment amendment) {
        var labels = new LinkedHashMap<String, String>();
        if (guardian && lacksVote(state, amendment, key.identity())) {
            labels.put(YES + number, "Vote yes");
            labels.put(NO + number, "Vote no");
        }
        return labels;
    }

    /** From the amendment's content, whatever its title and text say. */
    private List<String> effects(Amendment amendment) {
        List<String> effects = new ArrayList<>();
        if (amendment.isText()) {
            effects.add("its text joins the constitution, once judges find that it fits the principles");
        }
        amendment.changes().forEach((label, value) -> effects.add(change(label, value)));
        amendment
                .governor()
                .ifPresent(
                        id -> effects.add(
                                id.kind() == Kind.CONSTITUTION
                                        ? "no organisation can change the protocol parameters"
                                        : id
                                                + " can change the protocol parameters, and its members can take the guardians' place"));
        amendment
                .court()
                .ifPresent(id -> effects.add(
                        id.kind() == Kind.CONSTITUTION
                                ? "the constitution has no appointed court"
                                : id + " rules on amendments' texts and on reported projects"));
        return effects.stream()
                .map(effect -> "If it is adopted, " + effect + ".")
                .toList();
    }

    private String change(String label, long value) {
        Law law = state.laws().latest();
        return label
                + Parameter.ofLabel(label)
                        .map(known -> " changes from " + known.write(law.get(known)) + " to " + known.write(value))
                        .orElse(" becomes " + value);
    }

    @Override
    public SigningRequest prepare(String action, String text) {
        return state.amendments().entrySet().stream()
                .filter(each -> choices(each.getKey(), each.getValue()).containsKey(action))
                .findFirst()
                .map(each -> vote(each.getKey(), each.getValue(), action.startsWith(YES)))
                .orElseThrow(PersonalView::unavailable);
    }

    private SigningRequest vote(long number, Amendment amendment, boolean support) {
        List<String> facts = new ArrayList<>(effects(amendment));
        facts.add("You cannot change the vote.");
        var command =
                new BoundCommand(new ConstitutionCommand.GiveOpinion(number, support, ""), VoteDigests.of(amendment));
        return new SigningRequest(
                "Vote " + (support ? "yes" : "no") + " on amendment " + number,
                amendment.title() + (amendment.isText() ? "\n\n" + amendment.text() : ""),
                "",
                facts,
                () -> session.submit(key, LawCommands.constitution(session), command));
    }
}
