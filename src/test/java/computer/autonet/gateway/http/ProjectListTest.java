package computer.autonet.gateway.http;

import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.EVE;
import static computer.autonet.gateway.Settlers.account;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.ProjectPhase;
import computer.autonet.v1.ProjectSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's calls about projects that nobody trains. */
class ProjectListTest {
    private LiveNode node;
    private NetworkClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new LiveNode(directory);
        client = new NetworkClient(new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static <T> T done(CompletionStage<T> stage) {
        return Local.await(stage, 60);
    }

    private ProcessId found(SigningKey owner, ProjectTerms terms) {
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(owner.identity(), terms), Amount.ofTokens(1), Asset.ATN);
        return done(client.submit(owner, account(owner), create)).created().get(0);
    }

    private ListProjectsResponse list(ListProjectsRequest.Builder request) {
        return done(node.endpoint.console().listProjects(request.build()));
    }

    private void awaitList(Predicate<ListProjectsResponse> condition) {
        Patience.await("the list", 30, () -> condition.test(list(ListProjectsRequest.newBuilder())));
    }

    private List<String> names(ListProjectsRequest.Builder request) {
        return list(request).getProjectsList().stream()
                .map(ProjectSummary::getName)
                .toList();
    }

    @Test
    @Tag("integration")
    void http14TheListIsNewestFirstFiltersAndFollowsChanges() {
        ProcessId first = found(ADA, Settlers.terms("Churn (trial 2 trees 0123456789abcdef)"));
        awaitList(all -> all.getRows() == 1);
        found(EVE, Settlers.terms("evil\u202e\nname"));
        awaitList(all -> all.getRows() == 2 && !all.getPartial());

        assertThat(names(ListProjectsRequest.newBuilder())).containsExactly("evil\\u202e\\nname", "Churn, trial 2");
        for (ListProjectsRequest.Builder request : List.of(
                ListProjectsRequest.newBuilder().setFromRow(1),
                ListProjectsRequest.newBuilder().setSearch(" cHURN "),
                ListProjectsRequest.newBuilder().setSearch(first.brief()),
                ListProjectsRequest.newBuilder()
                        .setSearch(ADA.identity().address().toHex()),
                ListProjectsRequest.newBuilder().addProjects(Ids.toProto(first)))) {
            assertThat(names(request)).as("%s", request).containsExactly("Churn, trial 2");
        }
        assertThat(names(ListProjectsRequest.newBuilder().setOpen(true))).isEmpty();
        assertThat(names(ListProjectsRequest.newBuilder()
                        .setMember(Ids.bytes(ADA.identity().address()))))
                .isEmpty();
        assertThatThrownBy(() -> list(ListProjectsRequest.newBuilder().setFromRow(-1)))
                .hasMessageContaining("INVALID_ARGUMENT");
        assertThatThrownBy(() -> list(ListProjectsRequest.newBuilder().setSearch("x".repeat(201))))
                .hasMessageContaining("INVALID_ARGUMENT");

        done(client.submit(ADA, account(ADA), new AccountCommand.Transfer(first.hash(), Amount.ofTokens(4))));
        String five = Amount.ofTokens(5).units().toString();
        awaitList(all -> all.getProjects(1).getEscrow().equals(five));
        done(client.submit(ADA, first, new ProjectCommand.Close()));
        awaitList(all -> all.getProjects(1).getPhase() == ProjectPhase.PROJECT_PHASE_CLOSED);
        var status = GetProjectStatusRequest.newBuilder().setProject(Ids.toProto(first));
        assertThat(done(node.endpoint.console().getProjectStatus(status.build()))
                        .hasWait())
                .as("HTTP-15: a closed project waits for nothing")
                .isFalse();
    }

    @Test
    @Tag("integration")
    void http14AStakeForAProjectThatNobodyFoundedLeavesTheListComplete() {
        var mistyped = new ProcessId(Kind.PROJECT, Hash.digest("mistyped"));
        var stake = ProjectCommand.Join.stake(mistyped, Role.SOLVER, Amount.ofTokens(100), node.clock.millis());
        done(client.submit(EVE, account(EVE), stake));
        Patience.await("its log", 30, () -> done(client.processes()).contains(mistyped));
        found(ADA, Settlers.terms("real"));

        awaitList(all -> all.getRows() == 1 && !all.getPartial());
        var status = GetProjectStatusRequest.newBuilder().setProject(Ids.toProto(mistyped));
        assertThatThrownBy(() -> done(node.endpoint.console().getProjectStatus(status.build())))
                .hasMessageContaining("NO_SUCH_PROCESS");
    }

    private void foundMany(int from, int to) {
        List.of(ADA, EVE).parallelStream()
                .forEach(owner -> IntStream.range(from / 2, to / 2)
                        .forEach(number -> found(owner, Settlers.terms("project " + number))));
    }

    @Test
    @Tag("faults")
    void http14TheFirstPageMakesNoMoreRequestsWith1000ProjectsThanWith100() throws IOException {
        Browser.assumeInstalled();
        HttpBinding binding = done(HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(), node.endpoint));
        String address = "http://127.0.0.1:" + binding.address().getPort();
        String screenshots = Browser.screenshots("list");

        foundMany(0, 100);
        String few = Browser.run("/console-requests.mjs", () -> {}, address, screenshots, "100");
        foundMany(100, 1_000);
        String many = Browser.run("/console-requests.mjs", () -> {}, address, screenshots, "1,000");

        assertThat(few).matches("requests \\d\\d\npassed\n");
        assertThat(many).isEqualTo(few);
        assertThat(list(ListProjectsRequest.newBuilder().setMaxRows(1_000)).getProjectsCount())
                .isEqualTo(100);
        done(binding.unbind(Duration.ofSeconds(5)));
    }
}
