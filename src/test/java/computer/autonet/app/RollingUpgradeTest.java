package computer.autonet.app;

import static computer.autonet.cli.train.TrainRuns.PENGUINS;
import static computer.autonet.cli.train.TrainRuns.words;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportedLogs;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Input;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.BuiltRelease;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LoadBalancer;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The steps of docs/upgrade.md and docs/operate/rules.md, from the real programs of release 0.6 on Cassandra.
 *
 * <p>The old worker is the training's only solver, and the nodes' coordinators replay each of its updates. The test suspends
 * that worker between rounds, so that the training outlasts the upgrade on a machine of any speed. For the same reason it holds
 * back the old seller until a node has begun to stop, so that each hand-over meets a batch job.
 */
@Tag("cassandra")
@Tag("alone")
class RollingUpgradeTest extends UpgradeScenario {
    private static final String OLD_COMMIT = "31ebbd7b";
    private static final String OLD_VERSION = "0.6.0";
    private static final String NEW_VERSION = "0.7.0";
    private static final int NODES = ThreeNodes.NAMES.size();

    /** Any two nodes can fill a round. */
    private static final String WORK = """
            [{ role = aggregator, identity = aggregator },
             { role = coordinator, identity = coordinator-1 },
             { role = coordinator, identity = coordinator-2 }]""";

    /** Three for each node, and three for the upgraded cluster, in case a suspension comes a round late. */
    private static final int ROUNDS = 3 * NODES + 3;

    /** In the line that a worker prints for a published round. */
    private static final String PUBLISHED = "1 accepted, 0 rejected";

    private static final Hash PAYER_SEED = Hash.digest("payer");
    private static final Hash PAYEE = Hash.digest("payee");
    private static final String PAID = "paid ";

    private String court = "";

    /** Without the archive, upgraded nodes would get the tests' class path, and wait for toy kinds that the old nodes do not host. */
    @BeforeAll
    static void startNodesWithoutTestClasses() {
        System.setProperty("autonet.class-archive", "true");
    }

    @Test
    void nodesOfTheLastReleaseAreUpgradedDuringATrainingAndBatchJobsAndThenEnactVersion7() throws Exception {
        BuiltRelease old = BuiltRelease.assume(OLD_COMMIT);
        Hash payer = Ed25519Key.ofSeed(PAYER_SEED.toArray()).identity().address();
        try (ThreeNodes cluster = ThreeNodes.ofRelease(
                        old,
                        folder,
                        TestCassandra.shared(),
                        "upgraded",
                        WORK,
                        // Node d never runs; its funded solvers are the outside workers.
                        "--nodes=a,b,c,d",
                        "--allocate=" + payer + ":ATN:100",
                        "--time-divisor=1",
                        "--law=beacon-time=2m",
                        "--law=enactment-notice=30s");
                // A running client stays with one address, even if it was given several.
                var balancer = new LoadBalancer(cluster.gateways)) {
            gateway = balancer.address();
            try (RemoteGateway remote = RemoteNetwork.at(gateway).connect()) {
                Genesis genesis = Local.await(new NetworkClient(remote).genesis(), SECONDS);
                court = "--court=" + NetworkCourt.of(genesis).orElseThrow();
            }
            upgrade(old, cluster);
        } catch (Exception | AssertionError e) {
            throw new AssertionError(e + "\n" + lastLines(), e);
        }
    }

    private void upgrade(BuiltRelease old, ThreeNodes cluster) throws Exception {
        Path key = Files.write(folder.resolve("payer.key"), PAYER_SEED.toArray());
        Forked python = keep(old.python(
                folder.resolve("python.txt"), words("src/test/python/steady_payer.py", gateway, key, PAYEE)));
        Forked owner = keep(old.start(
                folder.resolve("train.txt"),
                train(
                        "model",
                        "--model=mlp",
                        "--samples=0",
                        "--steps=20",
                        "--rounds=" + ROUNDS,
                        "--budget=100",
                        "--wait-for-workers")));
        ProcessId project = ProcessId.parse(owner.await("project ", SECONDS));
        Forked worker = keep(old.start(folder.resolve("worker.txt"), worker("solver-1", "--project=" + project)));
        // It asks too much to join the training.
        Forked seller = keep(
                old.start(folder.resolve("old-seller.txt"), worker("solver-3", "--auto", "--min-pay=1000000", court)));
        trainOneRound(worker);
        old.run(folder.resolve("backup.txt"), "backup", "--gateway=" + gateway, "--out=" + folder.resolve("backup"));
        step("release " + OLD_VERSION + " has trained a round and written a backup");

        for (int node = 0; node < NODES; node++) {
            cluster.awaitNothingAtRisk();
            seller.suspend();
            Forked job = startOldJob(old, project, node);
            job.awaitWords("locked ", SECONDS);
            cluster.nodes.get(node).terminate();
            seller.resume();
            replace(cluster, node, worker);
            finish(job);
            awaitTransfers(python);
        }
        assertThat(worker.said(PUBLISHED))
                .as("the training has outlasted the upgrade")
                .isLessThan(ROUNDS);
        worker.resume();
        assertThat(finish(worker)).contains("worked in " + ROUNDS + " rounds");
        finish(owner);
        step("the training is complete");

        try (RemoteGateway remote = RemoteNetwork.at(gateway).connect()) {
            var client = new NetworkClient(remote);
            TinyProject.requireChargedNoneBut(client, project, Set.of());
            assertThat(worker.lines("earned ")).isEqualTo(ROUNDS);
            requirePaid(client, "solver-1", worker);
            String model = verifyTraining(project);
            awaitTransfers(python);
            python.terminate();
            assertThat(finish(python)).contains("published " + ROUNDS, "model " + model);

            enactWithAnOldMember(old, client, () -> enactRulesVersion7(cluster));
            runBatchJobs(project);
            step("the batch jobs are done");
            seller.terminate();
            seller.status(SECONDS);
            assertThat(wealth(client, identity("solver-3").address())).isGreaterThanOrEqualTo(WORKER_FUNDS);
            step("the old seller has stopped, and said:\n" + seller.text());
            runBounty();
            step("the bounty is settled");
            runTrial(client);
            step("judges have ruled");
            awaitValidatorsPay(
                    cluster.keys(0).signer("coordinator-1").identity().address());
            step("a validator is paid");

            Payments.check(GatewayLogSource.of(remote), folder.resolve("export"), List.of());
            requireBackupContinued();
            requireEachTransferOnce(client, python);
            step("the logs are verified");
        }
    }

    private Forked startOldJob(BuiltRelease old, ProcessId project, int node) throws IOException {
        return keep(old.start(
                folder.resolve("old-job-" + node + ".txt"),
                words(job(project, "old-" + node), "--round=1", as("d", "coordinator-2"))));
    }

    private List<Object> job(ProcessId project, String name) {
        return List.of(
                "infer",
                "--model=" + project,
                "--input=" + PENGUINS,
                "--out=" + folder.resolve(name + ".csv"),
                "--budget=1",
                "--journal=" + folder.resolve("jobs"),
                court);
    }

    /** One round runs while the node stops, another while it is away, and a third when it is back. */
    private void replace(ThreeNodes cluster, int node, Forked worker) throws Exception {
        Forked leaving = cluster.nodes.get(node);
        trainOneRound(worker);
        finish(leaving);
        trainOneRound(worker);
        cluster.upgrade(node, NEW_VERSION);
        cluster.joined(node);
        trainOneRound(worker);

        JsonNode members =
                run("cluster", "show", "--config=" + cluster.settings(node)).required("members");
        assertThat(members).hasSize(NODES).allSatisfy(member -> {
            boolean upgraded = ThreeNodes.NAMES.indexOf(member.required("name").asText()) <= node;
            assertThat(member.required("version").asText()).isEqualTo(upgraded ? NEW_VERSION : OLD_VERSION);
        });
        step("node " + ThreeNodes.NAMES.get(node) + " is upgraded, after " + worker.said(PUBLISHED) + " rounds");
    }

    private static void trainOneRound(Forked worker) throws IOException, InterruptedException {
        long before = worker.said(PUBLISHED);
        worker.resume();
        worker.awaitWords(PUBLISHED, before + 1, SECONDS);
        worker.suspend();
    }

    /** The second of two more transfers was sent after this call. */
    private static void awaitTransfers(Forked python) throws IOException, InterruptedException {
        python.await(PAID, python.lines(PAID) + 2, SECONDS);
    }

    /** Checks what the old {@code train} has saved, by training it again with this build. Returns the model's id. */
    private String verifyTraining(ProcessId project) throws IOException {
        run("verify", folder.resolve("model-run/export-" + project.hash().brief()));
        JsonNode verdict = run("verify", folder.resolve("model"), "--data", PENGUINS);
        assertThat(verdict.required("reproduced").asBoolean()).isTrue();
        assertThat(verdict.required("validationAccuracy").asDouble()).isGreaterThan(0.9);
        return verdict.required("model").asText();
    }

    private void enactRulesVersion7(ThreeNodes cluster) throws IOException, InterruptedException {
        assertThat(rulesVersion(cluster, 0)).isEqualTo(6);
        run("law", "upgrade", as("owner", "owner"));
        long deadline = Patience.until(SECONDS);
        for (int node = 0; node < NODES; node++) {
            while (rulesVersion(cluster, node) != 7) {
                Patience.pauseBefore(deadline, "node " + ThreeNodes.NAMES.get(node) + " has rules version 7");
            }
            assertThat(cluster.metrics(node)).contains("autonet_law_ready 1.0");
        }
    }

    private static int rulesVersion(ThreeNodes cluster, int node) throws IOException {
        return run("law", "show", "--gateway=127.0.0.1:" + cluster.gateways.get(node))
                .required("rulesVersion")
                .asInt();
    }

    /** The old worker's successor sells, with the same key and folder. Without a profile, it must be told its court. */
    private void runBatchJobs(ProcessId project) throws IOException, InterruptedException {
        Forked seller = start("seller", worker("solver-1", "--auto", court));
        Path local = folder.resolve("local.csv");

        JsonNode job = run(job(project, "best"), as("owner", "owner"));
        run(job(project, "first"), "--round=1", as("owner", "owner"));
        run("predict", folder.resolve("model"), PENGUINS, "--out=" + local);

        assertThat(folder.resolve("best.csv")).hasSameBinaryContentAs(local);
        assertThat(job.required("cost").asDouble()).isPositive();
        for (int node = 0; node < NODES; node++) {
            assertThat(folder.resolve("old-" + node + ".csv")).hasSameBinaryContentAs(folder.resolve("first.csv"));
        }
        // The old buyers created the second job's market.
        requireReceipt("best");
        requireReceipt("first");
        seller.kill();
    }

    private void requireReceipt(String job) throws IOException {
        Path result = folder.resolve(job + ".csv");
        Path receipt = folder.resolve(job + "-row.json");
        run("receipt", result, "--data", PENGUINS, "--row=7", "--out=" + receipt);

        assertThat(run("verify", receipt).required("holds").asBoolean()).isTrue();
        assertThat(run("verify", result, "--data", PENGUINS).required("holds").asBoolean())
                .isTrue();
    }

    /** Each log of the old release's backup is the start of that log now. */
    private void requireBackupContinued() {
        ExportedLogs before = logs("backup");
        assertThat(before.processes())
                .isNotEmpty()
                .allSatisfy(process -> assertThat(logs("export").entries(process, 0))
                        .startsWith(before.entries(process, 0).toArray(Bytes[]::new)));
    }

    /** The payer's log has the acknowledged transfers and no others, each where its receipt says, and the payee has their sum. */
    private void requireEachTransferOnce(NetworkClient client, Forked python) throws IOException, InterruptedException {
        ProcessId account = ProcessId.parse(python.await("account ", SECONDS));
        List<String> recorded = new ArrayList<>();
        Amount sum = Amount.ZERO;
        for (Bytes stored : logs("export").entries(account, 0)) {
            SealedEntry entry = EntryCodec.read(account, stored);
            if (entry.draft().input() instanceof Input.Signed signed
                    && signed.command() instanceof AccountCommand.Transfer transfer) {
                recorded.add(
                        PAID + transfer.amount().units() + " " + entry.draft().slot() + " " + entry.hash());
                sum = sum.plus(transfer.amount());
            }
        }
        assertThat(python.text().lines().filter(line -> line.startsWith(PAID))).containsExactlyElementsOf(recorded);
        assertThat(wealth(client, PAYEE)).isEqualTo(sum);
        step(recorded.size() + " transfers are recorded once each");
    }

    private ExportedLogs logs(String name) {
        return new ExportedLogs(new ExportFolder(folder.resolve(name)));
    }

    /** Returns what a worker's account has gained: most of the 100 ATN on offer, and what the worker has reported. */
    private Amount requirePaid(NetworkClient client, String solver, Forked worker) throws IOException {
        Amount gain = wealth(client, identity(solver).address()).minus(WORKER_FUNDS);
        assertThat(gain).isBetween(Amount.ofTokens(50), Amount.ofTokens(100));
        assertThat(worker.text()).contains("earned " + gain.brief() + " ATN, charged 0 ATN");
        return gain;
    }
}
