package computer.autonet.cli.governance;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.support.Plural;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A trial as a juror or a party sees it in the console. */
public final class JurorView implements PersonalView {
    private static final String REVEAL = "reveal";
    private static final String APPEAL = "appeal";
    private static final String STATE = "state";
    private static final String PROPOSE = "Propose this statement";

    /** Longer private exhibits are left to {@code jury read}. */
    private static final int MAX_EXHIBIT_BYTES = 64 << 10;

    private final Session session;
    private final SigningKey key;
    private final ProcessId id;
    private final TrialState.Opened trial;

    public JurorView(Session session, SigningKey key, ProcessId id) {
        this.session = session;
        this.key = key;
        this.id = id;
        this.trial = JuryCommands.read(session, id);
    }

    /** Whether a proposal or an amendment is reviewed. A claimant's own question is too short to imitate that. */
    private static boolean reviewsText(Matter matter) {
        return matter.question().startsWith(ConstitutionalText.question(Genesis.PRINCIPLES));
    }

    static String title(Matter matter) {
        if (reviewsText(matter)) {
            return "Does '" + matter.text().lines().findFirst().orElse("") + "' respect the constitution?";
        }
        return matter.report()
                .map(report -> "Does " + report.project().brief() + " respect the constitution?")
                .orElse(matter.question());
    }

    @Override
    public Report view() {
        return JudgeReasons.add(
                        JuryCommands.describe(id, trial), new JudgeReasons(session, Optional.of(key)).of(id, trial))
                .with("title", title(trial.matter()))
                .with("project", trial.matter().report().map(ReportedProject::project))
                .with("appealed", Appeals.decidedByJurors(trial))
                .with("exhibits", exhibits())
                .with(
                        "standing",
                        ownVote()
                                .map(vote -> "Your vote: " + label(vote.choice()) + ".")
                                .orElse(""))
                .with("choices", PersonalView.buttons(choices()))
                .with("comments", PersonalView.buttons(statements()));
    }

    private List<Report> exhibits() {
        Matter matter = trial.matter();
        List<Optional<PrivateEvidence.Shown>> decrypted = matter.confidential()
                ? session.await(PrivateEvidence.read(session.client(), key, trial, MAX_EXHIBIT_BYTES))
                        .exhibits()
                : List.of();
        List<Report> rows = new ArrayList<>();
        for (Exhibit exhibit : trial.evidence()) {
            String role = matter.report()
                    .map(report -> report.owner().equals(exhibit.party()) ? "owner" : "reporter")
                    .orElse(matter.parties().indexOf(exhibit.party()) == 0 ? "claimant" : "party");
            var row = new Report().with("party", exhibit.party()).with("role", role);
            rows.add(
                    matter.confidential()
                            ? withDecrypted(row, decrypted.get(rows.size()))
                            : row.with("text", exhibit.text())
                                    .with("blob", exhibit.blob().map(BlobId::hash)));
        }
        return rows;
    }

    private static Report withDecrypted(Report row, Optional<PrivateEvidence.Shown> exhibit) {
        Optional<String> text = exhibit.map(shown -> new String(shown.content(), StandardCharsets.UTF_8))
                .filter(decoded -> !decoded.contains("\uFFFD"));
        if (text.isEmpty()) {
            return row.with(
                    "note", "It is a file, or has not been disclosed to you. autonet jury read saves private files.");
        }
        return row.with("text", text)
                .with("note", exhibit.orElseThrow().toAll() ? "" : "Not all parties could read it.");
    }

    private Map<String, String> statements() {
        return mayState()
                ? Map.of(STATE, "Submit statement")
                : answeringOrganisation().map(any -> Map.of(STATE, PROPOSE)).orElse(Map.of());
    }

    private Optional<OwningOrganisation> answeringOrganisation() {
        return trial.matter()
                .report()
                .filter(report -> trial.stage() == Stage.HEARING)
                .flatMap(report -> OwningOrganisation.find(session, key, report.owner()));
    }

    private boolean mayState() {
        Matter matter = trial.matter();
        return trial.stage() == Stage.HEARING
                && !matter.confidential()
                && !matter.recomputed()
                && matter.parties().contains(key.identity().address());
    }

    /** A language model's seat needs its transcript, so {@code judge serve} votes there. */
    private Optional<JurySeat> seatIn(Stage stage) {
        return trial.stage() == stage
                ? trial.panel().seat(key.identity()).filter(seat -> seat.model().isEmpty())
                : Optional.empty();
    }

    private Optional<TrialCommand.Reveal> ownVote() {
        return JuryDuty.reveal(key, id, trial);
    }

    private Optional<TrialCommand.Reveal> dueReveal() {
        return seatIn(Stage.OPENING)
                .filter(seat -> seat.choice() == JurySeat.SILENT)
                .flatMap(seat -> ownVote());
    }

    private Map<String, String> choices() {
        var labels = new LinkedHashMap<String, String>();
        if (seatIn(Stage.SEALING).filter(seat -> seat.seal().isEmpty()).isPresent()) {
            IntStream.rangeClosed(1, trial.matter().rulings().size())
                    .forEach(choice -> labels.put(Integer.toString(choice), label(choice)));
            labels.put("0", label(0));
        }
        dueReveal().ifPresent(vote -> labels.put(REVEAL, "Reveal your vote"));
        if (trial.stage() == Stage.RULED) {
            labels.put(APPEAL, trial.matter().namedJury().isPresent() ? "Appeal to the jurors" : "Appeal");
        }
        return labels;
    }

    private String label(int choice) {
        if (choice == 0) {
            return "I cannot tell";
        }
        if (trial.matter().report().isPresent()) {
            return choice == ReportedProject.DISMISSED ? "Yes, dismiss the report" : "No, close the project";
        }
        return "Rule '" + JuryCommands.ruling(trial, choice) + "'";
    }

    private String effect(int choice) {
        if (choice == 0) {
            return "Your vote supports no ruling.";
        }
        if (reviewsText(trial.matter())) {
            return "If this ruling becomes final, the text " + (choice == 1 ? "passes its review." : "is rejected.");
        }
        return "If this ruling becomes final, "
                + trial.matter()
                        .report()
                        .map(report -> choice == ReportedProject.DISMISSED
                                ? "the project is not affected, and the reporter loses the bond."
                                : report.project()
                                        + " is closed, and its model is no longer offered. Finished work is paid.")
                        .orElseGet(() -> "any disputed amount goes to "
                                + trial.matter()
                                        .rulings()
                                        .get(choice - 1)
                                        .payee()
                                        .map(Hash::toHex)
                                        .orElse("the claimant")
                                + ".");
    }

    @Override
    public SigningRequest prepare(String action, String text) {
        String subject = title(trial.matter());
        if (action.equals(STATE)) {
            PersonalView.requireText(text);
        }
        if (action.equals(STATE) && mayState()) {
            return new SigningRequest(
                    "Submit statement",
                    subject,
                    text,
                    List.of("The statement is public, and stays in the log."),
                    () -> session.submit(key, id, new TrialCommand.Submit(text, Optional.empty(), false)));
        }
        if (action.equals(STATE)) {
            return answeringOrganisation()
                    .orElseThrow(PersonalView::unavailable)
                    .propose(PROPOSE, "Answer " + id.brief(), MeasureOptions.statement(session, trial.matter(), text));
        }
        if (!choices().containsKey(action)) {
            throw PersonalView.unavailable();
        }
        if (action.equals(APPEAL)) {
            return appeal(subject);
        }
        if (action.equals(REVEAL)) {
            TrialCommand.Reveal vote = dueReveal().orElseThrow();
            return new SigningRequest(
                    "Reveal: " + label(vote.choice()),
                    subject,
                    "",
                    List.of(effect(vote.choice())),
                    () -> session.submit(key, id, vote));
        }
        int choice = Integer.parseInt(action);
        List<String> facts = new ArrayList<>(
                List.of(
                        effect(choice),
                        "You cannot change the vote. It stays secret until all jurors have voted, or until "
                                + Instant.ofEpochMilli(trial.dueMillis()) + ".",
                        "Then autonet console reveals it, if it is still running. Otherwise start it again and reveal the vote, or it does not count."));
        if (!trial.matter().isNamedPanel(trial.panel())) {
            facts.add("You can lose your bond of "
                    + trial.matter().terms().bond().briefUp() + " ATN if you are outvoted or do not reveal.");
        }
        return new SigningRequest(
                label(choice),
                subject,
                "",
                facts,
                () -> session.submit(key, id, JuryDuty.commit(key, id, trial, choice)),
                later -> new JurorView(later, key, id).revealIfDue(choice));
    }

    private SigningRequest appeal(String subject) {
        String panel = trial.matter().namedJury().isPresent()
                ? "It goes to " + Plural.count(Appeals.seats(trial), "named juror") + ", whose ruling is final."
                : "It goes to a new panel of " + Appeals.seats(trial) + ".";
        return new SigningRequest(
                "Appeal",
                subject,
                "",
                List.of(
                        "The ruling so far is '" + JuryCommands.ruling(trial, trial.ruling()) + "'.",
                        panel,
                        "You pay up to " + Appeals.fees(trial).briefUp() + " ATN in fees, whatever the outcome."),
                () -> Appeals.file(session, key, trial));
    }

    /** False while the vote must stay secret. */
    private boolean revealIfDue(int choice) {
        dueReveal().filter(vote -> vote.choice() == choice).ifPresent(vote -> session.submit(key, id, vote));
        return seatIn(Stage.SEALING).isEmpty();
    }
}
