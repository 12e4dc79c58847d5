package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Windows programs in a Wine prefix of its own, with the tools of {@code src/test/windows/install}. */
public final class Wine implements AutoCloseable {
    public static final Path TOOLS = Path.of(System.getProperty("user.home"), ".cache/autonet/windows");

    /** Wine is several times slower than Linux. */
    public static final long SECONDS = 600;

    private final Path folder;
    private int started;

    /** Keeps the prefix and the programs' output in {@code folder}. Skips the test without the tools. */
    public Wine(Path folder) throws IOException, InterruptedException {
        assumeTrue(
                Files.exists(TOOLS.resolve("installed")),
                "Wine or the tools for Windows are missing: run src/test/windows/install");
        this.folder = folder;
        Files.createDirectories(folder.resolve("prefix"));
        boot();
    }

    /** The name of a Linux path on Wine's drive Z. */
    public static String path(Path path) {
        return "Z:" + path.toAbsolutePath().toString().replace('/', '\\');
    }

    /** Starts Wine's services on their own, because they would keep the first program's pipes open. */
    private void boot() throws IOException, InterruptedException {
        finish(shell(folder, Map.of(), "wineserver -p" + SECONDS + " && wine winecfg -v win10"), 0);
    }

    /** Starts a program. Its output passes through a pipe, because Python does not accept a Linux file as a stream. */
    public Forked start(Path directory, Map<String, String> variables, String... command) throws IOException {
        return shell(directory, variables, "wine \"$@\" 2>&1 | cat", command);
    }

    /** The output of a program that must end with this status. */
    public static String finish(Forked program, int status) throws IOException, InterruptedException {
        try (program) {
            assertThat(program.status(SECONDS)).as(program.text()).isEqualTo(status);
            return program.text();
        }
    }

    private Forked shell(Path directory, Map<String, String> variables, String script, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", script, "bash"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(List.of("PATH"));
        environment.putAll(variables);
        environment.putAll(Map.of(
                "HOME", folder.toString(),
                "LC_ALL", "C.UTF-8",
                "WINEPREFIX", folder.resolve("prefix").toString(),
                "WINEDEBUG", "-all",
                "WINEDLLOVERRIDES", "mscoree,mshtml,winedbg.exe,winemenubuilder.exe="));
        return Forked.of(builder, folder.resolve("output-" + started++ + ".txt"));
    }

    /** Kills all programs of this prefix, without shutdown hooks. */
    public void crash() throws IOException, InterruptedException {
        close();
        boot();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        finish(shell(folder, Map.of(), "wineserver -k; wineserver -w"), 0);
    }
}
