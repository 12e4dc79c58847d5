package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.protocol.trial.TrialState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Disputes from the command line. */
class JuryCommandsTest extends AtAShell {
    private String court() {
        return ok("court", "create", "--as", "alice", "--name", "fair", "--json")
                .json()
                .get("court")
                .asText();
    }

    private String trial(String court) {
        return ok("court", "show", court, "--json").json().at("/trials/0/trial").asText();
    }

    private TrialState.Opened state(String trial) {
        return (TrialState.Opened) shell.network.state(ProcessId.parse(trial));
    }

    /** Whoever orders something locks its price; jurors say whether the other has earned it. */
    @Test
    void jurorsDecideWhetherWorkIsAccepted() {
        String court = court();
        assertThat(ok("jury", "open", court, "--as", "alice", "--work-by", "bob", "--sum", "50", "--text", "The logo")
                        .out())
                .containsPattern("locked +53 ATN");
        String trial = trial(court);
        assertThat(state(trial).matter().rulings()).hasSize(2).first().satisfies(accepted -> {
            assertThat(accepted.text()).isEqualTo("accepted");
            assertThat(accepted.payee()).contains(shell.identity("bob").address());
        });
        assertThat(ok("jury", "show", trial).out()).contains("Is the work accepted?", "The logo");
        ok("jury", "evidence", trial, "Here it is", "--as", "bob");
        assertThat(shell.run("jury", "open", court, "--as", "alice", "--work-by", "bob", "--question", "Is it?")
                        .err())
                .contains("give --question and --ruling, or --work-by alone");
    }

    /** Alice does not want to pay. There are no other jurors, so that the ruling stands, and her fees are back. */
    @Test
    void court06JurorsVoteAndWhoeverLosesAppeals() {
        List<String> jurors = List.of("carol", "dave", "erin");
        enrolCommittee();
        String court = court();
        for (String juror : jurors) {
            welcome(juror);
            ok("court", "enlist", court, "20", "--as", juror);
        }
        ok("jury", "open", court, "--as", "alice", "--work-by", "bob", "--sum", "50", "--text", "The logo");
        String trial = trial(court);
        assertThat(shell.run("jury", "vote", trial, "accepted", "--as", "carol").err())
                .startsWith("WRONG_PHASE");
        assertThat(shell.run("jury", "appeal", trial, "--as", "alice").err()).startsWith("WRONG_PHASE");
        until("seal their votes", "jury", "show", trial);
        assertThat(shell.run("jury", "vote", trial, "perhaps", "--as", "carol").err())
                .startsWith("RULING_UNKNOWN");
        jurors.forEach(
                juror -> ok("jury", "vote", trial, juror.equals("erin") ? "refused" : "accepted", "--as", juror));
        jurors.forEach(juror -> ok("jury", "reveal", trial, "--as", juror));
        assertThat(ok("jury", "show", trial).out())
                .containsPattern("ruling +accepted")
                .contains("can be appealed until");
        assertThat(ok("jury", "appeal", trial, "--as", "alice").out())
                .containsPattern("locked +7 ATN")
                .containsPattern("jurors +7");
        until("over", "jury", "show", trial);
        assertThat(ok("jury", "show", trial).out()).containsPattern("ruling +accepted");
        jurors.forEach(juror -> ok("court", "resign", court, "--as", juror));
        assertThat(jurors.stream()
                        .map(juror -> ok("account", "show", juror, "--json")
                                .json()
                                .get("balance")
                                .asText()))
                .as("a fee of 1, and a bond of 5 from whoever was outvoted")
                .containsExactly("103.5", "103.5", "95");
        Path export = temp.resolve("export");
        ok("export", "--out", export.toString());
        assertThat(ok("dao", "recount", export.toString()).out())
                .containsPattern("agree +true")
                .containsPattern("Is the work accepted\\? +accepted +the same");
    }

    @Test
    void trial07EvidenceOfAPrivateTrialIsReadByItsPartiesAlone() throws IOException {
        String court = court();
        String[] open = {"jury", "open", court, "--as", "alice", "--work-by", "bob", "--private"};
        assertThat(shell.run(open).err()).startsWith("KEY_MISSING");
        ok("key", "register", "--as", "bob", "--use", "encryption");
        ok(open);
        String trial = trial(court);
        Path draft = Files.writeString(temp.resolve("draft"), "a secret drawing");
        assertThat(ok("jury", "evidence", trial, "He drew a cat", "--file", draft.toString(), "--as", "alice")
                        .out())
                .containsPattern("encrypted to +2 readers");
        assertThat(ok("jury", "show", trial).out())
                .containsPattern("evidence for +parties and jurors")
                .doesNotContain("cat");
        assertThat(state(trial).evidence())
                .hasSize(2)
                .allSatisfy(exhibit -> assertThat(
                                shell.network.blob(exhibit.blob().orElseThrow().hash()))
                        .asString()
                        .startsWith("autonet/sealed/1"));

        Path read = temp.resolve("read");
        ok("jury", "read", trial, "--as", "bob", "--out", read.toString());
        assertThat(read.resolve("exhibit-1")).hasContent("He drew a cat");
        assertThat(read.resolve("exhibit-2")).hasContent("a secret drawing");
        ok("key", "create", "stranger");
        Path nothing = temp.resolve("nothing");
        assertThat(ok("jury", "read", trial, "--as", "stranger", "--out", nothing.toString())
                        .out())
                .contains("no party has shown it to you");
        assertThat(nothing).isEmptyDirectory();
        assertThat(shell.run("jury", "disclose", trial, "--as", "bob").err()).startsWith("WRONG_PHASE");
    }
}
