package computer.autonet.gateway.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.ModelDownloads;
import computer.autonet.gateway.PartialMessages;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.support.JsonMappers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.HttpCookiePair;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The routes of {@code autonet console}: the pages, the read calls that they use, and the user's actions (HTTP-30). */
public final class LocalEdge extends AllDirectives {
    /** Holds the longest statement, even if every character is escaped. */
    private static final long MAX_BODY = 64 << 10;

    /** The network as the pages read it. A request's type names its call, and a failure is a {@link Problem}. */
    public interface Reads {
        CompletionStage<? extends Message> answer(Message request);

        Source<? extends Message, NotUsed> stream(Message request);

        CompletionStage<byte[]> blob(BlobId id);

        CompletionStage<ModelDownloads.Archive> download(ProcessId project);
    }

    private final ActorSystem<?> system;
    private final Reads reads;
    private final BiFunction<String, JsonNode, CompletionStage<String>> actions;
    private final Materializer materializer;
    private final Bodies bodies;
    private final LocalAccess access = new LocalAccess();

    /** @param actions answers {@code POST /local/NAME} with JSON */
    public LocalEdge(
            ActorSystem<?> system, Reads reads, BiFunction<String, JsonNode, CompletionStage<String>> actions) {
        this.system = system;
        this.reads = reads;
        this.actions = actions;
        this.materializer = Materializer.matFromSystem(system);
        this.bodies = new Bodies(new PartialMessages(), materializer);
    }

    /** Listens on loopback until the actor system ends, and returns the one-time link. Port 0 takes a free one. */
    public CompletionStage<String> bind(int port) {
        var routes = concat(
                        new ConsoleRoutes("local.js").route(),
                        respondWithDefaultHeaders(
                                List.of(
                                        RawHeader.create("Cache-Control", "no-store"),
                                        RawHeader.create("X-Content-Type-Options", "nosniff"),
                                        RawHeader.create(
                                                "Content-Security-Policy",
                                                "default-src 'none'; frame-ancestors 'none'")),
                                () -> concat(actionRoute(), readRoute())))
                .seal(Edge.rejections(), Edge.failures())
                .handler(system);
        return HttpBinding.serve(
                        system, LocalAccess.HOST, port, TransportSettings.open(), HttpBinding.PATIENCE, request -> {
                            Optional<Problem> refusal = access.refusal(request);
                            if (refusal.isEmpty()) {
                                return routes.apply(request);
                            }
                            request.discardEntityBytes(system);
                            return CompletableFuture.completedFuture(ProblemResponses.of(refusal.get()));
                        })
                .thenApply(binding -> access.listenOn(binding.address().getPort()));
    }

    private Route actionRoute() {
        return path(
                PathMatchers.segment("local").slash(PathMatchers.segment()),
                name -> post(() -> extractRequest(request ->
                        onSuccess(bodies.whole(request.entity(), MAX_BODY), body -> act(name, request, body)))));
    }

    private Route act(String name, HttpRequest request, ByteString body) {
        if (name.equals("Open")) {
            return json(JsonMappers.JSON
                    .createObjectNode()
                    .put("secret", access.redeem(request))
                    .toString());
        }
        HttpHeader cookie = access.requireSigner(request);
        try {
            JsonNode fields = JsonMappers.JSON.readTree(
                    JsonBody.text(body.toArray(), request.entity().getContentType()));
            return respondWithHeader(cookie, () -> onSuccess(actions.apply(name, fields), this::json));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the body was checked", e);
        }
    }

    private Route readRoute() {
        Map<String, Call> calls =
                Call.all().stream().filter(Call::reads).collect(Collectors.toMap(Call::name, call -> call));
        Route routes = concat(
                new ModelRoutes(reads::download).route(),
                path(
                        PathMatchers.segment("v1").slash(BlobRoutes.PATH).slash(PathMatchers.segment(ModelRoutes.ID)),
                        this::blob),
                path(PathMatchers.segment("v1").slash(PathMatchers.segment()), name -> {
                    Call call = calls.get(name);
                    return call == null
                            ? reject()
                            : parameterList(fields -> read(call, QueryString.read(call.request(), fields)));
                }));
        return get(() -> optionalCookie(access.cookieName(), cookie -> {
            access.requireReader(cookie.map(HttpCookiePair::value).orElse(""));
            return routes;
        }));
    }

    /** A stranger's file must never become a page of this origin. */
    private Route blob(String hex) {
        return onSuccess(
                reads.blob(new BlobId(Hash.ofHex(hex))),
                content -> complete(HttpResponse.create()
                        .addHeader(RawHeader.create("Content-Disposition", "attachment"))
                        .withEntity(ContentTypes.APPLICATION_OCTET_STREAM, content)));
    }

    private Route read(Call call, Message request) {
        return call.streams()
                ? Events.route(request, reads::stream, materializer)
                : onSuccess(reads.answer(request).thenApply(Decoded::write), this::json);
    }

    private Route json(String text) {
        return complete(HttpEntities.create(ContentTypes.APPLICATION_JSON, text));
    }
}
