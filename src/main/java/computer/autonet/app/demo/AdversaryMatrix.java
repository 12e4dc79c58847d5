package computer.autonet.app.demo;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.cli.progress.Screen;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.Renames;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.role.Role;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A demo with each kind of adversary in turn, beside one without: what did cheating earn, and what did it cost the model? A run
 * that has ended is kept as a file, so a matrix that was stopped goes on where it was.
 */
final class AdversaryMatrix {
    private static final int QUICK_ROUNDS = 3;

    /** Runs at once: while a deadline of one is waited for, the others use the machine. Each takes up to 300 MB of memory. */
    private static final int AT_ONCE = 3;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .configure(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, true)
            .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false)
            .build();

    /**
     * A run beside the honest one of its seed.
     *
     * @param netAdversary earned less slashed, in ATN; of the adversary that did best where there are several
     * @param lowestHonestNet the same of the honest participant in its role that did worst
     * @param caughtBy by what it was found out, or {@code nothing}
     */
    record Run(
            String adversary,
            long seed,
            BigDecimal netAdversary,
            BigDecimal lowestHonestNet,
            double finalAccuracy,
            double honestAccuracy,
            String caughtBy) {}

    record Result(List<Run> runs) {}

    private final DemoOptions options;
    private final Trainer trainer;
    private final Path folder;
    private final Screen screen;

    AdversaryMatrix(DemoOptions options, Trainer trainer, Screen screen) {
        this.options = options;
        this.trainer = trainer;
        this.screen = screen;
        this.folder = options.dataDir != null ? options.dataDir : Path.of(".autonet", "adversary-matrix");
    }

    /**
     * Each kind alone, and three solvers together, as many as there are honest ones.
     *
     * @param quick leaves out the latter
     */
    static List<List<String>> groups(boolean quick) {
        List<List<String>> groups = new ArrayList<>();
        for (Role role : Role.values()) {
            for (Behaviour behaviour : Behaviour.values()) {
                if (behaviour != Behaviour.HONEST && behaviour.fits(role)) {
                    groups.add(List.of(behaviour.label(role)));
                    if (role == Role.SOLVER && behaviour.partners() == 1 && !quick) {
                        groups.add(Collections.nCopies(3, behaviour.label(role)));
                    }
                }
            }
        }
        return groups;
    }

    Result run() throws IOException, InterruptedException {
        if (options.quick) {
            options.rounds = QUICK_ROUNDS;
        }
        screen.line(
                "%d runs of %d rounds on seed %d; their results are kept in %s",
                groups(options.quick).size() + 1, options.rounds, options.seed, folder);
        if (options.privateData) {
            screen.line("solvers' data is %s", Summary.PRIVATE);
        }
        screen.line("");
        ExecutorService machine = Executors.newFixedThreadPool(AT_ONCE);
        try {
            return run(machine);
        } finally {
            machine.shutdownNow();
            if (!machine.awaitTermination(1, TimeUnit.MINUTES)) {
                screen.line("a run did not stop; its output is in", folder);
            }
        }
    }

    private Result run(ExecutorService machine) throws IOException, InterruptedException {
        Future<DemoResult> alone = machine.submit(() -> demo(List.of()));
        List<List<String>> groups = groups(options.quick);
        List<Future<DemoResult>> beside = groups.stream()
                .map(adversaries -> machine.submit(() -> demo(adversaries)))
                .toList();
        DemoResult honest = result(alone);
        line("adversary", "net ATN", "lowest honest", "accuracy", "without", "accuracy lost", "caught by");
        line("none", "", "", percent(honest.finalAccuracy()), "", "", "");
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            Run run = judged(groups.get(i), result(beside.get(i)), honest);
            runs.add(run);
            line(
                    run.adversary(),
                    atn(run.netAdversary()),
                    atn(run.lowestHonestNet()),
                    percent(run.finalAccuracy()),
                    percent(run.honestAccuracy()),
                    String.format(Locale.ROOT, "%.2f", 100 * (run.honestAccuracy() - run.finalAccuracy())),
                    run.caughtBy());
        }
        return new Result(runs);
    }

    private static DemoResult result(Future<DemoResult> run) throws IOException, InterruptedException {
        try {
            return run.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            if (e.getCause() instanceof RuntimeException mistake) {
                throw mistake;
            }
            throw new IllegalStateException("a run failed", e.getCause());
        }
    }

    private Run judged(List<String> adversaries, DemoResult result, DemoResult honest) {
        List<DemoResult.Participant> cheats = result.participants().stream()
                .filter(p -> !p.behaviour().equals("honest"))
                .toList();
        // An insider is a proposer and its solver, which is to profit.
        String role = cheats.get(cheats.size() - 1).role();
        return new Run(
                name(adversaries),
                options.seed,
                cheats.stream()
                        .filter(p -> p.role().equals(role))
                        .map(AdversaryMatrix::net)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                result.participants().stream()
                        .filter(p -> p.behaviour().equals("honest") && p.role().equals(role))
                        .map(AdversaryMatrix::net)
                        .min(Comparator.naturalOrder())
                        .orElseThrow(),
                result.finalAccuracy(),
                honest.finalAccuracy(),
                cheats.stream()
                        .map(DemoResult.Participant::caughtBy)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }

    /** For example {@code 3 solver:silent}. */
    private static String name(List<String> adversaries) {
        return (adversaries.size() > 1 ? adversaries.size() + " " : "") + adversaries.get(0);
    }

    private static BigDecimal net(DemoResult.Participant participant) {
        return participant.earned().subtract(participant.slashed());
    }

    /** Where the result of a run with these is kept. */
    Path kept(List<String> adversaries) {
        String who = adversaries.isEmpty()
                ? "honest"
                : name(adversaries).replace(':', '-').replace(' ', '-');
        String data = options.privateData ? "-private" : "";
        return folder.resolve(who + "-" + options.seed + "-" + options.rounds + data + ".json");
    }

    /** The result of a run with these, from its file if it has ended before. */
    private DemoResult demo(List<String> adversaries) throws IOException, InterruptedException {
        Path kept = kept(adversaries);
        if (Files.exists(kept)) {
            return JSON.readValue(kept.toFile(), DemoResult.class);
        }
        Path run = Path.of(kept.toString().replaceFirst("[.]json$", ""));
        DemoOptions each = options.with(adversaries, run);
        var silent = new Screen(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, () -> {});
        List<DemoResult> results = new ArrayList<>();
        new Demo(each, silent, trainer).run(results::add);
        Path unfinished = Path.of(kept + ".part");
        JSON.writeValue(unfinished.toFile(), results.get(0));
        Renames.move(unfinished, kept);
        Folders.delete(run);
        return results.get(0);
    }

    private void line(
            String adversary, String net, String honest, String accuracy, String without, String lost, String caught) {
        screen.line("%-23s %8s %14s %9s %8s %14s  %s", adversary, net, honest, accuracy, without, lost, caught);
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * share);
    }

    private static String atn(BigDecimal amount) {
        return amount.setScale(1, RoundingMode.HALF_UP).toPlainString();
    }
}
