package computer.autonet.app.bench;

import computer.autonet.app.demo.DemoResult;
import computer.autonet.app.demo.DemoRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The demo's loop with training removed, one demo after the other, each without its first two rounds. The first demo also tells how fast a
 * JVM is that has just started.
 */
final class Rounds implements Benchmark {
    static final int WARM_UP = 2;
    static final int ALL = 10;
    private static final double MILLIS_PER_MINUTE = 60_000;

    /** The rounds after the warm-up, by the log's time. */
    record Measured(int rounds, long fromMillis, long toMillis) {
        static Measured of(DemoRun run) {
            DemoResult.Round last = run.rounds().get(run.rounds().size() - 1);
            return new Measured(
                    run.rounds().size() - WARM_UP, run.rounds().get(WARM_UP).openedMillis(), last.publishedMillis());
        }

        long millis() {
            return toMillis - fromMillis;
        }

        double perMinute() {
            return rounds * MILLIS_PER_MINUTE / millis();
        }

        void tell(SortedMap<String, Object> figures) {
            figures.put("rounds", rounds);
            figures.put("roundsPerMinute", perMinute());
        }
    }

    @Override
    public String name() {
        return "rounds";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(Senders.warmUp(seconds));
        int demos = 0;
        Measured cold = demo(scratch, demos++);
        while (System.nanoTime() < warm) {
            demo(scratch, demos++);
        }
        int rounds = 0;
        long millis = 0;
        while (millis < TimeUnit.SECONDS.toMillis(seconds)) {
            Measured one = demo(scratch, demos++);
            rounds += one.rounds();
            millis += one.millis();
        }
        var figures = new TreeMap<String, Object>();
        new Measured(rounds, 0, millis).tell(figures);
        figures.put("coldRoundsPerMinute", cold.perMinute());
        return figures;
    }

    private static Measured demo(Path scratch, int number) throws IOException, InterruptedException {
        return Measured.of(DemoRun.of(scratch.resolve("demo-" + number), ALL, 1, new NoTraining()));
    }
}
