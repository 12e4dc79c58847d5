package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code src/main/incremental/build} with the real compiler, in a project of two classes. */
@Tag("kubernetes")
@Timeout(300)
class IncrementalBuildTest {
    private static final int NEEDS_MAVEN = 3;
    private static final String LIBRARY = "src/main/java/p/Library.java";
    private static final String CALLER = "src/main/java/p/Caller.java";
    private static final String STATUS = "target/maven-status/maven-compiler-plugin/compile/default-compile/";

    @TempDir
    private Path checkout;

    private String write(String name, String text) throws IOException {
        Files.createDirectories(checkout.resolve(name).getParent());
        return Files.writeString(checkout.resolve(name), text).toString();
    }

    private void edit(String name, String before, String after) throws IOException {
        String text = Files.readString(checkout.resolve(name));
        assertThat(text).contains(before);
        write(name, text.replace(before, after));
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private String build(String action, int status) throws Exception {
        var builder = new ProcessBuilder(
                checkout.resolve("src/main/incremental/build").toString(), action, "main");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.redirectErrorStream(true).start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private void assertAnswer(int expected) throws Exception {
        for (String output : List.of("target/classes", "target/autonet.jar")) {
            try (var loader = new URLClassLoader(
                    new URL[] {checkout.resolve(output).toUri().toURL()}, null)) {
                assertThat(loader.loadClass("p.Caller").getMethod("answer").invoke(null))
                        .as(output)
                        .isEqualTo(expected);
            }
        }
    }

    @BeforeEach
    void buildAsMavenDoes() throws Exception {
        Files.createDirectories(checkout.resolve("src/main/incremental"));
        for (String name : List.of("build", "IncrementalCompiler.java")) {
            Path file = Path.of("src/main/incremental", name);
            Files.copy(file, checkout.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        String library = write(LIBRARY, """
                package p;
                class Library {
                    static final int BASE = 40;
                    enum Size { SMALL }
                    static int extra() { return new Object() { int n = 2; }.n; }
                }""");
        String caller = write(CALLER, """
                package p;
                public class Caller {
                    public static int answer() { return Math.abs(Library.BASE + Library.extra()); }
                }""");
        build("begin", 0);
        String classes = checkout.resolve("target/classes").toString();
        tool("javac", "--release", "17", "-d", classes, library, caller);
        tool("jar", "cf", checkout.resolve("target/autonet.jar").toString(), "-C", classes, ".");
        write("target/lib/library.jar", "");
        write("target/incremental/main.classpath", classes);
        write(STATUS + "inputFiles.lst", library + "\n");
        write(STATUS + "createdFiles.lst", "p/Library.class\n");
        build("end", 0);
    }

    @Test
    void anEditInsideAMethodCompilesOneFileAndLeavesNoStaleClass() throws Exception {
        edit(LIBRARY, "new Object() { int n = 2; }.n; }", "three(); } private static int three() { return 3; }");
        assertThat(build("update", 0)).contains("compiled 1 changed file");
        assertAnswer(43);
        assertThat(checkout.resolve("target/classes/p/Library$1.class")).doesNotExist();
        try (var jar = new ZipFile(checkout.resolve("target/autonet.jar").toFile())) {
            assertThat(jar.getEntry("p/Library$1.class")).isNull();
        }
        assertThat(build("update", 0)).isEmpty();
    }

    @Test
    void aNewClassAndOneThatNoOtherFileNamesMayChangeFreelyAndMavenLearnsOfThem() throws Exception {
        write("src/main/java/q/Added.java", "package q; public class Added { public static int n = 7; }");
        edit(CALLER, "extra()); }", "extra()) + q.Added.n; } public void more() {}");
        build("update", 0);
        assertAnswer(49);
        assertThat(checkout.resolve(STATUS + "inputFiles.lst")).isEmptyFile();
        assertThat(Files.readAllLines(checkout.resolve(STATUS + "createdFiles.lst")))
                .contains("q/Added.class");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BASE = 40 | BASE = 41
            int extra | long extra
            extra()   | extra() throws Exception
            SMALL     | SMALL, LARGE
            """)
    void aChangedSignatureOrConstantIsLeftToMaven(String before, String after) throws Exception {
        edit(LIBRARY, before, after);
        assertThat(build("update", NEEDS_MAVEN)).contains("a signature or constant of p.Library changed");
        assertAnswer(42);
    }

    @Test
    void aNewClassThatHidesAnotherIsLeftToMaven() throws Exception {
        write("src/main/java/p/Math.java", "package p; class Math {}");
        assertThat(build("update", NEEDS_MAVEN)).contains("p.Math");
    }

    @Test
    void aCompileErrorIsShownAndChangesNothing() throws Exception {
        edit(LIBRARY, "n = 2", "n = two");
        assertThat(build("update", 1)).contains("Library.java:5");
        edit(LIBRARY, "n = two", "n = 2");
        assertThat(build("update", 0)).isEmpty();
        assertAnswer(42);
    }

    @ParameterizedTest
    @CsvSource({CALLER, "target/classes/p/Caller.class", "target/autonet.jar"})
    void aDeletedSourceOrOutputIsLeftToMaven(String file) throws Exception {
        Files.delete(checkout.resolve(file));
        build("update", NEEDS_MAVEN);
    }

    @ParameterizedTest
    @CsvSource({
        "pom.xml",
        "src/main/resources/a.txt",
        "src/main/java/p/package-info.java",
        "target/classes/p/Caller.class"
    })
    void anotherKindOfInputOrAnotherToolsOutputIsLeftToMaven(String file) throws Exception {
        Files.setLastModifiedTime(
                Path.of(write(file, "")), FileTime.from(Instant.now().plusSeconds(60)));
        build("update", NEEDS_MAVEN);
    }

    @Test
    void aMovedCheckoutIsLeftToMaven(@TempDir Path elsewhere) throws Exception {
        checkout = Files.move(checkout, elsewhere.resolve("moved"));
        build("update", NEEDS_MAVEN);
    }

    @Test
    void aMissingLibraryIsLeftToMaven() throws Exception {
        write("target/incremental/main.classpath", "deleted.jar");
        edit(LIBRARY, "n = 2", "n = 3");
        build("update", NEEDS_MAVEN);
    }

    @Test
    void aReleaseDiscardsOnlyAnUpdatedJar() throws Exception {
        build("discard", 0);
        edit(LIBRARY, "n = 2", "n = 3");
        build("update", 0);
        build("discard", 0);
        build("update", NEEDS_MAVEN);
    }

    @Test
    void aBuildDuringWhichASourceChangedIsNotBuiltUpon() throws Exception {
        build("begin", 0);
        edit(LIBRARY, "n = 2", "n = 3");
        build("end", 0);
        edit(LIBRARY, "n = 3", "n = 2");
        build("update", NEEDS_MAVEN);
    }
}
