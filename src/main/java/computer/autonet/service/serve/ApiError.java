package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Causes;
import computer.autonet.ml.grammar.SchemaException;
import computer.autonet.port.language.GenerationException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A refusal with the status code and error object that OpenAI's clients expect. */
public final class ApiError extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(ApiError.class);
    private static final int MAX_QUOTED = 100;
    private static final String QUOTA = "insufficient_quota";

    private final int status;
    private final String code;
    private final @Nullable String parameter;

    public ApiError(int status, String code, @Nullable String parameter, String message) {
        this(status, code, parameter, message, null);
    }

    private ApiError(int status, String code, @Nullable String parameter, String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.status = status;
        this.code = code;
        this.parameter = parameter;
    }

    public static ApiError invalid(String parameter, String expected) {
        return new ApiError(400, "invalid_value", parameter, "'" + parameter + "' must be " + expected);
    }

    static ApiError unsupported(String parameter, String remedy) {
        return new ApiError(
                400,
                "unsupported_parameter",
                parameter,
                "the parameter " + quote(parameter) + " is not supported as given; " + remedy);
    }

    static ApiError schema(String parameter, SchemaException cause) {
        return new ApiError(400, "unsupported_parameter", parameter, "in '" + parameter + "', " + cause.getMessage());
    }

    static ApiError generation(String promptParameter, GenerationException cause) {
        ApiError error = describe(promptParameter, cause);
        return new ApiError(error.status, error.code, error.parameter, String.valueOf(error.getMessage()), cause);
    }

    private static ApiError describe(String promptParameter, GenerationException cause) {
        String message = cause.problem() + "; " + cause.remedy();
        return switch (cause.reason()) {
            case CONTEXT_EXCEEDED -> contextExceeded(promptParameter, message);
            case MODEL_UNSUPPORTED -> new ApiError(400, "model_not_supported", "model", message);
            case CACHE_FULL -> new ApiError(429, "rate_limit_exceeded", null, message);
            // The request's reader has checked all other settings.
            case SETTINGS_INVALID -> new ApiError(400, "invalid_value", "logit_bias", message);
            case PROMPT_INVALID -> new ApiError(400, "invalid_value", promptParameter, message);
        };
    }

    /** LiteLLM and other clients recognise this error by OpenAI's first words. */
    static ApiError contextExceeded(@Nullable String parameter, String cause) {
        return new ApiError(
                400, "context_length_exceeded", parameter, "This model's maximum context length is exceeded: " + cause);
    }

    /** BUY-09: the error for a purchase that has failed with one of Autonet's codes. */
    public static ApiError bought(String code, String problem, String remedy) {
        String message = problem + "; " + remedy;
        return switch (code) {
            case "CONTEXT_EXCEEDED" -> contextExceeded(null, message);
            case "INPUT_INVALID", "SETTINGS_INVALID", "PROMPT_INVALID" ->
                new ApiError(400, "invalid_value", null, message);
            case "INSUFFICIENT_FUNDS" ->
                new ApiError(
                        429,
                        "insufficient_quota",
                        null,
                        problem + "; ask for less, or restart the server with a new --budget");
            case "TOO_LARGE" -> new ApiError(413, "request_too_large", null, message);
            case "NO_CAPACITY", "FULL" -> new ApiError(429, "rate_limit_exceeded", null, message);
            case "NO_PROVIDER" -> new ApiError(503, "no_provider", null, message);
            case "ANSWER_INVALID" -> new ApiError(502, "answer_invalid", null, message);
            default -> new ApiError(502, "outcome_unknown", null, message);
        };
    }

    /** Ends the work for a client that has gone. The status is nginx's. */
    static ApiError disconnected() {
        return new ApiError(499, "client_closed_request", null, "the client closed the connection");
    }

    /** A client's text, short enough for a message. */
    public static String quote(String text) {
        return "'" + (text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text) + "'";
    }

    /** An unexpected failure is logged, and not shown to the client. */
    public static ApiError of(Throwable failure) {
        Throwable cause = Causes.of(failure);
        if (cause instanceof ApiError known) {
            return known;
        }
        LOG.error("a request failed", cause);
        return new ApiError(500, "internal_error", null, "the request failed; see the server's log");
    }

    /** The same error with another name for its parameter. */
    ApiError withParameter(UnaryOperator<String> rename) {
        if (parameter == null) {
            return this;
        }
        String name = rename.apply(parameter);
        return new ApiError(
                status, code, name, String.valueOf(getMessage()).replace(quote(parameter), quote(name)), getCause());
    }

    public String code() {
        return code;
    }

    public Optional<String> parameter() {
        return Optional.ofNullable(parameter);
    }

    ObjectNode toJson() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("error")
                .put("message", getMessage())
                .put("type", type())
                .put("param", parameter)
                .put("code", code);
        return body;
    }

    private String type() {
        return switch (status) {
            case 429 -> code.equals(QUOTA) ? QUOTA : "rate_limit_error";
            default -> status >= 500 ? "server_error" : "invalid_request_error";
        };
    }

    public HttpResponse toResponse() {
        HttpResponse response = ApiResponder.json(toJson())
                .withStatus(StatusCodes.lookup(status).orElse(StatusCodes.BAD_REQUEST));
        // OpenAI's clients would retry, in vain or at the risk of paying twice.
        if (status == 502 || status == 409 || code.equals(QUOTA)) {
            return response.addHeader(RawHeader.create("X-Should-Retry", "false"));
        }
        return switch (status) {
            case 401 -> response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer"));
            case 429, 503 -> response.addHeader(RawHeader.create("Retry-After", "1"));

            default -> response;
        };
    }
}
