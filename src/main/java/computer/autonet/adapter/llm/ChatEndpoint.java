package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.support.net.Egress;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A client for one model at an OpenAI-compatible chat completion endpoint. */
public final class ChatEndpoint {
    /** Every server's context is taken to hold this many tokens. */
    private static final int MIN_CONTEXT = 2_048;

    /** Ordinary text has about four bytes a token. */
    private static final int IMPLAUSIBLE_BYTES_PER_TOKEN = 16;

    private static final int PADDING_WORDS = 32;

    /** The factor by which a model that ran out of tokens gets more, once. */
    private static final int REASONING_ROOM = 8;

    /** Fields that some models refuse, such as OpenAI's reasoning models. */
    private static final List<String> OPTIONAL_FIELDS = List.of("max_tokens", "temperature", "seed", "response_format");

    /** A request exactly as it was sent, and its answer. */
    record Exchange(String request, JsonNode answer) {
        /** The request for a transcript, with hashes in place of images. */
        String recorded() {
            return ImageParts.abridged(request);
        }

        /** The answer's text without the model's reasoning; empty if there is none. */
        String content() {
            return answer.at("/choices/0/message/content")
                    .asText("")
                    .replaceFirst("(?s)^.*?</think>\\s*|^\\s*<think>.*", "");
        }

        boolean ranOut() {
            return answer.at("/choices/0/finish_reason").asText().equals("length");
        }

        long promptTokens() {
            return answer.at("/usage/prompt_tokens").asLong();
        }

        /** Whether the answer was cut before it had this many tokens, as happens when the context is full. */
        boolean ranOutBefore(int tokens) {
            return ranOut() && answer.at("/usage/completion_tokens").asLong(tokens) < tokens;
        }

        private boolean isUnfinished(boolean whole) {
            return ranOut() && (whole || content().isBlank());
        }
    }

    private final ChatTransport transport;
    private final String model;
    private final DailyTokens tokens;
    private final Set<String> refusedFields = ConcurrentHashMap.newKeySet();
    private volatile String reportedModel = "";
    private volatile boolean countsTokens;

    /**
     * Without a bound on what it costs.
     *
     * @param base the address before {@code /chat/completions}, such as {@code http://127.0.0.1:8080/v1}
     * @param key what the endpoint wants as a bearer token
     * @param patience how long one answer may take
     */
    public ChatEndpoint(URI base, String model, Optional<String> key, Duration patience) {
        this(base, model, key, patience, new DailyTokens(Long.MAX_VALUE, InstantSource.system()));
    }

    /**
     * Several that have the same model, and what may be spent at them together.
     *
     * @param key what they want as a bearer token
     * @param tokensPerDay for questions and answers
     */
    public static List<ChatEndpoint> all(
            List<URI> bases, String model, Optional<String> key, Duration patience, long tokensPerDay) {
        var tokens = new DailyTokens(tokensPerDay, InstantSource.system());
        return bases.stream()
                .map(base -> new ChatEndpoint(base, model, key, patience, tokens))
                .toList();
    }

    private ChatEndpoint(URI base, String model, Optional<String> key, Duration patience, DailyTokens tokens) {
        this(
                new ChatTransport(base, key, patience, Egress.SYSTEM, InstantSource.system(), Thread::sleep),
                model,
                tokens);
    }

    ChatEndpoint(ChatTransport transport, String model, DailyTokens tokens) {
        this.transport = transport;
        this.model = model;
        this.tokens = tokens;
    }

    /** What an operator should know about the answers so far. */
    List<String> notices() {
        List<String> notices = new ArrayList<>();
        if (!reportedModel.equals(model)) {
            notices.add(transport.name() + " calls its model " + EndpointError.quoted(reportedModel)
                    + "; votes name it '" + model + "'");
        }
        if (!countsTokens) {
            notices.add(
                    transport.name()
                            + " reports no token counts; make sure that it refuses a prompt that is too long instead of cutting it");
        }
        return notices;
    }

    String model() {
        return model;
    }

    /** What always gives the same answer, as far as the endpoint can. */
    ObjectNode request(String instruction, String material, int tokens) {
        ObjectNode body = JSON.createObjectNode();
        body.put("model", model);
        body.putArray("messages")
                .add(message("system", instruction))
                .add(message("user", UntrustedText.defused(material)));
        return body.put("temperature", 0).put("seed", 1).put("max_tokens", tokens);
    }

    /** The same with images between the material and the question. */
    ObjectNode request(String instruction, String material, List<EvidenceImage> images, String question, int tokens) {
        ObjectNode body = request(instruction, material + question, tokens);
        if (!images.isEmpty()) {
            ((ObjectNode) body.at("/messages/1"))
                    .set("content", ImageParts.content(UntrustedText.defused(material), images, question));
        }
        return body;
    }

    private static ObjectNode message(String role, String content) {
        return JSON.createObjectNode().put("role", role).put("content", content);
    }

    /**
     * Asks again with more tokens if a reasoning model uses them up. That answer may be unfinished too.
     *
     * @param whole whether the beginning of an answer is useless
     */
    Exchange askWithRoom(ObjectNode request, boolean whole) {
        Exchange exchange = ask(request);
        return exchange.isUnfinished(whole) ? ask(request.deepCopy().put("max_tokens", room(request))) : exchange;
    }

    /** The tokens that the second attempt allows. */
    static int room(ObjectNode request) {
        return request.path("max_tokens").asInt() * REASONING_ROOM;
    }

    /** Like {@link #askWithRoom}, but an unfinished or empty answer is an error. */
    Exchange askForText(ObjectNode request, boolean whole) {
        Exchange exchange = askWithRoom(request, whole);
        requireText(request, exchange, whole);
        return exchange;
    }

    static void requireText(ObjectNode request, Exchange exchange, boolean whole) {
        if (exchange.isUnfinished(whole)) {
            throw new JudgeException(
                    Reason.OUT_OF_TOKENS,
                    "the model did not finish within " + room(request) + " tokens or its context",
                    "limit its thinking on the server, or use another model");
        }
        if (exchange.content().isBlank()) {
            JsonNode choice = exchange.answer().at("/choices/0");
            String why = choice.at("/message/refusal")
                    .asText(choice.path("finish_reason").asText("no reason"));
            throw new JudgeException(
                    Reason.OTHER_FORM,
                    "the model's answer has no text: " + EndpointError.quoted(why),
                    "use another model");
        }
    }

    /**
     * An answer to the whole prompt (TRIAL-09). Ollama cuts a long prompt without an error. Parties choose how many bytes a token has,
     * so no estimate can show that; but a prompt that was cut does not count more tokens when words are added.
     */
    Exchange ask(ObjectNode request) {
        Exchange exchange = send(request);
        long counted = exchange.promptTokens();
        String messages = request.path("messages").toString();
        int bytes = ImageParts.abridged(messages).getBytes(StandardCharsets.UTF_8).length;
        String question = "/messages/" + (request.path("messages").size() - 1);
        JsonNode content = request.at(question + "/content");
        countsTokens = counted > 0;
        // Images have tokens that no count of bytes shows.
        if (counted > 0
                && (content.isArray() || bytes > Math.min(MIN_CONTEXT, counted * IMPLAUSIBLE_BYTES_PER_TOKEN))) {
            ObjectNode padded = request.deepCopy();
            ObjectNode last = (ObjectNode)
                    padded.at(content.isArray() ? question + "/content/" + (content.size() - 1) : question);
            String field = content.isArray() ? "text" : "content";
            last.put(field, last.path(field).asText() + " end".repeat(PADDING_WORDS));
            if (send(padded).promptTokens() < counted + PADDING_WORDS / 2) {
                throw EndpointError.tooLong(
                        transport.name() + " cut a prompt of " + bytes + " bytes to " + counted + " tokens");
            }
        }
        return exchange;
    }

    /** Ends, because each repetition leaves out one more of the optional fields. */
    private Exchange send(ObjectNode request) {
        ObjectNode adapted = request.deepCopy().remove(refusedFields);
        if (!adapted.has("max_tokens")) {
            adapted.set("max_completion_tokens", request.get("max_tokens"));
        }
        String body = adapted.toString();
        ChatTransport.Response response = post(body);
        if (response.status() == HttpURLConnection.HTTP_OK) {
            JsonNode answer = checked(response.body());
            tokens.spent(body, answer.at("/usage/total_tokens").asLong());
            return new Exchange(body, answer);
        }
        tokens.unspent(body);
        var error = EndpointError.of(response.status(), transport.withoutKey(response.body()));
        refusedFields.add(OPTIONAL_FIELDS.stream()
                .filter(field -> adapted.has(field) && error.rejects(field))
                .findFirst()
                .orElseThrow(() -> error.toException(transport.name(), ImageParts.count(body) > 0)));
        return send(request);
    }

    private ChatTransport.Response post(String body) {
        tokens.reserve(body);
        try {
            return transport.post(body);
        } catch (JudgeException e) {
            if (e.reason() != Reason.TOO_LARGE) {
                tokens.unspent(body);
            }
            throw e;
        }
    }

    private JsonNode checked(String content) {
        JsonNode answer;
        try {
            answer = JSON.readTree(content);
        } catch (JsonProcessingException e) {
            throw new JudgeException(
                    Reason.MALFORMED,
                    "the answer is not valid JSON: " + EndpointError.quoted(transport.withoutKey(content)),
                    "check the endpoint");
        }
        if (!answer.path("choices").path(0).isObject()) {
            throw new JudgeException(
                    Reason.OTHER_FORM, "the answer has no choices", "name an endpoint with OpenAI's chat completions");
        }
        String reported = answer.path("model").asText();
        boolean sameFile = ModelNames.isFile(reported) && (reportedModel.isEmpty() || reportedModel.equals(reported));
        if (!sameFile && !ModelNames.same(model, reported)) {
            throw new JudgeException(
                    Reason.OTHER_MODEL,
                    EndpointError.quoted(reported) + " answered, not '" + model + "'",
                    "serve that model, or give the endpoint's name as --model; an enlisted judge must resign before it changes the name");
        }
        reportedModel = reported;
        return answer;
    }
}
