package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Keeps a new client from bypassing the user's proxy and CAs. */
final class ConnectionRules {
    private static final Pattern OPENS = Pattern.compile(String.join(
            "|",
            "HttpClient\\.new(Builder|HttpClient)",
            "OkHttpClient(\\$Builder)?\\.<init>",
            "(Socket|HttpService)\\.<init>",
            "URL\\.(open.*|getContent)",
            "(Asynchronous)?SocketChannel\\.open",
            "(SSL)?SocketFactory\\.createSocket",
            "\\w*ChannelBuilder\\.for(Address|Target)",
            "Grpc\\.newChannelBuilder.*",
            "GrpcClientSettings\\.(connectTo|from|using).*",
            "Http\\.(singleRequest|outgoingConnection|connectionTo)",
            "(ProxySelector|SSLContext|Authenticator)\\.setDefault"));

    private static final Map<String, Set<String>> ALLOWED = Map.of(
            "it follows Egress",
            Set.of("EgressHttp", "JdkDownload", "ChainConnection", "GrpcConnector", "RemoteGateway", "Redialling"),
            "it stays on this machine",
            Set.of("CassandraServer", "JsonRpc", "Listeners", "LocalCloud", "RemoteOperator", "WarmupServer"),
            "it stays in the cluster, which has its own routes and CAs",
            Set.of("ClusterKeeper", "KubernetesApi"),
            "strangers choose the address, and must not get the reach of the user's proxy",
            Set.of("GrpcWire", "ReplicaProbe"));

    private ConnectionRules() {}

    static void check(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(type -> type.getAccessesFromSelf().stream().anyMatch(ConnectionRules::opens))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .distinct())
                .as("classes that open connections: use support.net.EgressHttp or RemoteGateway, or give the reason"
                        + " in ConnectionRules.ALLOWED")
                .containsExactlyInAnyOrderElementsOf(
                        ALLOWED.values().stream().flatMap(Set::stream).toList());
    }

    private static boolean opens(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        return !owner.startsWith("computer.autonet.")
                && OPENS.matcher(owner.substring(owner.lastIndexOf('.') + 1) + "." + access.getName())
                        .matches();
    }
}
