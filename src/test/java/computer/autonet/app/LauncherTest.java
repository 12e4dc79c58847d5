package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** The script {@code autonet} in a checkout whose Maven and Java are scripts, too: which build runs, and which stay. */
@Timeout(120)
class LauncherTest {
    /** In place of the command sleep, so that a script's seconds pass quickly. */
    private static final String QUICK_SLEEP = "PATH=${PATH#*:} exec sleep 0.05";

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
        Path options = Files.createDirectories(checkout.resolve("deploy/jvm-options"));
        try (Stream<Path> files = Files.list(Path.of("deploy/jvm-options"))) {
            for (Path file : files.toList()) {
                Files.copy(file, options.resolve(file.getFileName()));
            }
        }
        Files.createDirectories(checkout.resolve("src/main/proto"));
        Files.writeString(checkout.resolve("pom.xml"), "<project/>");
        script("src/main/incremental/build", "[ \"$1\" != update ] || exit 3");
        script(
                "bin/mvn",
                "cd \"$(dirname \"$0\")/..\" && mkdir -p target/lib",
                "echo \"build $$\" >target/autonet.jar",
                "echo library >target/lib/library.jar");
        // Tells its class path; a node runs until its input ends.
        script(
                "jdk/bin/java",
                "case \"$*\" in *CdsWarmup*) . \"${0%/*}/rehearsal\" ;; esac",
                "for word; do",
                "  case ${before:-} in -cp) last=${word##*:}; echo \"${last%/*}\" ;; esac",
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

    /** The heap flags of a command on a machine of 16 GiB whose /proc and /sys are in the checkout. */
    private List<String> heapFlags(String command, String heap, String groups, Map<String, String> limits)
            throws Exception {
        Path root = Files.createTempDirectory(checkout, "root");
        Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(root.resolve("proc/meminfo"), "MemTotal:       16777216 kB\nMemFree: 1 kB\n");
        Files.writeString(root.resolve("proc/self/cgroup"), groups + "\n");
        for (var limit : limits.entrySet()) {
            Path file = root.resolve("sys/fs/cgroup").resolve(limit.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, limit.getValue() + "\n");
        }
        Files.writeString(
                checkout.resolve("autonet"),
                Files.readString(Path.of("autonet"))
                        .replaceAll("/proc/meminfo|/proc/self/cgroup|/sys/fs/cgroup", root + "$0")
                        .replace("set -eu", "set -eu; AUTONET_HEAP=" + heap));
        script("jdk/bin/java", "for word; do case $word in @*) cat \"${word#@}\" ;; *) echo \"$word\" ;; esac; done");
        script("bin/sleep", QUICK_SLEEP);
        return launch(command)
                .inputReader()
                .lines()
                .filter(flag -> flag.matches("-Xmx.*|-XX:MaxNewSize.*"))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    @Test
    void aModelCommandGetsThreeQuartersOfTheMachinesOrTheContainersMemory() throws Exception {
        String young = "-XX:MaxNewSize=384m";
        assertThat(heapFlags("train", "", "0::/", Map.of())).containsExactly("-Xmx12288m", young);
        assertThat(heapFlags("watchdog", "", "0::/", Map.of())).containsExactly("-Xmx12288m", young);
        assertThat(heapFlags("serve", "", "0::/a/b", Map.of("a/b/memory.max", "max", "a/memory.max", "8589934592")))
                .containsExactly("-Xmx6144m", young);
        assertThat(heapFlags(
                        "worker",
                        "",
                        "5:cpu,cpuacct:/x\n4:memory:/docker/x\n0::/",
                        Map.of("memory/memory.limit_in_bytes", "2147483648")))
                .containsExactly("-Xmx1536m");
        assertThat(heapFlags("train", "", "4:memory:/", Map.of("memory/memory.limit_in_bytes", "9223372036854771712")))
                .containsExactly("-Xmx12288m", young);
    }

    @Test
    void autonetHeapWinsAndOtherCommandsKeepTwoGibibytes() throws Exception {
        assertThat(heapFlags("train", "512m", "0::/", Map.of())).containsExactly("-Xmx512m");
        assertThat(heapFlags("train", "20g", "0::/", Map.of())).startsWith("-Xmx20g");
        assertThat(heapFlags("status", "", "0::/", Map.of())).containsExactly("-Xmx2g");
    }

    @Test
    void aNodesHeapExceedsTwoGibibytesOnlyIfAsMuchStaysFree() throws Exception {
        for (var heap : Map.of(2L, 1536, 3L, 2048, 6L, 4096, 16L, 12288).entrySet()) {
            assertThat(heapFlags("node", "", "0::/", Map.of("memory.max", Long.toString(heap.getKey() << 30))))
                    .startsWith("-Xmx" + heap.getValue() + "m");
        }
        assertThat(heapFlags("node", "10%", "0::/", Map.of())).containsExactly("-Xmx1638m");
    }

    @Test
    void withoutTheSourcesTestAndSoakSaySo() throws Exception {
        for (String command : List.of("test", "soak")) {
            assertThat(launch(command).waitFor()).isEqualTo(2);
            assertThat(checkout.resolve("err")).content().startsWith("SOURCES_MISSING: " + command);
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
    void aCommandStartsFromTheArchiveOfClassesThatWasMadeForItsBuild() throws Exception {
        script(
                "jdk/bin/java",
                "for word; do",
                "  case $word in",
                "    -XX:DumpLoadedClassList=*) echo java/lang/Object >\"${word#*=}\" ;;",
                "    -XX:SharedArchiveFile=*) archive=${word#*=} ;;",
                "  esac",
                "done",
                "case \"$*\" in",
                "  *-Xshare:dump*) echo archived >\"$archive\" ;;",
                "  *app.Main*) cat \"${archive:-/dev/null}\" ;;",
                "esac");
        Process status = launch("status");
        assertThat(status.inputReader().lines()).containsExactly("archived");
        assertThat(status.waitFor()).isZero();
    }

    @Test
    void pluginsEndTheClassPathAndAMissingFolderIsRefused() throws Exception {
        script("bin/sleep", QUICK_SLEEP);
        Path plugins = checkout.resolve("my plugins");
        Files.writeString(
                checkout.resolve("autonet"),
                Files.readString(Path.of("autonet")).replace("set -eu", "set -eu; AUTONET_PLUGINS='" + plugins + "'"));
        assertThat(launch("status").waitFor()).isEqualTo(2);
        assertThat(checkout.resolve("err")).content().contains("PLUGINS_UNUSABLE");

        Files.createDirectory(plugins);
        assertThat(run("status")).isEqualTo(plugins);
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

    /** This Maven takes its next step only when the launcher has told the last one. */
    @Test
    void eachPhaseOfABuildIsToldWhileMavenIsInIt() throws Exception {
        script("bin/sleep", QUICK_SLEEP);
        script("bin/mvn", "exec cat \"${0%/*}/steps\"");
        Path steps = checkout.resolve("bin/steps");
        assertThat(new ProcessBuilder("mkfifo", steps.toString()).start().waitFor())
                .isZero();
        Process launcher = launch("status");
        // Opened for reading, too, so that it waits for no reader.
        try (var log = new RandomAccessFile(steps.toFile(), "rw")) {
            log.writeBytes("[INFO] Scanning for projects...\n");
            awaitPhase("reading the project");
            log.writeBytes("Downloaded from central: a.pom\n[INFO] Downloaded from central: a.jar\n");
            awaitPhase("fetching what Maven needs, 2 files so far");
            log.writeBytes("[INFO] --- antrun:3.1.0:run (sources) @ autonet ---\n");
            awaitPhase("generating messages and contracts' classes");
            log.writeBytes("""
                    [INFO] --- compiler:3.14.0:compile (default-compile) @ autonet ---
                    [INFO] Downloaded from central: compiler.jar
                    [INFO] Compiling
                    """);
            awaitPhase("compiling");
            log.writeBytes("[INFO] --- jar:3.4.2:jar (default-jar) @ autonet ---\n");
            awaitPhase("packing");
            assertThat(checkout.resolve("target/build.log")).content().contains("Scanning", "default-jar");
        } finally {
            launcher.destroy();
            launcher.waitFor();
        }
        assertThat(told().get(0)).startsWith("building (once; ");
    }

    private List<String> told() {
        try {
            return Files.readAllLines(checkout.resolve("err"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitPhase(String phase) {
        Patience.await(phase, 15, () -> told().stream().anyMatch(line -> line.matches("building, \\d+ s: " + phase)));
    }

    private List<String> mavenArgumentsOn(String platform, boolean glibc) throws Exception {
        script("bin/uname", "echo " + platform);
        script("bin/getconf", String.valueOf(glibc));
        script("bin/sleep", QUICK_SLEEP);
        script("bin/mvn", "printf '%s\\n' \"$@\" >\"${0%/*}/asked\"", "exit 1");
        assertThat(launch("status").waitFor()).isOne();
        return Files.readAllLines(checkout.resolve("bin/asked"));
    }

    @Test
    void aBuildSkipsTheChecksAndTakesTheSmallRocksDbOnlyWhereItRuns() throws Exception {
        String small = "-Drocksdb.platform=linux64";
        assertThat(mavenArgumentsOn("Linux x86_64", true)).contains("package", "-Dautonet.quick", small);
        assertThat(mavenArgumentsOn("Linux x86_64", false)).doesNotContain(small);
        assertThat(mavenArgumentsOn("Linux aarch64", true)).doesNotContain(small);
        assertThat(mavenArgumentsOn("Darwin arm64", false)).doesNotContain(small);
    }

    /** Runs lines in a checkout with a class list. Its program prints the class archive that it got, and exits with 7. */
    private List<String> withClassList(String... lines) throws Exception {
        Files.writeString(
                Files.createDirectories(checkout.resolve("deploy/image")).resolve("classes.txt"), "java/util/List\n");
        script("bin/sleep", QUICK_SLEEP);
        script("jdk/bin/java", """
                for word; do
                  case $word in
                    -XX:DumpLoadedClassList=*) echo java/lang/Object >"${word#*=}" ;;
                    -XX:SharedArchiveFile=*) archive=${word#*=} ;;
                  esac
                done
                case "$*" in
                  *CdsWarmup*) . "${0%/*}/rehearsal" ;;
                  *-Xshare:dump*) echo archived >"$archive" ;;
                  *) cat "${archive:-}" 2>/dev/null || echo plain; exit 7 ;;
                esac""");
        return shell(
                "export JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\"",
                "await_archiver() { for try in $(seq 600); do [ -f target/run/*/archiving ] || break; sleep 1; done; }",
                String.join("\n", lines));
    }

    @Test
    void neitherCommandsNorTheirPipesWaitForTheArchiveOfANewBuild() throws Exception {
        script("jdk/bin/rehearsal", "for try in $(seq 600); do [ -f proceed ] || sleep 1; done");
        assertThat(withClassList(
                        "{ ./autonet train; echo $?; } 2>&1 3>&1 | tail -n 2",
                        "./autonet predict",
                        ": >proceed; await_archiver",
                        "cat target/run/*/*.jsa",
                        "./autonet predict"))
                .containsExactly("plain", "7", "plain", "archived", "archived");
    }

    @Test
    void aDiskThatFillsUpWhileClassesAreArchivedStopsNoCommand() throws Exception {
        script("bin/sed", "case $1 in *lambda-proxy*) exit 4 ;; esac", "command -p sed \"$@\"");
        assertThat(withClassList("./autonet --version; echo $?")).containsExactly("plain", "7");
    }

    @Test
    void versionWaitsForTheArchiveAndLeavesNoJob() throws Exception {
        assertThat(withClassList("./autonet --version", "find target -name archiving"))
                .containsExactly("archived");
    }

    @Test
    void anIncompleteKindFoundInTheBackgroundStopsTheNextCommand() throws Exception {
        script("jdk/bin/rehearsal", "echo 'KIND_UNFIT: counter: no field' >&2", "exit 2");
        assertThat(withClassList("./autonet status; await_archiver", "./autonet status 2>&1; echo $?"))
                .containsExactly("plain", "KIND_UNFIT: counter: no field", "2");
    }

    @Test
    void aKilledArchiverDoesNotLeaveTheBuildWithoutAnArchive() throws Exception {
        assertThat(withClassList(
                        "./autonet --version >&2; rm target/run/*/*.jsa",
                        "sh -c 'echo $$' >\"target/run/$(cat target/run/newest)/archiving\"",
                        "./autonet status"))
                .containsExactly("archived");
    }

    @Test
    void aDeletedSourceStartsABuild() throws Exception {
        script("bin/sleep", QUICK_SLEEP);
        List<String> builds = shell(
                "export JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\"",
                ": >src/main/proto/old.proto",
                "./autonet status; ./autonet status",
                "rm src/main/proto/old.proto",
                "./autonet status");
        assertThat(builds.get(1)).isEqualTo(builds.get(0)).isNotEqualTo(builds.get(2));
    }

    @Test
    void aSmallEditIsBuiltWithoutMavenAndACompileErrorRunsNothing() throws Exception {
        Path first = run("status");
        script("bin/mvn", "exit 1");
        script("src/main/incremental/build", "echo updated >\"${0%/src/*}/target/autonet.jar\"");
        assertThat(run("status").resolve("autonet.jar")).hasContent("updated");
        assertThat(first.resolve("autonet.jar")).content().startsWith("build ");

        script("src/main/incremental/build", "echo 'A.java:1: error' >&2", "exit 1");
        Process failed = launch("status");
        assertThat(failed.inputReader().lines()).isEmpty();
        assertThat(failed.waitFor()).isOne();
        assertThat(told()).containsExactly("A.java:1: error");
    }

    @Test
    void aJavaCommandWithoutARuntimeIsMissingAndNotTooOld() throws Exception {
        Files.delete(checkout.resolve("jdk/release"));
        script("jdk/bin/java", "echo 'Unable to locate a Java Runtime.' >&2", "exit 1");
        assertThat(launch("status").waitFor()).isEqualTo(2);
        assertThat(checkout.resolve("err")).content().startsWith("JAVA_MISSING: ");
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

    @Test
    void aBuiltProgramRunsWithoutTheFolderDeploy() throws Exception {
        Path lib = Files.createDirectories(checkout.resolve("target/lib"));
        Files.move(checkout.resolve("deploy/jvm-options"), lib.resolve("jvm-options"));
        assertThat(launch("--jvm-options").inputReader().lines()).contains("-XX:+UseSerialGC");

        Files.move(lib, checkout.resolve("lib"));
        assertThat(launch("--jvm-options").inputReader().lines()).contains("-XX:+UseSerialGC");
    }

    @Test
    void aLocalPredictionHasTheJvmOptionsOfAPurchaseExceptItsInitialHeap() throws Exception {
        assertThat(Subprocess.output(List.of("./autonet", "--jvm-options", "predict", "model", "rows.csv"))
                        .replaceAll("-(Xms|XX:NewSize=).*\\R", ""))
                .contains("-XX:Tier4InvocationThreshold")
                .isEqualTo(Subprocess.output(List.of("./autonet", "--jvm-options", "infer", "--input", "rows.csv")));
    }

    @Test
    void onlyAServerWithAnApiKeyMapsItsClassArchiveAtARandomAddress() throws Exception {
        assertThat(relocation("", "serve", "model")).endsWith("-XX:ArchiveRelocationMode=0");
        assertThat(relocation("", "serve", "model", "--api-key-file=key")).endsWith("-XX:ArchiveRelocationMode=1");
        assertThat(relocation("secret", "serve", "model")).endsWith("-XX:ArchiveRelocationMode=1");
    }

    /** The JVM follows the last. */
    private static List<String> relocation(String key, String... command) throws Exception {
        return Subprocess.output(Stream.concat(
                                Stream.of("env", "AUTONET_API_KEY=" + key, "./autonet", "--jvm-options"),
                                Stream.of(command))
                        .toList())
                .lines()
                .filter(flag -> flag.contains("Relocation"))
                .toList();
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
                "case \"$*\" in *CdsWarmup*) exit ;; esac",
                "for word; do",
                "  case ${before:-} in -cp) last=${word##*:}; build=${last%/*} ;; esac",
                "  before=$word",
                "done",
                "exec '" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -XX:TieredStopAtLevel=1 -cp '"
                        + classes + "' '" + Finder.class.getName() + "' \"$build\" \"$word\"");
        // The test itself may run under a locale in which it could not name the folder.
        assertThat(shell(
                        "name=$(printf 'donn\\303\\251es')",
                        "mkdir \"$name\" && mv autonet deploy pom.xml src bin jdk \"$name\" && cd \"$name\" && : >\"$name\"",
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
                "case \"$*\" in *CdsWarmup*) exit ;; esac",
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

    private void checkOutTheTestScripts() throws IOException {
        Files.createFile(
                Files.createDirectories(checkout.resolve("src/test/java")).resolve("SomeTest.java"));
        for (String name : List.of(
                "src/test/test",
                "src/test/progress",
                "src/test/summary",
                "src/test/fingerprints",
                "src/test/selection",
                "src/test/class-inputs.awk",
                "src/test/check-protos")) {
            Files.copy(Path.of(name), checkout.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    void aRunOfTheTestsEndsWithWhatAnyPartOfItLeftOut() throws Exception {
        checkOutTheTestScripts();
        Files.writeString(checkout.resolve("TEST-Some.xml"), """
                <testsuite name="computer.autonet.Some" time="1" tests="4" errors="0" skipped="3" failures="0">
                <skipped message="a condition"/>
                <skipped type="%1$s"><![CDATA[%1$s: Assumption failed: left out: an assumption
                <skipped type="%1$s"><![CDATA[%1$s: left out: an abort
                """.formatted(TestAbortedException.class.getName()));
        script("bin/mvn", "case $* in *reports/unit\\ *) cp TEST-Some.xml target/surefire-reports/unit ;; esac");
        script("bin/npm");
        script("src/test/lint/run", "echo 'left out: ruff'");
        script("bin/sleep", QUICK_SLEEP);
        script(
                "contracts/check",
                "echo 'contracts: fuzzed for long with these sources before; all lines'",
                "echo '[SKIP: no vectors] test_vectors() (gas: 0)'",
                "echo 'contracts: all checks passed'");
        List<String> said = shell("JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\" ./autonet test");
        assertThat(said.stream().dropWhile(line -> !line.equals("slowest classes, in seconds:")))
                .as(String.join("\n", said))
                .contains(
                        "     1.0  Some",
                        "left out: ruff",
                        "left out: 1 tests: a condition",
                        "left out: 1 tests: an assumption",
                        "left out: 1 tests: an abort",
                        "left out: test_vectors of the contracts: no vectors",
                        "1 passed, 0 failed, 3 skipped")
                .anyMatch(line -> line.startsWith("left out: long fuzzing and coverage of the contracts"))
                .anyMatch(line -> line.startsWith("left out: the lint of the gRPC API"))
                .anyMatch(line -> line.startsWith("left out: --suite faults"));
    }

    @Test
    void aSuiteRunsOnlyItsTagOnceAndItsFailureFailsTheRun() throws Exception {
        checkOutTheTestScripts();
        script("autonet");
        script("contracts/check");
        script("bin/sleep", QUICK_SLEEP);
        script("bin/mvn", "for word; do case $word in -Dtests.with=*) echo \"$word\" >>tags; exit 1 ;; esac; done");
        assertThat(shell(
                        "export PATH=\"$PWD/bin:$PATH\"",
                        "AUTONET_TEST_DATA=elsewhere src/test/test --suite compat --suite=models >out || echo $?",
                        "cat tags",
                        "grep -c 'elsewhere/compat is missing; set AUTONET_TEST_DATA' out",
                        "src/test/test --suite fault 2>out || echo $?"))
                .containsExactly("1", "-Dtests.with=compat", "-Dtests.with=models", "1", "2");
    }

    @Test
    void failuresOfStagesThatRunTogetherAllFailTheRun() throws Exception {
        checkOutTheTestScripts();
        script("contracts/check");
        script("src/test/lint/run");
        script("bin/sleep", QUICK_SLEEP);
        script("bin/mvn", "case $* in *spotless:check* | *surefire:test*) exit 1 ;; esac");
        assertThat(shell(
                        "PATH=\"$PWD/bin:$PATH\" src/test/test >out || echo $?",
                        "sed -n '$s/.*FAILED: //p' out | cut -d ';' -f 1"))
                .containsExactly("1", "format, unit-protocol, unit");
    }

    /** This Maven ends when the run has told its phase and logged its line, or after 15 s. */
    @Test
    void aRunOfTheTestsTellsAndLogsWhatMavenDoesBeforeItEnds() throws Exception {
        checkOutTheTestScripts();
        script("bin/sleep", QUICK_SLEEP);
        script(
                "bin/mvn",
                "echo '[INFO] --- compiler:3.14.0:testCompile (default-testCompile) @ autonet ---'",
                "for try in $(seq 300); do",
                "  grep -q 'compiling the tests' out && grep -q testCompile target/test-logs/build.log && exit",
                "  sleep 1",
                "done",
                "exit 1");
        assertThat(shell("JAVA_HOME=\"$PWD/jdk\" PATH=\"$PWD/bin:$PATH\" ./autonet test -Dtest=Some >out", "cat out"))
                .last()
                .asString()
                .contains("all passed");
    }

    @Test
    void aCampaignThatFailsEndsWithMavensStatus() throws Exception {
        checkOutTheTestScripts();
        Files.copy(Path.of("src/test/soak"), checkout.resolve("src/test/soak"), StandardCopyOption.COPY_ATTRIBUTES);
        script("src/test/java/KillsSoak.java");
        script("bin/sleep", QUICK_SLEEP);
        script("bin/mvn", "exit 3");
        assertThat(shell("PATH=\"$PWD/bin:$PATH\" timeout 60 src/test/soak kills >out || echo $?"))
                .containsExactly("3");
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
