package computer.autonet.testkit;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A long campaign of trials, each on a seed of its own, until its minutes are over or a trial fails. It goes on where the
 * last run ended: a file remembers every seed, and those that failed come first. At its end it appends a row that
 * docs/measurements.md can quote to {@code target/soak/results.md}.
 *
 * <p>{@code ./autonet soak NAME [--minutes N] [--seed S]} runs the class {@code <Name>Soak}.
 */
public final class Campaign {
    private static final Path FOLDER = Path.of("target", "soak");
    private static final int SHOWN = 1_500;
    private static final double MINUTES = Double.parseDouble(System.getProperty("autonet.soak.minutes", "1"));
    private static final long ANY = -1;

    /** If positive, a campaign runs seeds 1 to this, whatever the time and the earlier runs. The CI gate sets it. */
    private static final long SEEDS = Long.getLong("autonet.soak.seeds", 0);

    /** One seed's work. What it returns stands in the campaign's file; it throws where something does not hold. */
    @FunctionalInterface
    public interface Trial {
        String run(long seed) throws Exception;
    }

    private final String name;
    private final Path file;
    private final TreeSet<Long> failed = new TreeSet<>();
    private long next = 1;

    private Campaign(String name) throws IOException {
        this.name = name;
        this.file = Files.createDirectories(FOLDER).resolve(name + ".txt");
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] words = line.split(" ", 3);
            long seed = Long.parseLong(words[0]);
            next = Math.max(next, seed + 1);
            if (words[1].equals("failed")) {
                failed.add(seed);
            } else {
                failed.remove(seed);
            }
        }
    }

    /** Runs the campaign of this name; the first trial that fails ends it. */
    public static void run(String name, Trial trial) throws Exception {
        new Campaign(name).run(trial);
    }

    /** How long a campaign is to last, for a trial that fills it all. */
    public static long lengthNanos() {
        return (long) (MINUTES * TimeUnit.MINUTES.toNanos(1));
    }

    /** What the trials of a campaign have returned that passed, in the order in which they ran. */
    public static List<String> passed(String name) throws IOException {
        Path file = FOLDER.resolve(name + ".txt");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> line.split(" ", 3))
                        .filter(words -> words[1].equals("passed"))
                        .map(words -> words[2])
                        .toList()
                : List.of();
    }

    private void run(Trial trial) throws Exception {
        long asked = Long.getLong("autonet.soak.seed", ANY);
        long end = System.nanoTime() + lengthNanos();
        List<Long> seeds = new ArrayList<>();
        List<Long> millis = new ArrayList<>();
        String last = "";
        do {
            long seed = asked != ANY
                    ? asked
                    : SEEDS > 0 ? seeds.size() + 1 : failed.isEmpty() ? next++ : failed.pollFirst();
            System.out.println("autonet.soak " + name + " seed " + seed);
            long began = System.nanoTime();
            try {
                last = trial.run(seed);
            } catch (Exception | AssertionError e) {
                remember(seed + " failed "
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                tell(seeds, millis, "seed " + seed + " **failed**");
                throw new AssertionError(
                        "seed " + seed + " fails; again with: ./autonet soak " + name + " --seed " + seed + "; "
                                + end(e),
                        e);
            }
            seeds.add(seed);
            millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
            remember(seed + " passed " + last);
        } while (asked == ANY && (SEEDS > 0 ? seeds.size() < SEEDS : System.nanoTime() < end));
        tell(seeds, millis, "none failed; the last: " + last);
    }

    /** What went wrong, in one line, since a summary of tests shows no more: its last part says most. */
    private static String end(Throwable failure) {
        String line = String.valueOf(failure.getMessage()).strip().replaceAll("\\s*\\R\\s*", " | ");
        return line.substring(Math.max(0, line.length() - SHOWN));
    }

    private void remember(String line) throws IOException {
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void tell(List<Long> seeds, List<Long> millis, String verdict) throws IOException {
        var machine = ManagementFactory.getOperatingSystemMXBean();
        List<Long> sorted = millis.stream().sorted().toList();
        String row = String.format(
                Locale.ROOT,
                "| %s | `./autonet soak %s` | %s | %s | %s | %d cores, load %.0f |%n",
                LocalDate.now(ZoneId.systemDefault()),
                name,
                seeds.isEmpty() ? "0" : seeds.size() + ", seeds " + seeds.get(0) + " to " + seeds.get(seeds.size() - 1),
                sorted.isEmpty() ? "" : sorted.get(sorted.size() / 2) / 1_000.0 + " s",
                verdict,
                machine.getAvailableProcessors(),
                machine.getSystemLoadAverage());
        System.out.print(row);
        Files.writeString(FOLDER.resolve("results.md"), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
