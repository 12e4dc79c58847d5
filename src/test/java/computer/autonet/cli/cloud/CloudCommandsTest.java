package computer.autonet.cli.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.app.Main;
import computer.autonet.app.demo.LocalCloud;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.Shell;
import computer.autonet.cli.identity.IdCommands;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Trust;
import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.ComputeOffer;
import computer.autonet.service.cloud.ComputeProvider;
import computer.autonet.service.cloud.DeploymentWatcher;
import computer.autonet.service.cloud.LogToken;
import computer.autonet.service.cloud.ReplicaIngress;
import computer.autonet.service.cloud.ReplicaProbe;
import computer.autonet.service.cloud.ReplicaRoute;
import computer.autonet.service.node.SiblingJvm;
import computer.autonet.terminal.CliContext;
import computer.autonet.testkit.HybridKeys;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestWorkloads;
import io.grpc.Status;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The cloud's commands against a real node, validators, providers and sandboxes. */
@Tag("faults")
class CloudCommandsTest {
    @TempDir
    static Path keys;

    @TempDir
    static Path secrets;

    @TempDir
    Path folder;

    private LocalCloud cloud;

    @BeforeAll
    static void writeKeys() throws Exception {
        TestWorkloads.sandbox();
        Files.writeString(secrets.resolve("password"), "a long password");
        Pkcs12Keys.create(keys.resolve("keys.p12"), "a long password".toCharArray())
                .addAll(LocalCloud.NAMES.stream().collect(Collectors.toMap(name -> name, LocalCloud::key)));
    }

    @BeforeEach
    void start() throws Exception {
        cloud = new LocalCloud(folder, TestWorkloads.sandbox(), 2, new Screen(System.out, false, () -> {}));
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private String[] words(String text) {
        String keystore = text.matches(".*--(as|key) .*")
                ? " --keystore " + keys.resolve("keys.p12") + " --password-file " + secrets.resolve("password")
                : "";
        return (text.replace("~", folder.toString()) + keystore + " --json"
                        + (text.startsWith("cloud pack") ? "" : " --gateway " + cloud.gateway()))
                .split(" ", -1);
    }

    private Shell.Ran run(String text) {
        CliContext context = CliContext.of(
                new Pkcs12KeyFiles(),
                cloud.node()::trainer,
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard());
        String[] words = words(text);
        CommandLine topic = switch (words[0]) {
            case "cloud" -> new CloudCommands(context).line(words[1]);
            case "id" -> new IdCommands(context).line(words[1]);
            default ->
                ClientCommands.line(
                        Tables.at(ClientCommands.commands(context), words[0]).get(), words[1]);
        };
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = ClientCommands.shape(new CommandLine(CommandSpec.create()).addSubcommand(topic))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Shell.Ran(exit, out.toString(), err.toString());
    }

    private JsonNode ok(String text) {
        Shell.Ran ran = run(text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isZero();
        return ran.json();
    }

    private JsonNode propose(String arguments) {
        return ok("cloud propose " + arguments + " --circle " + cloud.circle()
                + " --period 2s --price 0.1 --watcher bot --as alice");
    }

    private ProcessId approve(JsonNode proposed) throws Exception {
        ProcessId id = ProcessId.parse(proposed.get("deployment").asText());
        Supplier<Optional<Long>> budgetLock = () -> state(id).active().map(ActiveVersion::lock);
        Optional<Long> before = budgetLock.get();
        assertThat(ok("circle approve " + proposed.get("proposal").asText() + " --as bob")
                        .get("signatures")
                        .asText())
                .isEqualTo("1 of 2");
        assertThat(budgetLock.get()).isEqualTo(before);
        cloud.approve("carol", ProcessId.parse(proposed.get("proposal").asText()));
        LocalCloud.await("the measure", () -> !budgetLock.get().equals(before));
        return id;
    }

    /** Runs farm1 in its own JVM. CI runs as root, and the workloads are the tests' own. */
    private Process launchProvider(String flags) throws IOException {
        return SiblingJvm.of(
                        Main.class, words("provider run --compute --allow-root --work-dir ~/farm1 --as farm1" + flags))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("farm1.log").toFile())
                .start();
    }

    private void awaitProviderOutput(String text) throws InterruptedException {
        File log = folder.resolve("farm1.log").toFile();
        try {
            LocalCloud.await(text, () -> contentOf(log).contains(text));
        } finally {
            System.out.print(contentOf(log));
        }
    }

    private ProcessId proposeMeasure(String author, Measure measure) {
        return cloud.client()
                .submit(
                        LocalCloud.key(author),
                        cloud.circle(),
                        new DaoCommand.Propose("Measure", "", "", List.of(new Alternative("", List.of(measure)))))
                .created()
                .get(0);
    }

    private void adopt(ProcessId proposal, List<String> voters) throws InterruptedException {
        LocalCloud.await(
                "the vote", () -> run("proposal show " + proposal).out().contains("members vote until"));
        voters.forEach(voter -> cloud.approve(voter, proposal));
        ok("proposal execute " + proposal);
    }

    private DeploymentState state(ProcessId id) {
        return cloud.client().state(id);
    }

    private static Identity who(String name) {
        return LocalCloud.key(name).identity();
    }

    private static String call(HttpClient client, String url, String body) {
        var response = client.sendAsync(
                        HttpRequest.newBuilder(URI.create(url))
                                .header("Autonet-Caller", "forged")
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        return response.statusCode() + " " + response.body();
    }

    @Test
    void anApprovedBuildHealsScalesIsReplacedAndUsesUpItsBudget() throws Exception {
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, "");
        JsonNode proposed = propose("~/app --replicas 1..2 --budget 50");
        assertThat(ok("proposal show " + proposed.get("proposal").asText()).toString())
                .contains(ok("cloud pack ~/app").get("manifest").asText());
        ProcessId id = approve(proposed);
        Process farm = launchProvider("");
        try {
            assertThat(cloud.post(cloud.awaitReplica(id, "farm1"), "6 * 7")).isEqualTo("42");
            LocalCloud.await("a payment", () -> !state(id).paid().isZero());
            List<ProcessHandle> sandbox = farm.descendants().toList();
            assertThat(sandbox).isNotEmpty();
            farm.destroyForcibly().waitFor();
            LocalCloud.await(
                    "the sandbox's end",
                    () -> sandbox.stream()
                            .allMatch(process -> process.info().command().isEmpty()));
        } finally {
            farm.destroyForcibly();
        }
        long paidPeriods = state(id).bill(who("farm1")).periods();
        cloud.startProvider("farm2");
        String url = cloud.awaitReplica(id, "farm2");
        assertThat(ok("provider show " + who("farm1"))
                        .at("/deployments/0/periods")
                        .asLong())
                .isBetween(paidPeriods, paidPeriods + 1);
        assertThat(ok("cloud show " + id.brief()).at("/replicas/0/url").asText())
                .isEqualTo(url);

        assertThat(run("cloud scale " + id + " --replicas 3 --as bot").err()).startsWith("BEYOND_MANDATE");
        var watcher = new DeploymentWatcher(cloud.client(), LocalCloud.key("bot"), id, 0.001, line -> {});
        HttpClient http = HttpClient.newHttpClient();
        LocalCloud.await(
                "scaling up",
                () -> call(http, url, "1").equals("200 1")
                        && watcher.turn()
                        && state(id).active().orElseThrow().target() == 2);
        LocalCloud.await(
                "scaling down",
                () -> watcher.turn() && state(id).active().orElseThrow().target() == 1);

        Files.writeString(folder.resolve("app/version"), "2");
        approve(propose("~/app --budget 0.45 --update " + id));
        assertThat(cloud.post(cloud.awaitReplica(id, "farm2"), "int(open('version').read())"))
                .isEqualTo("2");
        assertThat(run("cloud watch " + id + " --as bot").out()).contains("budget used up");
        LocalCloud.await("the replica's end", () -> call(http, url, "1").startsWith("404"));
        assertThat(state(id).paid().plus(state(id).returned())).isEqualTo(Amount.parseTokens("50.45"));
        LocalCloud.await(
                "the refund", () -> cloud.treasury().plus(state(id).paid()).equals(LocalCloud.TREASURY));
    }

    @Test
    void cloud13APrivateDeploymentRunsAtTheDataAndAnswersOnlyListedIds() throws Exception {
        String acme = ok("id create acme --as alice").get("id").asText();
        ok("id issue acme/app --key bob --as alice");
        ok("id issue acme/app2 --key farm1 --host 127.0.0.1 --as alice");
        ok("id export acme/app --key bob --out ~/caller");
        ok("id export acme/app2 --key farm1 --out ~/tls");
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("rows"), "private");
        TestWorkloads.write(
                folder.resolve("app"),
                TestWorkloads.EVALUATOR,
                ", 'folder': 'clinic', 'providers': ['" + who("farm1") + "'], 'callers': ['" + acme + "/app']");
        ProcessId id = approve(propose("~/app --budget 50"));
        for (String farm : List.of("farm2", "farm1")) {
            cloud.startProvider(farm, Optional.of(folder.resolve("tls")), Map.of("clinic", folder.resolve("data")));
        }
        String url = cloud.awaitReplica(id, "farm1");
        assertThat(state(id).bills()).containsOnlyKeys(who("farm1"));
        HttpClient listed = https(Optional.of("caller"));
        assertThat(call(listed, url, "open('/data/rows').read() + headers['Autonet-Caller']"))
                .isEqualTo("200 \"private" + acme + "/app\"");
        assertThat(call(https(Optional.of("tls")), url, "1")).startsWith("403 NOT_LISTED");
        assertThat(call(https(Optional.empty()), url, "1")).startsWith("403 ID_MISSING");
        ok("id revoke acme/app --as alice");
        assertThat(call(listed, url, "1")).startsWith("403 REVOKED");

        ReplicaEndpoint endpoint = state(id).bill(who("farm1")).endpoint();
        assertThat(log(endpoint, id, "carol", "farm1")).contains("started\n");
        assertThat(log(endpoint, id, "bot", "farm1")).isEmpty();
        assertThat(log(endpoint, id, "carol", "farm2")).isEmpty();
        assertThat(log(
                        new ReplicaEndpoint(endpoint.address(), Optional.of(Hash.digest("other")), false),
                        id,
                        "carol",
                        "farm1"))
                .isEmpty();
        approve(ok("cloud stop " + id + " --as alice"));
        assertThat(ok("cloud list").at("/deployments/0/status").asText()).isEqualTo("stopped by the circle");
    }

    private HttpClient https(Optional<String> identity) throws IOException {
        return HttpClient.newBuilder()
                .sslContext(Trust.in(folder.resolve("tls/ca.crt"), identity.map(folder::resolve)))
                .build();
    }

    private Optional<String> log(ReplicaEndpoint endpoint, ProcessId id, String signer, String provider) {
        return new ReplicaProbe()
                .get(
                        endpoint,
                        id,
                        ReplicaRoute.LOG,
                        Map.of(
                                LogToken.HEADER,
                                LogToken.sign(
                                        LocalCloud.key(signer),
                                        id,
                                        who(provider),
                                        cloud.client().nowMillis())))
                .join();
    }

    @Test
    void aCrashLoopIsReportedAndCostsTheProviderNothing() throws Exception {
        TestWorkloads.write(folder.resolve("app"), "exit('no model')", "");
        ProcessId id = approve(propose("~/app --budget 1"));
        cloud.startProvider("farm1");
        LocalCloud.await(
                "the report",
                () -> state(id).bills().values().stream()
                        .anyMatch(bill -> bill.lastEnd().contains("CRASH_LOOP")));
        assertThat(run("cloud logs " + id + " --as carol").out()).contains("no model");
        LocalCloud.await(
                "the bond",
                () -> ok("provider show " + who("farm1"))
                        .get("balance")
                        .asText()
                        .equals("1000"));
        Assumptions.assumeTrue(Browser.isInstalled(), "left out: there is no browser");
        assertThat(Browser.views(
                        "deployment",
                        "http://127.0.0.1:" + cloud.node().http().orElseThrow().getPort(),
                        "#/process/" + id,
                        "vacated: CRASH_LOOP|0 of 1 ready|0.1 ATN per 2 s"))
                .startsWith("passed");
    }

    @Test
    void cloud14AVersionThatWasDecidedByVoteDoesNotRunEvenIfTheCharterIsNowACircles() throws Exception {
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, "");
        ProcessId id = approve(propose("~/app --budget 10"));
        ActiveVersion first = state(id).active().orElseThrow();
        Charter circle = cloud.client().circle(cloud.circle()).charter();
        var council = new Charter(
                circle.electorate(),
                new Procedure.Vote(1_000, 600_000, 0, 200_000, 500_001, true, false),
                0,
                0,
                circle.spending(),
                circle.spendingMillis(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        adopt(proposeMeasure("bob", new Measure.Amend(council)), List.of("alice", "bob"));
        assertThat(run("cloud stop " + id + " --as alice").err()).startsWith("NOT_A_CIRCLE");
        ProcessId voted = proposeMeasure(
                "alice",
                new Measure.Entrust(
                        DeploymentCommand.Approve.lock(id, 2, first.terms(), first.remaining(), first.endMillis())));
        adopt(proposeMeasure("bob", new Measure.Amend(circle)), LocalCloud.MEMBERS);
        adopt(voted, LocalCloud.MEMBERS);
        LocalCloud.await("version 2", () -> state(id).version() == 2);

        Process farm = launchProvider("");
        try {
            awaitProviderOutput("DECLINED: version 2 was not approved by the signatures of named members");
            assertThat(state(id).bills()).isEmpty();
            approve(propose("~/app --budget 10 --update " + id));
            assertThat(cloud.post(cloud.awaitReplica(id, "farm1"), "6 * 7")).isEqualTo("42");
        } finally {
            farm.destroyForcibly().waitFor();
        }
    }

    @Test
    void cloud15APinnedProviderRunsOnlyWhatHybridMembersSigned() throws Exception {
        var store = Pkcs12Keys.open(keys.resolve("keys.p12"), "a long password".toCharArray());
        List<String> members = List.of("pq1", "pq2");
        for (String name : members) {
            store.add(name, HybridKeys.of(name));
            adopt(proposeMeasure("bob", new Measure.Admit(HybridKeys.of(name).identity())), List.of("alice", "bob"));
        }
        ok("account transfer --to pq1 10 --as alice");
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, "");
        ProcessId id = approve(propose("~/app --budget 10"));

        Process farm = launchProvider(
                " --circle " + ok("cloud pin " + cloud.circle()).get("pin").asText());
        try {
            awaitProviderOutput("DECLINED: version 1 lacks the hybrid signatures");
            Files.writeString(folder.resolve("app/version"), "2");
            String proposal = ok("cloud propose ~/app --budget 10 --update " + id + " --circle " + cloud.circle()
                            + " --as pq1")
                    .get("proposal")
                    .asText();
            String digest = ok("proposal show " + proposal).get("digest").asText();
            members.forEach(name -> ok("circle approve " + proposal + " --digest " + digest + " --as " + name));
            assertThat(cloud.post(cloud.awaitReplica(id, "farm1"), "6 * 7")).isEqualTo("42");
            assertThat(run("cloud logs " + id + " --as pq1").out()).contains("started");
        } finally {
            farm.destroyForcibly().waitFor();
        }
    }

    @Test
    void aProviderKeepsItsLimitsAndVacatesWhenItIsStopped() throws Exception {
        cloud.certify(false);
        TestWorkloads.write(folder.resolve("large"), TestWorkloads.EVALUATOR, ", 'cpus': 2");
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, ", 'timeoutSeconds': 300");
        ProcessId large = approve(propose("~/large --budget 1"));
        ProcessId id = approve(propose("~/app --budget 50"));
        Path leftover = Files.createDirectories(
                folder.resolve("farm1/" + who("farm1").brief() + "/" + id.hash().toHex() + "/unpacked/run-killed"));
        Process farm = launchProvider(" --max-cpus 1 --trust-gateway");
        try {
            awaitProviderOutput("DECLINED: it needs 2 CPUs; raise --max-cpus");
            String url = cloud.awaitReplica(id, "farm1");
            assertThat(state(large).bills()).isEmpty();
            assertThat(leftover).doesNotExist();

            HttpClient http = HttpClient.newHttpClient();
            assertThat(call(http, url, "1".repeat((4 << 20) + 1))).startsWith("413 TOO_LARGE");
            HttpRequest slow = HttpRequest.newBuilder(URI.create(url))
                    .POST(HttpRequest.BodyPublishers.ofString("time.sleep(200)"))
                    .build();
            var answers = new LinkedBlockingQueue<String>();
            for (int i = 0; i <= ReplicaRoute.SLOTS; i++) {
                var unused = http.sendAsync(slow, HttpResponse.BodyHandlers.ofString())
                        .thenAccept(answer -> answers.add(answer.statusCode() + " " + answer.body()));
            }
            assertThat(answers.poll(2, TimeUnit.MINUTES)).startsWith("503 BUSY");
            assertThat(call(http, url + ReplicaRoute.HEALTH, "")).startsWith("200");
            assertThat(answers).isEmpty();

            farm.destroy();
            awaitProviderOutput("stopped; the leases have ended");
            assertThat(state(id).bill(who("farm1")).lastEnd()).isEqualTo("vacated: the provider stopped");
        } finally {
            farm.destroyForcibly().waitFor();
        }
    }

    @Test
    void cloud14AProviderThatWasOfflineRemovesOnlyWhatItKnowsToHaveEnded() throws Exception {
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, "");
        ProcessId ended = approve(propose("~/app --budget 40"));
        ProcessId active = approve(propose("~/app --budget 40"));
        cloud.startProvider("farm1");
        cloud.awaitReplica(ended, "farm1");
        cloud.awaitReplica(active, "farm1");
        cloud.kill("farm1");
        approve(ok("cloud stop " + ended + " --as alice"));
        Path work = folder.resolve("farm1");
        Path obsolete = work.resolve(ended.hash().toHex());
        Path needed = Files.createFile(work.resolve(active.hash().toHex()).resolve("marker"));
        Path unknown = Files.createDirectory(
                work.resolve(Hash.digest("another network").toHex()));

        assertThat(firstEventWithoutStates(work)).startsWith("cannot list deployments");
        assertThat(obsolete).isNotEmptyDirectory();

        cloud.startProvider("farm1");
        Patience.await("the removal", 5, () -> Files.notExists(obsolete));
        cloud.kill("farm1");
        assertThat(needed).exists();
        assertThat(unknown).exists();
    }

    /** Runs farm1 against a gateway that lists the processes but cannot give their states. */
    private String firstEventWithoutStates(Path work) throws Exception {
        var failing = (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> method.getName().equals("getProcess")
                        ? CompletableFuture.failedFuture(Status.UNAVAILABLE.asRuntimeException())
                        : method.invoke(cloud.node().api(), arguments));
        var event = new CompletableFuture<String>();
        try (var ingress = new ReplicaIngress(new HostPort("127.0.0.1", 0), Optional.empty());
                var provider = new ComputeProvider(new ComputeProvider.Setup(
                        new CloudClient(new NetworkClient(failing)),
                        LocalCloud.key("farm1"),
                        TestWorkloads.sandbox(),
                        ingress,
                        new HostPort("127.0.0.1", ingress.port()),
                        new ComputeOffer(Set.of(), Map.of(), 4, 1_024, 2, 4, Amount.ZERO, Amount.ofTokens(1)),
                        work,
                        Optional.empty(),
                        Map.of(),
                        event::complete))) {
            provider.start();
            return event.get(2, TimeUnit.MINUTES);
        }
    }

    @Test
    void aProviderRefusesToOfferTheFolderWithItsPassword() throws Exception {
        Process farm = launchProvider(" --circle " + cloud.circle() + " --tls ~/tls --folder clinic=" + secrets);
        try {
            awaitProviderOutput("workloads could read " + secrets.resolve("password"));
            assertThat(farm.waitFor()).isEqualTo(2);
        } finally {
            farm.destroyForcibly();
        }
    }

    @Test
    void cloud14AReplicaWaitsForACheckpointAndOutlivesTheCluster() throws Exception {
        TestWorkloads.write(folder.resolve("app"), TestWorkloads.EVALUATOR, "");
        cloud.certify(false);
        ProcessId id = approve(propose("~/app --budget 50"));
        cloud.startProvider("farm1");
        LocalCloud.await(
                "three periods of a lease",
                () -> state(id).active().orElseThrow().period() >= 5);
        assertThatThrownBy(
                        () -> cloud.post(state(id).bill(who("farm1")).endpoint().url(id), "1"))
                .hasMessageContaining("NO_REPLICA");
        cloud.certify(true);
        String url = cloud.awaitReplica(id, "farm1");
        cloud.node().close();
        assertThat(cloud.post(url, "time.sleep(15) or 42"))
                .as("an answer after more than the silent periods")
                .isEqualTo("42");
    }
}
