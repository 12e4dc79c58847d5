package computer.autonet.cli.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.cli.AtAShell;
import org.junit.jupiter.api.Test;

/** Flags and JSON keys that scripts for commit d170c4c use. */
class EarlierScriptsTest extends AtAShell {
    @Test
    void migrate07CreateProjectIsARightAndStakesAreListedBesideLocks() {
        ok("mandate", "grant", "--as", "alice", "--to", "bob", "--cap", "5", "--may", "transfer,create_project");
        String project = ok(
                        "project",
                        "create",
                        "--as",
                        "bob",
                        "--for",
                        "alice",
                        "--mandate",
                        "1",
                        "--name",
                        "old",
                        "--json")
                .json()
                .get("project")
                .asText();
        ok("account", "stake", "--as", "alice", "--project", project, "--role", "proposer", "100");

        JsonNode account = ok("account", "show", "alice", "--json").json();

        assertThat(account.get("stakes")).hasSize(1);
        JsonNode stake = account.at("/stakes/0");
        assertThat(stake.fieldNames())
                .toIterable()
                .containsExactly("lock", "project", "role", "amount", "until", "released");
        assertThat(stake).map(JsonNode::asText).containsSequence(project, "proposer", "100");
        assertThat(account.get("locks").findValues("lock")).contains(stake.get("lock"));
        assertThat(ok("account", "show", "alice").out()).doesNotContain("stakes");
    }
}
