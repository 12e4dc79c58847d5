package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What honest participants learn and are paid for: each kind of data in turn, seed after seed. From the fifth seed of a kind on the
 * medians of all its seeds must reach the targets below, so 15 trials show all.
 */
@Tag("soak")
class LearningSoak {
    private static final String NAME = "learning";
    private static final int SEEDS = 5;
    private static final double POINT = 0.01;

    /** One run, as the campaign's file has it. */
    private record Figures(Exam lesson, long seed, double reached, double central, double paid) {
        static Figures of(Exam lesson, long seed, DemoResult result) {
            int accepted = 0;
            int updates = 0;
            for (DemoResult.Round round : result.rounds()) {
                accepted += round.accepted();
                updates += round.accepted() + round.rejected() + round.silent();
            }
            return new Figures(
                    lesson, seed, result.finalAccuracy(), result.centralAccuracy(), (double) accepted / updates);
        }

        static Figures parse(String line) {
            String[] words = line.split(" ", 6);
            return new Figures(
                    Exam.valueOf(words[0].toUpperCase(Locale.ROOT)),
                    Long.parseLong(words[1]),
                    Double.parseDouble(words[2]),
                    Double.parseDouble(words[3]),
                    Double.parseDouble(words[4]));
        }

        String write() {
            return String.format(Locale.ROOT, "%s %d %.4f %.4f %.4f", lesson.label(), seed, reached, central, paid);
        }
    }

    @TempDir
    private Path folder;

    @Test
    void theHonestLearnAndArePaidForTheirWork() throws Exception {
        Exam[] lessons = Exam.values();
        Campaign.run(NAME, trial -> {
            Exam lesson = lessons[(int) ((trial - 1) % lessons.length)];
            long seed = 1 + (trial - 1) / lessons.length;
            DemoOptions options = lesson.options(seed);
            options.dataDir = folder.resolve(trial + "");
            Figures now = Figures.of(lesson, seed, Ran.demo(options).result());
            Map<Long, Figures> all = new TreeMap<>();
            for (String line : Campaign.passed(NAME)) {
                Figures before = Figures.parse(line);
                if (before.lesson() == lesson) {
                    all.put(before.seed(), before);
                }
            }
            all.put(seed, now);
            return now.write() + " " + judged(lesson, List.copyOf(all.values()));
        });
    }

    private static String judged(Exam lesson, List<Figures> all) {
        double reached = Exam.median(all.stream().map(Figures::reached).toList());
        double central = Exam.median(all.stream().map(Figures::central).toList());
        double paid = Exam.median(all.stream().map(Figures::paid).toList());
        String medians = String.format(
                Locale.ROOT,
                "(medians of %d seeds: %.2f %%, central %.2f %%, %.1f %% of updates paid for their work)",
                all.size(),
                100 * reached,
                100 * central,
                100 * paid);
        System.out.println(lesson.label() + " " + medians);
        if (all.size() >= SEEDS) {
            assertThat(reached).as(medians).isGreaterThanOrEqualTo(lesson.least());
            assertThat(paid).as(medians).isGreaterThanOrEqualTo(lesson.leastPaid());
            if (lesson == Exam.HONEST) {
                assertThat(central - reached).as(medians).isLessThanOrEqualTo(POINT);
            }
        }
        return medians;
    }
}
