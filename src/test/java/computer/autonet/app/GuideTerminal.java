package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Runs a guide's commands for one person, who has a home folder and an environment of their own. */
class GuideTerminal implements AutoCloseable {
    static final long SECONDS = 120;

    private static final String PROGRAM = "(\\./)?autonet ";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    /** Also the working directory. */
    final Path home;

    private final List<String> jvmFlags;
    private final List<String> environment = new ArrayList<>(List.of("env", "--default-signal=INT"));
    private final List<Forked> started = new ArrayList<>();
    private final List<Forked> services = new ArrayList<>();

    GuideTerminal(Path home, List<String> variables, List<String> jvmFlags) throws IOException {
        this.home = Files.createDirectories(home);
        this.jvmFlags = new ArrayList<>(jvmFlags);
        this.jvmFlags.add("-Duser.home=" + home);
        System.getenv().keySet().stream()
                .filter(variable -> variable.matches("(?i)AUTONET_.*|.*_PROXY"))
                .forEach(variable -> environment.add("--unset=" + variable));
        environment.addAll(List.of(
                "--chdir=" + home, "HOME=" + home, "AUTONET_GATEWAY_HOST=127.0.0.1", "AUTONET_OPERATOR_PORT=0"));
        environment.addAll(variables);
    }

    /** Runs each line, and returns what the commands printed. A network, node or worker keeps running. */
    final String type(String block) throws Exception {
        var printed = new StringBuilder();
        for (String line : block.lines().toList()) {
            printed.append(run(line));
        }
        return printed.toString();
    }

    String run(String line) throws Exception {
        if (line.matches(PROGRAM + "network start\\b.*")) {
            services.add(start(line.contains("--port") ? line : line + " --port 0"));
            service().await("ready", 2 * SECONDS);
            return service().text();
        }
        if (line.matches(PROGRAM + "(node|worker) .*")) {
            services.add(start(line));
            // A worker is idle only after it has announced itself, which train checks.
            service().await(line.contains("autonet node") ? "joined" : "idle", SECONDS);
            return "";
        }
        if (line.matches(PROGRAM + ".*")) {
            return finish(start(line));
        }
        if (line.startsWith("export ")) {
            environment.add(line.substring("export ".length()));
            return "";
        }
        if (line.startsWith("unset ")) {
            environment.removeIf(variable -> variable.startsWith(line.substring("unset ".length()) + "="));
            return "";
        }
        assertThat(line).as("a command that a test may give to the shell").matches("(awk|mkdir|printf) .*");
        return Subprocess.output(List.of("env", "--chdir=" + home, "sh", "-ec", line));
    }

    final Forked start(String line) throws IOException {
        Forked command = Forked.start(
                home.resolve("output-" + started.size()),
                environment,
                List.of(),
                jvmFlags,
                WORD.matcher(line.replaceFirst(PROGRAM, ""))
                        .results()
                        .map(word -> word.group(word.group(1) == null ? 0 : 1))
                        .toArray(String[]::new));
        started.add(command);
        return command;
    }

    /** The running network, node or worker that was started last. */
    final Forked service() {
        return services.get(services.size() - 1);
    }

    /** Stops {@link #service()} as Ctrl-C does, and returns all that it printed. */
    final String stopService() throws Exception {
        service().terminate();
        return finish(services.remove(services.size() - 1));
    }

    /** Waits for the command to succeed, and returns what it printed. */
    static String finish(Forked command) throws Exception {
        assertThat(command.status(SECONDS)).as(command.text()).isZero();
        System.out.print(command.text());
        return command.text();
    }

    static List<ProcessHandle> children(Forked command) {
        return ProcessHandle.of(command.pid()).stream()
                .flatMap(ProcessHandle::children)
                .toList();
    }

    /** An orphan that nobody reaps counts as alive, but has no command line. */
    static boolean isRunning(ProcessHandle process) {
        return process.info().commandLine().isPresent();
    }

    static void awaitEnd(List<ProcessHandle> processes) {
        Patience.await(
                "the end of " + processes, SECONDS, () -> processes.stream().noneMatch(GuideTerminal::isRunning));
    }

    /** Copies the examples, which the commands of the README and the guides name. */
    final void copyExamples() throws IOException {
        Path examples = Files.createDirectories(home.resolve("examples"));
        for (String name : List.of("customers.awk", "penguins.csv", "questions.txt")) {
            Files.copy(Path.of("examples", name), examples.resolve(name));
        }
    }

    @Override
    public final void close() throws InterruptedException {
        for (Forked process : started) {
            // A network's processes would end by themselves, but only after the test has begun to delete their folder.
            List<ProcessHandle> children = process.isAlive() ? children(process) : List.of();
            children.forEach(ProcessHandle::destroyForcibly);
            process.close();
            awaitEnd(children);
        }
    }
}
