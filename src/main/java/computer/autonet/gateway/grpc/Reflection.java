package computer.autonet.gateway.grpc;

import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.rpc.ErrorInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.ServiceDescription;
import org.apache.pekko.grpc.javadsl.ServerReflection;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;

/** Server reflection that also offers {@code google.rpc.ErrorInfo}, so that generic clients can print a refusal's details (GATE-12). */
final class Reflection {
    private record Described(String name, FileDescriptor descriptor) implements ServiceDescription {}

    private Reflection() {}

    /** Pekko offers only the files that services import, so the first service's file is shown with one more import. */
    static Function<HttpRequest, CompletionStage<HttpResponse>> of(
            ActorSystem<?> system, ServiceDescription first, ServiceDescription... others) {
        ServiceDescription extended = new Described(first.name(), importingErrorInfo(first.descriptor()));
        return ServerReflection.create(
                Stream.concat(Stream.of(extended), Stream.of(others)).toList(), system);
    }

    private static FileDescriptor importingErrorInfo(FileDescriptor file) {
        FileDescriptor details = ErrorInfo.getDescriptor().getFile();
        List<FileDescriptor> imports = new ArrayList<>(file.getDependencies());
        imports.add(details);
        try {
            return FileDescriptor.buildFrom(
                    file.toProto().toBuilder().addDependency(details.getName()).build(),
                    imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException("an unused import leaves a file valid", e);
        }
    }
}
