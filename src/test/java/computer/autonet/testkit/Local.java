package computer.autonet.testkit;

import com.typesafe.config.ConfigFactory;
import computer.autonet.base.HostPort;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.v1.GatewayServiceClient;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.grpc.GrpcClientSettings;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;

/** A stranger to the cluster with connections to its gateways. */
public final class Local implements AutoCloseable {
    private static final String CONFIG = """
            pekko.loglevel = ERROR
            pekko.daemonic = on
            """;

    final ActorSystem system = TestSystems.classic(
            "stranger", ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.defaultReference()));
    private final List<GatewayServiceClient> open = new ArrayList<>();
    private final IdentityHashMap<GatewayServiceClient, HostPort> places = new IdentityHashMap<>();
    private final List<RemoteGateway> remotes = new ArrayList<>();

    public GatewayServiceClient gateway(String host, int port) {
        var client = GatewayServiceClient.create(
                GrpcClientSettings.connectToServiceAt(host, port, system).withTls(false), system);
        open.add(client);
        places.put(client, new HostPort(host, port));
        return client;
    }

    public NetworkClient client(GatewayServiceClient gateway) {
        return new NetworkClient(remote(gateway));
    }

    /** @param failures told of each call with one answer that fails, also if the client then repeats it */
    public NetworkClient client(GatewayServiceClient gateway, Consumer<Throwable> failures) {
        GatewayApi remote = remote(gateway);
        return new NetworkClient((GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(remote, arguments);
                    return result instanceof CompletionStage<?> call
                            ? call.whenComplete((answer, failure) -> {
                                if (failure != null) {
                                    failures.accept(failure);
                                }
                            })
                            : result;
                }));
    }

    private RemoteGateway remote(GatewayServiceClient gateway) {
        var remote = RemoteGateway.at(Objects.requireNonNull(places.get(gateway)), Duration.ofMinutes(1));
        remotes.add(remote);
        return remote;
    }

    public Materializer materializer() {
        return SystemMaterializer.get(system).materializer();
    }

    public static <T> T await(CompletionStage<T> stage, long seconds) {
        try {
            return stage.toCompletableFuture().get(Patience.seconds(seconds), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError("failed: " + e.getCause(), e.getCause());
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError("no answer in " + Patience.seconds(seconds) + " s", e);
        }
    }

    public static int freePort() throws IOException {
        return ReservedPorts.take();
    }

    @Override
    public void close() {
        open.forEach(GatewayServiceClient::close);
        remotes.forEach(RemoteGateway::close);
        system.terminate();
    }
}
