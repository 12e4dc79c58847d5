package computer.autonet.testkit;

import computer.autonet.app.Main;
import computer.autonet.ml.training.cpu1.Pins;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The program in a JVM of its own, as {@code ./autonet} starts it, so that a test can kill it. */
public final class Forked implements AutoCloseable {
    /** From here on Java warns of native libraries and Unsafe unless it is told that they are meant. */
    private static final int QUIETED_FROM = 24;

    /** Passed on from the test's JVM, which has it only where the system supports it. */
    private static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

    private static final long DUMP_SECONDS = 10;

    private static final Pattern TIME = Pattern.compile("(?m)^(.{10,} )\\d\\d:\\d\\d:\\d\\d  ");

    private final Process process;
    private final Path output;

    private Forked(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** @param output where stdout and stderr go */
    public static Forked start(Path output, List<String> prefix, String... arguments) throws IOException {
        return start(output, prefix, List.of(), List.of(), arguments);
    }

    /**
     * @param changed folders with classes that stand before those of this build
     * @param more flags of the JVM, which count more than the usual ones
     */
    public static Forked start(
            Path output, List<String> prefix, List<Path> changed, List<String> more, String... arguments)
            throws IOException {
        return start(output, prefix, changed, more, Main.class, arguments);
    }

    /** A part of a test in a JVM of its own. */
    public static Forked start(Path output, Class<?> main, String... arguments) throws IOException {
        return start(output, List.of(), main, arguments);
    }

    /** The same with something before {@code java}, such as a network namespace. */
    public static Forked start(Path output, List<String> prefix, Class<?> main, String... arguments)
            throws IOException {
        return start(output, prefix, List.of(), List.of(), main, arguments);
    }

    private static Forked start(
            Path output, List<String> prefix, List<Path> changed, List<String> more, Class<?> main, String... arguments)
            throws IOException {
        List<String> flags = new ArrayList<>(List.of(
                "-Xmx512m",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "-Dai.djl.offline=true",
                // The program's own, not that of the tests.
                "-Dlogback.configurationFile=logback.xml"));
        if (Runtime.version().feature() >= QUIETED_FROM) {
            flags.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        }
        // Of the tests' keystores (pom.xml).
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("keystore.pkcs12."))
                .forEach(name -> flags.add("-D" + name + "=" + System.getProperty(name)));
        List<String> archive = changed.isEmpty() ? ClassArchive.arguments(main) : List.of();
        List<String> classes =
                new ArrayList<>(changed.stream().map(Path::toString).toList());
        classes.add(System.getProperty("java.class.path"));
        flags.addAll(archive.isEmpty() ? List.of("-cp", String.join(File.pathSeparator, classes)) : archive);
        flags.addAll(more);
        flags.add(main.getName());
        return java(output, prefix, flags, arguments);
    }

    /** @param flags of the JVM, and what it runs */
    static Forked java(Path output, List<String> prefix, List<String> flags, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m"));
        if (Runtime.version().feature() < 25) {
            // As in the launcher, so that the native kernels run.
            command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:GCLockerRetryAllocationCount=10000"));
        }
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(HUGE_PAGES)) {
            command.add(HUGE_PAGES);
        }
        command.addAll(flags);
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(Pins.required());
        return of(builder, output);
    }

    /** Any other command. */
    public static Forked of(ProcessBuilder builder, Path output) throws IOException {
        return new Forked(
                builder.redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
    }

    /** The rest of the first line that begins so, as soon as there is one. */
    public String await(String beginning, long seconds) throws IOException, InterruptedException {
        return await(() -> line(beginning), "'" + beginning + "'", seconds);
    }

    /** Until it has said these words somewhere. */
    public void awaitWords(String words, long seconds) throws IOException, InterruptedException {
        await(() -> Optional.of(text()).filter(all -> all.contains(words)), "with '" + words + "'", seconds);
    }

    /** Until it has said them in so many lines. */
    public void awaitWords(String words, long count, long seconds) throws IOException, InterruptedException {
        await(
                () -> said(words) >= count ? Optional.of("") : Optional.empty(),
                count + " times with '" + words + "'",
                seconds);
    }

    /** In how many lines it has said these words. */
    public long said(String words) throws IOException {
        return text().lines().filter(line -> line.contains(words)).count();
    }

    private interface Look {
        Optional<String> look() throws IOException;
    }

    private String await(Look look, String what, long seconds) throws IOException, InterruptedException {
        long deadline = Patience.until(seconds);
        var never = new CountDownLatch(1);
        while (true) {
            // Before the look: it may say the line and end in between.
            boolean alive = process.isAlive();
            Optional<String> found = look.look();
            if (found.isPresent()) {
                return found.get();
            }
            if (!alive || System.nanoTime() > deadline) {
                if (alive) {
                    dumpThreads();
                }
                throw new AssertionError("no line " + what + " in " + Patience.seconds(seconds) + " s, alive: "
                        + process.isAlive() + "\n" + text());
            }
            never.await(50, TimeUnit.MILLISECONDS);
        }
    }

    /** That for so long it neither says such a line nor ends. */
    public void silent(String beginning, long seconds) throws IOException, InterruptedException {
        boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
        if (ended || line(beginning).isPresent()) {
            throw new AssertionError(
                    "a line '" + beginning + "' within " + seconds + " s, or ended: " + ended + "\n" + text());
        }
    }

    /** How many lines begin so now. */
    public long lines(String beginning) throws IOException {
        return text().lines().filter(line -> line.startsWith(beginning)).count();
    }

    /** Until there are so many lines that begin so. */
    public void await(String beginning, long count, long seconds) throws IOException, InterruptedException {
        await(
                () -> lines(beginning) >= count ? Optional.of("") : Optional.empty(),
                count + " times '" + beginning + "'",
                seconds);
    }

    /** The rest of the last line that begins so, for what changes when a node starts again. */
    public String latest(String beginning, long seconds) throws IOException, InterruptedException {
        await(beginning, seconds);
        return text().lines()
                .filter(line -> line.startsWith(beginning))
                .reduce((earlier, later) -> later)
                .map(line -> line.substring(beginning.length()).strip())
                .orElseThrow();
    }

    private Optional<String> line(String beginning) throws IOException {
        return text().lines()
                .filter(line -> line.startsWith(beginning))
                .findFirst()
                .map(line -> line.substring(beginning.length()).strip());
    }

    /** All that it has said, without the times of day in a node's lines. */
    public String text() throws IOException {
        return TIME.matcher(Files.readString(output)).replaceAll("$1");
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** As {@code kill -9} does. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** As Ctrl-C of a supervisor does. */
    public void terminate() {
        process.destroy();
    }

    /** It stands still until it is resumed. */
    public void suspend() throws IOException, InterruptedException {
        signal(process.pid(), "STOP");
    }

    public void resume() throws IOException, InterruptedException {
        signal(process.pid(), "CONT");
    }

    /** To a process that a test started. */
    public static void signal(long pid, String name) throws IOException, InterruptedException {
        int status = new ProcessBuilder("kill", "-" + name, pid + "").start().waitFor();
        if (status != 0) {
            throw new IOException("kill -" + name + " ended with " + status);
        }
    }

    /** Whether it ends within this time. */
    public boolean ends(long time, TimeUnit unit) throws InterruptedException {
        return process.waitFor(time, unit);
    }

    public int status(long seconds) throws IOException, InterruptedException {
        if (!process.waitFor(Patience.seconds(seconds), TimeUnit.SECONDS)) {
            dumpThreads();
            throw new AssertionError("still running after " + Patience.seconds(seconds) + " s\n" + text());
        }
        return process.exitValue();
    }

    /** Has the JVM write what each of its threads does to its output. */
    void dumpThreads() throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-QUIT", Long.toString(process.pid())).start();
        kill.waitFor();
        long deadline = Patience.until(DUMP_SECONDS);
        // A suspended JVM never answers, and the failure that asked for the dump must still be reported.
        while (line("JNI global refs").isEmpty() && System.nanoTime() < deadline) {
            if (ends(50, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
