package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Patience;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code autonet} in a checkout whose Maven and Java are scripts, too: which build runs, and which stay. */
@Timeout(120)
class LauncherTest {
    @TempDir
    private Path checkout;

    private void script(String name, String... lines) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    @BeforeEach
    void checkOut() throws IOException {
        Files.copy(Path.of("autonet"), checkout.resolve("autonet"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createDirectories(checkout.resolve("src/main/proto"));
        Files.writeString(checkout.resolve("pom.xml"), "<project/>");
        script(
                "bin/mvn",
                "cd \"$(dirname \"$0\")/..\" && mkdir -p target/lib",
                "echo \"build $$\" >target/autonet.jar",
                "echo library >target/lib/library.jar");
        // Tells its class path; a node runs until its input ends.
        script(
                "jdk/bin/java",
                "case \"$*\" in *Rehearsal*) . \"${0%/*}/rehearsal\" ;; esac",
                "for word; do",
                "  case ${before:-} in -cp) echo \"${word%/*}\" ;; esac",
                "  before=$word",
                "done",
                "[ \"$before\" != node ] || exec cat");
        script("jdk/bin/rehearsal", "exit 0");
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
    }

    private Process launch(String command) throws IOException {
        // Changed while the build goes on, so that the next start builds again.
        Files.setLastModifiedTime(
                checkout.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(3600)));
        var builder = new ProcessBuilder(checkout.resolve("autonet").toString(), command)
                .redirectError(checkout.resolve("err").toFile());
        builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
        builder.environment().merge("PATH", checkout.resolve("bin") + ":", (path, bin) -> bin + path);
        return builder.start();
    }

    private Path build(BufferedReader out) throws IOException {
        return Path.of(Objects.requireNonNull(out.readLine(), () -> "see " + checkout.resolve("err")));
    }

    private Path run(String command) throws IOException, InterruptedException {
        Process process = launch(command);
        Path build = build(process.inputReader());
        assertThat(process.waitFor(Patience.seconds(30), TimeUnit.SECONDS)).isTrue();
        return build;
    }

    private List<Path> builds() throws IOException {
        try (Stream<Path> all = Files.list(checkout.resolve("target/run"))) {
            return all.filter(Files::isDirectory).toList();
        }
    }

    @Test
    void aBuildWithAKindThatIsNotCompleteSaysSoAndRunsNothing() throws Exception {
        script("jdk/bin/rehearsal", "echo 'KIND_UNFIT: counter: no field' >&2", "exit 2");
        Process status = launch("status");
        assertThat(status.waitFor(Patience.seconds(30), TimeUnit.SECONDS)).isTrue();
        assertThat(status.exitValue()).isEqualTo(2);
        assertThat(status.inputReader().readLine()).isNull();
        assertThat(checkout.resolve("err")).content().endsWith("\nKIND_UNFIT: counter: no field\n");
    }

    /** The boot class paths of the JVMs that a command starts, where the JDK is by that maker. */
    private List<String> bootPathsUnder(String maker) throws Exception {
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\nIMPLEMENTOR=\"" + maker + "\"\n");
        script(
                "jdk/bin/java",
                "boot=none",
                "for word; do",
                "  case $word in",
                "    -Xbootclasspath/a:*) boot=$word ;;",
                "    -XX:DumpLoadedClassList=*) echo java/lang/Object >\"${word#*=}\" ;;",
                "  esac",
                "done",
                "echo \"$boot\" >>\"${0%/*}/started\"");
        assertThat(launch("status").waitFor()).isZero();
        return Files.readAllLines(checkout.resolve("jdk/bin/started"));
    }

    /** An archive that was made with another boot class path would be passed over without a word. */
    @Test
    void rehearsalArchiveAndCommandHaveBouncyCastleOnTheSameBootClassPath() throws Exception {
        List<String> paths = bootPathsUnder("Debian");
        assertThat(paths).hasSize(3).containsOnly(paths.get(0));
        assertThat(paths.get(0)).contains("/bcprov-");
    }

    @Test
    void oraclesJdkKeepsBouncyCastleOnTheClassPath() throws Exception {
        assertThat(bootPathsUnder("Oracle Corporation")).containsExactly("none", "none", "none");
    }

    @Test
    void theFirstLineOfProgressComesBeforeMavenStarts() throws Exception {
        script("bin/mvn", "cd \"$(dirname \"$0\")/..\" && cp err told-before", "exit 1");
        assertThat(launch("demo").waitFor(Patience.seconds(30), TimeUnit.SECONDS))
                .isTrue();
        assertThat(checkout.resolve("told-before")).content().startsWith("building (once; later starts do not); log: ");
    }

    @Test
    void whatMavenHasPackedByHandIsRunAsItIs() throws Exception {
        Files.writeString(
                Files.createDirectories(checkout.resolve("target/lib")).resolve("library.jar"), "library");
        Path jar = Files.writeString(checkout.resolve("target/autonet.jar"), "by hand");
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(7200)));
        script("bin/mvn", "exit 1");
        Path build = run("status");
        assertThat(build.resolve("autonet.jar")).hasContent("by hand");
        assertThat(run("status")).isEqualTo(build);
    }

    /** Tells of each file that it is given whether Java finds it. */
    static final class Finder {
        private Finder() {}

        public static void main(String[] files) {
            for (String file : files) {
                System.out.println(Files.exists(Path.of(file)));
            }
        }
    }

    /** What a shell prints that runs these lines in the checkout's folder. */
    private List<String> shell(String... lines) throws Exception {
        script("try", lines);
        var builder = new ProcessBuilder(checkout.resolve("try").toString())
                .directory(checkout.toFile())
                .redirectError(checkout.resolve("err").toFile());
        Process process = builder.start();
        List<String> printed = process.inputReader().lines().toList();
        assertThat(process.waitFor(Patience.seconds(30), TimeUnit.SECONDS)).isTrue();
        return printed;
    }

    @Test
    void filesAreFoundWhateverLettersTheirNamesHaveAlsoWhereTheLocaleIsPosixOrMissing() throws Exception {
        Path classes = Path.of(
                Finder.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        script(
                "jdk/bin/java",
                "case \"$*\" in *Rehearsal*) exit ;; esac",
                "for word; do",
                "  case ${before:-} in -cp) build=${word%/*} ;; esac",
                "  before=$word",
                "done",
                "exec '" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -XX:TieredStopAtLevel=1 -cp '"
                        + classes + "' '" + Finder.class.getName() + "' \"$build\" \"$word\"");
        // The test itself may run under a locale in which it could not name the folder.
        assertThat(shell(
                        "name=$(printf 'donn\\303\\251es')",
                        "mkdir \"$name\" && mv autonet pom.xml src bin jdk \"$name\" && cd \"$name\" && : >\"$name\"",
                        "export JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\"",
                        "unset LC_ALL LC_CTYPE LANG",
                        "./autonet \"$name\"",
                        "LC_ALL=POSIX ./autonet \"$name\"",
                        "LANG=xx_XX.UTF-8 ./autonet \"$name\""))
                .containsExactly("true", "true", "true", "true", "true", "true");
    }

    /** The program itself, from the classes of this test instead of a build's jars. */
    @Test
    void theProgramRunsInAPosixLocaleAndWithoutAHome() throws Exception {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(path -> Path.of(path).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        script(
                "jdk/bin/java",
                "case \"$*\" in *Rehearsal*) exit ;; esac",
                "for word; do",
                "  shift",
                "  case ${before:-} in",
                "    -cp) set -- \"$@\" '" + classes + "' ;;",
                "    *) set -- \"$@\" \"$word\" ;;",
                "  esac",
                "  before=$word",
                "done",
                "exec '" + Path.of(System.getProperty("java.home"), "bin", "java") + "' \"$@\"");
        List<String> said = shell(
                "export JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\"",
                "exec 2>&1",
                "echo secret >password",
                "keys=$(printf 'cl\\303\\251s.p12')",
                "LC_ALL=POSIX ./autonet key create alice --keystore \"$keys\" --password-file password",
                "echo \"ended with $?\"",
                "[ -s \"$keys\" ] && echo 'the file has its name'",
                // What Java takes for the home of a user whom the system does not know.
                "unset HOME && export JAVA_TOOL_OPTIONS='-Duser.home=?'",
                "./autonet key create bob --password-file password",
                "echo \"ended with $?\"",
                "[ -e '?' ] || echo 'no folder ?'");
        assertThat(said)
                .contains("ended with 0", "the file has its name", "ended with 2", "no folder ?")
                .noneMatch(line -> line.startsWith("\tat "));
    }

    @Test
    void aLineThatIsDrawnAgainFitsTheTerminal() throws Exception {
        script("jdk/bin/java", "for word; do echo \"$word\"; done");
        List<String> flags = shell(
                "export JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\"",
                "./autonet first >&2",
                "command -v script >/dev/null || exit 0",
                "script -q -e -c 'stty cols 60; ./autonet demo' /dev/null </dev/null");
        assumeTrue(!flags.isEmpty(), "there is no command script, which would make a terminal");
        assertThat(flags).contains("-Dautonet.terminal=true", "-Dautonet.columns=60");
    }

    @Test
    void campaignsAreListedFromTheirClassesEachWithWhatItTries() throws Exception {
        List<String> classes;
        try (Stream<Path> sources = Files.walk(Path.of("src/test/java"))) {
            classes = sources.map(source -> source.getFileName().toString())
                    .filter(name -> name.endsWith("Soak.java"))
                    .map(name -> name.replace("Soak.java", "").toLowerCase(Locale.ROOT))
                    .toList();
        }
        Process soak = new ProcessBuilder("./autonet", "soak").start();
        List<String> listed = soak.inputReader().lines().toList();
        assertThat(listed).allMatch(line -> line.matches("  [a-z]+ +[A-Z][^*/]+\\."));
        assertThat(listed.stream().map(line -> line.strip().split(" ", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(classes);
    }

    @Test
    void aBuildStaysAsItIsWhileAProgramRunsFromItAndTheNewestThreeStayAnyway() throws Exception {
        Process node = launch("node");
        try {
            Path first = build(node.inputReader());
            String jar = Files.readString(first.resolve("autonet.jar"));
            Path last = first;
            for (int i = 0; i < 3; i++) {
                last = run("status");
            }
            assertThat(last).isNotEqualTo(first);
            assertThat(last.resolve("library.jar")).hasContent("library");
            assertThat(first.resolve("autonet.jar")).hasContent(jar);
            assertThat(builds()).hasSize(4).contains(first, last);

            node.getOutputStream().close();
            assertThat(node.waitFor(Patience.seconds(30), TimeUnit.SECONDS)).isTrue();
            last = run("status");
            assertThat(builds()).hasSize(3).contains(last).doesNotContain(first);
        } finally {
            node.destroyForcibly();
        }
    }
}
