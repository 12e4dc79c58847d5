package computer.autonet;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the types that docs/programming/library.md promises. Names are relative to the root package. */
final class PublicTypes {
    private static final String ROOT = "computer.autonet.";

    private static final List<String> FOR_CLIENTS = List.of(
            "base.Amount",
            "base.Asset",
            "base.BlobId",
            "base.Hash",
            "base.HostPort",
            "base.Kind",
            "base.ProcessId",
            "client.NetworkClient",
            "client.RefusedException",
            "client.RemoteGateway",
            "client.UnreachableException",
            "client.Verification",
            "protocol.account.AccountCommand$Transfer",
            "protocol.crypto.Ed25519Key",
            "protocol.crypto.SigningKey",
            "protocol.process.Receipt");

    private static final List<String> FOR_PLUGINS = List.of(
            "base.DeclaredKind",
            "base.Tables",
            "codec.KindDefinition",
            "port.Evaluator",
            "port.training.ModelFamily",
            "process.host.Hosting",
            "protocol.process.Acts");

    private PublicTypes() {}

    /** The promised ones among these types, with their public nested types. */
    static Set<String> among(Stream<String> types) throws ClassNotFoundException {
        Set<String> found = new TreeSet<>(FOR_CLIENTS);
        found.addAll(FOR_PLUGINS);
        for (String name : types.toList()) {
            if ((name.startsWith("api.") || found.contains(name.replaceFirst("\\$.*", ""))) && isPublic(name)) {
                found.add(name);
            }
        }
        for (String name : found) {
            if (!isPublic(name)) {
                throw new AssertionError(name + " is promised, so it must be public");
            }
        }
        return found;
    }

    private static boolean isPublic(String name) throws ClassNotFoundException {
        return Modifier.isPublic(Class.forName(ROOT + name, false, PublicTypes.class.getClassLoader())
                .getModifiers());
    }
}
