package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.StoppableDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that takes nothing for a while, as one in the network does: the node goes on by itself, and nobody pays for it. */
@Tag("faults")
public class DiskStallTest {
    private static final long LIMIT_SECONDS = 180;

    /** Longer than the shortest phases of a demo. */
    private static final long STALL_SECONDS = 30;

    /** Between two stalls: the round that a stall has caught may have been nearly over. */
    private static final int ROUNDS_APART = 2;

    @TempDir
    private Path folder;

    @Test
    void proc24ADemoWhoseDiskStandsStillGoesOnAndNobodyIsCharged() throws Exception {
        stall(folder, List.of(STALL_SECONDS));
    }

    /**
     * @param lengths seconds, one stall after the other; four at most, since a demo has ten rounds
     * @return how long it took after each until two more rounds were published
     */
    public static List<Duration> stall(Path folder, List<Long> lengths) throws Exception {
        int rounds = 1 + ROUNDS_APART * lengths.size();
        List<Duration> resumed = new ArrayList<>();
        try (var disk = StoppableDisk.in(folder);
                Forked demo = Forked.start(
                        folder.resolve("said.txt"),
                        List.of(),
                        "demo",
                        "--rounds",
                        rounds + "",
                        "--json",
                        "--data-dir",
                        disk.folder().resolve("demo").toString())) {
            int round = 1;
            awaitRound(demo, round);
            for (long seconds : lengths) {
                disk.stop(seconds);
                long over = System.nanoTime();
                round += ROUNDS_APART;
                awaitRound(demo, round);
                resumed.add(Duration.ofNanos(System.nanoTime() - over));
            }
            assertThat(demo.status(LIMIT_SECONDS)).as(demo.text()).isZero();
            String said = demo.text();
            assertThat(said).doesNotContain("\tat ");
            JsonNode result = new ObjectMapper().readTree(said.substring(said.indexOf("\n{") + 1));
            assertThat(result.get("rounds")).hasSize(rounds);
            assertThat(ShownDemo.rounds(said))
                    .as("a stall changes no bit (WORK-06)")
                    .isEqualTo(ShownDemo.rounds(ShownDemo.inGuide()).subList(0, rounds));
            assertThat(result.get("participants"))
                    .isNotEmpty()
                    .allSatisfy(
                            participant -> assertThat(participant.get("slashed").decimalValue())
                                    .as("%s", participant)
                                    .isZero());
        }
        return resumed;
    }

    private static void awaitRound(Forked demo, int round) throws Exception {
        demo.await("    " + round + " ", LIMIT_SECONDS);
    }
}
