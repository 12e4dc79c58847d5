package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.ToolChat;
import computer.autonet.protocol.process.Result;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queueing and disconnection, with a model that generates until it is cancelled. */
class ModelServerTest {
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger cancellations = new AtomicInteger();
    private final RequestQueue queue = new RequestQueue(1, 1);
    private final ServerUnderTest server = new ServerUnderTest(new ModelServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            List.of(ServedModel.of("m", new ScriptedModel())),
            new ApiAccess(Optional.empty()),
            queue));

    private interface Scripted extends CompletionModel.Prompt {
        @Override
        default CompletionModel.Prompt restrictedTo(ReplyGrammar grammar) {
            throw new UnsupportedOperationException();
        }

        @Override
        default CompletionModel.Echo echo(boolean logprobs, int top, BooleanSupplier cancelled) {
            throw new UnsupportedOperationException();
        }
    }

    private final class ScriptedModel implements CompletionModel {
        @Override
        public Prompt chat(ToolChat chat) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Prompt text(String text) {
            return (Scripted) (settings, logprobs, cancelled, listener) -> {
                listener.accept(new Token("a", Bytes.EMPTY, 0, List.of()));
                started.incrementAndGet();
                if (text.equals("endless")) {
                    Patience.await("a cancellation", 30, cancelled);
                    cancellations.incrementAndGet();
                } else if (text.equals("flooding")) {
                    // More than the sockets' buffers hold.
                    for (int i = 0; i < 200; i++) {
                        listener.accept(new Token("a".repeat(50_000), Bytes.EMPTY, 0, List.of()));
                    }
                } else if (text.equals("failing")) {
                    throw new ApiError(503, "unavailable", null, "gone");
                }
                return new Result("a", List.of(), false, 1, 1);
            };
        }

        @Override
        public boolean hasChatTemplate() {
            return false;
        }

        @Override
        public int defaultChatTokens() {
            return 1;
        }

        @Override
        public Prompt chat(List<ChatTurn> turns) {
            return text(turns.get(0).content());
        }

        @Override
        public Prompt tokens(int[] ids) {
            throw new UnsupportedOperationException();
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The padding makes the body arrive in several parts. */
    private Socket send(String host, String connection, String prompt, boolean stream) throws IOException {
        String body = "{\"prompt\":\"" + prompt + "\",\"stream\":" + stream + "}" + " ".repeat(200_000);
        var socket = new Socket(InetAddress.getLoopbackAddress(), server.url().getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("POST /v1/completions HTTP/1.1\r\nHost: " + host + "\r\nConnection: " + connection
                                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                        .getBytes(UTF_8));
        return socket;
    }

    @ParameterizedTest
    @CsvSource({"keep-alive,false", "keep-alive,true", "close,false", "close,true"})
    void aDisconnectionStopsTheGeneration(String connection, boolean stream) throws IOException {
        Socket client = send("localhost", connection, "endless", stream);
        Patience.await("the generation", 20, () -> started.get() == 1);
        assertThat(cancellations).hasValue(0);
        client.close();
        assertThat(server.answer("/completions", "{'prompt':'short'}")
                        .at("/choices/0/text")
                        .asText())
                .isEqualTo("a");
        assertThat(cancellations).hasValue(1);
    }

    @Test
    void clientsThatDoNotReadHoldNoPlaceAndLaterGetEverything() throws IOException {
        List<Socket> slow = new ArrayList<>();
        while (slow.size() < 3) {
            slow.add(send("localhost", "close", "flooding", true));
            Patience.await("the generation", 20, () -> started.get() == slow.size());
        }
        server.answer("/completions", "{'prompt':'short'}");
        for (Socket client : slow) {
            try (client) {
                String stream = new String(client.getInputStream().readAllBytes(), UTF_8);
                assertThat(stream.lines()
                                .filter(line -> line.startsWith("data: "))
                                .count())
                        .isEqualTo(203);
            }
        }
    }

    @Test
    void clientsThatWithholdTheirBodiesHoldNoPlace() throws IOException {
        List<Socket> slow = new ArrayList<>();
        while (slow.size() < 3) {
            var client =
                    new Socket(InetAddress.getLoopbackAddress(), server.url().getPort());
            slow.add(client);
            client.setSoTimeout(60_000);
            client.getOutputStream()
                    .write(
                            "POST /v1/completions HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 9\r\n\r\n"
                                    .getBytes(UTF_8));
            assertThat(client.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 100");
        }
        server.answer("/completions", "{'prompt':'short'}");
        for (Socket client : slow) {
            client.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"io.tcp.register-timeout", "stream.materializer.subscription-timeout.timeout", "logger-startup-timeout"
    })
    void node18AFreshServerHasAMinuteToLoadItsClasses(String timeout) {
        assertThat(ModelServer.config().getDuration("pekko." + timeout)).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aFullQueueAnswers429AndAnAbandonedRequestNeverRuns() throws IOException {
        Socket running = send("localhost", "keep-alive", "endless", false);
        Patience.await("the generation", 20, () -> started.get() == 1);
        Socket waiting = send("localhost", "keep-alive", "endless", false);
        Patience.await("the second request", 20, () -> queue.waiting() == 1);

        var refused = server.post("/completions", "{'prompt':'short'}");
        assertThat(ServerUnderTest.error(refused)).isEqualTo("429 rate_limit_exceeded null");
        assertThat(refused.headers().firstValue("Retry-After")).contains("1");
        assertThat(ServerUnderTest.send(server.request("/models")).statusCode()).isEqualTo(200);

        waiting.close();
        Patience.await("the free place", 20, () -> queue.waiting() == 0);
        running.close();
        server.answer("/completions", "{'prompt':'short'}");
        assertThat(started).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"localhost,200", "rebound.example,403"})
    void onlyLocalHostNamesAreAnswered(String host, int status) throws IOException {
        try (Socket client = send(host, "close", "short", false)) {
            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void aFailureDuringAStreamIsItsLastEvent() {
        assertThat(server.post("/completions", "{'prompt':'failing','stream':true}")
                        .body())
                .contains("\"text\":\"a\"")
                .endsWith("\"code\":\"unavailable\"}}\n\n");
        assertThat(server.post("/responses", "{'input':'failing','stream':true}")
                        .body())
                .contains("event: error\ndata: {\"error\":{")
                .endsWith("\"type\":\"error\",\"param\":null,\"code\":\"unavailable\",\"sequence_number\":5}\n\n");
    }
}
