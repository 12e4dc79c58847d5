package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class EventBuffersTest {
    private final EventBuffers buffers = new EventBuffers(10);

    private EventBuffers.Buffer open(boolean disconnected) {
        return buffers.open(() -> disconnected, () -> ByteString.fromString("too slow"));
    }

    private static boolean add(EventBuffers.Buffer buffer, String event) {
        return buffer.add(ByteString.fromString(event));
    }

    private static Stream<String> rest(EventBuffers.Buffer buffer) {
        buffer.end();
        return Stream.generate(() -> buffer.next().toCompletableFuture().join())
                .takeWhile(Optional::isPresent)
                .map(event -> event.orElseThrow().utf8String());
    }

    @Test
    void onlyTheStreamThatIsFurthestBehindEndsAndAllRoomComesBack() {
        for (int round = 0; round < 3; round++) {
            EventBuffers.Buffer slow = open(false);
            EventBuffers.Buffer quick = open(false);
            assertThat(add(slow, "1234567") && add(quick, "ab") && add(quick, "cd"))
                    .isTrue();
            assertThat(add(slow, "8")).isFalse();
            assertThat(rest(slow)).containsExactly("too slow");
            assertThat(rest(quick)).containsExactly("ab", "cd");
        }
    }

    @Test
    void aClientThatHasGoneMakesRoomFirst() {
        EventBuffers.Buffer connected = open(false);
        assertThat(add(open(true), "1234") && add(connected, "1234567")).isTrue();
        assertThat(rest(connected)).containsExactly("1234567");
    }
}
