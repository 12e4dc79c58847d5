package computer.autonet.lies;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.agent.ActingAgent;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.AgentTrainings;
import computer.autonet.agent.PaidRequest;
import computer.autonet.agent.SecretFiles;
import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.engine.work.training.replay.Watchdog;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.search.SearchSteps;
import computer.autonet.service.work.JoinerSteps;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.StakeReturn;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.SessionSource;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.Collusion;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Projects, their workers, challenges and bounties. */
final class TrainingStories {
    private TrainingStories() {}

    /** Rows whose label follows from their first column. */
    static String table(int rows, long seed) {
        return new Random(seed)
                .ints(rows, 0, 1_000)
                .mapToObj(value -> value / 100.0 + "," + value % 7 + "," + (value < 500 ? "low" : "high"))
                .collect(Collectors.joining("\n", "x,z,y\n", "\n"));
    }

    static Story projects() {
        return new Story("projects")
                .given(TrainingStories::foundStripes)
                .step(
                        "SearchTrial",
                        run -> SearchSteps.promote(run.session(), Cast.key("alice"), run.newest("project"), 2))
                .aside()
                .commands(
                        "project fund #project 50",
                        "account stake --project $project --role proposer 500",
                        "project leave --role proposer $project")
                .given(
                        "court create --name jurors --juror carol",
                        "law propose --title Jurors --court $court",
                        "law judge --support yes 1")
                .commands("project report $project Spying --as bob")
                .given("court create --name fair --models 2")
                .commands("judge review Stripes --project $project --court $court", "project close $project");
    }

    /** Its solver encrypts its own data to the round's coordinators. */
    private static void foundStripes(Run run) {
        NetworkClient client = run.othersClient();
        SigningKey owner = Cast.key("alice");
        BlobId initial = run.await(client.putBlob(
                owner,
                Parameters.of(new SoftmaxTrainer(run.clock).initial(Town.MODEL, 0))
                        .encode()));
        var terms = new ProjectTerms(
                "stripes",
                Recipes.toProject(new TrainingPlan(Town.MODEL, 7, 12, 16, 500_000, 6)),
                initial,
                1,
                Amount.ofTokens(100),
                1,
                3,
                1,
                List.of(owner.identity()),
                1,
                PhaseTimes.each(120_000),
                false);
        run.await(client.submit(
                owner,
                Cast.account("alice"),
                new AccountCommand.Create(
                        new ProjectCommand.Found(owner.identity(), terms), Amount.ofTokens(100), Asset.ATN)));
    }

    static Story round() {
        return new Story("round")
                .given(TrainingStories::foundStripes)
                .step(
                        "worker, ParticipantContext, Enrolment, CommitteeSeat, ProposerDuty, SolverDuty, CoordinatorDuty, Averages",
                        run -> playStripes(run, run.client(), true))
                .followsRound()
                .aside()
                .given(run -> playStripes(run, run.othersClient(), false))
                .commands("project resume $project");
    }

    private static void playStripes(Run run, NetworkClient client, boolean solves) {
        ProcessId project = run.newest("project");
        try (var engine = new WorkEngine(
                client,
                new SoftmaxTrainer(run.clock),
                new Town.Folder(),
                run.clock,
                () -> true,
                (who, role, event) -> run.log(role + " " + event))) {
            engine.proposer(Cast.key("alice"), project, Stake.USUAL, Town::truth, Duties.OWED);
            engine.solver(
                    Cast.key("bob"),
                    project,
                    Stake.USUAL,
                    Town.stripes(1, 64),
                    solves ? Duties.OWED : Behaviour.SILENT);
            Worker.COORDINATORS.forEach(name -> engine.coordinator(Cast.key(name), project, Stake.USUAL, Duties.OWED));
            engine.aggregator(Cast.key("frank"), project, Stake.USUAL, Duties.OWED);
            awaitRound(run);
        }
    }

    private static void awaitRound(Run run) {
        while (run.state("project", ProjectState.Founded.class).summaries().isEmpty()) {
            run.clock.pause(SimulatedWorld.TICK_MILLIS);
        }
    }

    /** {@code train} passes its flags and its profile's sessions to the same library calls. */
    private static TrainOptions connected(Run run, TrainOptions options) {
        var network = (RemoteNetwork) Proxy.newProxyInstance(
                RemoteNetwork.class.getClassLoader(),
                new Class<?>[] {RemoteNetwork.class, SessionSource.class},
                (proxy, open, arguments) -> run.session());
        return options.gateway(network).out(run.folder.resolve("model")).dataDir(run.folder.resolve("run"));
    }

    private static TrainOptions order(Run run, String owner) {
        return oneRound(run, owner, "rows.csv").label("y").model("trees");
    }

    private static TrainOptions oneRound(Run run, String owner, String data) {
        return signed(run, owner, TrainOptions.of(run.folder.resolve(data)))
                .rounds(1)
                .steps(2)
                .solvers(1)
                .threads(1)
                .phaseSeconds(120)
                .waitForWorkers(true);
    }

    private static TrainOptions signed(Run run, String owner, TrainOptions options) {
        return connected(run, options).as(owner).keystore(new Keyring() {
            @Override
            public Path file() {
                return run.folder.resolve("keys.p12");
            }

            @Override
            public SigningKey signer(String name) {
                return Cast.key(name);
            }
        });
    }

    private static TrainOptions publicOrder(Run run, String owner) {
        return order(run, owner).budget("20").samples(0).publishData(true);
    }

    private static void submit(Run run, TrainOptions options) {
        run.log(Autonet.submit(options, event -> run.log(event.text())).id());
    }

    /** Leaves a complete project with one model. */
    static Story trained(String name) {
        return new Story(name)
                .file("rows.csv", table(200, 1))
                .given(run -> submit(run, publicOrder(run, "alice")))
                .threaded()
                .given(run -> play(run, run.othersClient(), Duties.OWED));
    }

    private static void play(Run run, NetworkClient client, Duties duties) {
        try (var worker = new Worker(run, client, List.of())) {
            worker.engine.solver(Cast.key("bob"), run.newest("project"), Stake.USUAL, duties);
            worker.staff(run.newest("project"), duties);
            awaitRound(run);
        }
    }

    static Story training() {
        List<String> members = List.of("bob", "carol", "dave", "erin", "frank");
        return new Story("training")
                .file("rows.csv", table(200, 1))
                .given(GovernanceStories.each(members, "key register --use encryption"))
                .given("id create acme --kind organisation", "id issue acme/buyer --key bot --spend 100")
                .commands(
                        "project create --name rows --dataset ~/rows.csv --label y --rounds 1 --fund 100 --publish-data")
                .aside()
                .step(
                        "train --confidential",
                        run -> submit(
                                run,
                                order(run, "alice")
                                        .budget("20")
                                        .samples(0)
                                        .members(members.toArray(String[]::new))
                                        .confidential(true)))
                .threaded()
                .aside()
                .step("start_training", TrainingStories::fundAsAgent)
                .drawsByBalance()
                .threaded()
                .aside()
                .step("train, ProjectLauncher", run -> submit(run, publicOrder(run, "alice")))
                .threaded()
                .step("worker --auto, AutoJoiner", run -> {
                    try (var worker = new Worker(run, run.client(), List.of(Worker.job(Role.SOLVER, "bob")))) {
                        run.turns(4, () -> JoinerSteps.scan(worker.joiner.orElseThrow(), run.clock.millis()));
                    }
                })
                .followsProject()
                .threaded()
                .aside()
                .given(run -> play(run, run.othersClient(), Duties.OWED))
                .download("model get #project --out ~/out")
                .step("train --resume", run -> {
                    Autonet.train(
                            connected(run, TrainOptions.withoutData().resume(run.expand("$project"))),
                            event -> run.log(event.text()));
                    run.result("file", Bytes.of(Files.readAllBytes(run.folder.resolve("model/model.safetensors"))));
                })
                .threaded()
                .aside()
                .step("StakeReturn", run -> {
                    try (var worker = new Worker(run, run.othersClient(), List.of())) {
                        new StakeReturn(run.client(), Cast.key("bob"), "bob", Role.SOLVER, worker.console)
                                .finish(run.newest("project"), run.state("project", ProjectState.Founded.class));
                    }
                })
                .threaded()
                .given(TrainingStories::fundAsAgent)
                .threaded()
                .tool("cancel_training", "{'request_id':'1'}");
    }

    static Story circleTraining() {
        return new Story("circle-training")
                .file("rows.csv", table(200, 1))
                .given("dao create --name lab --charter circle --fund 100 --set signatures=1 --member alice")
                .step(
                        "train --circle, CircleTraining",
                        run -> submit(run, publicOrder(run, "alice").circle(run.expand("$dao"))))
                .threaded()
                .given("circle approve $proposal")
                .step("console cancel", GovernanceStories.inConsole("alice", "project", "cancel"))
                .aside()
                .commands("proposal create $dao --title Stop --close-project #project");
    }

    /** The part of {@code start_training} that pays. */
    private static void fundAsAgent(Run run) throws IOException, InterruptedException {
        var root = new AgentRoot(
                Files.createDirectories(run.folder.resolve("agent")),
                new SecretFiles(ProfileStore.ofUser(), List.of()));
        var order = AgentTrainings.Order.of(Hash.digest("arguments"), List.of());
        try (var trainings = new AgentTrainings(root)) {
            PaidRequest.once(
                    root,
                    ActingAgent.find(run.session(), Cast.key("bot"), Optional.empty()),
                    "1",
                    order.arguments(),
                    request -> JsonMappers.JSON
                            .createObjectNode()
                            .put("project", trainings.fund(request, order, publicOrder(run, "bot"), event -> {})));
        }
    }

    /** Bob first leaves the complete project. He and Grace then train and check. */
    static Story checkers() {
        return trained("checkers")
                .given(run -> submit(
                        run, order(run, "alice").model("mlp").budget("20").publishData(true)))
                .threaded()
                .step("CheckerDuty, PastProjects", run -> {
                    ProcessId project = run.newest("project");
                    try (var others = new Worker(run, run.othersClient(), List.of());
                            var solvers = new Worker(run, run.client(), List.of())) {
                        List.of("bob", "grace")
                                .forEach(name ->
                                        solvers.engine.solver(Cast.key(name), project, Stake.USUAL, Duties.OWED));
                        others.staff(project, Duties.OWED);
                        awaitRound(run);
                        run.clock.runUntil(() -> run.state("project", ProjectState.Founded.class)
                                .nonFinal()
                                .pending()
                                .isEmpty());
                    }
                })
                .followsRound()
                .risking(
                        Risk.ROUND_PHASE,
                        "log of (project CheckChanged|task Opened.terms.base)",
                        "project AnswerCheck: .answer")
                // With the owner's data the base model is not proved: a false one exposes no rows of the solver.
                .risking(
                        Risk.ROUND_PHASE,
                        "log of task Opened.terms.base",
                        "task (Commit|RevealSolution): \\.|account KeepBlob: .blob");
    }

    static Story reviews() {
        return new Story("reviews")
                .file("text.txt", table(600, 1))
                .file("prompts.txt", "Hello")
                .given(run -> submit(
                        run,
                        oneRound(run, "alice", "text.txt")
                                .maxTokens(16)
                                .batch(1)
                                .model(TinyLlama.write(run.folder.resolve("llama"))
                                        .toString())
                                .budget("20")
                                .samples(0)
                                .publishData(true)
                                .publishModel(true)))
                .threaded()
                .given(run -> play(run, run.othersClient(), Duties.OWED))
                .given("court create --name fair --models 2")
                .commands("judge model --project #project --court #court --prompts ~/prompts.txt --max-tokens 16");
    }

    static Story challenges() {
        List<String> jurors = List.of("grace", "heidi", Cast.VALIDATOR);
        return new Story("challenges")
                .file("rows.csv", table(200, 1))
                .given("court create --name replay --evidence 1s --vote 10m --appeal 1m")
                .given(GovernanceStories.each(jurors, "court enlist $court 100"))
                .given(run -> submit(
                        run,
                        publicOrder(run, "alice")
                                .model("mlp")
                                .steps(8)
                                .court(run.expand("$court"))
                                .challengeWindow(Duration.ofHours(1))))
                .threaded()
                .given(run -> play(run, run.othersClient(), new Collusion(1, segment -> true)))
                .step(
                        "watchdog, ChallengeFiler",
                        run -> run.turns(
                                2,
                                new Watchdog(
                                        run.client(),
                                        BlockingTrainer.SHARED,
                                        Cast.key("alice"),
                                        run.newest("project"),
                                        Law.WHOLE,
                                        (event, work, detail) -> run.log(detail))::turn))
                .threaded()
                .aside()
                .commands("task challenge $task --solver @bob")
                .threaded()
                .after(Duration.ZERO)
                .step("judge serve --compute, ComputingJuror", run -> {
                    NetworkClient client = run.client();
                    SigningKey key = Cast.key("grace");
                    run.turns(
                            2,
                            new ComputingJuror(
                                    client,
                                    key,
                                    run.newest("court"),
                                    List.of(new RoundAuditor(client, BlockingTrainer.SHARED, key)
                                            .examiner(Duration.ofMinutes(5))),
                                    run::log)::turn);
                })
                .threaded();
    }

    static Story bounty() {
        return new Story("bounty")
                .file("rows.csv", table(300, 1))
                .file("private.csv", table(300, 2))
                .step("train --bounty", TrainingStories::offerBounty)
                .threaded()
                .step("worker --data, BountyHolder", TrainingStories::earnBounty)
                .followsProject()
                .step(
                        "BountyProposer",
                        run -> Autonet.train(
                                signed(run, "alice", TrainOptions.withoutData().resume(run.expand("$project"))),
                                event -> run.log(event.text())))
                .threaded();
    }

    /** The owner stops the command once it waits for holders. */
    private static void offerBounty(Run run) {
        var waiting = new AtomicBoolean();
        try {
            Autonet.train(
                    order(run, "alice")
                            .bounty("100")
                            .joiningTime(Duration.ofSeconds(1))
                            .publishData(true),
                    event -> {
                        run.log(event.text());
                        if (event.text().contains("keep this command running")) {
                            waiting.set(true);
                            throw new CancellationException();
                        }
                    });
        } catch (RuntimeException e) {
            if (!waiting.get()) {
                throw e;
            }
        }
    }

    /** The holder passes {@code --share-data}, so only the project's terms keep its rows from being uploaded. The same engine proposes for the owner. */
    private static void earnBounty(Run run) throws IOException {
        ProcessId project = run.newest("project");
        EncodedExamples testRows = EncodedExamples.parse(new WorkFolder(run.folder.resolve("run/bounty"))
                .load("test-rows-" + project.hash())
                .orElseThrow());
        var rows = new ParticipantConfig.Data(run.expand("~/private.csv"), 1, 0, 1, "iid", false, false);
        try (var others = new Worker(run, run.othersClient(), List.of());
                var holder = new Worker(
                        run,
                        run.client(),
                        List.of(new ParticipantConfig(Role.SOLVER, "bob", Stake.USUAL, Optional.of(rows))))) {
            holder.engine.proposer(
                    Cast.key("alice"), project, Stake.USUAL, (round, attempt, revealed) -> testRows, Duties.OWED);
            others.staff(project, Duties.OWED);
            holder.work.project(project);
            awaitRound(run);
        }
    }
}
