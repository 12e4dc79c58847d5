package computer.autonet.service.node;

import static computer.autonet.gateway.Answers.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.AskResponse;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The limit on HTTP/2 resets, on servers that the test opens on the loopback interface. */
class ResetThrottleTest {
    private static final String HOST = "127.0.0.1";
    private static final int BURST = 10_000;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int ACK = 1;
    private static final int END_STREAM_AND_HEADERS = 5;
    private static final byte[] CANCEL = {0, 0, 0, 8};

    /** GET http://a/ in HPACK. */
    private static final byte[] REQUEST = HexFormat.of().parseHex("828684010161");

    private static ActorSystem<Void> system;

    @BeforeAll
    static void start() {
        Config config = ConfigFactory.parseString("pekko.http.server { enable-http2 = on, bind-timeout = 60s }");
        system = TestSystems.typed(Behaviors.empty(), "resets", config.withFallback(ConfigFactory.defaultReference()));
    }

    @AfterAll
    static void stop() {
        system.terminate();
        await(system.getWhenTerminated());
    }

    @Test
    void gate25AGrpcPortClosesOnlyAConnectionWithTooManyResets() throws IOException {
        InetSocketAddress server = grpc(TransportSettings.open());

        assertThat(survives(server, 30)).isFalse();
        assertThat(survives(server, 1)).isTrue();
    }

    @Test
    void gate25TheMetricsPortHasTheSameLimit() throws IOException {
        try (var metrics = new Metrics()) {
            InetSocketAddress server = await(MetricsServer.bind(system, HOST, 0, metrics, () -> true, List::of))
                    .address();

            assertThat(survives(server, 30)).isFalse();
            assertThat(survives(server, 1)).isTrue();
        }
    }

    @Test
    void gate25AHigherRequestLimitAllowsMoreResets() throws IOException {
        assertThat(survives(grpc(new TransportSettings(Optional.empty(), Integer.MAX_VALUE)), 3))
                .isTrue();
    }

    @Test
    void anOperatorsOwnThrottleIsKept() {
        Config own = ConfigFactory.parseString(
                "pekko.http.server.http2.frame-type-throttle { frame-types = [reset], burst = 7 }");
        var settings = TransportSettings.open()
                .serverSettings(own.withFallback(system.settings().config()));

        assertThat(settings.getHttp2Settings().getFrameTypeThrottleBurst()).isEqualTo(7);
    }

    private static InetSocketAddress grpc(TransportSettings transport) {
        var answer = CompletableFuture.completedFuture(AskResponse.getDefaultInstance());
        return await(GrpcBinding.bindNodes(system, HOST, 0, transport, request -> answer))
                .address();
    }

    /** Whether a new connection answers a ping after each burst. All resets name one stream, so that a slow machine exceeds the rate too. */
    private static boolean survives(InetSocketAddress server, int bursts) throws IOException {
        try (var socket = new Socket(server.getAddress(), server.getPort())) {
            socket.setSoTimeout(60_000);
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            write(out, SETTINGS, 0, 0, new byte[0]);
            write(out, HEADERS, END_STREAM_AND_HEADERS, 1, REQUEST);
            for (int burst = 0; burst < bursts; burst++) {
                for (int i = 0; i < BURST; i++) {
                    write(out, RESET, 0, 1, CANCEL);
                }
                write(out, PING, 0, 0, new byte[8]);
                out.flush();
                awaitPingAnswer(in);
            }
            return true;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }

    private static void write(DataOutputStream out, int type, int flags, int stream, byte[] payload)
            throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    private static void awaitPingAnswer(DataInputStream in) throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            int flags = in.readUnsignedByte();
            in.skipNBytes((long) Integer.BYTES + (lengthAndType >>> 8));
            if ((lengthAndType & 0xff) == PING && flags == ACK) {
                return;
            }
        }
    }
}
