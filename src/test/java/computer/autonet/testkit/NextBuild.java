package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.process.RulesFeature;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.tools.ToolProvider;

/**
 * This program as the next release could be: with the next version of the rules, and a parameter that comes with it, made as
 * docs/internals/extending.md says under "How to change a decision" and "How to add a protocol parameter".
 */
public final class NextBuild {
    /** The first rules version that this build lacks. */
    public static final long VERSION = RulesFeature.LATEST_VERSION + 1L;

    /** The new parameter; 3 by default, and from 1 to 9. */
    public static final String PARAMETER = "patience";

    /** One line of the sources that the next release has otherwise. */
    private record Change(String source, String before, String after) {}

    private static final List<Change> CHANGES = List.of(
            new Change(
                    "codec/kind/SolverKind.java",
                    "ByVersion.of(new SolverRules())",
                    "ByVersion.of(new SolverRules(), ByVersion.since(" + VERSION + ", new SolverRules()))"),
            new Change(
                    "protocol/law/Parameter.java",
                    ");\n\n    private final Unit unit;",
                    "), PATIENCE(Unit.NUMBER, 3, 1, 9, " + VERSION + ");\n\n    private final Unit unit;"));

    private NextBuild() {}

    /** @return a folder with the changed classes, to stand before those of this build */
    public static Path compile(Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        for (Change change : CHANGES) {
            Path original = Path.of("src/main/java/computer/autonet").resolve(change.source());
            String source = Files.readString(original);
            assertThat(source).as("%s, to be changed", original).contains(change.before());
            Path changed = folder.resolve(original.getFileName());
            Files.writeString(changed, source.replace(change.before(), change.after()));
            arguments.add(changed.toString());
        }
        int status = Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "tests run on a JDK")
                .run(null, null, null, arguments.toArray(String[]::new));
        assertThat(status).isZero();
        return classes;
    }

    /**
     * Has the next build do something, with classes of its own.
     *
     * @param classes that {@link #compile} wrote
     * @param what has no arguments, and answers with what Java itself has
     */
    public static <T> T call(Path classes, Class<? extends Callable<T>> what) throws Exception {
        List<URL> places = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            places.add(Path.of(place).toUri().toURL());
        }
        try (var loader = new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            @SuppressWarnings("unchecked") // the same source, loaded once more
            var callable = (Callable<T>)
                    loader.loadClass(what.getName()).getDeclaredConstructor().newInstance();
            return callable.call();
        }
    }
}
