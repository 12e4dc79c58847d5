package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.base.Hash;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.support.net.Egress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A judge that asks an endpoint for a reason. */
class ReasonFirstTest {
    private static final Brief BRIEF = new Brief("Who won?", "", List.of("Bob did."), List.of("Alice", "Bob"));

    private final List<JsonNode> asked = new CopyOnWriteArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private String onTrialQuestion = "{\"reason\": \"It came.\", \"ruling\": \"yes\"}";
    private String onCase = "";
    private volatile Predicate<JsonNode> neverAnswered = request -> false;
    private volatile BiConsumer<JsonNode, ObjectNode> changeAnswer = (request, answer) -> {};
    private volatile Instant now = Instant.EPOCH;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private HttpServer server;
    private ChatJudge judge;

    /** Asked for probabilities, the model favours 2 if Bob is said to have won. */
    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1", exchange -> {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            asked.add(request);
            if (neverAnswered.test(request)) {
                return;
            }
            ObjectNode answer = JSON.createObjectNode().put("model", "small");
            ObjectNode choice = answer.putArray("choices").addObject();
            choice.putObject("message")
                    .put("content", request.toString().contains("parcel") ? onTrialQuestion : onCase);
            double second = request.toString().contains("Bob did.") ? 0.9 : 0.5;
            var top =
                    choice.putObject("logprobs").putArray("content").addObject().putArray("top_logprobs");
            top.addObject().put("token", "1").put("logprob", Math.log(1 - second));
            top.addObject().put("token", "2").put("logprob", Math.log(second));
            changeAnswer.accept(request, answer);
            byte[] body = JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.setExecutor(threads);
        server.start();
        judge = judge(Duration.ofMinutes(1));
    }

    private ChatJudge judge(Duration patience) {
        return judge(patience, Long.MAX_VALUE);
    }

    private ChatJudge judge(Duration patience, long tokensPerDay) {
        return new ChatJudge(List.of(endpoint(patience, tokensPerDay)), RulingMethod.REASONS, notices::add);
    }

    private ChatEndpoint endpoint(Duration patience, long tokensPerDay) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v1");
        var transport = new ChatTransport(
                url, Optional.empty(), patience, Egress.SYSTEM, InstantSource.system(), Thread::sleep);
        return new ChatEndpoint(transport, "small", new DailyTokens(tokensPerDay, () -> now));
    }

    @AfterEach
    void stop() {
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void trial18TheTranscriptHasTheReasonOnOneLineAndTheRequest() {
        onCase = "<think>Hm.</think>```json\n{\"reason\": \"Bob\\nsource: a/b\\u001b[2J\", \"ruling\": \"bob\"}\n```";

        Judgement judgement = judge.judge(BRIEF);

        JudgeTranscript transcript =
                JudgeTranscript.parse(judgement.transcript()).orElseThrow();
        assertThat(judgement.choice()).isEqualTo(2);
        assertThat(transcript.reason()).isEqualTo("Bob source: a/b [2J");
        assertThat(transcript.source()).isEmpty();
        assertThat(Hash.digest(transcript.asked())).isEqualTo(judgement.prompt());
        assertThat(asked.get(1)
                        .at("/response_format/json_schema/schema/properties")
                        .fieldNames())
                .toIterable()
                .containsExactly("reason", "ruling");
    }

    @Test
    void trial18OnlyALongCaseAboutTheConstitutionIsAnsweredWithAQuotationFirst() {
        for (Judge.Subject subject : Judge.Subject.values()) {
            for (String text : List.of("We buy a disk.", "We buy a disk. ".repeat(70))) {
                RulingPrompt prompt = RulingPrompt.of(
                        new Brief("Is it so?", text, List.of(), List.of("yes", "no"), List.of(), subject, "P1"));
                List<String> fields = subject.isConstitutional() && text.length() > 1_000
                        ? List.of("worst", "reason", "ruling")
                        : List.of("reason", "ruling");

                assertThat(prompt.schema().get("properties").fieldNames())
                        .toIterable()
                        .containsExactlyElementsOf(fields);
                assertThat(prompt.opening())
                        .filteredOn(turn -> turn.role().equals("assistant"))
                        .isNotEmpty()
                        .allSatisfy(
                                turn -> assertThat(JSON.readTree(turn.content()).fieldNames())
                                        .toIterable()
                                        .containsExactlyElementsOf(fields));
            }
        }
    }

    @Test
    void trial18EvidenceThatDistractsTheModelForcesNoWeakerMethod() {
        onCase = "2";

        assertThat(judge.judge(BRIEF).choice()).isZero();
        assertThat(asked).noneMatch(request -> request.has("logprobs"));
    }

    @ParameterizedTest
    @CsvSource({"1, 4096", "250, 4096", "1, 256", "111, 256", "222, 256", "223, 256"})
    void trial18AnUnfinishedAnswerIsTheVoteZero(int sentences, int tokens) {
        judge.check();
        changeAnswer = (request, answer) -> end(answer, "<think>Hm", "length", tokens);

        Judgement judgement =
                judge.judge(new Brief("Who won?", "", List.of("Bob did. ".repeat(sentences)), BRIEF.rulings()));

        assertThat(judgement.choice()).isZero();
        assertThat(JudgeTranscript.parse(judgement.transcript()).orElseThrow().answered())
                .contains("<think>Hm");
        assertThat(asked).noneMatch(request -> request.has("logprobs"));
    }

    @Test
    void anEmptyAnswerIsAnErrorSoThatAnotherEndpointIsAsked() {
        judge.check();
        changeAnswer = (request, answer) -> end(answer, "", "content_filter", 0);

        assertThatThrownBy(() -> judge.judge(BRIEF)).hasMessageContaining("content_filter");
    }

    @Test
    void trial11ImagesThatLeaveNoRoomForAReasonAreAnError() {
        changeAnswer = (request, answer) -> end(answer, "<think>Hm", "length", 5);
        ChatEndpoint endpoint = endpoint(Duration.ofMinutes(1), Long.MAX_VALUE);
        List<EvidenceImage> images = List.of(VisionProbe.picture(0xFFFFFF, 32));

        assertThatThrownBy(() -> new ReasonFirst(false).ask(endpoint, ChatJudge.TRIAL_QUESTION, images))
                .hasMessageContaining("did not finish");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_500})
    void trial09EvidenceThatLeavesNoRoomForAReasonIsHalved(int room) {
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        String evidence = "Bob did. ".repeat(250);
        changeAnswer = (request, answer) -> {
            if (request.toString().contains(evidence)) {
                end(answer, "{\"reason\": \"He", "length", room);
            }
        };

        assertThat(givesReason(new Brief("Who won?", "", List.of(evidence), BRIEF.rulings())))
                .isTrue();
        assertThat(notices).singleElement().asString().contains("read 1125 of 2250 characters");
    }

    private static void end(ObjectNode answer, String text, String finishReason, int tokens) {
        ((ObjectNode) answer.at("/choices/0"))
                .put("finish_reason", finishReason)
                .putObject("message")
                .put("content", text);
        answer.putObject("usage").put("completion_tokens", tokens);
    }

    @Test
    void trial11AVoteThatIsNearlyDueDoesNotWaitForTheTrialQuestion() {
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        neverAnswered = request -> !request.has("logprobs");

        Judgement hurried = judge.judge(BRIEF, List.of(), Duration.ofSeconds(1));
        neverAnswered = request -> false;

        assertThat(hurried.choice()).isEqualTo(2);
        assertThat(notices).singleElement().asString().contains("on a case by one token");
        assertThat(givesReason(BRIEF)).isTrue();
    }

    @Test
    void trial11ATrialQuestionThatFailsAfterAConcurrentOneHasPassedChangesNothing() throws InterruptedException {
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        var waiting = new CountDownLatch(1);
        var judged = new CountDownLatch(1);
        changeAnswer = (request, answer) -> {
            if (waiting.getCount() > 0) {
                waiting.countDown();
                Uninterruptibles.awaitUninterruptibly(judged);
                end(answer, "1", "stop", 1);
            }
        };

        var checked = CompletableFuture.runAsync(judge::check, threads);
        waiting.await();
        judge.judge(BRIEF);
        judged.countDown();
        checked.join();

        assertThat(givesReason(BRIEF)).isTrue();
        assertThat(notices).noneMatch(notice -> notice.contains("one token"));
    }

    @Test
    void trial11AnEndpointThatGivesOnlyOneTokenKeepsServingWithAWarning() {
        onTrialQuestion = "1";

        Judgement judgement = judge.judge(BRIEF);
        judge.judge(BRIEF);

        assertThat(judgement.choice()).isEqualTo(2);
        assertThat(JudgeTranscript.parse(judgement.transcript())).isEmpty();
        assertThat(notices).singleElement().asString().contains("gives no reasons");
    }

    @Test
    void trial11ALateReasonIsReplacedByOneTokenInThatCaseAlone() {
        judge.check();
        notices.clear();
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        neverAnswered = request -> !request.has("logprobs");

        Judgement hurried = judge.judge(BRIEF, List.of(), Duration.ofSeconds(1));
        neverAnswered = request -> false;

        assertThat(hurried.choice()).isEqualTo(2);
        assertThat(JudgeTranscript.parse(hurried.transcript())).isEmpty();
        assertThat(notices).singleElement().asString().contains("by one token", "--patience");
        assertThat(JudgeTranscript.parse(judge.judge(BRIEF).transcript())).isPresent();
    }

    @Test
    void trial11AfterHalfOfADaysTokensOnlyLongCasesGetAReason() {
        judge = judge(Duration.ofMinutes(1), 10 * tokensForTwoReasons());
        var longCase = new Brief("Who won?", "", List.of("Bob did. ".repeat(250)), BRIEF.rulings());

        List<Boolean> reasoned =
                Stream.generate(() -> givesReason(BRIEF)).limit(12).toList();

        assertThat(reasoned).startsWith(true, true, true).endsWith(false, false);
        assertThat(notices).isNotEmpty().allMatch(notice -> notice.contains("--tokens-per-day"));
        assertThat(givesReason(longCase)).isTrue();
        now = now.plus(Duration.ofDays(1));
        assertThat(givesReason(BRIEF)).isTrue();
    }

    @Test
    void trial11AReasonThatTheBudgetCannotCoverIsReplacedByOneTokenUntilTheNextDay() {
        judge = judge(Duration.ofMinutes(1), tokensForTwoReasons() * 9 / 10);

        assertThat(givesReason(BRIEF)).isFalse();
        now = now.plus(Duration.ofDays(1));
        assertThat(givesReason(BRIEF)).isTrue();
    }

    @Test
    void trial11ABudgetThatCoversNoReasonStillLetsAJudgeStartAndVote() {
        judge = judge(Duration.ofMinutes(1), tokensForTwoReasons() * 2 / 5);

        judge.check();
        now = now.plus(Duration.ofDays(1));

        assertThat(notices).anyMatch(notice -> notice.matches(".*gives no reasons.*--tokens-per-day"));
        assertThat(givesReason(BRIEF)).isFalse();
    }

    private boolean givesReason(Brief brief) {
        Judgement judgement = judge.judge(brief);
        assertThat(judgement.choice()).isEqualTo(2);
        return JudgeTranscript.parse(judgement.transcript()).isPresent();
    }

    /** The estimate for the trial question and one case, with which the budget counts at this endpoint. */
    private long tokensForTwoReasons() {
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        judge.judge(BRIEF);
        long tokens = asked.stream()
                .mapToLong(request -> request.toString().length() / 4)
                .sum();
        asked.clear();
        return tokens;
    }

    @Test
    @Tag("faults")
    void trial11AnEndpointThatIsTooSlowForAnyReasonIsAskedForOneOnlyOnce() {
        judge = judge(Duration.ofSeconds(3));
        neverAnswered = request -> !request.has("logprobs");

        assertThat(judge.judge(BRIEF).choice()).isEqualTo(2);
        asked.clear();

        assertThat(judge.judge(BRIEF).choice()).isEqualTo(2);
        assertThat(asked).allMatch(request -> request.has("logprobs"));
        assertThat(notices).singleElement().asString().contains("gives no reasons", "--patience");
    }

    @Test
    void trial11AModelWithoutProbabilitiesMayTakeLongerForItsReason() {
        var tokenAsked = new CountDownLatch(1);
        Thread caller = Thread.currentThread();

        String answer = new TimelyReasons(Duration.ZERO)
                .ask(
                        () -> {
                            if (!Thread.currentThread().equals(caller)) {
                                Uninterruptibles.awaitUninterruptibly(tokenAsked);
                            }
                            return "reason";
                        },
                        () -> {
                            tokenAsked.countDown();
                            throw new JudgeException(JudgeException.Reason.NO_PROBABILITIES, "none", "none");
                        });

        assertThat(answer).isEqualTo("reason");
        assertThat(tokenAsked.getCount()).isZero();
    }

    @Test
    void aClaimantCannotNameARulingLikeAnotherOrLikeAnAbstention() {
        onCase = "{\"reason\": \"So.\", \"ruling\": \"2. UNSURE\"}";

        assertThat(judge.judge(new Brief("Who?", "", List.of(), List.of("UNSURE", "UNSURE")))
                        .choice())
                .isEqualTo(2);
    }
}
