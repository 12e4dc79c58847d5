package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.base.Hash;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeTranscript;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private HttpServer server;
    private ChatJudge judge;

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
            changeAnswer.accept(request, answer);
            byte[] body = JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.setExecutor(threads);
        server.start();
        judge = new ChatJudge(List.of(endpoint()), notices::add);
    }

    private ChatEndpoint endpoint() {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v1");
        return new ChatEndpoint(url, "small", Optional.empty(), Duration.ofMinutes(1));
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
        assertThat(asked.get(0)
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
    void trial18EvidenceThatDistractsTheModelGivesTheVoteZero() {
        onCase = "2";

        assertThat(judge.judge(BRIEF).choice()).isZero();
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
        ChatEndpoint endpoint = endpoint();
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
    void trial10ALateReasonEndsThatCaseAloneBeforeTheVoteIsDue() {
        onCase = "{\"reason\": \"He says so.\", \"ruling\": \"Bob\"}";
        neverAnswered = request -> true;

        assertThatThrownBy(() -> judge.judge(BRIEF, List.of(), Duration.ofMillis(600)))
                .hasMessageStartingWith("TOO_SLOW");

        neverAnswered = request -> false;
        assertThat(judge.judge(BRIEF, List.of(), Duration.ofMinutes(1)).choice())
                .isEqualTo(2);
    }

    @Test
    void trial11AnEndpointThatGivesNoReasonFailsTheTestQuestion() {
        onTrialQuestion = "1";

        assertThatThrownBy(judge::check).hasMessageContainingAll("OTHER_FORM", "a reason and a ruling");
    }

    private boolean givesReason(Brief brief) {
        Judgement judgement = judge.judge(brief);
        assertThat(judgement.choice()).isEqualTo(2);
        return JudgeTranscript.parse(judgement.transcript()).isPresent();
    }

    @Test
    void aClaimantCannotNameARulingLikeAnotherOrLikeAnAbstention() {
        onCase = "{\"reason\": \"So.\", \"ruling\": \"2. UNSURE\"}";

        assertThat(judge.judge(new Brief("Who?", "", List.of(), List.of("UNSURE", "UNSURE")))
                        .choice())
                .isEqualTo(2);
    }
}
