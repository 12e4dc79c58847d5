package computer.autonet.v1;

import com.google.protobuf.Descriptors;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.ExtensionRegistryLite;

/** The name that {@link AutoIdProto} had up to release d98cdfe3. */
public final class Autoid {
    private Autoid() {}

    public static Descriptors.FileDescriptor getDescriptor() {
        return AutoIdProto.getDescriptor();
    }

    public static void registerAllExtensions(ExtensionRegistryLite registry) {
        AutoIdProto.registerAllExtensions(registry);
    }

    public static void registerAllExtensions(ExtensionRegistry registry) {
        AutoIdProto.registerAllExtensions(registry);
    }
}
