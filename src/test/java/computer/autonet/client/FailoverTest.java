package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.gateway.LiveNode;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.okhttp.OkHttpChannelBuilder;
import io.grpc.okhttp.OkHttpServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** WORK-27, on real connections. The test makes the ticks, and says when each call and each probe is answered. */
class FailoverTest {
    private static final MethodDescriptor<HealthCheckRequest, HealthCheckResponse> ASK = Calls.method(
            "test",
            "Ask",
            MethodType.UNARY,
            HealthCheckRequest.getDefaultInstance(),
            HealthCheckResponse.getDefaultInstance());

    private static final long SECONDS = 10;

    private final List<ManagedChannel> dialled = new ArrayList<>();
    private final Map<Channel, CompletableFuture<Optional<String>>> probes = new HashMap<>();
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    private final Queue<ServerCall<HealthCheckRequest, HealthCheckResponse>> arrived = new ConcurrentLinkedQueue<>();
    private Server server;
    private Failover failover;

    /** A call that the server has, and has not answered. */
    private record Open(CompletableFuture<Status.Code> end, ServerCall<HealthCheckRequest, HealthCheckResponse> call) {
        void isAnswered() {
            var headers = new Metadata();
            headers.put(Failover.INSTANCE, instance(0));
            call.sendHeaders(headers);
            call.sendMessage(HealthCheckResponse.getDefaultInstance());
            call.close(Status.OK, new Metadata());
            assertThat(Local.await(end, SECONDS)).isEqualTo(Status.Code.OK);
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = OkHttpServerBuilder.forPort(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(ServerServiceDefinition.builder("test")
                        .addMethod(ASK, (call, headers) -> {
                            call.request(1);
                            return new ServerCall.Listener<HealthCheckRequest>() {
                                @Override
                                public void onHalfClose() {
                                    arrived.add(call);
                                }
                            };
                        })
                        .build())
                .build()
                .start();
        failover = new Failover(
                () -> dial(server.getPort()),
                channel -> probes.compute(channel, (any, before) -> new CompletableFuture<>()),
                due::add);
    }

    @AfterEach
    void stop() {
        failover.close();
        server.shutdownNow();
        assertThat(dialled).allMatch(ManagedChannel::isShutdown);
    }

    private ManagedChannel dial(int port) {
        ManagedChannel channel = OkHttpChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .build();
        dialled.add(channel);
        return channel;
    }

    private Open ask() {
        CompletableFuture<Status.Code> end = new Calls(failover, Duration.ofMinutes(2), new Metadata())
                .ask(ASK, HealthCheckRequest.getDefaultInstance())
                .handle((answer, failure) -> failure == null
                        ? Status.Code.OK
                        : Status.fromThrowable(failure).getCode())
                .toCompletableFuture();
        Patience.await(
                "the call arrives",
                SECONDS,
                () -> !arrived.isEmpty() && dialled.get(dialled.size() - 1).getState(false) == ConnectivityState.READY);
        return new Open(end, arrived.remove());
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            for (int left = due.size(); left > 0; left--) {
                due.remove().run();
            }
        }
    }

    private void health(int connection, boolean serves) {
        probe(connection).complete(serves ? Optional.of(instance(connection)) : Optional.empty());
    }

    private CompletableFuture<Optional<String>> probe(int connection) {
        return Objects.requireNonNull(probes.get(dialled.get(connection)));
    }

    private static String instance(int number) {
        return "node " + number;
    }

    /** Of a node that has answered before. */
    private Open askAgain() {
        ask().isAnswered();
        tick(1);
        return ask();
    }

    @Test
    void aBusyNodeThatAnswersOnlyNewConnectionsKeepsItsCallers() {
        Open slow = askAgain();
        tick(3);
        probe(1).complete(Optional.of(instance(0)));
        tick(4);
        assertThat(dialled).extracting(ManagedChannel::isShutdown).containsExactly(false, true);
        slow.isAnswered();
    }

    /** GATE-12. */
    @Test
    void aGatewayNamesOneInstanceOnAllConnectionsAndAnotherAfterARestart(@TempDir Path folder) throws IOException {
        List<String> named = new ArrayList<>();
        for (String run : List.of("first", "second")) {
            try (var node = new LiveNode(Files.createDirectory(folder.resolve(run)))) {
                named.add(instanceOf(node));
                assertThat(named).endsWith(instanceOf(node));
            }
        }
        assertThat(named).doesNotHaveDuplicates();
    }

    private String instanceOf(LiveNode node) {
        ManagedChannel channel = dial(node.binding.address().getPort());
        try {
            return Local.await(RemoteGateway.servingInstance(channel), SECONDS).orElseThrow();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theFirstAnswerOfAConnectionIsWaitedFor() {
        Open first = ask();
        tick(15);
        assertThat(dialled).hasSize(1);
        first.isAnswered();
    }

    @Test
    void aSilentConnectionIsLeftForOneThatAnswersAndItsCallerIsToldToRepeat() {
        Open lost = askAgain();
        tick(3);
        health(1, true);
        tick(3);
        assertThat(Local.await(lost.end, SECONDS)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(dialled).extracting(ManagedChannel::isShutdown).containsExactly(true, false);
        ask().isAnswered();
        tick(1);
        assertThat(due).as("nothing ticks while nobody waits").isEmpty();
    }

    @Test
    void aSlowAnswerOfALivingNodeIsWaitedFor() {
        Open slow = askAgain();
        for (int probe = 0; probe < 10; probe++) {
            tick(2);
            health(0, false);
            tick(1);
        }
        assertThat(dialled).hasSize(1);
        slow.isAnswered();
    }

    @Test
    void aNodeThatStoodStillKeepsItsCallersIfItAnswersSoonAfterAnother() {
        Open stalled = askAgain();
        tick(15);
        health(1, true);
        tick(2);
        health(0, true);
        tick(1);
        assertThat(dialled).extracting(ManagedChannel::isShutdown).containsExactly(false, true);
        stalled.isAnswered();
    }

    @Test
    void aNodeThatDoesNotServeIsPassedOver() {
        var unused = askAgain();
        tick(3);
        health(1, false);
        tick(2);
        health(2, true);
        tick(3);
        assertThat(dialled).extracting(ManagedChannel::isShutdown).containsExactly(true, true, false);
    }

    @Test
    void aRequestThatFillsASlowLineHasMoreTimeAtItsNextTry() {
        var unused = askAgain();
        tick(3);
        health(1, true);
        tick(3);
        Open again = ask();
        tick(3);
        health(2, true);
        tick(4);
        assertThat(dialled.get(1).isShutdown()).isFalse();
        again.isAnswered();
    }

    @Test
    void failingCallsReconnectWithoutWaitingForTheBackoff() {
        var resets = new AtomicInteger();
        ManagedChannel real = dial(server.getPort());
        var down = new ManagedChannel() {
            @Override
            public ConnectivityState getState(boolean connect) {
                return ConnectivityState.TRANSIENT_FAILURE;
            }

            @Override
            public void resetConnectBackoff() {
                resets.incrementAndGet();
            }

            @Override
            public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
                return real.newCall(method, options);
            }

            @Override
            public String authority() {
                return real.authority();
            }

            @Override
            public ManagedChannel shutdown() {
                return real.shutdown();
            }

            @Override
            public ManagedChannel shutdownNow() {
                return real.shutdownNow();
            }

            @Override
            public boolean isShutdown() {
                return real.isShutdown();
            }

            @Override
            public boolean isTerminated() {
                return real.isTerminated();
            }

            @Override
            public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
                return real.awaitTermination(time, unit);
            }
        };
        failover.close();
        failover = new Failover(() -> down, channel -> new CompletableFuture<>(), due::add);
        var unused = ask();
        tick(8);
        assertThat(resets).hasValue(2);
    }
}
