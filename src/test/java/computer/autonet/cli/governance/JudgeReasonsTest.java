package computer.autonet.cli.governance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.SeatedJudges;
import computer.autonet.cli.SeatedJudges.Altering;
import computer.autonet.cli.SeatedJudges.Fixed;
import computer.autonet.cli.Shell;
import computer.autonet.cli.node.LocalVoteReplayer;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.testkit.ReportedProjects;
import computer.autonet.testkit.TinyJudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands show judges' reasons, and {@code judge show --replay} checks them with a tiny model. */
class JudgeReasonsTest extends AtAShell {
    @BeforeEach
    @Override
    public void open() throws IOException {
        shell = new Shell(temp, List.of("bob"));
    }

    private Shell.Ran run(String line, String... more) {
        return shell.run(
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    }

    private JsonNode json(String line, String... more) {
        Shell.Ran ran =
                run(line, Stream.concat(Stream.of(more), Stream.of("--json")).toArray(String[]::new));
        assertThat(ran.exit()).as(ran.err()).isZero();
        return ran.json();
    }

    private String court(String flags) {
        return json("court create --as alice --name fair --evidence=1m --vote=1m --appeal=1m " + flags)
                .get("court")
                .asText();
    }

    private Path rejectingModel() throws IOException {
        return TinyJudge.rejecting(Files.createDirectory(temp.resolve("model")));
    }

    private static Judge withTranscript(Judge honest, UnaryOperator<JudgeTranscript> change) {
        return new Altering(
                honest,
                real -> new Judgement(
                        real.choice(),
                        real.prompt(),
                        change.apply(JudgeTranscript.parse(real.transcript()).orElseThrow())
                                .encode()));
    }

    private static JsonNode replayed(JsonNode report, int judge) {
        return StreamSupport.stream(report.get("replayed").spliterator(), false)
                .filter(row -> row.get("judge")
                        .asText()
                        .equals(SeatedJudges.key(judge).identity().toString()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void trial20AReplayNamesAnAlteredVoteReasonOrPromptAsGroundsForAppeal() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel model = TinyJudge.open(folder)) {
            Judge honest = model.judge();
            String court = court("--seats 5 --judge " + honest.model());
            var judges = new SeatedJudges(
                    this,
                    court,
                    honest,
                    new Altering(honest, real -> new Judgement(1, real.prompt(), real.transcript())),
                    withTranscript(
                            honest,
                            real -> new JudgeTranscript("It is fine.", "", List.of(), real.asked(), real.answered())),
                    new Altering(honest, real -> new Judgement(real.choice(), Hash.digest("x"), real.transcript())),
                    new Altering(honest, real -> new Judgement(0, real.prompt(), JudgeNote.encode("no memory"))));
            json("judge ask Harmless? --as alice --court " + court);
            String trial = judges.runUntil(Stage.RULED);

            Shell.Ran ran = run("judge show --replay --json --model", folder.toString(), trial);

            JsonNode report = ran.json();
            assertThat(ran.exit()).isEqualTo(1);
            assertThat(report.get("replay").asText()).isEqualTo("1 confirmed, 3 false, 1 abstained, 0 not replayed");
            assertThat(replayed(report, 0).get("result").asText()).isEqualTo("confirmed");
            assertThat(Stream.of(1, 2, 3)
                            .map(judge ->
                                    replayed(report, judge).get("differsIn").asText()))
                    .containsExactly("vote", "reason", "prompt");
            assertThat(replayed(report, 1).get("modelVote").asText()).isEqualTo("no");
            assertThat(replayed(report, 2).get("modelReason").asText()).isEqualTo(TinyJudge.OBJECTION);
            assertThat(report.get("groundsForAppeal").asText())
                    .contains(SeatedJudges.key(1).identity().brief(), "appeal until")
                    .doesNotContain(SeatedJudges.key(0).identity().brief());
            assertThat(report.get("limits").asText()).contains("try wordings until the judge agrees");
            String appeal = report.get("appeal").asText();
            assertThat(json(appeal.substring(appeal.indexOf("jury appeal")).replace("NAME", "alice"))
                            .get("jurors")
                            .asInt())
                    .isEqualTo(1);
        }
    }

    @Test
    void trial20AReplayFindsTheQuantizationOfAJudgeByItsEnlistment() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel usual = TinyJudge.open(folder);
                LocalModel small = TinyJudge.open(folder, Quantization.INT4)) {
            assertThat(small.enlistment().weights())
                    .isEqualTo(usual.enlistment().weights());
            assertThat(small.enlistment()).isNotEqualTo(usual.enlistment());
            Judge honest = small.judge();
            String court = court("--judge " + honest.model());
            var liar = new Altering(honest, real -> new Judgement(1, real.prompt(), real.transcript()));
            var judges = new SeatedJudges(this, court, honest, honest, liar);
            json("judge ask Harmless? --as alice --court " + court);

            Shell.Ran ran = run("judge show --replay --json --model", folder.toString(), judges.runUntil(Stage.RULED));

            assertThat(ran.json().get("replay").asText())
                    .isEqualTo("2 confirmed, 1 false, 0 abstained, 0 not replayed");
        }
    }

    @Test
    void trial20AMachineThatFitsOnlyFourBitsKeepsTheVotesThatItHasReplayed() throws IOException {
        Path folder = rejectingModel();
        var replayer = new LocalVoteReplayer((name, quantization, threads, progress) -> {
            if (quantization == Quantization.INT8) {
                throw new TrainingException(TrainingException.Reason.ENGINE_UNAVAILABLE, "too large", "add memory");
            }
            return TinyJudge.open(folder, quantization);
        });
        var gateway = new NodeGateway(
                shell.network, SystemMaterializer.get(shell.system).materializer());
        try (LocalModel usual = TinyJudge.open(folder);
                LocalModel small = TinyJudge.open(folder, Quantization.INT4);
                var session = new Session(gateway, Shell.NOWHERE, Duration.ofMinutes(1), () -> {})) {
            String stranger = ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                    .name();
            String court = court("--models 2");
            var judges =
                    new SeatedJudges(this, court, small.judge(), usual.judge(), Fixed.reasoned(stranger, 2, "No."));
            json("judge ask Harmless? --as alice --court " + court);
            ProcessId id = ProcessId.parse(judges.runUntil(Stage.RULED));
            var trial = (TrialState.Opened) shell.network.state(id);
            var reasons = new JudgeReasons(session);
            var report = new Report();

            replayer.replay(
                    new VoteReplayer.Request(reasons, id, trial, reasons.of(id, trial), Optional.of("model")),
                    report,
                    note -> {});

            JsonNode result = JsonMappers.JSON.readTree(report.json());
            assertThat(replayed(result, 0).get("result").asText()).isEqualTo("confirmed");
            assertThat(replayed(result, 1).get("note").asText()).contains("cannot be run", "too large");
            assertThat(replayed(result, 2).get("note").asText()).contains("another model");
        }
    }

    @Test
    void peopleOverruleJudgesWhoseReasonsAProposalShowsAndTheAssistantCites() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel model = TinyJudge.open(folder)) {
            String court = court("--judge " + model.judge().model());
            var judges = new SeatedJudges(this, court, model.judge(), model.judge(), model.judge());
            String dao = json("dao create --as alice --name club --charter council --member alice --set judges="
                            + court)
                    .get("dao")
                    .asText();
            JsonNode created = json("proposal create --as alice --title Logo " + dao);
            String proposal = created.get("proposal").asText();
            assertThat(created.get("next").asText()).contains("proposal refer");
            json("proposal refer --as alice " + proposal);
            String trial = judges.runUntil(Stage.RULED);

            assertThat(run("proposal show", proposal).out())
                    .contains(TinyJudge.OBJECTION, "violates the constitution, which is not final", "jury appeal");
            JsonNode running = json("proposal show " + proposal);
            assertThat(running.get("trial").asText()).isEqualTo(trial);
            assertThat(running.fieldNames())
                    .toIterable()
                    .contains("reviewSoFar")
                    .doesNotContain("review", "reviewTrial");
            assertThat(json("judge show --replay --model", folder.toString(), trial)
                            .get("replay")
                            .asText())
                    .startsWith("3 confirmed, 0 false");
            shell.written = material -> "A judge says that it harms people [J1].";
            assertThat(json("proposal ask --endpoint http://127.0.0.1:9/v1 --model small", proposal, "Why not?")
                            .at("/sources/0/text")
                            .asText())
                    .isEqualTo("A judge voted 'no': " + TinyJudge.OBJECTION);

            json("jury appeal --as alice " + trial);
            json("jury vote --as bob " + trial + " yes");
            json("jury reveal --as bob " + trial);
            JsonNode overruled = json("proposal show " + proposal);
            assertThat(overruled.get("review").asText()).startsWith("on appeal, jurors found it consistent");
            assertThat(overruled.findValuesAsText("reason")).hasSize(3).containsOnly(TinyJudge.OBJECTION);
            assertThat(overruled.has("appeal")).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"no, 'on appeal, jurors'", "'', judges"})
    void aRejectedProposalNamesWhoRejectedIt(String jurorsVote, String who) {
        String model = ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                .name();
        String court = court("--judge " + model);
        Judge judge = Fixed.reasoned(model, jurorsVote.isEmpty() ? 2 : 1, "A reason.");
        var judges = new SeatedJudges(this, court, judge, judge, judge);
        String dao = json("dao create --as alice --name club --charter council --member alice --set judges=" + court)
                .get("dao")
                .asText();
        String proposal = json("proposal create --as alice --title Logo " + dao)
                .get("proposal")
                .asText();
        json("proposal refer --as alice " + proposal);
        String trial = judges.runUntil(Stage.RULED);
        json("jury appeal --as alice " + trial);
        if (!jurorsVote.isEmpty()) {
            json("jury vote --as bob " + trial, jurorsVote);
            json("jury reveal --as bob " + trial);
        }
        judges.runUntil(Stage.OVER);

        String finding = who + " found that it violates the constitution";
        assertThat(json("proposal show " + proposal).get("stage").asText()).isEqualTo("rejected: " + finding);
        assertThat(run("proposal execute " + proposal).err()).contains(finding);
    }

    @Test
    void aCourtShowsTheGuardiansWhereTheyServeAsItsJurors() {
        String single = court("--judge "
                + ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                        .name());
        String other = court("--models 2");

        assertThat(run("court show " + single).out()).containsPattern("named jurors +the guardians");
        assertThat(json("court show " + single).get("namedJurors").toString()).isEqualTo("[]");
        assertThat(run("court show " + other).out()).doesNotContain("guardians");

        json("law propose --as alice --title Judges --court " + other);
        json("law judge --as bob --support yes 1");
        assertThat(run("court show " + other).out()).containsPattern("named jurors +the guardians");
    }

    @Test
    void aProjectShowsReasonsAsTextAndOldTranscriptsWithoutOne() {
        String court = court("--models 2");
        var judges = new SeatedJudges(
                this,
                court,
                Fixed.reasoned("new", 1, "Fine" + Character.toString(0x202e) + "."),
                new Fixed("old", 1, "{\"asked\":\"{}\",\"answered\":{}}".getBytes(UTF_8)),
                new Fixed("noting", 0, JudgeNote.encode("\u001b[2Jgone\nruling  no")));
        json("law propose --as alice --title Judges --court " + court);
        json("law judge --as bob --support yes 1");
        String project = project();
        json("judge review Digits --as alice --project " + project);
        String trial = judges.runUntil(Stage.OVER);

        for (String command : List.of("project show " + project, "jury show " + trial, "judge show " + trial)) {
            assertThat(run(command).out())
                    .as(command)
                    .contains("Fine\\u202e.", "\\u001b[2Jgone\\nruling", "its transcript holds only the vote")
                    .doesNotContain("\u001b", Character.toString(0x202e));
            assertThat(json(command).get("reasons").findValuesAsText("reason")).hasSize(2);
        }
        Shell.Ran replay = run("judge show --replay " + trial);
        assertThat(replay.exit()).isEqualTo(1);
        assertThat(replay.out()).contains("0 false", "3 not replayed", "asked an endpoint");
    }

    @Test
    void aReportShowsItsReasonsAndAStrangersClaimAboutTheProjectDoesNot() {
        String model = ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                .name();
        String court = court("--judge " + model);
        Judge dismissing = Fixed.reasoned(model, 1, "The report names no harm.");
        var judges = new SeatedJudges(this, court, dismissing, dismissing, dismissing);
        json("law propose --as alice --title Judges --court " + court);
        json("law judge --as bob --support yes 1");
        ProcessId project = ProcessId.parse(project());
        json("judge ask --as bob", "report of " + project.brief());
        judges.runUntil(Stage.OVER);
        assertThat(json("project show " + project).has("reasons")).isFalse();
        assertThat(run("jury open --as alice --work-by bob --sum 5 " + court).err())
                .contains("a single model hears only public questions");

        ReportedProjects.file(
                judges.client(), Ed25519Key.ofSeed(Hash.digest("bob").toArray()), project);
        String trial = judges.runUntil(Stage.RULED);

        JsonNode shown = json("project show " + project);
        assertThat(shown.at("/judged/0/subject").asText()).startsWith("report");
        assertThat(shown.get("reasons").findValuesAsText("trial")).containsExactly(trial, trial, trial);
        assertThat(shown.findValuesAsText("reason")).containsOnly("The report names no harm.");
    }

    @Test
    @Tag("faults")
    void withoutTheModelOrTheEvidenceNoVoteIsCalledFalse() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel model = TinyJudge.open(folder)) {
            String court = court("--models 2");
            var judges = new SeatedJudges(this, court, model.judge(), model.judge(), Fixed.reasoned("other", 2, "No."));
            json("judge ask Delivered? --as alice --court " + court);
            Path receipt = Files.writeString(temp.resolve("receipt.txt"), "Signed on Monday.");
            json("jury evidence --as alice --file", receipt.toString(), judges.newestTrial(), "The receipt");
            String trial = judges.runUntil(Stage.RULED);
            assertThat(json("judge show --replay --model", folder.toString(), trial)
                            .get("replay")
                            .asText())
                    .isEqualTo("2 confirmed, 0 false, 0 abstained, 1 not replayed");

            assertUnchecked(run("judge show --replay " + trial), "give the name or folder with --model");
            Path other = TinyJudge.random(Files.createDirectory(temp.resolve("other")), 4_096);
            assertUnchecked(run("judge show --replay --model", other.toString(), trial), "another model");
            Shell.Ran missing =
                    run("judge show --replay --model", temp.resolve("absent").toString(), trial);
            assertThat(missing.exit()).isNotZero();
            assertThat(missing.err()).contains("absent").doesNotContain("Exception");

            shell.network.forget(
                    Hash.ofHex(json("jury show " + trial).at("/evidence/0/blob").asText()));
            assertUnchecked(
                    run("judge show --replay --model", folder.toString(), trial),
                    "a file in evidence cannot be read here");
        }
    }

    private static void assertUnchecked(Shell.Ran ran, String why) {
        assertThat(ran.out()).contains("0 confirmed, 0 false", why).doesNotContain("grounds for appeal");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Test
    @Tag("faults")
    void aReplayFindsTheModelThatAnotherJudgeNames(@TempDir(factory = InTarget.class) Path named) throws IOException {
        try (LocalModel model = TinyJudge.open(TinyJudge.rejecting(named))) {
            String court = court("--judge " + model.judge().model());
            Function<String, Judge> naming = source -> withTranscript(
                    model.judge(),
                    real -> new JudgeTranscript(real.reason(), source, List.of(), real.asked(), real.answered()));
            var judges = new SeatedJudges(
                    this,
                    court,
                    naming.apply("src/test"),
                    naming.apply("target/" + named.getFileName()),
                    model.judge());
            json("judge ask Harmless? --as alice --court " + court);

            assertThat(json("judge show --replay " + judges.runUntil(Stage.OVER))
                            .get("replay")
                            .asText())
                    .startsWith("3 confirmed");
        }
    }

    @Test
    void aReplayNamesTheFlagForAModelThatIsNotOnTheMachine() {
        String model = ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                .name();
        String court = court("--judge " + model);
        // The Hub has no names with two hyphens, so not even a faulty replay asks it.
        Judge naming =
                new Fixed(model, 1, new JudgeTranscript("Fine.", "no--body/judge", List.of(), "{}", "{}").encode());
        var judges = new SeatedJudges(this, court, naming, naming, naming);
        json("judge ask Harmless? --as alice --court " + court);

        assertUnchecked(
                run("judge show --replay --json " + judges.runUntil(Stage.RULED)),
                "not on this machine; the judges name no--body/judge. Give --model");
    }

    @Test
    @Tag("faults")
    void votesThatLeftOutAFileDoNotPassAReplay() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel model = TinyJudge.open(folder)) {
            String court = court("--models 2");
            var judges = new SeatedJudges(this, court, model.judge(), model.judge(), Fixed.reasoned("other", 2, "No."));
            json("judge ask Delivered? --as alice --court " + court);
            Path receipt = Files.writeString(temp.resolve("receipt.txt"), "Signed on Monday.");
            String trial = judges.newestTrial();
            json("jury evidence --as alice --file", receipt.toString(), trial, "The receipt");
            shell.network.forget(
                    Hash.ofHex(json("jury show " + trial).at("/evidence/0/blob").asText()));
            judges.runUntil(Stage.SEALING);
            shell.network.pass(40_000);
            judges.client().forgetClock();
            judges.runUntil(Stage.RULED);
            judges.client()
                    .putBlob(SeatedJudges.key(0), Files.readAllBytes(receipt))
                    .toCompletableFuture()
                    .join();

            Shell.Ran ran = run("judge show --replay --json --model", folder.toString(), trial);

            assertThat(ran.json().get("replay").asText())
                    .isEqualTo("0 confirmed, 0 false, 0 abstained, 1 not replayed, 2 confirmed without files");
            assertThat(ran.exit()).isEqualTo(1);
        }
    }

    /** The relative path of such a folder has the form of a Hugging Face name, so no test needs a download. */
    static final class InTarget implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("target"), "judge");
        }
    }

    @Test
    @Tag("faults")
    void onlyAReaderSeesAndReplaysThePrivateReasons() throws IOException {
        Path folder = rejectingModel();
        try (LocalModel model = TinyJudge.open(folder)) {
            String court = court("--models 2");
            var judges = new SeatedJudges(this, court, model.judge(), model.judge(), Fixed.reasoned("other", 2, "No."));
            json("key register --as bob --use encryption");
            json("jury open --as alice --question Done? --ruling yes=bob --ruling no= --private " + court);
            json("jury evidence --as alice " + judges.newestTrial() + " Secret");
            json("jury disclose --as alice " + judges.runUntil(Stage.SEALING));
            String trial = judges.runUntil(Stage.RULED);

            assertThat(run("judge show " + trial).out())
                    .contains("is encrypted")
                    .doesNotContain(TinyJudge.OBJECTION);
            assertThat(run("judge show --replay " + trial).err()).startsWith("KEY_MISSING");
            JsonNode opened = json("judge show --open-as bob --replay --model", folder.toString(), trial);
            assertThat(opened.findValuesAsText("reason")).contains(TinyJudge.OBJECTION);
            assertThat(opened.get("replay").asText()).startsWith("2 confirmed, 0 false");
        }
    }
}
