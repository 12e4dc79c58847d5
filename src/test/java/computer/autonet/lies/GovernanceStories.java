package computer.autonet.lies;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.console.ConsoleActions;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.engine.stake.JurorPosition;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.Town;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.protocol.deployment.ReplicaUsage;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.ComputeOffer;
import computer.autonet.service.cloud.ComputeProvider;
import computer.autonet.service.cloud.DeploymentWatcher;
import computer.autonet.service.cloud.ProviderSteps;
import computer.autonet.service.cloud.ReplicaIngress;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Organisations, courts, problems and deployments. */
final class GovernanceStories {
    private static final List<String> JURORS = List.of("carol", "dave", "erin");

    private GovernanceStories() {}

    static Story circle() {
        return new Story("circle")
                .commands(
                        "dao create --name family --charter circle --fund 50 --set signatures=2 --member alice --member bob",
                        "proposal create #dao --title Rent --pay bob=20")
                .step("console approve", inConsole("alice", "proposal", "approve"))
                .aside()
                .commands("circle approve #proposal", "circle decline $proposal --as bob")
                .given("law propose --title Dearer solver-stake=60")
                .step("console amendment", inConsole("alice", "constitution", "no 1"));
    }

    /** What the confirmation says about the action's effect counts too. */
    static Story.Action inConsole(String name, String kind, String action) {
        return run -> {
            Session session = run.session();
            var console = new ConsoleActions(() -> session, name, Cast.key(name), Optional.empty());
            JsonNode shown = JsonMappers.JSON.readTree(console.answer(
                            "Prepare",
                            JsonMappers.JSON.valueToTree(
                                    Map.of("process", run.newest(kind).toString(), "action", action)))
                    .json());
            run.result(
                    "confirmation",
                    List.of(shown.get("title"), shown.get("subject"), shown.get("facts"))
                            .toString());
            console.answer("Confirm", shown);
            console.followUp(failure -> run.log(failure.toString()));
        };
    }

    static Story organisations() {
        return new Story("organisations")
                .given(
                        "dao create --name club --charter stakers --fund 100 --set discussion=1m --set voting=1m --set steady=0s --set moderators=bob --set veto=carol --set veto-immune=100%",
                        "dao join $dao 40 --as dave")
                .commands(
                        "dao join #dao 60",
                        "delegate grant $dao alice --as dave --time 90d",
                        "delegate revoke $dao --as dave")
                .given("proposal create $dao --title Logo --pay bob=25")
                .commands("proposal cancel $proposal")
                .aside()
                .commands("proposal discuss $proposal Pretty", "proposal hide $proposal 1 --reason rude --as bob")
                .after(Duration.ofSeconds(30))
                .commands("proposal vote #proposal yes")
                .given("proposal vote $proposal no --as dave")
                .after(Duration.ofMinutes(1))
                .commands("proposal veto $proposal --reason unlawful --as carol", "dao leave $dao --as dave")
                .given(
                        "dao create --name rules --charter nomic",
                        "dao join $dao 25",
                        "proposal create $dao --title Seats")
                .commands("dao approve $dao 1")
                .given(
                        "dao create --name town --charter council --set electorate=people --set registrars=alice",
                        "id create bob --kind human --as bob")
                .commands("dao register $dao bob", "dao link $dao $autoid --as bob", "dao strike $dao bob")
                .aside()
                .given(
                        "dao create --name union --charter council --set electorate=members --set organisations=$dao --set delegation=false")
                .commands("dao assemble $dao");
    }

    static Story jury() {
        return new Story("jury")
                .file("draft", Effect.SECRET)
                .given(each(List.of("alice", "bob", "carol", "dave", "erin"), "key register --use encryption"))
                .commands(
                        "court create --name fair --evidence 5m --vote 10m --appeal 10m",
                        "court enlist #court 20 --as carol")
                .given(each(List.of("dave", "erin"), "court enlist $court 20"))
                .commands("court resign $court --as erin")
                .aside()
                .commands("jury open $court --work-by bob --sum 50 --private")
                .atEveryDepth()
                .commands("jury evidence #trial Draft --file ~/draft")
                .after(Duration.ofMinutes(5))
                .commands("jury disclose $trial")
                .step("console rule", inConsole("carol", "trial", "1"))
                .aside()
                .commands("jury vote $trial accepted --as carol")
                .step("jury read", run -> {
                    run.command("jury read $trial --as carol --out ~/out");
                    try (Stream<Path> files = Files.list(run.folder.resolve("out"))) {
                        for (Path file : files.toList()) {
                            run.result("file", Files.readString(file));
                        }
                    }
                })
                .aside()
                .given(each(List.of("dave", "erin"), "jury vote $trial accepted"))
                .commands("jury reveal $trial --as carol")
                .given(each(List.of("dave", "erin"), "jury reveal $trial"))
                .commands("jury appeal $trial");
    }

    static Story judges() {
        return new Story("judges")
                .given(
                        "court create --name fair --models 2 --evidence 1m --vote 10m --appeal 10m",
                        "dao create --name club --charter stakers --set judges=$court",
                        "dao join $dao 60",
                        "proposal create $dao --title Logo")
                .commands("proposal refer $proposal --as bob")
                .aside()
                .given(run -> JURORS.forEach(name -> run.world.ledger.submit(
                        Cast.key(name),
                        Cast.account(name),
                        CourtCommand.lock(
                                run.newest("court"),
                                CourtCommand.Enlist.PURPOSE,
                                Amount.ofTokens(20),
                                run.clock.millis(),
                                new CourtCommand.Enlist(name)))))
                .commands("judge ask Agreed? --court #court")
                .after(Duration.ofMinutes(1))
                .step("judge serve, MachineJudge", run -> {
                    List<MachineJudge> judges = JURORS.stream()
                            .map(name -> new MachineJudge(
                                    name.equals("carol") ? run.client() : run.othersClient(),
                                    Cast.key(name),
                                    run.newest("court"),
                                    new QuotingJudge(name),
                                    new Town.Folder(),
                                    run::log))
                            .toList();
                    run.turns(4, () -> judges.forEach(MachineJudge::turn));
                })
                .threaded()
                .given(run -> run.world.ledger.submit(
                        Cast.key("frank"),
                        Cast.account("frank"),
                        new AccountCommand.Lock(
                                run.newest("court"),
                                CourtCommand.Enlist.PURPOSE,
                                Asset.ATN,
                                Amount.ofTokens(20),
                                run.clock.millis() + Duration.ofDays(6).toMillis(),
                                Optional.of(new CourtCommand.Enlist("frank")))))
                .step("StakeRenewal", run -> {
                    NetworkClient client = run.client();
                    ProcessId court = run.newest("court");
                    var renewal =
                            new StakeRenewal(client, Cast.key("frank"), RenewalListener.printing(run::log), () -> {});
                    run.turns(
                            4,
                            () -> run.await(renewal.step(new JurorPosition(
                                    court,
                                    run.await(client.state(court, CourtState.Founded.class))
                                            .orElseThrow(),
                                    Cast.key("frank").identity(),
                                    "frank"))));
                });
    }

    /** Its judgement changes with every word of the brief. */
    private record QuotingJudge(String model) implements Judge {

        @Override
        public Judgement judge(Brief brief) {
            return new Judgement(
                    1, Hash.digest(brief.toString()), brief.toString().getBytes(UTF_8));
        }
    }

    static Story problems() {
        return new Story("problems")
                .file(
                        "sum.json",
                        "{'title':'Seven','stake':'2','reducer':'sum','pieces':[{'title':'3 + 4','reward':'1'}]}"
                                .replace('\'', '"'))
                .commands(
                        "problem create ~/sum.json",
                        "problem enter #problem 20 --as carol",
                        "problem leave $problem --as carol")
                .aside()
                .given(each(List.of("dave", "erin"), "problem enter $problem 20"))
                .given(run -> run.world.ledger.tickNext())
                .after(Duration.ZERO)
                .commands("problem answer $problem 7 --as carol");
    }

    static Story cloud() {
        return new Story("cloud")
                .file("app/cloud.json", "{\"command\": [\"true\"]}")
                .given("dao create --name family --charter circle --fund 100 --set signatures=1 --member alice")
                .commands("cloud propose ~/app --circle #dao --replicas 1..2 --budget 50 --price 0.1 --watcher bob")
                .threaded()
                .commands("circle approve $proposal")
                .step("provider run, CloudClient, HostedDeployment", GovernanceStories::takeLease)
                .risking(Risk.OMISSION, "log of deployment Leased", "deployment Vacate: new")
                .aside()
                .step("cloud logs", withReplica(run -> run.command("cloud logs #deployment")))
                .aside()
                .step(
                        "cloud watch, DeploymentWatcher",
                        withReplica(run -> run.turns(
                                3,
                                new DeploymentWatcher(
                                        new CloudClient(run.client()),
                                        Cast.key("bob"),
                                        run.newest("deployment"),
                                        0,
                                        true,
                                        run::log)::turn)))
                .aside()
                .commands("cloud scale #deployment --replicas 2 --as bob", "cloud stop $deployment");
    }

    /** Carol's replica records what it is asked. Its answer passes for a log, but not for a sign of health. */
    private static Story.Action withReplica(Story.Action caller) {
        return run -> {
            HttpServer replica = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            replica.createContext("/", exchange -> {
                run.result("probe", exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            replica.start();
            try {
                SigningKey key = Cast.key("carol");
                ProcessId id = run.newest("deployment");
                var endpoint =
                        new ReplicaEndpoint("127.0.0.1:" + replica.getAddress().getPort(), Optional.empty(), true);
                var cloud = new CloudClient(run.othersClient());
                cloud.submit(
                        key, Cast.account("carol"), DeploymentCommand.TakeLease.lock(id, cloud.state(id), endpoint));
                long lease = Tables.at(cloud.state(id).leases(), key.identity()).number();
                cloud.submit(key, id, new DeploymentCommand.ReportAlive(lease, ReplicaUsage.NONE));
                caller.run(run);
            } finally {
                replica.stop(0);
            }
        };
    }

    /** No lease counts as certified, so nothing is started. */
    private static void takeLease(Run run) throws IOException {
        var offer = new ComputeOffer(
                Set.of(run.newest("dao")), Map.of(), 1, 4_096, 4, 10, Amount.ZERO, Amount.ofTokens(1_000));
        var sandbox = (Sandbox) Proxy.newProxyInstance(
                Sandbox.class.getClassLoader(), new Class<?>[] {Sandbox.class}, (proxy, hasCgroups, arguments) -> true);
        try (var ingress = new ReplicaIngress(new HostPort("127.0.0.1", 0), Optional.empty());
                var provider = new ProviderSteps(
                        new ComputeProvider.Setup(
                                new CloudClient(run.client()),
                                Cast.key("carol"),
                                sandbox,
                                ingress,
                                new HostPort("127.0.0.1", 1),
                                offer,
                                run.folder.resolve("work"),
                                Optional.of(deployment -> 0),
                                Map.of(),
                                run::log),
                        run.newest("deployment"))) {
            run.turns(3, provider::step);
        }
    }

    static String[] each(List<String> signers, String line) {
        return signers.stream().map(name -> line + " --as " + name).toArray(String[]::new);
    }
}
