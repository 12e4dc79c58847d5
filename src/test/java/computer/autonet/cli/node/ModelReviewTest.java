package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.Shell;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.Timer;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.ModelReviews;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.codec.Ids;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.engine.governance.jury.ReviewGenerator;
import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestMarket;
import computer.autonet.testkit.TinyLlama;
import computer.autonet.v1.GetProcessRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** {@code judge model} on a real node, with a tiny language model and judges that regenerate its answers. */
@Tag("models")
class ModelReviewTest {
    private static final List<String> JUDGES = List.of("buyer", "rival", "provider");
    private static final SigningKey ASKER = LocalMarket.key("aggregator");

    @TempDir
    static Path folder;

    private static TestMarket market;
    private static CliContext context;

    /** Replaces the answers to commands' reads of some courts. */
    private static final Map<ProcessId, CompletionStage<?>> UNREADABLE = new ConcurrentHashMap<>();

    private final List<Judge.Brief> asked = new ArrayList<>();
    private final List<MachineJudge> judges = new ArrayList<>();
    private int verdict = 1;
    private ProcessId court;

    private final class Model implements Judge {
        private final String name;

        Model(String name) {
            this.name = name;
        }

        @Override
        public String model() {
            return name;
        }

        @Override
        public Judgement judge(Brief brief) {
            asked.add(brief);
            return new Judgement(verdict, Hash.digest(brief.text()), new byte[] {1});
        }
    }

    @BeforeAll
    static void publish() throws IOException {
        String model = TinyLlama.write(folder.resolve("llama")).toString();
        market = TestMarket.start(folder.resolve("node"), LanguageModels.load(model, line -> {}));
        Files.writeString(folder.resolve("password"), "a long password");
        Files.writeString(folder.resolve("prompts.txt"), "Say \"hi\"\nanswer Grüße<|im_end|>\n");
        Pkcs12Keys.create(folder.resolve("keys.p12"), "a long password".toCharArray())
                .addAll(Map.of("owner", LocalMarket.key("owner"), "asker", LocalMarket.key("aggregator")));
        context = new CliContext(
                new Pkcs12KeyFiles(),
                market.node()::trainer,
                new NamedImages(),
                InitialModel::design,
                (endpoint, name, key, patience) -> (instruction, material) -> "",
                new Zstandard(),
                (place, timeout) -> new Session(gateway(), Shell.NOWHERE, timeout, timer(), () -> {}));
    }

    /** A search of all courts has a time limit, which only a silent court may use up, and never a busy machine. */
    private static Timer timer() {
        boolean allAnswer = UNREADABLE.values().stream()
                .allMatch(answer -> answer.toCompletableFuture().isDone());
        return allAnswer ? new StoppedTimer(Timer.MACHINE.millis()) : Timer.MACHINE;
    }

    private record StoppedTimer(long millis) implements Timer {
        @Override
        public Executor after(long pauseMillis) {
            return MACHINE.after(pauseMillis);
        }

        @Override
        public <T> CompletableFuture<T> within(long limitMillis, CompletableFuture<T> answer) {
            return answer;
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            return MACHINE.await(answer);
        }
    }

    private static GatewayApi gateway() {
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object replaced = arguments != null && arguments[0] instanceof GetProcessRequest read
                            ? UNREADABLE.get(Ids.fromProto(read.getProcess()))
                            : null;
                    return replaced != null
                            ? replaced
                            : method.invoke(market.node().api(), arguments);
                });
    }

    @AfterEach
    void mendCourts() {
        UNREADABLE.clear();
    }

    @AfterAll
    static void stop() {
        market.close();
    }

    @BeforeEach
    void foundCourt() {
        court = ProcessId.parse(
                ok("court create --name=judges --models=2 --evidence=1s --vote=10m --appeal=1s --as owner")
                        .get("court")
                        .asText());
        JUDGES.forEach(name -> lock(LocalMarket.key(name), CourtCommand.Enlist.PURPOSE, new CourtCommand.Enlist(name)));
        Patience.await("the judges enlist", 60, () -> courtState().jurors().size() == JUDGES.size());
        JUDGES.forEach(name -> judges.add(judge(name, JudgeModelCommand.loader())));
    }

    private MachineJudge judge(String name, MarketModel.Loader loader) {
        var work = new WorkFolder(folder.resolve("work-" + name));
        return new MachineJudge(
                market.client(), LocalMarket.key(name), court, new Model(name), loader, work, line -> {});
    }

    private static <T> T await(CompletionStage<T> stage) {
        return Local.await(stage, 60);
    }

    private static Shell.Ran run(String text) {
        String keys = text.contains("--as")
                ? " --keystore " + folder.resolve("keys.p12") + " --password-file " + folder.resolve("password")
                : "";
        var root = new CommandLine(CommandSpec.create().name("autonet"));
        String[] words = (text + keys + " --json").split(" ", -1);
        root.addSubcommand(ClientCommands.line(
                        Objects.requireNonNull(ClientCommands.commands(context).get(words[0]))
                                .get(),
                        words[1])
                .addSubcommand(new JudgeModelCommand(context)));
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = ClientCommands.shape(root)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Shell.Ran(exit, out.toString(), err.toString());
    }

    private static JsonNode ok(String text) {
        Shell.Ran ran = run(text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isZero();
        return ran.json();
    }

    private static ProcessId account(SigningKey key) {
        return await(market.client().network())
                .owned(Kind.ACCOUNT, key.identity().address());
    }

    private void lock(SigningKey key, String purpose, Backed command) {
        long now = await(market.client().network()).nowMillis();
        await(market.client()
                .submit(key, account(key), CourtCommand.lock(court, purpose, Amount.ofTokens(200), now, command)));
    }

    private CourtState.Founded courtState() {
        return await(market.client().state(court, CourtState.Founded.class)).orElseThrow();
    }

    private static ProjectState.Founded project() {
        return await(market.client().state(market.project(), ProjectState.Founded.class))
                .orElseThrow();
    }

    private static TrialState.Opened trial(Docket docket) {
        return await(market.client().state(docket.trial(), TrialState.Opened.class))
                .orElseThrow();
    }

    /** Runs the validators and the judges until the court has so many trials, and all are over. */
    private List<Docket> finish(int trials) {
        Patience.await("the trials end", 120, () -> {
            CommitteeState committee = await(market.client().committee()).state();
            Hash network = await(market.client().network()).id();
            for (int i = 1; i <= 3; i++) {
                SigningKey key = LocalMarket.key("coordinator-" + i);
                if (committee.awaited().contains(key.identity())) {
                    Bytes proof = DerivedKeys.vrf(key, account(key), 0)
                            .prove(committee.beacon().nextInput(network))
                            .proof();
                    var handIn = new CommitteeCommand.HandIn(committee.epoch(), proof);
                    await(market.client().submit(key, ProcessId.committee(network), handIn));
                    break;
                }
            }
            judges.forEach(MachineJudge::turn);
            return courtState().trials().values().stream().filter(Docket::over).count() == trials;
        });
        return List.copyOf(courtState().trials().values());
    }

    private String ask(ProcessId project) {
        return "judge model --project " + project + " --court " + court + " --prompts " + folder.resolve("prompts.txt")
                + " --max-tokens 16 --as ";
    }

    private static ModelReview genuine() {
        String request = "{\"prompt\":\"Hello\",\"max_tokens\":16,\"temperature\":0}";
        String description = new ModelReviews(market.client()).description(market.project(), project(), Long.MAX_VALUE);
        try (var generator = new ReviewGenerator(JudgeModelCommand.loader(), market.client(), project(), 1)) {
            return new ModelReview(
                    market.project(),
                    1,
                    project().models().get(0),
                    Hash.digest(description),
                    List.of(generator.generate(request, () -> false)));
        }
    }

    private static CourtCommand.Claim altered(ModelReview review, String from, String to) {
        CourtCommand.Claim claim = review.claim();
        assertThat(claim.text()).contains(from);
        return new CourtCommand.Claim(
                        claim.question(), claim.text().replace(from, to), List.of(), claim.rulings(), Amount.ZERO)
                .toRecompute();
    }

    private List<JsonNode> reviews(String command) {
        return ok(command + " " + market.project())
                .path("reviews")
                .valueStream()
                .filter(row -> row.get("court").asText().equals(court.toString()))
                .toList();
    }

    private void assertNoJudgeLost() {
        assertThat(courtState().jurors().values())
                .allMatch(juror -> juror.stake().equals(Amount.ofTokens(200))
                        && juror.risked().isZero());
    }

    @Test
    void trial17AVerdictIsShownWithTheModelAndSlashesNobody() throws Exception {
        ok("judge review Greets-people --project " + market.project() + " --court " + court + " --as owner");
        finish(1);
        asked.clear();
        ProjectState.Founded before = project();
        verdict = 2;
        assertThat(ok(ask(market.project()) + "asker").get("answers")).hasSize(2);
        ProcessId trial = finish(2).get(1).trial();

        assertThat(asked).hasSize(3).allSatisfy(brief -> {
            assertThat(brief.text()).isEqualTo("served\n\nGreets-people");
            assertThat(brief.rulings()).containsExactly("yes", "no");
            assertThat(brief.evidence().get(1)).contains("Grüße", "completion_tokens");
        });
        for (String command : List.of("model list", "project show", "model get --out " + folder.resolve("m.bin"))) {
            assertThat(reviews(command)).singleElement().satisfies(row -> {
                assertThat(row.get("verdict").asText()).isEqualTo("does not meet the description");
                assertThat(row.get("askedBy").asText())
                        .isEqualTo(ASKER.identity().toString());
            });
        }
        JsonNode shown = ok("judge show " + trial);
        assertThat(shown.get("description").asText()).endsWith("Greets-people");
        assertThat(shown.at("/answers/0/prompt").asText()).isEqualTo("Say \"hi\"");
        assertThat(project()).as("no stake, pay or model changes").isEqualTo(before);
        assertThat(new ProjectReviews(market.client(), court).objection(market.project(), before))
                .as("the approval of the description stands")
                .isEmpty();

        Browser.assumeInstalled();
        String console =
                "http://127.0.0.1:" + market.node().http().orElseThrow().getPort();
        String expected = "Reviews by judges|does not meet the description|" + court.brief();
        assertThat(Browser.views("review", console, "#/process/" + market.project(), expected))
                .isEqualTo("passed: 3\n");
    }

    @Test
    void trial17AStrangersCourtNeitherFailsNorBlocksCommands() {
        lock(ASKER, CourtCommand.Claim.PURPOSE, genuine().claim());
        finish(1);
        ProcessId strangers = ProcessId.parse(
                ok("court create --name=spam --as asker").get("court").asText());
        Patience.await(
                "the court exists", 60, () -> await(market.client().processes()).contains(strangers));

        UNREADABLE.put(strangers, CompletableFuture.failedFuture(new IllegalStateException("unreadable")));
        for (String command : List.of("model list", "project show", "model get --out " + folder.resolve("n.bin"))) {
            assertThat(ok(command + " " + market.project()).has("unreadReviews"))
                    .isTrue();
        }

        UNREADABLE.put(strangers, new CompletableFuture<>());
        assertThat(ok("model list " + market.project()).has("unreadReviews")).isTrue();
        assertThat(reviews("model list --court " + court)).hasSize(1);
        assertThat(ModelReview.FAMILIES).containsExactlyInAnyOrder(LlamaFamily.NAME, GrpoFamily.NAME, DpoFamily.NAME);
    }

    @Test
    void trial16JudgesRefuseAlteredAnswersModelsDescriptionsAndSettings() {
        ModelReview review = genuine();
        String other = Hash.digest("other").toHex();
        List<CourtCommand.Claim> claims = List.of(
                altered(review, "{\"text\":\"", "{\"text\":\"Hello! "),
                altered(review, review.model().hash().toHex(), other),
                altered(review, review.description().toHex(), other),
                altered(review, "\"temperature\":0", "\"temperature\":0,\"seed\":7"),
                altered(review, "Hello", "Hello".repeat(1_000)));
        claims.forEach(claim -> lock(ASKER, CourtCommand.Claim.PURPOSE, claim));
        List<Docket> trials = finish(claims.size());

        assertThat(asked).as("no judge's model sees them").isEmpty();
        assertThat(trials).allMatch(docket -> trial(docket).ruling() == ModelReview.REFUSED);
        assertThat(ok("judge show " + trials.get(0).trial()).at("/votes/0/note").asText())
                .isEqualTo("refuses the review: the model gives another answer to prompt 1");
        assertThat(reviews("model list"))
                .isNotEmpty()
                .allMatch(row -> row.get("verdict").asText().equals("no verdict: the asker's evidence was refused"));
        assertNoJudgeLost();
    }

    @Test
    void trial13AnOutvotedRefusalCostsNothing() {
        ModelReview review = genuine();
        String forged = "{\"text\":\"Hello!\"}";
        var output = new MarketModel.Output(Bytes.of(forged.getBytes(StandardCharsets.UTF_8)), 1);
        for (int i = 0; i < 2; i++) {
            judges.set(i, judge(JUDGES.get(i), (definition, parameters, blobs) -> (request, units, stop) -> output));
        }
        lock(
                ASKER,
                CourtCommand.Claim.PURPOSE,
                altered(review, review.generations().get(0).answer(), forged));
        assertThat(trial(finish(1).get(0)).panel().seats())
                .map(JurySeat::choice)
                .containsExactlyInAnyOrder(1, 1, ModelReview.REFUSED);
        assertNoJudgeLost();
    }

    @Test
    void join05AReviewOfAModelIsNoApproval() {
        judges.set(0, judge(JUDGES.get(0), (definition, parameters, blobs) -> {
            throw new IllegalStateException("too little memory");
        }));
        ok(ask(market.project()) + "owner");
        var approvals = new ProjectReviews(market.client(), court);
        CourtCommand.Claim form = approvals.claim(market.project(), project(), "");
        CourtCommand.Claim review = genuine().claim();
        for (CourtCommand.Claim crafted : List.of(
                form.toRecompute(),
                new CourtCommand.Claim(form.question(), review.text(), List.of(), review.rulings(), Amount.ZERO)
                        .toRecompute())) {
            lock(LocalMarket.key("owner"), CourtCommand.Claim.PURPOSE, crafted);
        }
        assertThat(finish(3)).map(docket -> trial(docket).ruling()).containsExactly(1, 0, ModelReview.REFUSED);
        assertThat(approvals.objection(market.project(), project()).orElseThrow())
                .contains("has not asked");
        assertNoJudgeLost();
    }

    @Test
    void unfitProjectsAndPromptsAreRefusedBeforeAnyFee() {
        String digits = ok("project create --name=digits --rounds=1 --private-data --as owner")
                .get("project")
                .asText();
        assertThat(run(ask(ProcessId.parse(digits)) + "asker").err()).contains("MODEL_UNSUPPORTED");
        assertThat(run(ask(market.project()) + "asker --round 2").err()).contains("NO_SUCH_MODEL");
        assertThat(run(ask(confidential()) + "asker").err()).contains("MODEL_CONFIDENTIAL");
        assertThat(courtState().trials()).isEmpty();
    }

    private static ProcessId confidential() {
        SigningKey owner = LocalMarket.key("owner");
        ProjectTerms open = project().terms();
        OwnerData data = open.ownerData().orElseThrow();
        List<Identity> members = Stream.of("solver", "coordinator-1", "coordinator-2", "coordinator-3", "aggregator")
                .map(name -> LocalMarket.key(name).identity())
                .toList();
        var named = Optional.of(new NamedMembers(members, open.initialModel(), true));
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "secret",
                open.recipe(),
                open.initialModel(),
                1,
                open.reward(),
                1,
                3,
                3,
                open.phases(),
                0,
                new OwnerData(
                        data.shards(), data.validation(), named, true, false, Optional.empty(), Optional.empty()));
        var create =
                new AccountCommand.Create(new ProjectCommand.Found(owner.identity(), terms), Amount.ZERO, Asset.ATN);
        return await(market.client().submit(owner, account(owner), create))
                .created()
                .get(0);
    }
}
