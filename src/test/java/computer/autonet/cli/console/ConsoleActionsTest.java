package computer.autonet.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.cli.governance.ProposalAssistant;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.Timer;
import computer.autonet.gateway.http.Browser;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.ProjectMeasures;
import computer.autonet.protocol.project.Stage;
import computer.autonet.service.console.ConsoleServer;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.ReportedProjects;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Bob's console, beside a terminal on the same network. */
class ConsoleActionsTest extends AtAShell {
    private Session session;
    private ConsoleActions console;

    @BeforeEach
    void connect() {
        session = new Session(
                new NodeGateway(
                        shell.network, SystemMaterializer.get(shell.system).materializer()),
                Shell.NOWHERE,
                Duration.ofMinutes(1),
                List.of(),
                () -> {});
        use("bob", Optional.empty());
    }

    private void use(String name, Optional<ProposalAssistant> assistant) {
        console = new ConsoleActions(() -> session, name, key(name), assistant);
    }

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private JsonNode call(String name, Map<String, String> fields) {
        return new Shell.Ran(
                        0,
                        console.answer(name, JsonMappers.JSON.valueToTree(fields))
                                .json(),
                        "")
                .json();
    }

    private JsonNode prepare(String process, String action) {
        return call("Prepare", Map.of("process", process, "action", action, "text", "I object"));
    }

    private void sign(String process, String action) {
        console.answer("Confirm", prepare(process, action));
    }

    private JsonNode view(String process) {
        return call("View", Map.of("process", process));
    }

    private List<String> waiting() {
        return call("Waiting", Map.of()).findValuesAsText("task");
    }

    private String create(String kind, String line, String... more) {
        return ok(Stream.concat(Stream.of((kind + " create --as alice --json " + line).split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new))
                .json()
                .get(kind)
                .asText();
    }

    private String council() {
        return create("dao", "--name two --charter council --member alice --member bob");
    }

    @Test
    void http32OnlyAConfirmationSignsAndOnlyWhatWasShownOnce() {
        String dao =
                create("dao", "--name two --charter circle --set signatures=2 --member alice --member bob --fund 50");
        assertThat(waiting()).isEmpty();
        String proposal = create("proposal", dao + " --title Rent --pay alice=20 --text Harmless");
        assertThat(waiting()).containsExactly("Approve or decline");
        long entries = shell.network.entries();

        JsonNode shown = prepare(proposal, "approve");
        prepare(proposal, "decline");
        assertThatThrownBy(() -> call("Prepare", Map.of("process", proposal, "action", "NEITHER", "text", "   ")))
                .hasMessageContaining("the text is empty");
        assertThat(shown.get("facts").toString())
                .contains("20 ATN", shell.identity("alice").toString())
                .doesNotContain("Harmless");
        assertThatThrownBy(() -> call("Confirm", Map.of("process", proposal, "action", "approve")))
                .hasMessageStartingWith("CONFIRMATION_EXPIRED");
        assertThatThrownBy(() -> prepare(proposal, "2")).hasMessageStartingWith("ACTION_UNAVAILABLE");
        assertThat(shell.network.entries()).isEqualTo(entries);

        call("Confirm", Map.of("id", shown.get("id").asText(), "action", "decline"));
        assertThat(view(proposal).get("standing").asText()).isEqualTo("Your vote: yes.");
        assertThat(waiting()).isEmpty();
        assertThatThrownBy(() -> console.answer("Confirm", shown)).hasMessageStartingWith("CONFIRMATION_EXPIRED");

        use("stranger", Optional.empty());
        assertThat(waiting()).isEmpty();
        assertThat(view(proposal).findValues("action")).isEmpty();
        use("alice", Optional.empty());
        sign(proposal, "decline");
        assertThat(view(proposal).get("stage").asText()).startsWith("rejected");
    }

    @Test
    @Tag("faults")
    void aMemberCommentsAndVotesAlthoughTheAssistantFails() {
        use("bob", assistant((instruction, material) -> {
            throw new IllegalStateException("no answer");
        }));
        String proposal = create("proposal", council() + " --title Logo");
        Patience.await(
                "the assistant's failure",
                10,
                () -> view(proposal).at("/assistant/failure").asText().equals("no answer"));
        assertThat(waiting()).containsExactly("Read and discuss");
        sign(proposal, "NEITHER");
        shell.network.tickNext();
        assertThat(waiting()).containsExactly("Vote");
        sign(proposal, "no");

        assertThat(ok("proposal", "show", proposal).out()).contains("I object").containsPattern("against +1");
    }

    @Test
    @Tag("faults")
    void aContinuousApprovalKeepsTheMembersOthers() {
        String dao = create("dao", "--name rules --charter nomic");
        ok("dao", "join", dao, "250", "--as", "alice");
        ok("dao", "join", dao, "25", "--as", "bob");
        String proposal = create("proposal", dao + " --title Seats");
        ok("dao", "approve", dao, "0", "--as", "bob");
        assertThat(waiting()).hasSize(1);

        sign(proposal, "approve");
        assertThat(approvals(dao)).containsExactly(0L, 1L);
        assertThat(waiting()).isEmpty();
        sign(proposal, "withdraw");
        assertThat(approvals(dao)).containsExactly(0L);
    }

    private List<Long> approvals(String dao) {
        return Tables.at(
                        ((DaoState.Founded) shell.network.state(ProcessId.parse(dao)))
                                .standing()
                                .slates(),
                        shell.identity("bob"))
                .numbers();
    }

    @Test
    @Tag("faults")
    void anOwnerAnswersAReportAndJurorsRevealOnlyAfterAllHaveVoted() throws IOException {
        nameGuardians();
        String project = project();
        assertThatThrownBy(() -> prepare(project, "cancel")).hasMessageStartingWith("ACTION_UNAVAILABLE");
        ProcessId id = ReportedProjects.file(session.client(), key("bob"), ProcessId.parse(project));
        String trial = id.toString();
        use("alice", Optional.empty());
        assertThat(waiting()).containsExactly("Answer a report on your project");
        sign(trial, "state");
        assertThat(waiting()).isEmpty();
        assertThat(view(trial).findValuesAsText("role")).containsExactly("reporter", "owner");
        until("seal their votes", "jury", "show", trial);

        use("carol", Optional.empty());
        ConsoleActions carols = console;
        assertThat(waiting()).containsExactly("Rule as a juror");
        sign(trial, "2");
        carols.followUp(failure -> {
            throw failure;
        });
        assertThatThrownBy(() -> prepare(trial, "reveal")).hasMessageStartingWith("ACTION_UNAVAILABLE");
        use("dave", Optional.empty());
        sign(trial, "2");
        carols.followUp(failure -> {
            throw failure;
        });
        assertThat(view(trial).findValuesAsText("vote")).containsExactlyInAnyOrder("no", "sealed");

        // Dave restarts his console.
        use("dave", Optional.empty());
        assertThat(waiting()).containsExactly("Reveal your vote");
        sign(trial, "reveal");
        assertThat(session.project(ProcessId.parse(project)).bannedBy()).contains(id);
    }

    @Test
    @Tag("faults")
    void privateEvidenceIsDecryptedOnlyForItsReaders() {
        String court = create("court", "--name fair");
        ok("key", "register", "--as", "bob", "--use", "encryption");
        ok("jury", "open", court, "--as", "alice", "--work-by", "bob", "--private");
        String trial = ok("court", "show", court, "--json")
                .json()
                .at("/trials/0/trial")
                .asText();
        ok("jury", "evidence", trial, "A secret", "--as", "alice");

        assertThat(view(trial).at("/exhibits/0/text").asText()).isEqualTo("A secret");
        assertThatThrownBy(() -> prepare(trial, "state"))
                .as("a statement would be public")
                .hasMessageStartingWith("ACTION_UNAVAILABLE");
        use("stranger", Optional.empty());
        assertThat(view(trial).toString()).contains("not been disclosed").doesNotContain("A secret");
    }

    private void nameGuardians() throws IOException {
        shell.close();
        shell = new Shell(Files.createDirectory(temp.resolve("guarded")), List.of("carol", "dave"));
        connect();
    }

    @Test
    @Tag("faults")
    void membersAnswerAReportOnTheirCirclesProjectAndCancelIt() throws IOException {
        nameGuardians();
        ProcessId dao = ProcessId.parse(
                create("dao", "--name one --charter circle --set signatures=1 --member bob --fund 500"));
        Measure order = ProjectMeasures.order(
                dao, session.project(ProcessId.parse(project())).terms(), Amount.ofTokens(100));
        String proposal = session.submit(
                        key("bob"),
                        dao,
                        new DaoCommand.Propose("Train", "", "", List.of(new Alternative("", List.of(order)))))
                .created()
                .get(0)
                .toString();
        sign(proposal, "approve");
        String project = view(proposal).get("project").asText();
        String trial = ReportedProjects.file(session.client(), key("alice"), ProcessId.parse(project))
                .toString();
        use("stranger", Optional.empty());
        assertThat(List.of(view(project), view(trial)))
                .allMatch(page -> page.findValues("action").isEmpty());
        use("bob", Optional.empty());
        assertThat(waiting()).containsExactly("Answer a report on your organisation's project");

        sign(trial, "state");
        approveNext();
        assertThat(propose(dao, "--answer=" + trial, "x".repeat(4_001)).err()).contains("INVALID_ARGUMENT");
        propose(dao, "--answer=" + trial, "A game");
        approveNext();
        assertThat(view(trial).get("exhibits").findValuesAsText("text")).endsWith("I object", "A game");
        propose(dao, "--resume-project=" + project, "Go on");
        assertThat(approveNext().get("stage").asText()).contains("the project is in stage");

        sign(project, "cancel");
        assertThat(session.project(ProcessId.parse(project)).stage()).isInstanceOf(Stage.Gathering.class);
        approveNext();
        assertThat(view(project).findValues("action")).isEmpty();
        assertThat(session.await(session.client().account(dao.hash())).state().balance())
                .isEqualTo(Amount.ofTokens(500));
    }

    private Shell.Ran propose(ProcessId dao, String measure, String text) {
        return shell.run("proposal", "create", dao.toString(), "--as", "bob", "--title=Ours", measure, "--text", text);
    }

    private JsonNode approveNext() {
        String proposal = waitingProcess("proposal:");
        sign(proposal, "approve");
        return view(proposal);
    }

    private String waitingProcess(String kind) {
        return call("Waiting", Map.of()).findValuesAsText("process").stream()
                .filter(id -> id.startsWith(kind))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("faults")
    void onlyGuardiansVoteOnAmendmentsAndEachOnce() throws IOException {
        nameGuardians();
        ok("law", "propose", "--as", "alice", "--title=Cheaper", "solver-stake=60");
        ok("law", "propose", "--as", "bob", "--title=Clarity", "--text=Say what you mean.");
        use("carol", Optional.empty());
        assertThat(waiting()).containsExactly("Vote as a guardian", "Vote as a guardian");
        String constitution = waitingProcess("constitution:");
        assertThat(prepare(constitution, "yes 1").get("facts").toString())
                .containsPattern("solver-stake changes from 50.* to 60");
        assertThat(prepare(constitution, "no 2").get("subject").asText()).contains("Say what you mean.");

        sign(constitution, "yes 1");
        sign(constitution, "no 2");
        for (String name : List.of("carol", "bob")) {
            use(name, Optional.empty());
            assertThat(waiting()).isEmpty();
            assertThatThrownBy(() -> prepare(constitution, "no 1")).hasMessageStartingWith("ACTION_UNAVAILABLE");
        }
        use("dave", Optional.empty());
        sign(constitution, "yes 1");
        assertThat(view(constitution).findValuesAsText("stage")).containsExactly("adopted", "rejected");
    }

    @Test
    @Tag("faults")
    void inABrowserAGuardianAdoptsAnAmendment() throws IOException {
        Browser.assumeInstalled();
        nameGuardians();
        ok("law", "propose", "--as", "alice", "--title=<b>Dearer", "solver-stake=60");
        use("carol", Optional.empty());
        sign(waitingProcess("constitution:"), "yes 1");
        use("dave", Optional.empty());

        browse("amendment");
    }

    private void browse(String scene) throws IOException {
        try (var server = new ConsoleServer(
                0, () -> session, (call, fields) -> console.answer(call, fields).json())) {
            assertThat(Browser.run("/console-local.mjs", () -> {}, Browser.screenshots("decide"), scene, server.link()))
                    .isEqualTo("passed\n");
        }
    }

    @Test
    void http32AConfirmationExpiresAfterTenMinutes() {
        String project = project();
        use("alice", Optional.empty());
        JsonNode late = prepare(project, "cancel");
        JsonNode timely = prepare(project, "cancel");
        long entries = shell.network.entries();

        setClockAhead(Duration.ofSeconds(601));
        assertThatThrownBy(() -> console.answer("Confirm", late)).hasMessageStartingWith("CONFIRMATION_EXPIRED");
        assertThat(shell.network.entries()).isEqualTo(entries);
        setClockAhead(Duration.ofMinutes(9));
        console.answer("Confirm", timely);
        assertThat(session.project(ProcessId.parse(project)).stage()).isInstanceOf(Stage.Complete.class);
    }

    private void setClockAhead(Duration lead) {
        var timer = (Timer) Proxy.newProxyInstance(
                Timer.class.getClassLoader(),
                new Class<?>[] {Timer.class},
                (self, method, arguments) -> method.getName().equals("millis")
                        ? Timer.MACHINE.millis() + lead.toMillis()
                        : method.invoke(Timer.MACHINE, arguments));
        session = new Session(session.gateway(), Shell.NOWHERE, Duration.ofMinutes(1), timer, () -> {});
    }

    private static Optional<ProposalAssistant> assistant(computer.autonet.port.llm.Writer writer) {
        var command = new ConsoleCommand(StandardContext.create());
        new CommandLine(command).parseArgs("--endpoint", "http://unused.invalid/v1", "--model", "small");
        return Optional.ofNullable(command.writer)
                .map(options -> options.assistant((endpoint, model, token, patience) -> writer, line -> {}));
    }

    @Test
    @Tag("faults")
    void http30InABrowserTextStaysTextAndAnotherOriginGetsNothingSigned() throws IOException {
        Browser.assumeInstalled();
        use(
                "bob",
                assistant((instruction, material) ->
                        material.contains("calmer") ? "Green is calmer [1]" : "Members choose red [2]"));
        String proposal = create(
                "proposal",
                council() + " --choice red --choice green",
                "--title=<img src=x> Colour",
                "--text=<script>alert(1)</script> " + Character.toString(0x202e) + "\n" + "long".repeat(40));
        shell.network.tickNext();
        long entries = shell.network.entries();

        browse("poll");
        assertThat(shell.network.entries()).as("one comment and one vote").isEqualTo(entries + 2);
        assertThat(view(proposal).findValuesAsText("vote")).containsExactly("2 > 1");
    }
}
