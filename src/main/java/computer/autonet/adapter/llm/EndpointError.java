package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An error response of a chat endpoint. Servers share no error codes, so its text decides what it means. */
record EndpointError(int status, String message) {
    private static final int MAX_QUOTED = 300;

    private static final Pattern TOO_LONG = Pattern.compile(
            "(?i)context[ _](length|size|window)|maximum model length|(prompt|input|string|request)( is)? too (long|large)"
                    + "|too many tokens|tokens? (count )?.{0,12}exceed");

    private static final Pattern ABOUT_IMAGES = Pattern.compile("(?i)image|\\bvision|multi-?modal|mmproj");

    static EndpointError of(int status, String body) {
        try {
            JsonNode json = JSON.readTree(body);
            return new EndpointError(
                    status,
                    Stream.of("/error/message", "/error", "/message", "/detail", "/detail/0/msg")
                            .map(json::at)
                            .filter(JsonNode::isTextual)
                            .map(JsonNode::asText)
                            .findFirst()
                            .orElse(body));
        } catch (JsonProcessingException notJson) {
            return new EndpointError(status, body);
        }
    }

    /** One short line of an endpoint's text. */
    static String quoted(String text) {
        String line = text.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
        return "'" + (line.length() > MAX_QUOTED ? line.substring(0, MAX_QUOTED) + "..." : line) + "'";
    }

    /** Whether the endpoint does not support a field of the request. */
    boolean rejects(String field) {
        return (status == 400 || status == 403 || status == 422) && !isTooLong() && message.contains(field);
    }

    private boolean isTooLong() {
        return status == 413 || TOO_LONG.matcher(message).find();
    }

    /** llama.cpp refuses images with status 500, and a server that knows only text may just call the request malformed. */
    private boolean rejectsImages() {
        return status == 400
                || status == 415
                || status == 422
                || (status != 429 && ABOUT_IMAGES.matcher(message).find());
    }

    /** @param images whether the request had any */
    JudgeException toException(String endpoint, boolean images) {
        String cause = endpoint + " answers with status " + status + (message.isBlank() ? "" : ": " + quoted(message));
        if (isTooLong()) {
            return tooLong(cause);
        }
        if (images && rejectsImages()) {
            return cannotSee(cause);
        }
        return new JudgeException(
                Reason.REFUSED,
                cause,
                switch (status) {
                    case 401, 403 -> "give a valid key with --key-file";
                    case 301, 302, 307, 308, 404, 405 ->
                        "check the model's name and the URL, which usually ends in /v1";
                    case 402, 429 -> "wait, or raise your quota or rate limit there";
                    default ->
                        status >= 500
                                ? "try again later, or read the server's log"
                                : "use a model and server that accept this request";
                });
    }

    static JudgeException cannotSee(String cause) {
        return new JudgeException(Reason.CANNOT_SEE, cause, "serve a model with vision to judge images");
    }

    static JudgeException tooLong(String cause) {
        return new JudgeException(Reason.CONTEXT_EXCEEDED, cause, "start the server with a larger context");
    }
}
