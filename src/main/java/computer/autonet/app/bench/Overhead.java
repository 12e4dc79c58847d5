package computer.autonet.app.bench;

import computer.autonet.app.bench.TimedTrainer.Work;
import computer.autonet.app.demo.DemoRun;
import computer.autonet.app.demo.DemoRun.Part;
import computer.autonet.base.Tables;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a round of the demo takes beside its training, and where the time of the whole demo goes. */
final class Overhead implements Benchmark {
    /** Solvers have a minute to train, and a busy machine may take twice as long as it did when it was asked for its pace. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** Long enough that what each training costs beside its steps hardly counts. */
    private static final int PACE_STRETCH = 10;

    private static final int LONG_ROUNDS = Rounds.WARM_UP + 4;

    /** In the default demo. */
    private static final int STEPS = TrainingPlan.standard(new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10), 1)
            .steps();

    private static final double MILLIS_PER_SECOND = 1_000;
    private static final double KIBIBYTES_PER_MEBIBYTE = 1_024;
    private static final int PERCENT = 100;

    private final Duration phase;

    /** @param phase how long the solvers of a round train in sum; zero: as long as in the default demo */
    Overhead(Duration phase) {
        if (!phase.isZero() && (phase.compareTo(SHORTEST) < 0 || phase.compareTo(LONGEST) > 0)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--phase " + phase.toMillis() + "ms",
                    "ask for " + SHORTEST.toSeconds() + "s to " + LONGEST.toSeconds() + "s");
        }
        this.phase = phase;
    }

    @Override
    public String name() {
        return "overhead";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        int stretch = phase.isZero() ? 1 : stretch(scratch.resolve("pace"), phase);
        Duration before = processorTime();
        var trainer = new TimedTrainer(new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        DemoRun run = DemoRun.of(scratch.resolve("demo"), phase.isZero() ? Rounds.ALL : LONG_ROUNDS, stretch, trainer);
        var figures = new TreeMap<String, Object>();
        figures.put("processorSeconds", processorTime().minus(before).toMillis() / MILLIS_PER_SECOND);
        figures.put("memoryMebibytes", memoryMebibytes());
        figures.put("roundStepsOfEachSolver", STEPS * stretch);
        rounds(figures, trainer, Rounds.Measured.of(run));
        whole(figures, trainer, run);
        return figures;
    }

    /** By how much training has to be longer so that a round has a phase of it, on this machine as busy as it is now. */
    static int stretch(Path scratch, Duration phase) throws IOException, InterruptedException {
        var trainer = new TimedTrainer(new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        Rounds.Measured pace = Rounds.Measured.of(DemoRun.of(scratch, Rounds.WARM_UP + 1, PACE_STRETCH, trainer));
        long millis = trainer.busyMillis(Work.TRAINING, pace.fromMillis(), pace.toMillis());
        return stretch(phase, (double) Math.max(1, millis) / PACE_STRETCH / pace.rounds());
    }

    /** @param usualMillis of training in a round that is not stretched */
    static int stretch(Duration phase, double usualMillis) {
        return (int) Math.max(1, Math.round(phase.toMillis() / usualMillis));
    }

    private static void rounds(SortedMap<String, Object> figures, TimedTrainer trainer, Rounds.Measured measured) {
        measured.tell(figures);
        double rounds = measured.rounds();
        long training = trainer.busyMillis(Work.TRAINING, measured.fromMillis(), measured.toMillis());
        figures.put("roundMillis", measured.millis() / rounds);
        figures.put("roundTrainingMillis", training / rounds);
        figures.put("roundBesideTrainingMillis", (measured.millis() - training) / rounds);
        figures.put("overheadPercent", PERCENT * (double) (measured.millis() - training) / training);
    }

    /** The parts add up to the whole. */
    private static void whole(SortedMap<String, Object> figures, TimedTrainer trainer, DemoRun run) {
        long sum = 0;
        for (Part part : Part.values()) {
            long millis = Tables.at(run.millis(), part);
            sum += millis;
            if (part == Part.ROUNDS) {
                long to = run.roundsFromMillis() + millis;
                long rest = millis;
                for (Work work : Work.values()) {
                    long busy = trainer.busyMillis(work, run.roundsFromMillis(), to);
                    rest -= busy;
                    figures.put(name(part, work.name()), busy / MILLIS_PER_SECOND);
                }
                figures.put(name(part, "OTHER"), rest / MILLIS_PER_SECOND);
            } else {
                figures.put(name(part, ""), millis / MILLIS_PER_SECOND);
            }
        }
        figures.put("runSeconds", sum / MILLIS_PER_SECOND);
    }

    /** Such as {@code runRoundsTrainingSeconds}. */
    private static String name(Part part, String work) {
        return "run" + capitalised(part.name()) + capitalised(work) + "Seconds";
    }

    private static String capitalised(String name) {
        return name.isEmpty() ? "" : name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** The program's part of the machine's memory (proportional set size), as Linux counts it. */
    private static double memoryMebibytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/smaps_rollup")).stream()
                        .filter(line -> line.startsWith("Pss:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum()
                / KIBIBYTES_PER_MEBIBYTE;
    }
}
