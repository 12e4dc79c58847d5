package computer.autonet.process.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.testkit.TestSystems;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredLogsTest {
    private static final ProcessId LOG = new ProcessId(Kind.ACCOUNT, Hash.digest("somebody"));

    @TempDir
    private Path directory;

    private interface Work {
        void run(ActorSystem<SpawnProtocol.Command> system);
    }

    /** Each time another program. */
    private void restoring(Work work) {
        ActorSystem<SpawnProtocol.Command> system = TestSystems.typed(
                SpawnProtocol.create(), "autonet", TestNode.config(directory, "pekko.actor.provider = local"));
        try {
            work.run(system);
        } finally {
            system.terminate();
            TestNode.await(system.getWhenTerminated());
        }
    }

    private static List<Bytes> entries(int... numbers) {
        return Arrays.stream(numbers)
                .mapToObj(number -> Bytes.of(new byte[] {(byte) number}))
                .toList();
    }

    private static List<Bytes> stored(ActorSystem<?> system) {
        return TestNode.await(new ReadLog(system).entries(LOG, 0).runWith(Sink.seq(), system)).stream()
                .map(ReadLog.Found::stored)
                .toList();
    }

    @Test
    void jrn16AnInterruptedLogIsGoneOnWithAndAnotherOneIsLeftAlone() {
        var delivered = new TreeMap<ProcessId, Long>();
        for (int i = 0; i < 1_001; i++) {
            delivered.put(new ProcessId(Kind.ACCOUNT, Hash.digest("receiver " + i)), 1L + i);
        }
        restoring(system -> {
            var logs = new RestoredLogs(system);
            assertThat(logs.isEmpty()).isTrue();
            try (RestoredLogs.Log log = logs.open(LOG)) {
                log.append(entries(1, 2));
            }
            assertThat(logs.isEmpty()).isFalse();
        });
        for (int again = 0; again < 2; again++) {
            restoring(system -> {
                try (RestoredLogs.Log log = new RestoredLogs(system).open(LOG)) {
                    log.append(entries(1));
                    log.append(entries(2, 3));
                    log.append(entries(4));
                    log.delivered(delivered);
                }
                assertThat(stored(system)).isEqualTo(entries(1, 2, 3, 4));
            });
        }
        restoring(system -> {
            assertThat(stored(system)).isEqualTo(entries(1, 2, 3, 4));
            try (RestoredLogs.Log log = new RestoredLogs(system).open(LOG)) {
                assertThatThrownBy(() -> log.append(entries(1, 2, 3, 5)))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("another log of " + LOG);
            }
            assertThat(stored(system)).isEqualTo(entries(1, 2, 3, 4));
        });
    }
}
