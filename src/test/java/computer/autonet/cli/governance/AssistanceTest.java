package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What language models write for members, and reminders: text for one reader, of which the network knows nothing. */
class AssistanceTest extends AtAShell {
    private static final String[] MODEL = {"--endpoint", "http://127.0.0.1:9/v1", "--model", "small"};

    private String proposed(String... measures) {
        String dao = ok(
                        "dao",
                        "create",
                        "--as",
                        "alice",
                        "--name",
                        "two",
                        "--charter",
                        "council",
                        "--fund",
                        "100",
                        "--member",
                        "alice",
                        "--member",
                        "bob",
                        "--set",
                        "moderators=bob",
                        "--json")
                .json()
                .get("dao")
                .asText();
        List<String> create = new ArrayList<>(
                List.of("proposal", "create", dao, "--as", "alice", "--title", "Logo", "--text", "Carol drew it."));
        create.addAll(List.of(measures));
        create.add("--json");
        return ok(create.toArray(String[]::new)).json().get("proposal").asText();
    }

    private Shell.Ran assisted(String command, String proposal) {
        return ok("proposal", command, proposal, MODEL[0], MODEL[1], MODEL[2], MODEL[3], "--json");
    }

    /** All that every process has recorded, but for the messages themselves, which name the second at which they expire. */
    private List<Object> logs() {
        List<Object> logs = new ArrayList<>();
        for (ProcessId id : shell.network.processes()) {
            shell.network.log(id).forEach(entry -> {
                logs.add(id);
                logs.add(entry.draft().timestampMillis());
                logs.add(entry.draft().events());
                logs.add(entry.draft().outbox());
            });
        }
        return logs;
    }

    private List<Object> decided(boolean assistance) {
        String proposal = proposed("--pay", "bob=25");
        ok("proposal", "discuss", proposal, "It costs 25 ATN.", "--as", "bob");
        if (assistance) {
            shell.written = material -> "It costs 25 ATN [1]";
            long before = shell.network.entries();
            assertThat(assisted("summary", proposal).json().get("summary")).hasSize(1);
            assisted("explain", proposal);
            ok("proposal", "list", dao(proposal), "--for", "alice");
            ok("dao", "watch", dao(proposal), "--no-follow", "--for", "bob");
            assertThat(shell.network.entries()).isEqualTo(before);
        }
        assertThat(shell.network.tickNext()).isTrue();
        ok("proposal", "vote", proposal, "yes", "--as", "alice");
        ok("proposal", "vote", proposal, "no", "--as", "bob");
        List<Object> logs = logs();
        logs.add(ok("proposal", "show", proposal).out());
        return logs;
    }

    private String dao(String proposal) {
        return ok("proposal", "show", proposal, "--json")
                .json()
                .get("organisation")
                .asText();
    }

    @Test
    void withoutAssistanceAllLogsAndTheTallyAreTheSame() throws IOException {
        List<Object> with = decided(true);
        shell.close();
        shell = new Shell(Files.createDirectory(temp.resolve("without")));
        assertThat(with).hasSizeGreaterThan(40);
        assertThat(decided(false)).isEqualTo(with);
    }

    /** Measures and rules are listed, and what a model says of them is left out if it does not stand there. */
    @Test
    void aProposalIsToldInPlainWords() {
        String proposal = proposed("--pay", "bob=25");
        shell.written = material -> {
            assertThat(material)
                    .contains("[1] Its author says: Carol drew it.", "[2] If it is adopted: pay 25 ATN to ");
            return """
                Carol drew a logo [1].
                Bob gets 30 ATN if it is adopted [2].
                If it is adopted, 25 ATN are paid [2].
                It needs half of all votes, which is 50% [3].
                It takes effect one day later, after 1d [4].
                Everybody should say yes.
                """;
        };
        var told = assisted("explain", proposal).json();
        assertThat(told.get("inPlainWords"))
                .extracting(row -> row.get("sentence").asText())
                .containsExactly(
                        "Carol drew a logo.",
                        "If it is adopted, 25 ATN are paid.",
                        "It needs half of all votes, which is 50%.",
                        "It takes effect one day later, after 1d.");
        assertThat(told.get("leftOut").asText()).startsWith("2 ");
        assertThat(told.get("facts")).hasSize(4);
    }

    /** Whoever wants to know what a moderator has hidden finds it in the log; summaries leave it out. */
    @Test
    void vote04AHiddenRemarkStaysInTheLog() {
        String proposal = proposed();
        ok("proposal", "discuss", proposal, "You are a fool", "--as", "alice");
        ok("proposal", "discuss", proposal, "It is pretty", "--as", "alice");
        ok("proposal", "hide", proposal, "1", "--reason", "rude", "--as", "bob");
        assertThat(ok("proposal", "show", proposal).out())
                .contains("(hidden: rude)")
                .doesNotContain("fool");
        assertThat(shell.network.log(ProcessId.parse(proposal)).toString()).contains("You are a fool");
        shell.written = material -> {
            assertThat(material).contains("It is pretty").doesNotContain("fool");
            return "It is pretty [2]";
        };
        assertThat(assisted("summary", proposal).json().get("summary")).hasSize(1);
    }
}
