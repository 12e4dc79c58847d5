package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.law.Law;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Projects from the command line, from their founding to their end, and those who watch them. */
class ProjectCommandsTest extends AtAShell {
    @Test
    void aProjectIsFoundedFundedJoinedShownLeftAndClosed() {
        String project = project();
        assertThat(shell.network.blob(session()
                        .project(ProcessId.parse(project))
                        .terms()
                        .initialModel()
                        .hash()))
                .isNotNull();
        assertThat(ok("account", "show", project, "--json")
                        .json()
                        .get("balance")
                        .asText())
                .isEqualTo("500");
        ok("project", "fund", "--as", "bob", project, "20");
        ok("account", "stake", "--as", "bob", "--project", project, "--role", "solver", "60");
        assertThat(ok("account", "show", "bob").out()).containsPattern("60 ATN");
        String shown = ok("project", "show", project).out();
        assertThat(shown)
                .containsPattern("stage +waiting for proposers \\(0 of 3\\)")
                .containsPattern("escrow +520 ATN")
                .containsPattern("model +mlp 8x8 -> 10")
                .containsPattern("data +private, so nobody checks the training")
                .containsPattern("solver +" + shell.identity("bob").brief() + " +60 ATN");
        assertThat(shell.run("project", "resume", "--as", "bob", project).exit())
                .isEqualTo(2);
        ok("project", "leave", "--as", "bob", "--role", "solver", project);
        assertThat(ok("project", "show", project, "--json").json().get("members"))
                .isEmpty();
        ok("project", "close", "--as", "alice", project);
        assertThat(ok("project", "show", project).out()).containsPattern("stage +closed by its owner");
        assertThat(shell.run("project", "fund", "--as", "bob", project, "20").err())
                .startsWith("PROJECT_COMPLETE: ");
        var lines = ok("project", "watch", project, "--json").out().lines().toList();
        assertThat(lines.get(0)).startsWith("{\"slot\":0,").contains("\"events\":[\"Founded\"]");
        assertThat(lines.get(lines.size() - 1)).contains("Completed");
        assertThat(ok("project", "watch", project, "--no-follow", "--from", "1")
                        .out()
                        .lines())
                .hasSize(lines.size() - 1);
    }

    /** Its worker knows the root of its data set; who stakes by hand does not. */
    @Test
    void proj24ASolverOfAProjectWithPublicDataIsNotStakedByHand() {
        String project = ok("project", "create", "--as", "alice", "--name", "open", "--json")
                .json()
                .get("project")
                .asText();
        assertThat(ok("project", "show", project).out()).containsPattern("data +public to committees");
        Shell.Ran ran = shell.run("account", "stake", "--as", "bob", "--project", project, "--role", "solver", "60");
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.err()).startsWith("DATA_UNKNOWN: ").contains("start a worker");
    }

    private Shell.Ran create(String options) {
        return shell.run(("project create --as alice --name p --json " + options).split(" "));
    }

    private String shown(String options) {
        return ok("project", "show", create(options).json().get("project").asText())
                .out();
    }

    @Test
    void proj32TheOwnerSaysWhatWorkAndPrivateDataEarnAndSolversSeeIt() {
        assertThat(shown("")).containsPattern("pay +50% for work, 50% for what an update improves");
        assertThat(shown("--work-pay 70%")).containsPattern("pay +70% for work, 30% for what an update improves");
        assertThat(shown("--private-data")).contains("it counts and earns 50%");
        assertThat(shown("--private-data --private-weight 33.5"))
                .containsPattern("pay +at most 33.5% for what an update improves")
                .contains("it counts and earns 33.5%");
    }

    @Test
    void reward05AProjectSaysThatPayFallsAsItsModelConverges() {
        assertThat(List.of(shown(""), shown("--private-data")))
                .allSatisfy(shown -> assertThat(shown)
                        .containsPattern("pay .* falls as the model converges, and the rest returns to the escrow"));
    }

    @Test
    void proj32SharesThatAreTooSmallOrWouldMeanNothingAreRefused() {
        assertThat(create("--work-pay 0").err()).contains("INVALID_ARGUMENT: work-pay is 0%; give 25% to 100%");
        assertThat(create("--private-data --private-weight 1%").err())
                .contains("INVALID_ARGUMENT: private-weight is 1%");
        assertThat(create("--private-data --work-pay 50%").err()).contains("give no work-pay");
        assertThat(create("--private-weight 50%").err()).contains("give no private-weight");
        Shell.Ran word = create("--work-pay half");
        assertThat(word.exit()).isEqualTo(2);
        assertThat(word.err()).contains("write it as in 60%");
        assertThat(shell.network.entries()).isZero();
    }

    private Session session() {
        return new Session(
                new NodeGateway(
                        shell.network, SystemMaterializer.get(shell.system).materializer()),
                Shell.NOWHERE,
                Duration.ofSeconds(10),
                () -> {});
    }

    @Test
    void cli02AProjectWhoseFundsAreNotThereIsNotFounded() {
        Shell.Ran ran = shell.run("project", "create", "--as", "alice", "--name", "rich", "--fund", "99999");
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.err()).contains("INSUFFICIENT_FUNDS: ", "no project was created");
        assertThat(ok("account", "show", "alice", "--json")
                        .json()
                        .get("balance")
                        .asText())
                .isEqualTo("10000");
        assertThat(shell.network.processes()).noneMatch(process -> process.kind() == Kind.PROJECT);
    }

    @Test
    void whatCannotBeFoundedIsRefusedBeforeAnythingIsSent() {
        Shell.Ran shape = shell.run("project", "create", "--as", "alice", "--name", "x", "--dataset", "cats");
        assertThat(shape.exit()).isEqualTo(2);
        assertThat(shape.err()).startsWith("DATASET_UNKNOWN: ").contains("28x28x10");
        Shell.Ran rounds = shell.run("project", "create", "--as", "alice", "--name", "x", "--rounds", "5000");
        assertThat(rounds.err()).contains("INVALID_ARGUMENT: 5000 rounds; ask for 1 to 1000");
        Shell.Ran truth = shell.run("project", "create", "--as", "alice", "--name", "x", "--rounds", "11");
        assertThat(truth.exit()).isEqualTo(2);
        assertThat(truth.err()).contains("ROUNDS_EXCEED_TRUTH: digits has held-out data for 10 rounds, not for 11");
        assertThat(shell.network.entries()).isZero();
        String nobody = new ProcessId(Kind.PROJECT, shell.genesis.networkId()).toString();
        assertThat(shell.run("project", "show", nobody).err()).startsWith("NO_SUCH_PROJECT: ");
        assertThat(shell.run("task", "show", "task:" + shell.genesis.networkId())
                        .err())
                .startsWith("NO_SUCH_TASK: ");
    }

    @Test
    void projectsAreListedWithTheirStagesAndCountedInTheStatus() {
        assertThat(ok("project", "list").out()).contains("projects: none");
        List<String> projects = List.of(project(), project());
        assertThat(ok("project", "list").out().lines().filter(line -> line.contains("project:")))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line)
                        .containsPattern(
                                "project:[0-9a-f]{64} +digits +1 of 2 +0 +unchecked +3 +waiting for proposers"));
        assertThat(ok("project", "list", "--json").json().get("projects"))
                .extracting(row -> row.get("project").asText())
                .containsExactlyInAnyOrderElementsOf(projects);
        Shell.Ran limited = ok("project", "list", "--limit", "1", "--json");
        assertThat(limited.json().get("projects")).hasSize(1);
        assertThat(ok("status").out())
                .containsPattern("(?m)^serves +true$")
                .containsPattern("(?m)^network +" + shell.genesis.networkId() + "$")
                .containsPattern("(?m)^name +shell$")
                .as("the account of alice, and each project with its escrow")
                .containsPattern("(?m)^processes +5$")
                .containsPattern("(?m)^projects +2$");
    }

    @Test
    void anIdCanBeTypedAsTablesShowIt() {
        ProcessId project = ProcessId.parse(project());
        String whole = ok("project", "show", project.toString()).out();
        assertThat(ok("project", "show", project.brief()).out()).isEqualTo(whole);
        assertThat(ok("project", "show", project.hash().brief()).out()).isEqualTo(whole);
        assertThat(ok("process", "show", project.brief()).out()).contains(project.toString());
        Shell.Ran none = shell.run("task", "show", "task:00000000");
        assertThat(none.exit()).isEqualTo(2);
        assertThat(none.err()).startsWith("ID_INVALID: no process has an id that begins with task:00000000");
        assertThat(shell.run("task", "show", project.brief()).err())
                .startsWith("ID_INVALID: " + project.brief() + " is no task");
    }

    @Test
    @Timeout(60)
    void aWatchThatNobodyReadsEnds() {
        assertThat(shell.runUnread("project", "watch", project())).isZero();
    }

    @Test
    @Timeout(60)
    void aWatchThatBeginsAfterTheEndOfItsProjectEnds() {
        String project = project();
        ok("project", "close", "--as", "alice", project);
        long last = ok("project", "watch", project).out().lines().count();
        assertThat(ok("project", "watch", project, "--from", last + "").out()).isEmpty();
    }

    @Test
    void createWarnsIfPrivateDataHasHeldOutSetsTooSmallToPay() {
        assertThat(ok("project", "create", "--as", "alice", "--name", "small", "--private-data")
                        .err())
                .contains("warning: held-out sets of at most 20 examples");
        assertThat(ok("project", "create", "--as", "alice", "--name", "large", "--private-data", "--dataset", "8x8x10")
                        .err())
                .doesNotContain("warning");
    }

    @Test
    void aSafeguardUnderRulesVersion1SaysHowToUpgrade() throws IOException {
        shell.close();
        shell = new Shell(temp, List.of(), Law.FIRST);
        assertThat(shell.run("project", "create", "--as", "alice", "--name", "x", "--aggregation=median")
                        .err())
                .contains("rules-version=2");
    }

    @Test
    void safeguardsThatCannotApplyAreRefused() {
        Map.of(
                        "--aggregation=mode",
                        "is not one of fedavg, median",
                        "--challenge-window=1h",
                        "needs a court",
                        "--court=" + "ab".repeat(32),
                        "NO_SUCH_PROCESS")
                .forEach((flag, reason) -> assertThat(
                                shell.run("project", "create", "--as", "alice", "--name", "x", flag)
                                        .err())
                        .contains(reason));
    }

    @Test
    void projectsArePagedNewestFirst() {
        List<String> newestFirst = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            newestFirst.add(0, project());
            shell.network.pass(1_000);
        }
        assertThat(ok("project", "list", "--limit=2", "--json").json().findValuesAsText("project"))
                .isEqualTo(newestFirst.subList(0, 2));
        assertThat(ok("project", "list", "--limit=2", "--page=2", "--json")
                        .json()
                        .findValuesAsText("project"))
                .isEqualTo(newestFirst.subList(2, 3));
        assertThat(ok("project", "list", "--page=2147483647").out()).contains("projects: none");
        assertThat(shell.run("project", "list", "--page=0").err()).contains("LIMIT_INVALID");
    }
}
