package computer.autonet.gateway.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import computer.autonet.gateway.ConsoleApi;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GetModelAccessRequest;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.InferRowRequest;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListStakesRequest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * One call of the HTTP API. Those of {@code gateway.proto} are found in its descriptor and asked by its generated interface, so that a
 * call that is added there is offered here (HTTP-01).
 *
 * @param request its default instance
 * @param handler returns a stage, or a source if the call streams
 */
record Call(
        String name,
        Message request,
        Descriptor response,
        boolean streams,
        BiFunction<GatewayEndpoint, Message, Object> handler) {
    private static final Pattern READS = Pattern.compile("(Get|List|Read|Watch)([A-Z].*)?");

    /** Blobs travel as bytes, on a route of their own; whoever submits hundreds of messages a second does so over gRPC. */
    private static final Pattern ELSEWHERE = Pattern.compile("(Get|Put)Blob|SubmitAll");

    /** HTTP-13. */
    private static final List<Call> CONSOLE = List.of(
            console(ListEarningsRequest.getDefaultInstance(), ConsoleApi::listEarnings),
            console(ListStakesRequest.getDefaultInstance(), ConsoleApi::listStakes),
            console(GetModelAccessRequest.getDefaultInstance(), ConsoleApi::getModelAccess),
            console(InferRowRequest.getDefaultInstance(), ConsoleApi::inferRow),
            console(GetProjectStatusRequest.getDefaultInstance(), ConsoleApi::getProjectStatus));

    /** Every call but those that are offered elsewhere. */
    static List<Call> all() {
        Stream<Call> gateway =
                GatewayService.description.descriptor().findServiceByName("GatewayService").getMethods().stream()
                        .filter(call -> !ELSEWHERE.matcher(call.getName()).matches())
                        .map(Call::of);
        return Stream.concat(gateway, CONSOLE.stream()).toList();
    }

    /** The call NAME, whose messages are NAMERequest and NAMEResponse. */
    @SuppressWarnings("unchecked")
    private static <R extends Message> Call console(
            R request, BiFunction<ConsoleApi, R, CompletionStage<? extends Message>> method) {
        Descriptor type = request.getDescriptorForType();
        String name = type.getName().replaceFirst("Request$", "");
        return new Call(
                name,
                request,
                Objects.requireNonNull(type.getFile().findMessageTypeByName(name + "Response")),
                false,
                (gateway, message) -> method.apply(gateway.console(), (R) message));
    }

    private static Call of(MethodDescriptor descriptor) {
        if (descriptor.isClientStreaming()) {
            throw new IllegalStateException(
                    descriptor.getFullName() + " takes a stream: give it a route of its own, as blobs have");
        }
        String name = Character.toLowerCase(descriptor.getName().charAt(0))
                + descriptor.getName().substring(1);
        Method method = Arrays.stream(GatewayService.class.getMethods())
                .filter(candidate -> candidate.getName().equals(name) && candidate.getParameterCount() == 1)
                .findAny()
                .orElseThrow(() -> new IllegalStateException("the generated interface lacks " + name));
        try {
            var request = (Message) method.getParameterTypes()[0]
                    .getMethod("getDefaultInstance")
                    .invoke(null);
            return new Call(
                    descriptor.getName(),
                    request,
                    descriptor.getOutputType(),
                    descriptor.isServerStreaming(),
                    (gateway, message) -> ask(method, gateway, message));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(method + " takes no protobuf message", e);
        }
    }

    /** HTTP-01: a data item may be sent as any library of ANS-104 writes it. */
    boolean takesBytes() {
        return name().equals("Submit");
    }

    /** HTTP-01: what changes nothing can be asked by GET, and its name says so. */
    boolean reads() {
        return READS.matcher(name()).matches();
    }

    @SuppressWarnings("unchecked")
    CompletionStage<Message> answer(GatewayEndpoint gateway, Message request) {
        return (CompletionStage<Message>) handler.apply(gateway, request);
    }

    @SuppressWarnings("unchecked")
    Source<Message, NotUsed> stream(GatewayEndpoint gateway, Message request) {
        return (Source<Message, NotUsed>) handler.apply(gateway, request);
    }

    private static Object ask(Method method, GatewayService gateway, Message request) {
        try {
            return method.invoke(gateway, request);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            throw new IllegalStateException(method.getName() + " failed", e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the generated interface is public", e);
        }
    }
}
