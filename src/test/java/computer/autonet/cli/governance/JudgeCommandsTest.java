package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.codec.KnownVersions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Judges from the command line: asked about a dispute and about a text of the constitution. */
class JudgeCommandsTest extends AtAShell {
    @BeforeEach
    @Override
    public void open() throws IOException {
        shell = new Shell(temp, List.of("alice"));
    }

    private void refused(String code, String... arguments) {
        Shell.Ran ran = shell.run(arguments);
        assertThat(ran.err()).startsWith(code + ": ");
        assertThat(ran.exit()).isEqualTo(2);
    }

    private String court() {
        return ok(
                        "court",
                        "create",
                        "--as",
                        "alice",
                        "--name",
                        "fair",
                        "--models",
                        "2",
                        "--evidence=1m",
                        "--vote=1m",
                        "--appeal=1m",
                        "--json")
                .json()
                .get("court")
                .asText();
    }

    @Test
    void judgesAreAskedAQuestion() {
        String court = court();
        assertThat(ok("judge", "ask", "Is the logo as agreed?", "--court", court, "--as", "bob")
                        .out())
                .containsPattern("judges +2 language models or more")
                .containsPattern("locked +3 ATN");
        String trial = ok("court", "show", court, "--json")
                .json()
                .get("trials")
                .get(0)
                .get("trial")
                .asText();
        assertThat(ok("judge", "show", trial).out()).contains("Is the logo as agreed?", "parties bring evidence until");
        assertThat(shell.run("judge", "ask", "Is it?", "--as", "bob").exit()).isEqualTo(2);
    }

    @Test
    void const10ATextIsJudgedWhenGuardiansSupportIt() {
        ok("law", "propose", "--as", "alice", "--title", "Clarity", "--text", "Say what you mean.");
        assertThat(ok("law", "show").out()).containsPattern("1 +Clarity +guardians decide");
        refused("WRONG_PHASE", "judge", "ask", "--amendment", "1", "--as", "bob");
        ok("law", "judge", "--as", "alice", "--support", "yes", "1");
        assertThat(ok("law", "show").out()).containsPattern("1 +Clarity +supported, not judged");
        refused("NO_COURT", "judge", "ask", "--amendment", "1", "--as", "bob");

        String court = court();
        ok("law", "propose", "--as", "alice", "--title", "Let judges look", "--court", court);
        ok("law", "judge", "--as", "alice", "--support", "yes", "2");
        assertThat(ok("law", "show", "--json").json().get("court").asText()).isEqualTo(court);
        refused("NO_SUCH_AMENDMENT", "judge", "ask", "--amendment", "2", "--as", "bob");
        refused("NO_SUCH_PROCESS", "judge", "show", "--amendment", "1");
        ok("judge", "ask", "--amendment", "1", "--as", "bob");
        assertThat(ok("judge", "show", "--amendment", "1").out())
                .contains("P3 advance human rights", "Say what you mean.");
    }

    @Test
    void vote15WithoutJudgesAReferredProposalIsLeftToTheMembers() throws IOException {
        shell.close();
        shell = new Shell(temp, List.of(), KnownVersions.latest());
        enrolCommittee();
        String people = ok("court", "create", "--as", "alice", "--name=people", "--json")
                .json()
                .get("court")
                .asText();
        refused(
                "CHARTER_INVALID",
                "dao",
                "create",
                "--as",
                "alice",
                "--name=club",
                "--charter=stakers",
                "--set",
                "judges=" + people);
        String dao = ok(
                        "dao",
                        "create",
                        "--as",
                        "alice",
                        "--name=club",
                        "--charter=stakers",
                        "--fund=100",
                        "--set",
                        "judges=" + court(),
                        "--json")
                .json()
                .get("dao")
                .asText();
        ok("dao", "join", dao, "60", "--as", "alice");
        String proposal = ok("proposal", "create", dao, "--as", "alice", "--title=Logo", "--pay", "bob=5", "--json")
                .json()
                .get("proposal")
                .asText();
        assertThat(ok("proposal", "show", proposal).out()).contains("lapses unless proposal refer");

        ok("proposal", "refer", proposal, "--as", "bob");
        refused("WRONG_PHASE", "proposal", "refer", proposal, "--as", "bob");
        refused("WRONG_PHASE", "proposal", "vote", proposal, "yes", "--as", "alice");
        until("the decision is left to the members", "proposal", "show", proposal);
    }

    @Test
    void join05OnlyTheOwnerHasAProjectReviewed() {
        String court = court();
        String project = "--project=" + project();
        refused("NOT_YOURS", "judge", "review", "Reads digits", project, "--court", court, "--as", "bob");
        refused("INVALID_ARGUMENT", "judge", "review", " ", project, "--court", court, "--as", "alice");
        ok("judge", "review", "Reads digits", project, "--court", court, "--as", "alice");
        String trial = ok("court", "show", court, "--json")
                .json()
                .at("/trials/0/trial")
                .asText();
        assertThat(ok("judge", "show", trial).out()).contains("advance human rights", "Reads digits");
    }

    @Test
    void aTextComesWithNoChange() {
        assertThat(shell.run("law", "propose", "--as", "alice", "--title", "t", "--text", "t", "solver-stake=60")
                        .err())
                .contains("--text cannot be combined");
        assertThat(shell.run("law", "propose", "--as", "alice", "--title", "t").err())
                .contains("give NAME=VALUE or --text");
    }
}
