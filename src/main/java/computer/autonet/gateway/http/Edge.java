package computer.autonet.gateway.http;

import computer.autonet.base.Hash;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.PartialMessages;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.Problems;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.protocol.process.Code;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.EntityTag;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.ExceptionHandler;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.scaladsl.model.ExceptionWithErrorInfo;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.Materializer;

/** All routes of the HTTP edge, and what holds for each of them: who may ask, and how a refusal looks. */
final class Edge extends AllDirectives {
    private final ActorSystem<?> system;
    private final TransportSettings wires;
    private final Origins origins;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> routes;

    Edge(ActorSystem<?> system, TransportSettings wires, Origins origins, GatewayEndpoint gateway) {
        this.system = system;
        this.wires = wires;
        this.origins = origins;
        Materializer materializer = Materializer.createMaterializer(system);
        var bodies = new Bodies(new PartialMessages(), materializer);
        this.routes = concat(
                        new BlobRoutes(gateway).route(),
                        new ModelRoutes(gateway.console()::download).route(),
                        new CallRoutes(gateway, bodies, materializer).route(),
                        new AoRoutes(gateway, bodies).route(),
                        new ConsoleRoutes(ConsoleRoutes.READ_ONLY).route(),
                        path("openapi.json", () -> get(() -> document(OpenApi.document(Call.all())))))
                .seal(rejections(), failures())
                .handler(system);
    }

    CompletionStage<HttpResponse> answer(HttpRequest request) throws Exception {
        Optional<Problem> refusal = wires.refusal(request).or(() -> origins.refusal(request));
        Optional<Problem> compressed = Encodings.refusal(request);
        CompletionStage<HttpResponse> answer;
        if (refusal.isPresent()) {
            request.discardEntityBytes(system);
            answer = CompletableFuture.completedFuture(ProblemResponses.of(refusal.get()));
        } else if (Origins.isPreflight(request)) {
            request.discardEntityBytes(system);
            answer = CompletableFuture.completedFuture(Origins.preflight(request));
        } else if (compressed.isPresent()) {
            request.discardEntityBytes(system);
            answer = CompletableFuture.completedFuture(
                    ProblemResponses.of(compressed.get()).addHeader(RawHeader.create("Accept-Encoding", "identity")));
        } else {
            answer = routes.apply(request).thenApply(response -> options(request, response));
        }
        return answer.thenApply(response -> origins.shared(request, response));
    }

    private Route document(String text) {
        return conditional(
                EntityTag.create(Hash.digest(text).toHex(), false),
                () -> complete(HttpEntities.create(ContentTypes.APPLICATION_JSON, text)));
    }

    /** Who asks for the methods of a path is not refused for asking. */
    private static HttpResponse options(HttpRequest request, HttpResponse response) {
        return request.method().equals(HttpMethods.OPTIONS) && response.status().equals(StatusCodes.METHOD_NOT_ALLOWED)
                ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT).addHeaders(response.getHeaders())
                : response;
    }

    /** What no route takes, in the words of the other refusals. */
    static RejectionHandler rejections() {
        return RejectionHandler.defaultHandler().mapRejectionResponse(response -> {
            StatusCode status = response.status();
            Problem problem = status.equals(StatusCodes.NOT_FOUND)
                    ? Problem.of(
                            Status.Code.NOT_FOUND,
                            "NO_SUCH_PATH",
                            "no resource exists at this path",
                            "see /openapi.json")
                    : status.equals(StatusCodes.METHOD_NOT_ALLOWED)
                            ? Problem.of(
                                    Status.Code.UNIMPLEMENTED,
                                    "METHOD_NOT_ALLOWED",
                                    "this path does not take the method",
                                    "use one that the header Allow names")
                            : Problem.of(Code.MALFORMED, status.reason(), "see /openapi.json");
            return ProblemResponses.of(status, problem).addHeaders(response.getHeaders());
        });
    }

    static ExceptionHandler failures() {
        return ExceptionHandler.newBuilder()
                .match(
                        ExceptionWithErrorInfo.class,
                        e -> Directives.complete(ProblemResponses.of(
                                Problem.of(Code.MALFORMED, e.info().summary(), "send a request as RFC 9110 says"))))
                .matchAny(failure -> Directives.complete(ProblemResponses.of(Problems.of(failure))))
                .build();
    }
}
