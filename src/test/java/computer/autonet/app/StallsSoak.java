package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.StallTest.Stall;
import computer.autonet.app.demo.DiskStallTest;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.StoppableDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database, a disk or a node stands still for five seconds to two minutes, four times a trial. Seeds take turns: the database of
 * three nodes beside payments; the same while a project trains; the disk of a demo; nodes while a project trains; the disks of
 * three nodes beside payments. The first trial of each kind has the longest and the shortest stall.
 */
@Tag("soak")
class StallsSoak {
    private static final long SHORTEST = 5;
    private static final long LONGEST = 120;
    private static final int STALLS = 4;
    private static final int KINDS = 5;

    @TempDir
    private Path folder;

    @Test
    void everythingGoesOnAfterStallsHoweverLongTheyAre() throws Exception {
        Campaign.run("stalls", seed -> {
            var random = new SplittableRandom(seed);
            Path own = Files.createDirectories(folder.resolve(seed + ""));
            List<Long> lengths = new ArrayList<>(seed <= KINDS ? List.of(LONGEST, SHORTEST) : List.of());
            while (lengths.size() < STALLS) {
                lengths.add(length(random));
            }
            String keyspace = "stalls" + seed;
            return switch ((int) (seed % KINDS)) {
                case 1 -> "database: " + DatabaseStallTest.stall(own, keyspace, lengths);
                case 2 ->
                    "database under a project: "
                            + StallTest.run(
                                    own,
                                    keyspace,
                                    lengths.stream()
                                            .map(seconds -> new Stall(StallTest.DATABASE, seconds))
                                            .toList());
                case 3 -> "disk: " + disk(own, lengths);
                case 0 -> "disks of three nodes: " + disks(own, keyspace, lengths);
                // The node that StallTest asks goes on.
                default ->
                    "nodes: "
                            + StallTest.run(
                                    own,
                                    keyspace,
                                    lengths.stream()
                                            .map(seconds -> new Stall(random.nextInt(StallTest.ASKED), seconds))
                                            .toList());
            };
        });
    }

    /** In seconds; short ones are as frequent as long ones. */
    private static long length(SplittableRandom random) {
        return Math.round(SHORTEST * Math.pow((double) LONGEST / SHORTEST, random.nextDouble()));
    }

    private static String disks(Path folder, String keyspace, List<Long> lengths) throws Exception {
        try (var disk = StoppableDisk.in(folder)) {
            return DatabaseStallTest.stall(disk.folder(), keyspace, lengths, disk::stop);
        }
    }

    private static String disk(Path folder, List<Long> lengths) throws Exception {
        List<Duration> resumed = DiskStallTest.stall(folder, lengths);
        assertThat(resumed).allSatisfy(took -> assertThat(took).isLessThan(DatabaseStallTest.ANSWER_AGAIN));
        return "two more rounds " + resumed.stream().map(Duration::toMillis).toList() + " ms after " + lengths + " s";
    }
}
