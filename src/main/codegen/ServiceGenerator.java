import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.grpc.gen.CodeGenerator;
import org.apache.pekko.grpc.gen.StdoutLogger$;
import org.apache.pekko.grpc.gen.javadsl.JavaClientCodeGenerator$;
import org.apache.pekko.grpc.gen.javadsl.JavaInterfaceCodeGenerator$;
import org.apache.pekko.grpc.gen.javadsl.JavaServerCodeGenerator$;

/**
 * The build step that generates Pekko gRPC interfaces, handlers and clients. Pekko's Maven plugin is not used because it
 * downloads protoc itself, which fails in an offline build.
 *
 * <p>Arguments: a descriptor set written by protoc, and the folder for the sources.
 */
public final class ServiceGenerator {
    public static void main(String[] args) throws IOException {
        var request = CodeGeneratorRequest.newBuilder();
        FileDescriptorSet.parseFrom(Files.readAllBytes(Path.of(args[0])))
                .getFileList()
                .forEach(file -> request.addProtoFile(file).addFileToGenerate(file.getName()));
        List<CodeGenerator> generators = List.of(
                JavaInterfaceCodeGenerator$.MODULE$, JavaServerCodeGenerator$.MODULE$, JavaClientCodeGenerator$.MODULE$);
        for (CodeGenerator generator : generators) {
            CodeGeneratorResponse response = generator.run(request.build(), StdoutLogger$.MODULE$);
            if (response.hasError()) {
                throw new IllegalStateException(generator.name() + ": " + response.getError());
            }
            for (CodeGeneratorResponse.File file : response.getFileList()) {
                Path source = Path.of(args[1], file.getName());
                Files.createDirectories(source.getParent());
                Files.writeString(source, file.getContent());
            }
        }
    }
}
