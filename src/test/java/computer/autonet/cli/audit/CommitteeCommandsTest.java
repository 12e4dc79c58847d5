package computer.autonet.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.AtAShell;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectCommand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The committee from the command line: joined with a key and a stake, shown, and left. */
class CommitteeCommandsTest extends AtAShell {
    @Test
    void comm02AMemberJoinsIsShownAndLeaves() {
        // It registers the missing key for chain itself.
        ok("key", "register", "--as", "alice", "--use", "vrf");
        ok("committee", "join", "--as", "alice", "600");
        var shown = ok("committee", "show", "--json").json();
        assertThat(shown.get("epoch").asLong()).isEqualTo(1);
        assertThat(shown.get("doing").asText()).isEqualTo("nobody needs a beacon");
        assertThat(shown.get("members")).hasSize(1);
        assertThat(shown.get("members").get(0).get("member").asText())
                .isEqualTo(shell.identity("alice").toString());
        assertThat(shown.get("members").get(0).get("stake").asText()).isEqualTo("600");
        assertThat(ok("committee", "show").out()).contains("present");
        ok("committee", "leave", "--as", "alice");
        assertThat(ok("committee", "show", "--json").json().get("members")).isEmpty();
    }

    @Test
    void comm05WhoWaitsReadsWhatIsMissing() {
        var beacon = new Beacon(4, Hash.digest("beacon"));
        var request = new CommitteeState.Waiting(5, new ProjectCommand.Resume());
        var waiting = Tables.with(
                Tables.<ProcessId, CommitteeState.Waiting>empty(),
                new ProcessId(Kind.PROJECT, Hash.digest("project")),
                request);
        var none = new Certification(Optional.empty(), Optional.empty(), List.of(), 0, 0);
        var alone = new CommitteeState(Tables.empty(), beacon, waiting, Optional.empty(), none, Optional.empty());
        assertThat(CommitteeCommands.doing(alone, Law.FIRST)).isEqualTo("waits for members: 0 are there, 2 are needed");
        var open = new CommitteeState.Collection(0, 60_000, Tables.empty(), false);
        assertThat(CommitteeCommands.doing(
                        new CommitteeState(Tables.empty(), beacon, waiting, Optional.of(open), none, Optional.empty()),
                        Law.FIRST))
                .isEqualTo("waits for 0 of 0 members until 1970-01-01T00:01:00Z");
    }
}
