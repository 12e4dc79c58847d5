package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.Progress;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.engine.work.Town;
import computer.autonet.gateway.http.Browser;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Bounties on a plain {@code node --auto}, with holders in JVMs of their own. */
@Tag("faults")
@Timeout(900)
class BountyNodeTest {
    private static final long SECONDS = 240;
    private static final String MARKUP = "<script>alert(1)</script>";

    @TempDir
    Path folder;

    private final List<Forked> started = new ArrayList<>();
    private String gateway = "";

    @AfterEach
    void stop() throws InterruptedException {
        for (Forked process : started) {
            process.close();
        }
    }

    private Forked start(Object... words) throws IOException {
        Forked process = Forked.start(folder.resolve("output-" + started.size()), List.of(), TrainRuns.words(words));
        started.add(process);
        return process;
    }

    /** Node b never runs; its funded solvers are the holders. */
    private Forked startNode() throws Exception {
        Printed.by(TrainRuns.words("network", "create", "--out", folder.resolve("net"), "--nodes", "a,b"));
        Forked node = start(
                "node",
                "--auto",
                "--config",
                folder.resolve("net/a.node.conf"),
                "--gateway-port=0",
                "--http-port=0",
                "--operator-port=-1");
        node.await("joined", SECONDS);
        gateway = node.await("gateway", 1);
        return node;
    }

    private Keyring keys(String name) throws IOException {
        return Keyring.open(
                folder.resolve(name + ".p12"),
                Files.readString(folder.resolve(name + ".password")).strip().toCharArray());
    }

    private Path table(int seed, int rows) throws IOException {
        var random = new Random(seed);
        List<String> lines = new ArrayList<>(List.of("age,spend," + MARKUP + ",churned"));
        for (int row = 0; row < rows; row++) {
            double[] x = {random.nextGaussian(), random.nextGaussian(), random.nextGaussian()};
            lines.add(x[0] + "," + x[1] + "," + x[2] + "," + (x[0] + x[1] * x[2] + random.nextGaussian() / 3 > 0));
        }
        return Files.write(folder.resolve("rows-" + seed + ".csv"), lines);
    }

    private Forked holder(int number, String project) throws IOException {
        return start(
                "worker",
                "--project",
                project,
                "--data",
                table(number, 1_200 / number),
                "--gateway",
                gateway,
                "--work-dir",
                folder.resolve("work-" + number),
                TrainRuns.identity(folder.resolve("net"), "b", "solver-" + number));
    }

    private Forked owner(Object... flags) throws IOException {
        return start(
                "train",
                List.of(flags),
                "--gateway",
                gateway,
                "--out",
                folder.resolve("model"),
                "--data-dir",
                folder.resolve("run"),
                TrainRuns.identity(folder.resolve("net"), "owner", "owner"));
    }

    private TrainOptions bounty() throws IOException {
        return TrainOptions.of(table(0, 160))
                .rounds(2)
                .label("churned")
                .bounty("1000")
                .out(folder.resolve("model"))
                .dataDir(folder.resolve("run"));
    }

    private static Amount wealth(NetworkClient client, Hash address) {
        return Town.get(client.account(address)).state().total();
    }

    private static String finish(Forked command) throws Exception {
        assertThat(command.status(SECONDS)).as(command.text()).isZero();

        return command.text();
    }

    @Test
    void threeHoldersFinishAlthoughOneIsKilledAndTheOwnerStopsAndTheLedgerSums() throws Exception {
        startNode();
        Keyring owners = keys("net/owner");
        Keyring holders = keys("net/b");
        TrainOptions options = bounty().phaseSeconds(SECONDS)
                .gateway(RemoteNetwork.at(gateway))
                .keystore(owners)
                .as("owner");
        try (RemoteGateway connection = RemoteNetwork.at(gateway).connect()) {
            var client = new NetworkClient(connection);
            Hash payer = owners.identity("owner").address();
            Map<Hash, Amount> expected = new HashMap<>(Map.of(payer, wealth(client, payer)));
            Keyring nodes = keys("net/a");
            Stream.concat(
                            Stream.of("solver-1", "solver-2", "solver-3").map(holders::identity),
                            Stream.concat(
                                            Stream.of("aggregator"),
                                            IntStream.rangeClosed(1, 6).mapToObj(seat -> "coordinator-" + seat))
                                    .map(nodes::identity))
                    .forEach(who -> expected.put(who.address(), wealth(client, who.address())));

            String project = runWithFaults();

            // The original options find the finished bounty, and pay nothing again.
            JsonNode result = JsonMappers.JSON.readTree(Autonet.train(options).json());
            assertThat(result.get("project").asText()).isEqualTo(project);
            Amount spent = Amount.ZERO;
            NetworkFee fee = NetworkFee.of(Town.get(client.law()));
            for (JsonNode paid : result.get("participants")) {
                expected.merge(
                        Hash.ofHex(paid.get("identity").asText()), fee.net(amount(paid, "/earned")), Amount::plus);
                spent = spent.plus(amount(paid, "/earned"));
            }
            expected.merge(payer, spent, Amount::minus);
            expected.put(ProcessId.parse(project).hash(), Amount.ZERO);
            // Coordinators are also validators, which share the network's fee. Each payment rounds that fee.
            Amount rounding = Amount.parseTokens("0.000001");
            Amount shared = fee.on(spent);
            Set<Hash> validators = IntStream.rangeClosed(1, 6)
                    .mapToObj(seat -> nodes.identity("coordinator-" + seat).address())
                    .collect(Collectors.toSet());
            assertThat(expected)
                    .allSatisfy((address, total) -> assertThat(
                                    wealth(client, address).plus(rounding))
                            .isBetween(
                                    total,
                                    total.plus(rounding).plus(validators.contains(address) ? shared : rounding)));
            assertThat(amount(result, "/bounty/paid").plus(amount(result, "/bounty/fees")))
                    .isEqualTo(spent);
            assertThat(result.at("/bounty/paid").asDouble()).isBetween(100.0, 900.0);
            assertThat(result.at("/bounty/fees").asDouble()).isBetween(1.0, 100.0);
            assertDelivered(result);
        }
        List<Progress> events = new ArrayList<>();
        assertThatThrownBy(() -> Autonet.train(options.bounty("500").publishData(true), events::add))
                .hasMessageStartingWith("TEST_ROWS_PUBLIC");
        assertThatThrownBy(() -> Autonet.train(
                        TrainOptions.of(table(9, 160))
                                .label("churned")
                                .bounty("500")
                                .gateway(RemoteNetwork.at(gateway))
                                .keystore(owners)
                                .as("owner")
                                .out(folder.resolve("other")),
                        events::add))
                .hasMessageStartingWith("CONSENT_MISSING");
        assertThat(events.toString()).contains("at most 500 ATN").doesNotContain("uploading");
    }

    private String runWithFaults() throws Exception {
        Forked first = owner(
                table(0, 160),
                "--label=churned",
                "--rounds=2",
                "--bounty=1000",
                "--publish-data",
                "--phase-seconds",
                SECONDS);
        String project = first.await("project ", SECONDS).strip();
        Forked victim = holder(1, project);
        Forked slow = holder(2, project);
        victim.await("staked", SECONDS);
        slow.awaitWords("the project waits for solvers (2 of 3)", SECONDS);
        first.terminate();
        first.status(SECONDS);
        Forked third = holder(3, project);
        third.awaitWords("locks no stake in this project, because the bounty's owner is away", SECONDS);
        assertThat(Printed.by("project", "list", "--gateway", gateway)).contains("the owner is away");

        // While one holder stands still, the victim cannot get beyond its commitment.
        slow.suspend();
        Forked second = owner("--resume", project);
        victim.awaitWords("round 1: trained and committed", SECONDS);
        victim.kill();
        slow.resume();
        for (Forked each : List.of(holder(1, project), slow, third)) {
            assertThat(finish(each))
                    .contains("round 1 removed", "round 2 removed", "worked in 2 rounds", "charged 0 ATN");
        }
        assertThat(finish(second)).doesNotContain("failed");
        return project;
    }

    private static Amount amount(JsonNode json, String pointer) {
        return Amount.parseTokens(json.at(pointer).asText());
    }

    private void assertDelivered(JsonNode result) {
        assertThat(result.at("/bounty/holders")).hasSize(3).allSatisfy(holder -> {
            for (String file : List.of("model/README.md", "model/report.html")) {
                assertThat(folder.resolve(file))
                        .content()
                        .contains(holder.get("identity").asText().substring(0, 8) + " earned "
                                + amount(holder, "/earned").brief());
            }
        });
        for (String checked : List.of("out", "export")) {
            assertThat(Printed.by("verify", result.get(checked).asText(), "--json"))
                    .contains("\"holds\":true");
        }
    }

    @Test
    void listingsShowAStrangersColumnsAsTextAndTheConsoleExplainsAnMlpsPay() throws Exception {
        Browser.assumeInstalled();
        String http = startNode().await("http", 1);
        Forked owner = owner(
                table(0, 400),
                "--label=churned",
                "--bounty=200",
                "--model=mlp",
                "--solvers=1",
                "--rounds=2",
                "--name=<b>Churn</b>",
                "--publish-data");
        String project = owner.await("project ", SECONDS).strip();
        String command = "worker --project " + project + " --data mine.csv";

        assertThat(Printed.by("project", "list", "--gateway", gateway))
                .contains("spend", "400 test rows remove", command);
        assertThat(Browser.views(
                        "open-bounty", http, "#/work", "<b>Churn</b>|400 test rows remove|" + MARKUP + "|" + command))
                .startsWith("passed");

        finish(holder(1, project));
        finish(owner);
        assertThat(Printed.by("project", "list", "--gateway", gateway)).doesNotContain(command);
        assertThat(Printed.by("project", "show", project, "--gateway", gateway)).contains("removed part of the loss");
        assertThat(Browser.views("paid-bounty", http, "#/process/" + project, "removed part of the loss|" + MARKUP))
                .startsWith("passed");
    }

    /** FIT-15. */
    @Test
    void anOwnerWithMoreRowsThanTheHolderPaysOnlyFeesAndGetsItsOwnModel() throws Exception {
        startNode();
        Forked owner = owner(table(0, 2_000), "--label=churned", "--bounty=1000", "--solvers=1", "--publish-data");
        Forked holder = holder(3, owner.await("project ", SECONDS).strip());

        assertThat(finish(holder)).contains("is plausible", "has not passed the floor", "charged 0 ATN");
        assertThat(finish(owner))
                .contains(
                        "gained nothing, so the bounty has ended",
                        "trained on the test rows alone",
                        "0 of 1000 ATN paid")
                .doesNotContain("optimistic")
                // Round 1 changed the model. The last round kept it, so its line has no score and no loss.
                .containsPattern("(?m)^ +1 +[\\d.]+%? +\\d\\.\\d{4} ")
                .containsPattern("(?m)^ +[2-4] +- +- +\\d");
        assertThat(folder.resolve("model/README.md"))
                .content()
                .contains("model of the test rows alone, before the refit")
                .doesNotContain("model of round");
        assertThat(Printed.by("verify", folder.resolve("model").toString(), "--json"))
                .contains("\"holds\":true");
        assertThat(Printed.by(
                        "predict",
                        folder.resolve("model").toString(),
                        table(9, 5).toString()))
                .contains("5 of 5");
    }

    @Test
    void olderRulesRefuseABountyAndSayHowToUpgrade() throws Exception {
        var law = new TreeMap<>(LawCodec.toText(KnownVersions.latest()));
        law.put("rules-version", "4");
        new StaffedNode(folder, "", Optional.empty()).run(LawCodec.fromText(law), old -> {
            TrainOptions options = bounty().publishData(true)
                    .keystore(keys("keys"))
                    .as("p" + StaffedNode.OWNER)
                    .gateway(RemoteNetwork.at(
                            "127.0.0.1:" + old.gateway().orElseThrow().getPort()));

            assertThatThrownBy(() -> Autonet.train(options)).hasMessageContainingAll("RULES_OUTDATED", "law upgrade");
        });
    }
}
