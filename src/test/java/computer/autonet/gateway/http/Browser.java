package computer.autonet.gateway.http;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs scripts that use the console in a real browser. They import {@code console-harness.mjs} from the environment's HARNESS. */
public final class Browser {
    private static final Path LIBRARIES = Path.of("contracts");
    private static final Path SCREENSHOTS = Path.of("target", "console").toAbsolutePath();
    private static final Path HARNESS = Path.of("src", "test", "resources", "console-harness.mjs");

    private Browser() {}

    private static Optional<Path> executable() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .flatMap(folder -> Stream.of("chromium", "google-chrome").map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public static boolean isInstalled() {
        return executable().isPresent() && Files.isDirectory(LIBRARIES.resolve("node_modules/playwright-core"));
    }

    public static void assumeInstalled() {
        assumeTrue(isInstalled(), "left out: there is no Chromium on the PATH, or npm ci was not run in contracts/");
    }

    /** The folder for one test's screenshots. */
    public static String screenshots(String name) {
        return SCREENSHOTS.resolve(name).toString();
    }

    /**
     * Looks at each page in light and dark colours and at phone width. Returns "passed: " and the number of views, after any problems.
     *
     * @param name of the folder for the screenshots
     * @param pages each address, followed by the texts that must be on it, separated by |
     */
    public static String views(String name, String address, String... pages) throws IOException {
        var arguments = new ArrayList<>(List.of(address, screenshots(name)));
        arguments.addAll(List.of(pages));
        return run("/console.mjs", () -> {}, arguments.toArray(String[]::new));
    }

    /**
     * Returns the script's output. Its first argument is the browser.
     *
     * @param script a resource
     * @param next runs whenever the script prints the line "next"
     */
    public static String run(String script, Runnable next, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("node", "--input-type=module", "-"));
        command.add(executable().orElseThrow().toString());
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(LIBRARIES.toFile()).redirectErrorStream(true);
        builder.environment().put("HARNESS", HARNESS.toUri().toString());
        Process reader = builder.start();
        try (OutputStream in = reader.getOutputStream();
                InputStream source = Objects.requireNonNull(Browser.class.getResourceAsStream(script))) {
            source.transferTo(in);
        }
        var said = new StringBuilder();
        try (BufferedReader lines = reader.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals("next")) {
                    next.run();
                } else {
                    said.append(line).append('\n');
                }
            }
        } finally {
            reader.destroy();
        }
        return said.toString();
    }
}
