package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Votes that name what their signer read (MSG-30). */
@Tag("faults")
class DigestCommandsTest extends AtAShell {
    private static final String OTHER = Hash.digest("other").toHex();

    private String field(String pointer, String line) {
        return ok((line + " --json").split(" ", -1)).json().at(pointer).asText();
    }

    private void refused(String code, String line) {
        assertThat(shell.run(line.split(" ", -1)).err()).startsWith(code + ": ");
    }

    private void signsOnly(String digest, String line) {
        refused("DIGEST_MISMATCH", line + " --digest " + OTHER);
        refused("FLAG_INVALID", line + " --digest " + digest.substring(0, 16));
        ok((line + " --digest " + digest).split(" ", -1));
    }

    @Test
    void aHybridMemberApprovesByDigestAndTheExportVerifies() {
        assertThat(field("/type", "key create pq --type hybrid")).isEqualTo("hybrid");
        String dao = field(
                "/dao", "dao create --as alice --name ops --charter circle --fund 50 --set signatures=1 --member pq");

        String proposal = field("/proposal", "proposal create " + dao + " --as pq --title Rent --pay bob=20");
        assertThat(ok("proposal", "show", proposal).out()).contains("payee " + shell.identity("bob"));

        refused("DIGEST_MISSING", "circle approve " + proposal + " --as pq");
        signsOnly(field("/digest", "proposal show " + proposal), "circle approve " + proposal + " --as pq");
        assertThat(field("/stage", "proposal show " + proposal)).isEqualTo("done");

        String export = temp.resolve("export").toString();
        ok("export", "--out", export);
        ok("verify", export);
        assertThat(ok("dao", "recount", export).out()).containsPattern("agree +true");
    }

    @Test
    void aContinuousApprovalTakesTheDigestOfEachProposal() {
        String dao = field("/dao", "dao create --as alice --name game --charter nomic");
        ok("dao", "join", dao, "60", "--as", "alice");
        String proposal = field("/proposal", "proposal create " + dao + " --as alice --title Poll");
        signsOnly(field("/digest", "proposal show " + proposal), "dao approve " + dao + " 0 1 --as alice");
    }

    @Test
    void aGuardianJudgesTheAmendmentThatWasProposed() throws IOException {
        shell.close();
        shell = new Shell(Files.createDirectory(temp.resolve("guarded")), List.of("alice"));
        String digest = field("/digest", "law propose --as alice --title Dearer solver-stake=60");
        assertThat(ok("law", "show").out()).contains(digest, "solver-stake=60");
        signsOnly(digest, "law judge --as alice --support yes 1");
    }
}
