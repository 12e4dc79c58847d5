package computer.autonet.gateway.grpc;

import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.v1.GatewayService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.javadsl.GrpcMarshalling;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.SystemMaterializer;

/** Serves the one method that must know its caller: each message of a SubmitAll counts as a request of an address (GATE-29). */
final class SubmitAllHandler {
    static final String PATH = "/" + GatewayService.name + "/SubmitAll";

    private SubmitAllHandler() {}

    /** What answers calls of it, and leaves all others to the next. */
    static Function<HttpRequest, CompletionStage<HttpResponse>> before(
            Function<HttpRequest, CompletionStage<HttpResponse>> next,
            GatewayEndpoint endpoint,
            TransportSettings wires,
            ActorSystem<?> system) {
        return request -> FrameGuard.method(request).equals(PATH)
                ? GrpcMarshalling.negotiated(
                                request,
                                (reader, writer) -> GrpcMarshalling.unmarshalStream(
                                                request.entity(),
                                                GatewayService.Serializers.SubmitAllRequestSerializer,
                                                SystemMaterializer.get(system).materializer(),
                                                reader)
                                        .thenApply(requests -> GrpcMarshalling.marshalStream(
                                                endpoint.submitAll(requests, () -> wires.refusal(request)),
                                                GatewayService.Serializers.SubmitAllResponseSerializer,
                                                writer,
                                                system,
                                                Statuses.mapper())))
                        .orElseGet(() -> failed(next, request))
                : next.apply(request);
    }

    private static CompletionStage<HttpResponse> failed(
            Function<HttpRequest, CompletionStage<HttpResponse>> next, HttpRequest request) {
        try {
            return next.apply(request);
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
