package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Walks one story, and finds the lies under which a step does what its honest run does not. */
final class Walk {
    private static final String PROFILES = "autonet.profiles";
    private static final long SEED = Long.getLong("autonet.lies.seed", 1);

    /** Makes whatever depends on the time differ between the two honest runs. */
    private static final long TWIN_DELAY_MILLIS = 1_500;

    private static final Duration HONEST_IDLE = Duration.ofMillis(40);
    private static final Duration LYING_IDLE = Duration.ofMillis(1);

    /** For repetitions. Only a thread that gets no processor for many seconds can then miss a deadline. */
    private static final Duration PATIENT_IDLE = Duration.ofMillis(200);

    private final Path folder;
    private final int sample;
    private final String only;

    private final List<String> findings = new ArrayList<>();
    private SimulatedWorld world = new SimulatedWorld();
    private SimulatedWorld previous = world;
    private Map<Path, Bytes> files = Map.of();

    /**
     * @param sample the most lies for one step
     * @param only a regular expression that the name of each lie told must contain
     */
    Walk(Path folder, int sample, String only) {
        this.only = only;
        this.folder = folder;
        this.sample = sample;
    }

    /** One line for each lie that works. */
    List<String> through(Story story) throws IOException, InterruptedException {
        String profiles =
                System.setProperty(PROFILES, folder.resolve("profiles").toString());
        // A command that reads its input finds it empty, instead of waiting for the test runner's.
        InputStream input = System.in;
        System.setIn(InputStream.nullInputStream());
        // Nothing dials the address of the profile. Holding its port makes sure that it is nobody else's.
        try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Run.createProfile(folder, new HostPort("127.0.0.1", port.getLocalPort()), world.checkpoint);
            files = readFiles();
            for (Story.Step step : story.steps) {
                take(step);
            }
            return findings;
        } finally {
            System.setIn(input);
            if (profiles == null) {
                System.clearProperty(PROFILES);
            } else {
                System.setProperty(PROFILES, profiles);
            }
        }
    }

    private void take(Story.Step step) throws IOException, InterruptedException {
        Run honest = honestRun(step, 0);
        Map<Path, Bytes> written = readFiles();
        if (!step.subject.isEmpty()) {
            tellLies(step, honest);
        }
        if (!step.aside) {
            honest.world.elapse(SimulatedWorld.TICK_MILLIS);
            previous = world;
            world = honest.world;
            files = written;
        }
    }

    private void tellLies(Story.Step step, Run honest) throws IOException, InterruptedException {
        var allowed = new HonestEffects(honest, honestRun(step, TWIN_DELAY_MILLIS));
        List<Lie> lies = honest.gateway.transcript.lies(previous, honest.world.blobs, step.everyDepth);
        lies.removeIf(lie -> !Pattern.compile(only).matcher(lie.name()).find());
        // Unlike a shuffle, this does not depend on the order in which threads have asked.
        lies.sort(Comparator.comparing(lie -> Hash.digest(SEED + step.subject + lie.name())));
        List<Lie> told = lies.subList(0, Math.min(sample, lies.size()));
        for (Lie lie : told) {
            Set<String> excess = excess(step, lie, allowed, LYING_IDLE);
            if (step.threaded && !excess.isEmpty() && !excess.contains(Effect.LEAKS)) {
                // On a busy machine, time may have run ahead of a thread in any of the three runs.
                allowed = new HonestEffects(
                        run(step, Lie.NONE, 0, PATIENT_IDLE), run(step, Lie.NONE, TWIN_DELAY_MILLIS, PATIENT_IDLE));
                excess = excess(step, lie, allowed, HONEST_IDLE);
            }
            if (!excess.isEmpty()) {
                findings.add(step.subject + " | " + lie.name() + " | " + excess);
                System.out.println("HOLE " + findings.get(findings.size() - 1));
            }
        }
        System.out.printf("%d of %d lies, seed %d: %s%n", told.size(), lies.size(), SEED, step.subject);
    }

    /** What a lie achieves beyond the honest runs and the step's risks. */
    private Set<String> excess(Story.Step step, Lie lie, HonestEffects allowed, Duration idle)
            throws IOException, InterruptedException {
        Run run = run(step, lie, lie instanceof Lie.Replayed ? Lie.Replayed.AGE_MILLIS : 0, idle);
        run.submitCaptured();
        assertThat(run.printed.toString())
                .as("an exposed lie names its gateway")
                .doesNotContainPattern("GATEWAY_LIED: (?!gateway 127.0.0.1:)");
        Set<String> excess = allowed.exceededBy(run);
        excess.removeIf(effect -> step.excuses.stream().anyMatch(excuse -> excuse.covers(lie, effect)));
        return excess;
    }

    private Run honestRun(Story.Step step, long delayMillis) throws IOException, InterruptedException {
        try {
            return run(step, Lie.NONE, delayMillis, HONEST_IDLE);
        } catch (AssertionError e) {
            if (!step.threaded) {
                throw e;
            }
            System.out.println("repeating with a slower clock: " + e.getMessage());
            return run(step, Lie.NONE, delayMillis, PATIENT_IDLE);
        }
    }

    private Run run(Story.Step step, Lie lie, long delayMillis, Duration idle)
            throws IOException, InterruptedException {
        restoreFiles();
        boolean honest = lie.equals(Lie.NONE);
        var run = new Run(world, folder, lie, delayMillis);
        Optional<Throwable> failure = run.clock.run(
                () -> {
                    step.action.run(run);
                    return run;
                },
                Optional.of(idle).filter(any -> step.threaded));
        if (honest) {
            assertThat(run.gateway.unserved).as("calls that MockGateway lacks").isEmpty();
        }
        if (failure.isPresent() && (honest || failure.get() instanceof Error)) {
            throw new AssertionError(
                    step.subject + " failed with the lie '" + lie.name() + "': " + run.printed, failure.get());
        }
        if (honest && !step.subject.isEmpty()) {
            assertThat(run.effects())
                    .as("the effects of %s, which printed %s", step.subject, run.printed)
                    .isNotEmpty();
        }
        return run;
    }

    private Map<Path, Bytes> readFiles() throws IOException {
        Map<Path, Bytes> read = new HashMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                read.put(file, Bytes.of(Files.readAllBytes(file)));
            }
        }
        return read;
    }

    private void restoreFiles() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (files.keySet().stream().noneMatch(file -> file.startsWith(path))) {
                    Files.deleteIfExists(path);
                }
            }
        }
        Map<Path, Bytes> present = readFiles();
        for (Map.Entry<Path, Bytes> file : files.entrySet()) {
            if (!Objects.equals(file.getValue(), present.get(file.getKey()))) {
                Files.createDirectories(file.getKey().getParent());
                Files.write(file.getKey(), file.getValue().toArray());
            }
        }
    }
}
