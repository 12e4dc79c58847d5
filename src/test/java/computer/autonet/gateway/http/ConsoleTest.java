package computer.autonet.gateway.http;

import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.EVE;
import static computer.autonet.gateway.Settlers.account;
import static computer.autonet.gateway.http.Browser.run;
import static computer.autonet.gateway.http.Browser.views;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.RemoteGateway;
import computer.autonet.gateway.LiveNode;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people see of a network in their browser. */
@Tag("integration")
class ConsoleTest {
    @TempDir
    private Path directory;

    @BeforeAll
    static void requireBrowser() {
        Browser.assumeInstalled();
    }

    @Test
    void http10PagesShowTheNetworkToEverybodyAndLetThemRead() throws Exception {
        try (var node = new LiveNode(directory)) {
            var client =
                    new NetworkClient(new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)));
            ProcessId dao = found(client);
            pose(client);
            ProcessId proposal = propose(client, ADA, dao, "Read <b>more</b>");
            HttpBinding binding = HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(), node.endpoint)
                    .toCompletableFuture()
                    .join();
            String address = "http://127.0.0.1:" + binding.address().getPort();
            assertThat(views(
                            "organisation",
                            address,
                            "#/",
                            "Principles",
                            "#/organisations",
                            "Count <i>pages</i>",
                            "#/process/" + dao,
                            "Charter",
                            "#/process/" + proposal,
                            "Read <b>more</b>",
                            "#/identity/" + ADA.identity(),
                            "balance",
                            "#/nodes",
                            "processes in memory|3.4 MB|Storage that nodes offer|Validator set|No checkpoint yet",
                            "#/processes",
                            "problem",
                            "#/nowhere",
                            "There is no such page"))
                    .isEqualTo("passed: 24\n");
            assertThat(run("/console-reader.mjs", () -> propose(client, EVE, dao, "Read at night"), address))
                    .isEqualTo("passed\n");
            for (int more = 0; more < 100; more++) {
                pose(client);
            }
            assertThat(views("many", address, "#/organisations", "The first 100 of 101"))
                    .isEqualTo("passed: 3\n");
            binding.unbind(Duration.ofSeconds(5)).toCompletableFuture().join();
        }
    }

    @Test
    void http10TwentyTabsLoadAndFollowTheirLog() throws Exception {
        try (var node = new LiveNode(directory)) {
            var client =
                    new NetworkClient(new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)));
            ProcessId dao = found(client);
            HttpBinding binding =
                    Local.await(HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(), node.endpoint), 60);
            String address = "http://127.0.0.1:" + binding.address().getPort();

            assertThat(run(
                            "/console-tabs.mjs",
                            () -> propose(client, EVE, dao, "Read in tabs"),
                            address,
                            dao.toString()))
                    .isEqualTo("passed\n");
        }
    }

    @Test
    void http10AProjectsPagesShowWhoEarnedWhatAndWhyAndThatOfNodesTheLastCertificate() throws Exception {
        try (Forked demo = served("--adversary", "solver:silent")) {
            String address = demo.await("watch it at ", 60).replace("/console/", "");
            String project = demo.await("project ", 60);
            String gateway = demo.await("serving at", 180).strip().replaceFirst(" .*", "");
            assertThat(views(
                            "digits",
                            address,
                            "#/projects",
                            "2 of 2|complete",
                            "#/process/" + project,
                            "On all 1797 digits|its update|it missed a deadline|which replay each"
                                    + " training|proposers evaluate",
                            "#/process/" + task(address, project),
                            "By solver and coordinator|which replay each training|proposers evaluate"))
                    .isEqualTo("passed: 9\n");
            assertThat(views("digits", address, "#/nodes", "epoch|present|" + lastCertificate(gateway)))
                    .isEqualTo("passed: 3\n");
        }
    }

    @Test
    void http10ModelsAreMeasuredOnDataThatProposersHeldOut() throws Exception {
        try (Forked demo = served("--dataset", "fashion")) {
            String address = demo.await("watch it at ", 60).replace("/console/", "");
            String project = demo.await("project ", 60);
            demo.await("serving at", 180);
            assertThat(views(
                            "fashion",
                            address,
                            "#/process/" + project,
                            "accuracy by round|loss by round|On the 200 examples"))
                    .isEqualTo("passed: 3\n");
        }
    }

    @Test
    void http10AProjectIsFoundByItsIdAndItsPageShowsARoundAsItIsPublished() throws Exception {
        FirstRound.publish(directory, (node, project, rounds) -> {
            String address = "http://127.0.0.1:" + node.http().orElseThrow().getPort();
            assertThat(run(
                            "/console-rounds.mjs",
                            () -> rounds.begin(1),
                            address,
                            project.hash().toHex()))
                    .isEqualTo("passed\n");
        });
    }

    /** A demo of two rounds that goes on answering. */
    private Forked served(String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "demo",
                "--rounds",
                "2",
                "--serve",
                "--data-dir",
                directory.resolve("demo").toString()));
        arguments.addAll(List.of(more));
        return Forked.start(directory.resolve("output"), List.of(), arguments.toArray(String[]::new));
    }

    /** Its time and roots, as a client reads them. The demo's committee has certified while the rounds waited for the silent solver. */
    private static String lastCertificate(String gateway) {
        try (RemoteGateway remote = RemoteGateway.at(HostPort.parse(gateway), Duration.ofMinutes(1))) {
            SignedCertificate last = Local.await(new NetworkClient(remote).committee(), 60)
                    .state()
                    .certification()
                    .last()
                    .orElseThrow(() -> new AssertionError("the demo has certified nothing"));
            String until =
                    Instant.ofEpochSecond(last.atMillis() / 1000).toString().replace('T', ' ');
            return until + "|" + last.certificate().logRoot() + "|"
                    + last.certificate().stateRoot();
        }
    }

    /** The first one that the project's state names. */
    private static String task(String address, String project) throws Exception {
        URI uri = URI.create(address + "/v1/GetProcess?max_rows=10&process=" + project);
        try (InputStream answer = uri.toURL().openStream()) {
            String hash = new ObjectMapper()
                    .readTree(answer)
                    .at("/decoded/founded/summaries/0/task/hash")
                    .asText();
            return "task:" + Hash.of(Base64.getDecoder().decode(hash));
        }
    }

    private static ProcessId found(NetworkClient client) {
        long day = Duration.ofDays(1).toMillis();
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Vote(day, day, 0, 500_000, 500_001, true, false),
                0,
                0,
                Tables.empty(),
                day,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        var founding = new DaoCommand.Found(
                ADA.identity(), "Readers", "to read", charter, List.of(ADA.identity(), EVE.identity()));
        return client.submit(ADA, account(ADA), new AccountCommand.Create(founding, Amount.ofTokens(5), Asset.ATN))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
    }

    private static ProcessId propose(NetworkClient client, SigningKey author, ProcessId dao, String title) {
        return client.submit(
                        author, dao, new DaoCommand.Propose(title, "", "", List.of(new Alternative("", List.of()))))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
    }

    private static void pose(NetworkClient client) {
        var plan = new Plan(
                "Count <i>pages</i>",
                "",
                List.of(new Piece("all", "", 1, 0, List.of(), Amount.ofTokens(1), "")),
                Reducer.SUM,
                new ProblemTerms(3, Amount.ofTokens(1), 60_000, 60_000, 120_000),
                Optional.empty());
        client.submit(
                        ADA,
                        account(ADA),
                        new AccountCommand.Create(
                                new ProblemCommand.Pose(ADA.identity(), plan), plan.cost(), Asset.ATN))
                .toCompletableFuture()
                .join();
    }
}
