package computer.autonet.app.demo;

import computer.autonet.cli.progress.Screen;
import computer.autonet.port.training.Trainer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A demo without a screen, for measurements.
 *
 * @param rounds that it published
 * @param millis how long each part of it took
 * @param roundsFromMillis when its rounds began, by the system's clock
 */
public record DemoRun(List<DemoResult.Round> rounds, Map<Part, Long> millis, long roundsFromMillis) {
    /** What a demo does, one after the other. */
    public enum Part {
        /** Reading the data, loading the training library, starting the node. */
        START,
        /** Founding the project and paying for it. */
        FOUNDING,
        ROUNDS,
        /** Training in one place, for comparison. */
        CENTRAL,
        /** Exporting the log and replaying it. */
        CHECK,
        /** Stopping the node. */
        STOP
    }

    public DemoRun {
        rounds = List.copyOf(rounds);
        millis = Map.copyOf(millis);
    }

    /**
     * Runs a default demo of that length by that trainer.
     *
     * @param stretch how many times the usual steps each training has
     */
    public static DemoRun of(Path dataDir, int rounds, int stretch, Trainer trainer)
            throws IOException, InterruptedException {
        var options = new DemoOptions();
        options.rounds = rounds;
        options.stretch = stretch;
        options.dataDir = dataDir;
        return run(options, trainer);
    }

    static Screen silentScreen() {
        return new Screen(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, () -> {});
    }

    private static DemoRun run(DemoOptions options, Trainer trainer) throws IOException, InterruptedException {
        List<DemoResult.Round> published = new ArrayList<>();
        var demo = new Demo(options, silentScreen(), trainer);
        demo.run(result -> published.addAll(result.rounds()));
        long end = System.currentTimeMillis();
        Map<Part, Long> millis = new EnumMap<>(Part.class);
        Part before = Part.START;
        for (Part part : Part.values()) {
            long begun = demo.begun(part);
            millis.put(before, begun - demo.begun(before));
            before = part;
        }
        millis.put(before, end - demo.begun(before));
        return new DemoRun(published, millis, demo.begun(Part.ROUNDS));
    }
}
