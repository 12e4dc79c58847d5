package computer.autonet.gateway;

import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.account;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.EventLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.Ids;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProjectsRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a listing reads from a real journal. */
@Tag("integration")
class ListingTest {
    @TempDir
    private Path folder;

    private final AtomicInteger rows = new AtomicInteger();
    private final Set<ProcessId> queried = ConcurrentHashMap.newKeySet();

    private LiveNode start(String journal) throws IOException {
        var node = new LiveNode(Files.createDirectories(folder.resolve(journal)), this::counted);
        node.endpoint.keepProjectsIn(folder.resolve("projects.index"));
        return node;
    }

    @SuppressWarnings("unchecked")
    private ProcessAccess counted(ProcessAccess real) {
        return (ProcessAccess) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ProcessAccess.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(real, arguments);
                    if (method.getName().equals("query")) {
                        queried.add((ProcessId) arguments[0]);
                    }
                    if (method.getName().equals("changedLogs")) {
                        return ((CompletionStage<ChangedLogs>) answer)
                                .thenApply(logs ->
                                        new ChangedLogs(counted(logs.revisions()), logs.cursor(), logs.everything()));
                    }
                    return answer instanceof Source<?, ?> source ? counted(source) : answer;
                });
    }

    private <T, M> Source<T, M> counted(Source<T, M> source) {
        return source.map(row -> {
            rows.incrementAndGet();
            return row;
        });
    }

    private static NetworkClient client(LiveNode node) {
        return new NetworkClient(new NodeGateway(node.endpoint, Materializer.matFromSystem(node.system)));
    }

    private static <T> T done(CompletionStage<T> stage) {
        return Local.await(stage, 60);
    }

    private static ProcessId found(NetworkClient client) {
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(ADA.identity(), Settlers.terms("listed")), Amount.ZERO, Asset.ATN);
        ProcessId id = done(client.submit(ADA, account(ADA), create)).created().get(0);
        done(client.project(id));
        return id;
    }

    private static List<ProcessId> listed(LiveNode node) {
        var request = ListProjectsRequest.getDefaultInstance();
        Patience.await(
                "the index", 10, () -> !done(node.client.listProjects(request)).getPartial());
        return done(node.client.listProjects(request)).getProjectsList().stream()
                .map(row -> Ids.fromProto(row.getProject()))
                .toList();
    }

    @Test
    void gate40Gate41With10000RestingProcessesAScanReadsUnder100Rows() throws IOException {
        try (LiveNode node = start("a")) {
            done(EmbeddedJournal.open(node.system)
                    .append(IntStream.range(0, 10_000)
                            .mapToObj(i -> new EventLog.Append(
                                    (i % 2 == 0 ? "account|" : "task|")
                                            + Hash.digest("resting " + i).toHex(),
                                    List.of(new EventLog.Event(1, new byte[1]))))
                            .toList()));
            NetworkClient client = client(node);
            Changes all = done(client.changes(Bytes.EMPTY));
            assertThat(all.everything()).isTrue();
            assertThat(all.revisions()).hasSize(10_000);
            assertThat(listed(node)).isEmpty();
            ProcessId closed = found(client);
            ProcessId open = found(client);
            done(client.submit(ADA, closed, new ProjectCommand.Close()));

            rows.set(0);
            assertThat(listed(node)).containsExactly(open, closed);
            assertThat(done(client.openProjects(List.of(ADA.identity())))).containsExactly(open);
            assertThat(done(client.changes(all.cursor())).revisions()).containsKeys(open, closed, account(ADA));
            assertThat(done(client.changes(all.cursor(), Kind.PROJECT)).revisions())
                    .containsOnlyKeys(open, closed);
            assertThat(done(client.changes(done(client.changeCursor()))).everything())
                    .isFalse();
            assertThat(done(client.processes(open.hash().brief()))).containsExactly(open);
            assertThat(rows).hasValueBetween(1, 99);

            String gateway = "--gateway=127.0.0.1:" + node.binding.address().getPort();
            assertThat(Printed.by("project", "list", gateway, "--limit=1", "--page=2"))
                    .contains(closed.toString())
                    .doesNotContain(open.toString());
            assertThat(done(node.client
                            .listProcesses(ListProcessesRequest.newBuilder()
                                    .setMaxRows(3)
                                    .build())
                            .runWith(Sink.seq(), node.system)))
                    .hasSize(3);
            for (var bad : List.of(
                    ListProcessesRequest.newBuilder().addKinds(-1),
                    ListProcessesRequest.newBuilder().setIdPrefix("x"),
                    ListProcessesRequest.newBuilder().addMembers(ByteString.EMPTY),
                    ListProcessesRequest.newBuilder().setMaxRows(1).setWithCursor(true),
                    ListProcessesRequest.newBuilder().setOpenProjects(true).setWithCursor(true))) {
                assertThatThrownBy(() ->
                                done(node.client.listProcesses(bad.build()).run(node.system)))
                        .hasMessageContaining("INVALID_ARGUMENT");
            }
        }
    }

    @Test
    void market21ANewClientReadsOnlyOpenMarketsAndCommandsShowAFunction() throws IOException {
        try (LiveNode node = start("a")) {
            NetworkClient client = client(node);
            var court = new ProcessId(Kind.COURT, Hash.digest("court"));
            BlobId description = BlobId.of(new byte[1]);
            var terms = MarketTerms.ofFunction(
                    SoldFunction.of(description, List.of()),
                    court,
                    ADA.identity().address(),
                    Amount.ZERO,
                    1_000,
                    1_000);
            MarketClient idle = MarketClient.create(client, ADA, terms);
            MarketClient funded = MarketClient.create(client, ADA, terms);
            var following = new MarketDirectory(client, court);
            assertThat(following.funded(Set.of())).isEmpty();
            MarketBuyer buyer = MarketBuyer.open(funded, ADA, Amount.ofTokens(1));
            assertThat(following.funded(Set.of())).hasSize(1);

            queried.clear();
            assertThat(new MarketDirectory(client, court).matching(terms))
                    .map(MarketDirectory.Listed::market)
                    .containsExactly(funded);
            assertThat(queried).doesNotContain(idle.id());
            buyer.close();
            assertThat(done(client.openMarkets())).isEmpty();

            String gateway = "--gateway=127.0.0.1:" + node.binding.address().getPort();
            assertThat(List.of(
                            Printed.by("market", "list", gateway),
                            Printed.by("market", "show", idle.id().toString(), gateway)))
                    .allSatisfy(text -> assertThat(text)
                            .contains(description.hash().brief())
                            .doesNotContain(MarketTerms.NO_PROJECT.brief()));
        }
    }

    @Test
    void gate42ARestartReadsOnlyChangedProjectsAndAnotherJournalDiscardsTheFile() throws IOException {
        ProcessId resting;
        ProcessId late;
        try (LiveNode node = start("a")) {
            resting = found(client(node));

            assertThat(listed(node)).containsExactly(resting);
            late = found(client(node));
        }
        byte[] torn = {100, 1, 2};
        Files.write(folder.resolve("projects.index"), torn, StandardOpenOption.APPEND);
        queried.clear();
        try (LiveNode node = start("a")) {
            assertThat(listed(node)).containsExactly(late, resting);
            assertThat(queried).contains(late).doesNotContain(resting);
        }
        try (LiveNode node = start("b")) {
            assertThat(listed(node)).isEmpty();
        }
    }

    @Test
    void http22AnOwnersTotalsCoverAllPagesAndOnlyNewEscrowEntriesAreRead() throws IOException {
        var request = ListProjectsRequest.newBuilder()
                .setOwner(Ids.bytes(ADA.identity().address()))
                .setMaxRows(1)
                .build();
        try (LiveNode node = start("a")) {
            NetworkClient client = client(node);
            ProcessId older = found(client);
            ProcessId newer = found(client);
            for (int tokens = 1; tokens <= 30; tokens++) {
                done(client.submit(
                        ADA, account(ADA), new AccountCommand.Transfer(older.hash(), Amount.ofTokens(1), Asset.ATN)));
                Amount funds = Amount.ofTokens(tokens);
                Patience.await(
                        "the transfer",
                        10,
                        () -> done(client.account(older.hash())).state().total().equals(funds));
                rows.set(0);
                listed(node);
                var page = done(node.client.listProjects(request));
                assertThat(page.getOwnerEscrow()).isEqualTo(funds.units().toString());
                assertThat(page.getOwnerPaid()).isEqualTo("0");
                assertThat(page.getRows()).isEqualTo(2);
                assertThat(page.getProjectsList())
                        .map(row -> Ids.fromProto(row.getProject()))
                        .containsExactly(newer);
            }
            assertThat(rows).hasValueBetween(1, 15);
            var stranger = request.toBuilder()
                    .setOwner(Ids.bytes(Hash.digest("stranger")))
                    .build();
            assertThat(done(node.client.listProjects(stranger)).getRows()).isZero();
        }
    }
}
