package computer.autonet.gateway.http;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Hash;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.v1.SubmitRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.headers.EntityTag;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;

/** {@code /v1/NAME}: every call of {@code gateway.proto} by its name there (HTTP-01). */
final class CallRoutes extends AllDirectives {
    /** HTTP-04: a submitted message of the largest size is a third of it, a batch for inference as long as over gRPC. */
    private static final long MAX_BODY = 1L << 20;

    private static final long MAX_BATCH_BODY = 8L << 20;

    private final GatewayEndpoint gateway;
    private final Bodies bodies;
    private final Materializer materializer;
    private final Map<String, Call> calls =
            Call.all().stream().collect(Collectors.toUnmodifiableMap(Call::name, Function.identity()));

    CallRoutes(GatewayEndpoint gateway, Bodies bodies, Materializer materializer) {
        this.gateway = gateway;
        this.bodies = bodies;
        this.materializer = materializer;
    }

    Route route() {
        return path(PathMatchers.segment("v1").slash(PathMatchers.segment()), name -> {
            Call call = calls.get(name);
            return call == null ? reject() : call.reads() ? concat(get(() -> asked(call)), posted(call)) : posted(call);
        });
    }

    private Route asked(Call call) {
        return parameterList(parameters -> answered(call, QueryString.read(call.request(), parameters)));
    }

    private Route posted(Call call) {
        return post(() -> extractRequestEntity(entity -> onSuccess(
                bodies.whole(entity, call.name().equals("Infer") ? MAX_BATCH_BODY : MAX_BODY),
                body -> answered(
                        call,
                        call.takesBytes() && isItem(body)
                                ? SubmitRequest.newBuilder()
                                        .setMessage(UnsafeByteOperations.unsafeWrap(body.toArray()))
                                        .build()
                                : HttpJson.read(call.request(), body, entity.getContentType())))));
    }

    /** A data item begins with the low byte of its signature type, and no JSON begins so. */
    private static boolean isItem(ByteString body) {
        return !body.isEmpty() && body.apply(0) > 0 && body.apply(0) < '\t';
    }

    private Route answered(Call call, Message request) {
        return call.streams()
                ? Events.route(request, resumed -> call.stream(gateway, resumed), materializer)
                : onSuccess(call.answer(gateway, request), answer -> {
                    byte[] text = Decoded.write(answer).getBytes(StandardCharsets.UTF_8);
                    Route whole = complete(HttpEntities.create(ContentTypes.APPLICATION_JSON, text));
                    return call.reads()
                            ? conditional(EntityTag.create(Hash.digest(text).toHex(), false), () -> whole)
                            : whole;
                });
    }
}
