package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Lets one worker answer a request, with a JSON document or with server-sent events. */
final class ApiResponder implements ResponseSink {
    private final BooleanSupplier disconnected;
    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    private final AtomicInteger namedEvents = new AtomicInteger();
    private final String requestId = randomId();
    private final AtomicBoolean named = new AtomicBoolean();
    private final EventBuffers.Buffer events;
    private final UnreadAnswers answers;

    ApiResponder(BooleanSupplier disconnected, EventBuffers buffers, UnreadAnswers answers) {
        this.answers = answers;
        this.disconnected = disconnected;
        this.events = buffers.open(
                disconnected,
                () -> errorEvent(new ApiError(
                        408,
                        "request_timeout",
                        null,
                        "the stream was read too slowly; read its events as they arrive")));
    }

    static HttpResponse json(JsonNode body) {
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, body.toString());
    }

    CompletionStage<HttpResponse> response() {
        return response.thenApply(own -> own.addHeader(RawHeader.create("X-Request-Id", "req_" + requestId)));
    }

    /** The answer's id and the header X-Request-Id both end with it. Nobody can guess it. */
    String requestId() {
        return requestId;
    }

    private static String randomId() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    @Override
    public boolean isDisconnected() {
        return disconnected.getAsBoolean();
    }

    @Override
    public String newId(String prefix) {
        return prefix + (named.getAndSet(true) ? randomId() : requestId);
    }

    @Override
    public long epochSecond() {
        return Instant.now().getEpochSecond();
    }

    @Override
    public void send(JsonNode body) {
        ByteString bytes = ByteString.fromString(body.toString());
        response.complete(HttpResponse.create()
                .withEntity(
                        bytes.size() <= UnreadAnswers.PART_BYTES
                                ? HttpEntities.create(ContentTypes.APPLICATION_JSON, bytes)
                                : HttpEntities.create(ContentTypes.APPLICATION_JSON, bytes.size(), inParts(bytes))));
    }

    /** A dropped answer is shorter than its declared length, which closes the connection. */
    private Source<ByteString, ?> inParts(ByteString bytes) {
        try {
            UnreadAnswers.Answer answer = answers.add(bytes);
            return Source.unfoldResource(() -> answer, UnreadAnswers.Answer::next, UnreadAnswers.Answer::drop);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiError.disconnected();
        }
    }

    @Override
    public void sendEvent(JsonNode event) {
        stream(data(event.toString()));
    }

    @Override
    public void sendEvent(String type, ObjectNode event) {
        stream(named(type, event));
    }

    @Override
    public void endEvents() {
        if (namedEvents.get() == 0) {
            events.add(data("[DONE]"));
        }
        events.end();
    }

    /** Once a stream has begun, the error is its last event. */
    void fail(Throwable failure) {
        ApiError error = ApiError.of(failure);
        if (!response.complete(error.toResponse())) {
            events.add(errorEvent(error));
            events.end();
        }
    }

    private void stream(ByteString event) {
        if (!response.isDone()) {
            var source = Source.<EventBuffers.Buffer, ByteString>unfoldAsync(
                    events, buffer -> buffer.next().thenApply(next -> next.map(bytes -> Pair.create(buffer, bytes))));
            response.complete(HttpResponse.create()
                    .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                    .withEntity(HttpEntities.createChunked(MediaTypes.TEXT_EVENT_STREAM.toContentType(), source)));
        }
        if (isDisconnected() || !events.add(event)) {
            throw ApiError.disconnected();
        }
    }

    /** The Responses API has an error's fields in the event itself, but OpenAI's Python client raises only for the nested ones. */
    private ByteString errorEvent(ApiError error) {
        ObjectNode event = error.toJson();
        return namedEvents.get() == 0
                ? data(event.toString())
                : named("error", event.setAll(event.withObjectProperty("error")));
    }

    private ByteString named(String type, ObjectNode event) {
        event.put("type", type).put("sequence_number", namedEvents.getAndIncrement());
        return ByteString.fromString("event: " + type + "\ndata: " + event + "\n\n");
    }

    private static ByteString data(String text) {
        return ByteString.fromString("data: " + text + "\n\n");
    }
}
