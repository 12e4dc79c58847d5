package computer.autonet.adapter.llm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** A client for one model at an OpenAI-compatible chat completion endpoint. */
public final class ChatEndpoint {
    static final int MAX_ANSWER = 1 << 20;

    private static final int ATTEMPTS = 3;
    private static final int OVERLOADED = 429;
    private static final int FAULT = 500;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Characters that people do not see, so that nobody can tell a model what others cannot read. */
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cf}\\p{Zl}\\p{Zp}]");

    /**
     * How marks begin that tell messages apart, such as {@code <|im_end|>}, {@code </s>} and {@code [INST]}. Many endpoints read
     * them within a message, too, where they would end it.
     */
    private static final Pattern MARK = Pattern.compile("([<\\[])(?=[/|\uFF5C_\\p{L}])");

    private final HttpClient http;
    private final URI address;
    private final String model;
    private final Optional<String> key;
    private final Duration patience;
    private final DailyTokens tokens;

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
        this.http =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();
        this.address = URI.create(base.toString().replaceFirst("/$", "") + "/chat/completions");
        this.model = model;
        this.key = key;
        this.patience = patience;
        this.tokens = tokens;
    }

    String model() {
        return model;
    }

    /** What always gives the same answer, as far as the endpoint can. */
    ObjectNode request(String instruction, String material, int tokens) {
        ObjectNode body = JSON.createObjectNode();
        body.put("model", model);
        body.putArray("messages").add(message("system", instruction)).add(message("user", harmless(material)));
        return body.put("temperature", 0).put("seed", 1).put("max_tokens", tokens);
    }

    private static String harmless(String material) {
        return MARK.matcher(UNSEEN.matcher(material).replaceAll("")).replaceAll("$1 ");
    }

    private static ObjectNode message(String role, String content) {
        return JSON.createObjectNode().put("role", role).put("content", content);
    }

    /** The answer to a request; sent again with the same id where the endpoint did not take it. */
    JsonNode ask(String body) {
        tokens.reserve(body);
        var request = HttpRequest.newBuilder(address)
                .timeout(patience)
                .header("Content-Type", "application/json")
                .header("X-Request-Id", Hash.digest(body).toHex())
                .POST(HttpRequest.BodyPublishers.ofString(body));
        key.ifPresent(token -> request.header("Authorization", "Bearer " + token));
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
                byte[] content = read(response);
                int status = response.statusCode();
                if (status == HttpURLConnection.HTTP_OK) {
                    JsonNode answer = checked(content);
                    tokens.spent(body, answer.at("/usage/total_tokens").asLong());
                    return answer;
                }
                if (attempt == ATTEMPTS || status < FAULT && status != OVERLOADED) {
                    tokens.unspent(body);
                    throw new JudgeException(
                            Reason.REFUSED, address + " answers with status " + status, "check its address and key");
                }
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    tokens.unspent(body);
                    throw new JudgeException(
                            Reason.UNREACHABLE, address + " does not answer (" + e + ")", "start it, or wait longer");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JudgeException(Reason.UNREACHABLE, "the question was given up", "ask again");
            }
        }
    }

    /** The request's own time limit ends with the answer's first bytes. */
    private byte[] read(HttpResponse<InputStream> response) throws IOException, InterruptedException {
        try (InputStream body = response.body()) {
            byte[] content = CompletableFuture.supplyAsync(() -> upToTheLimit(body))
                    .get(patience.toMillis(), TimeUnit.MILLISECONDS);
            if (content.length > MAX_ANSWER) {
                throw new JudgeException(
                        Reason.TOO_LARGE, "the answer has more than " + MAX_ANSWER + " bytes", "use another endpoint");
            }
            return content;
        } catch (TimeoutException e) {
            throw new IOException("half of an answer in " + patience.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private static byte[] upToTheLimit(InputStream body) {
        try {
            return body.readNBytes(MAX_ANSWER + 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonNode checked(byte[] content) {
        JsonNode answer;
        try {
            answer = JSON.readTree(content);
        } catch (JsonProcessingException e) {
            throw new JudgeException(
                    Reason.MALFORMED, "the answer is no JSON: " + e.getOriginalMessage(), "check the endpoint");
        } catch (IOException e) {
            throw new IllegalStateException("bytes are read without I/O", e);
        }
        if (!answer.path("choices").path(0).isObject()) {
            throw new JudgeException(
                    Reason.OTHER_FORM, "the answer has no choices", "name an endpoint with OpenAI's chat completions");
        }
        if (!answer.path("model").asText().equals(model)) {
            throw new JudgeException(
                    Reason.OTHER_MODEL,
                    "'" + answer.path("model").asText() + "' answered, not '" + model + "'",
                    "enlist with the name that the endpoint gives its model");
        }
        return answer;
    }
}
