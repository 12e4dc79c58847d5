package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.node.JudgeCommand;
import computer.autonet.cli.node.WatchdogCommand;
import computer.autonet.client.Subscription;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.Collusion;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands of docs/network/challenges.md against a real node, on which a solver and two seats collude in round 2. */
@Tag("faults")
@Timeout(900)
class ChallengeCommandsTest {
    private static final int PEOPLE = 12;
    private static final int CHALLENGER = 11;

    @TempDir
    Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Trainer trainer = DispatchingTrainer.withThreads(1);
    private String gateway = "";

    private List<Object> as(int person) {
        return TrainRuns.identity(folder, "keys", "p" + person);
    }

    private JsonNode run(Object... words) throws IOException {
        return new ObjectMapper().readTree(Printed.by(TrainRuns.words(List.of(words), gateway, "--json")));
    }

    private String refused(Object... words) {
        return SingleNode.refused(TrainRuns.words(List.of(words), gateway));
    }

    private Future<Integer> inBackground(Object command, StringWriter output, Object... words) {
        return threads.submit(() -> ClientCommands.shape(new CommandLine(command))
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(TrainRuns.words(List.of(words), gateway)));
    }

    private Genesis genesis() throws IOException {
        Files.writeString(folder.resolve("keys.password"), "a long password");
        KeyFiles.Store keys = new Pkcs12KeyFiles().create(folder.resolve("keys.p12"), "a long password".toCharArray());
        var funds = new TreeMap<Identity, Amount>();
        for (int person = 0; person < PEOPLE; person++) {
            keys.add("p" + person, (Ed25519Key) Town.key(person));
            funds.put(Town.key(person).identity(), Amount.ofTokens(10_000));
        }
        return FirstGenesis.of(
                "challenges",
                KnownVersions.latest(),
                1,
                funds,
                Tables.empty(),
                Town.key(PEOPLE).identity(),
                List.of());
    }

    private static void await(Node node, ProcessId process, Class<?> event, int times) throws InterruptedException {
        var seen = new CountDownLatch(times);
        try (Subscription watch = node.client()
                .watch(
                        process,
                        0,
                        entry -> entry.draft().events().stream()
                                .filter(event::isInstance)
                                .forEach(any -> seen.countDown()))) {
            assertThat(seen.await(300, TimeUnit.SECONDS)).as("%s", event).isTrue();
        }
    }

    @Test
    void aForgedRoundIsChallengedWithdrawnAndShownAsSuch() throws Exception {
        try (Node node = Node.start(
                        NodeConfig.embedded(folder.resolve("node"), 0)
                                .withValue("autonet.http.port", ConfigValueFactory.fromAnyRef(0)),
                        genesis(),
                        trainer);
                var engine = new WorkEngine(
                        node.client(),
                        trainer,
                        new WorkFolder(folder.resolve("work")),
                        threads,
                        () -> true,
                        WorkListener.NONE);
                var certifier =
                        new Certifier(node.client(), engine::members, () -> true, new MemorySnapshot()).start()) {
            node.joined().toCompletableFuture().join();
            gateway = "--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort();
            ProcessId court =
                    ProcessId.parse(run("court", "create", "--name=replay", "--vote=10m", "--appeal=1s", as(0))
                            .get("court")
                            .asText());
            await(node, court, CourtEvent.Begun.class, 1);
            for (int juror = 8; juror < CHALLENGER; juror++) {
                var unused =
                        inBackground(new JudgeCommand(), new StringWriter(), "--compute", "--court", court, as(juror));
            }
            await(node, court, CourtEvent.Enlisted.class, 3);
            ProcessId project = ProcessId.parse(run(
                            "train",
                            TrainRuns.PENGUINS,
                            "--label=species",
                            "--rounds=2",
                            "--steps=48",
                            "--samples=2",
                            "--budget=60",
                            "--publish-data",
                            "--detach",
                            "--aggregation=median",
                            "--court",
                            court,
                            "--challenge-window=45s",
                            as(0))
                    .get("project")
                    .asText());
            assertThat(refused("worker", "--project", project, "--work-dir", folder.resolve("worker"), as(CHALLENGER)))
                    .contains("COURT_NOT_ACCEPTED");
            assertThat(run("project", "show", project).toString())
                    .contains("their operators must accept " + court.brief());

            engine.acceptCourts(List.of(court));
            var collusion = new Collusion(2, segment -> true);
            for (int i = 1; i <= 3; i++) {
                engine.solver(Town.key(i), project, Stake.USUAL, i == 1 ? collusion : Duties.OWED);
                engine.coordinator(Town.key(3 + i), project, Stake.USUAL, i < 3 ? collusion : Duties.OWED);
            }
            engine.aggregator(Town.key(7), project, Stake.USUAL, Duties.OWED);
            await(node, project, ProjectEvent.Completed.class, 1);
            assertWithdrawn(project, challenge(project));
            if (Browser.isInstalled()) {
                assertThat(Browser.views(
                                "withdrawn",
                                "http://127.0.0.1:" + node.http().orElseThrow().getPort(),
                                "#/process/" + project,
                                "withdrawn by|convicted by a challenge|paid after the challenge window"))
                        .isEqualTo("passed: 3\n");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the trial, once all rounds are settled. */
    private String challenge(ProcessId project) throws Exception {
        List<Object> challenge = List.of(
                "task",
                "challenge",
                run("project", "show", project).at("/rounds/1/task").asText(),
                as(CHALLENGER));
        String forger = Town.key(1).identity().brief();
        assertThat(run("model", "list", project).at("/models/1/status").asText())
                .isEqualTo("pending");
        assertThat(refused(challenge)).contains("either --solver or --average");
        assertThat(refused(challenge, "--average")).contains("CHALLENGE_UNFOUNDED");
        assertThat(refused(challenge, "--solver", forger, "--segment=99")).contains("no segment 99");
        String trial = run(challenge, "--solver", forger).get("trial").asText();
        var watched = new StringWriter();
        assertThat(inBackground(new WatchdogCommand(), watched, "--project", project, "--share=100%", as(CHALLENGER))
                        .get())
                .as("%s", watched)
                .isZero();
        assertThat(watched.toString())
                .contains("checked", "the update of " + Town.key(2).identity().brief());
        assertThat(refused(challenge, "--average", "--force")).contains("WRONG_PHASE");
        return trial;
    }

    private void assertWithdrawn(ProcessId project, String trial) throws IOException {
        assertThat(run("jury", "show", trial).get("ruling").asText()).contains("false");
        JsonNode models = run("model", "list", project);
        assertThat(models.findValuesAsText("status")).containsExactly("final", "withdrawn");
        List<Object> infer = List.of("infer", "--project", project, "--input", TrainRuns.PENGUINS);
        assertThat(run(infer).get("round").asInt()).isOne();
        assertThat(run(infer, "--round=2").get("withdrawnBy").asText()).isEqualTo(trial);
        JsonNode result = new TrainRuns(folder).train("model", "--resume", project, gateway);
        assertThat(result.get("model")).isEqualTo(models.at("/models/0/model"));
        assertThat(Printed.by(new TrainRuns(folder).command("again", "--resume", project, gateway)))
                .contains("challenges withdrew 1 of 2 rounds");
        assertThat(Printed.by("verify", result.get("export").asText(), "--json"))
                .contains("\"holds\":true", "withdrawnModels", trial);
    }
}
