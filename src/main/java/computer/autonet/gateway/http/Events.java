package computer.autonet.gateway.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.Problems;
import computer.autonet.protocol.process.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.marshalling.sse.EventStreamMarshalling;
import org.apache.pekko.http.javadsl.model.sse.ServerSentEvent;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A stream of the gateway as server-sent events: one per message, and at the end one that says so, {@code end} or
 * {@code problem}. Where the request counts from a slot, each event's id is its slot, from which a browser resumes by itself
 * (HTTP-05).
 */
final class Events {
    static final String FROM = "from_slot";

    /** Keeps proxies and the server's own idle timeout from ending a quiet watch. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    /** A caller that has left meanwhile never takes its stream. */
    private static final long TAKEN_WITHIN_MILLIS = 10_000;

    /** So long a stream may fail and have a status of its own; later it ends with an event. */
    private static final long REFUSED_WITHIN_MILLIS = 250;

    private Events() {}

    /** Answers a request with its stream. */
    static Route route(
            Message request, Function<Message, Source<? extends Message, NotUsed>> stream, Materializer materializer) {
        return Directives.optionalHeaderValueByName("Last-Event-ID", last -> {
            Message resumed = resumed(request, last);
            return Directives.onSuccess(
                    of(resumed, stream.apply(resumed), materializer),
                    events -> Directives.completeOK(events, EventStreamMarshalling.toEventStream()));
        });
    }

    /** The request, counting from the slot after the last event that the caller had. */
    private static Message resumed(Message request, Optional<String> lastEventId) {
        FieldDescriptor from = request.getDescriptorForType().findFieldByName(FROM);
        if (from == null || lastEventId.isEmpty()) {
            return request;
        }
        try {
            return request.toBuilder()
                    .setField(from, Math.addExact(Long.parseLong(lastEventId.get()), 1))
                    .build();
        } catch (NumberFormatException | ArithmeticException e) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "the Last-Event-ID is '" + lastEventId.get() + "'",
                    "send the id of an event of this stream, or none");
        }
    }

    /** @return fails if the gateway refuses the stream at its beginning */
    private static CompletionStage<Source<ServerSentEvent, NotUsed>> of(
            Message request, Source<? extends Message, NotUsed> answers, Materializer materializer) {
        var begun = new CompletableFuture<Done>();
        // It runs from here on, so that a refusal can still be an answer of its own.
        var running = answers.<Message>map(answer -> {
                    begun.complete(Done.getInstance());
                    return answer;
                })
                .viaMat(KillSwitches.single(), Keep.right())
                .watchTermination((stop, done) -> {
                    done.whenComplete((end, failure) -> {
                        if (failure == null) {
                            begun.complete(end);
                        } else {
                            begun.completeExceptionally(failure);
                        }
                    });
                    return stop;
                })
                .buffer(1, OverflowStrategy.backpressure())
                .preMaterialize(materializer);
        var taken = new AtomicBoolean();
        CompletableFuture.delayedExecutor(TAKEN_WITHIN_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (!taken.get()) {
                        running.first().shutdown();
                    }
                });
        Source<ServerSentEvent, NotUsed> events = Source.lazySource(() -> {
                    taken.set(true);
                    return events(request, running.second());
                })
                .mapMaterializedValue(any -> NotUsed.getInstance());
        return begun.completeOnTimeout(Done.getInstance(), REFUSED_WITHIN_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(done -> events);
    }

    private static Source<ServerSentEvent, NotUsed> events(Message request, Source<Message, NotUsed> answers) {
        FieldDescriptor from = request.getDescriptorForType().findFieldByName(FROM);
        return answers.zipWithIndex()
                .map(answer -> {
                    String data = Decoded.write(answer.first());
                    return from == null
                            ? ServerSentEvent.create(data)
                            : ServerSentEvent.create(
                                    data,
                                    Optional.empty(),
                                    Optional.of(String.valueOf((Long) request.getField(from) + answer.second())),
                                    OptionalInt.empty());
                })
                .concat(Source.single(ServerSentEvent.create("{}", "end")))
                .recover(new PFBuilder<Throwable, ServerSentEvent>()
                        .matchAny(failure ->
                                ServerSentEvent.create(ProblemResponses.text(Problems.of(failure)), "problem"))
                        .build())
                .keepAlive(HEARTBEAT, ServerSentEvent::heartbeat);
    }
}
